package live

// This file implements the commands that stop, start and list ZooKeeper servers.

import (
	"io"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
)

// onOwnEnsemble returns a handler for a command that controls servers. It runs with the monitor
// locked and up to date.
func onOwnEnsemble(method func(*invocation, *serverMonitor) error) handler {
	return func(in *invocation) error {
		m := in.cluster.servers
		if m == nil || m.own == nil {
			return locale.NewMessage("live.noEnsemble")
		}
		m.mu.Lock()
		defer m.mu.Unlock()
		if m.closed {
			return errStopped
		}
		m.poll()
		return method(in, m)
	}
}

// find returns the index of the server that a command names.
func (m *serverMonitor) find(name string) (int, error) {
	if i := slices.IndexFunc(m.servers, func(s zkServer) bool { return s.name == name }); i >= 0 {
		return i, nil
	}
	switch {
	case name != "leader":
		return 0, locale.NewMessage("live.invalidServer", "server", locale.Quoted(name), "max", len(m.servers))
	case m.leader() < 0:
		return 0, locale.NewMessage("live.noZooKeeperLeader")
	}
	return m.leader(), nil
}

func (in *invocation) stopServer(m *serverMonitor) error {
	i, err := m.find(in.line.Text("SERVER"))
	if err != nil {
		return err
	}
	server := m.servers[i]
	if server.role == state.ServerStopped {
		return locale.NewMessage("live.serverStopped", "server", server.name)
	}
	// Recorded first, because the brokers notice before Kill returns.
	server.role, server.listsSessions = state.ServerStopped, false
	m.update(i, server, events.StopZkServer{Server: server.name})
	err = m.own.Kill(i)
	m.checkQuorum()
	return err
}

// startServers does not wait for the servers to serve, which may take another command.
func (in *invocation) startServers(m *serverMonitor) error {
	name, started := in.line.Text("SERVER"), false
	named, err := m.find(name)
	if name != "" && err != nil {
		return err
	}
	for i, server := range m.servers {
		if server.role == state.ServerStopped && (name == "" || i == named) {
			if err := m.own.Launch(i); err != nil {
				return err
			}
			server.role, started = state.ServerStarting, true
			m.update(i, server, events.StartZkServer{Server: server.name})
		}
	}
	if !started {
		in.say(locale.NewMessage("live.serversRunning"))
	}
	return nil
}

// operations returns the menu entry of each server that the cluster has started.
func (m *serverMonitor) operations() (operations []scenario.Operation) {
	if m == nil || m.own == nil {
		return nil
	}
	for i := range m.stopped {
		verb, name := "stop", ownServerName(i)
		if m.stopped[i].Load() {
			verb = "start"
		}
		operations = append(operations,
			scenario.Operation{Name: verb + "Server", Server: name, Script: "zk " + verb + " " + name})
	}
	return operations
}

// printServers prints a table of the servers as they are now.
func (in *invocation) printServers() {
	m := in.cluster.servers
	if m == nil {
		return
	}
	var rows [][]string
	m.mu.Lock()
	m.poll()
	for _, server := range m.servers {
		role := strings.Replace(string(server.role), string(state.ServerNotServing), "not serving", 1)
		rows = append(rows, []string{server.name, role, m.sessionsOn(server)})
	}
	m.mu.Unlock()
	io.WriteString(in.Out, in.table(locale.NewMessage("live.serverHeadings"), rows))
}

func (m *serverMonitor) sessionsOn(server zkServer) string {
	var brokers []string
	for _, id := range slices.Sorted(maps.Keys(m.locations)) {
		if m.locations[id] == server.name {
			brokers = append(brokers, id.String())
		}
	}
	switch {
	case len(brokers) > 0:
		return strings.Join(brokers, ",")
	case server.listsSessions, server.role == state.ServerStopped:
		return "none"
	}
	return "unknown"
}
