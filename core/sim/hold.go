package sim

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/locale"
)

// This file validates the targets of the hold and release script commands, which suspend and resume
// a simulated thread, connection or scheduled action.

// brokerThreads lists the names of a broker's threads, without numeric suffixes as in "api-0".
var brokerThreads = []string{
	"acl", "api", "config", "controller", "extended-acl", "feature", "isr",
	"isr-change-propagation", "log-dir-failure", "shutdown", "startup", "token", "zk-reinit",
}

// BrokerThreads returns the names of a broker's threads, without numeric suffixes.
func BrokerThreads() []string { return slices.Clone(brokerThreads) }

// resolveHoldTarget validates target and returns its full name. A bare broker ID means that
// broker's controller thread. It checks only the name, because a thread, connection or action can
// be held before it exists.
func (sim *Simulation) resolveHoldTarget(target string) (string, error) {
	name, number, isAction := strings.Cut(target, "#")
	if n, err := strconv.Atoi(number); isAction && (err != nil || n < 1) {
		return "", locale.NewMessage("sim.holdActionNumber", "target", locale.Quoted(target))
	}
	kind, rest, dotted := strings.Cut(name, ".")
	switch {
	case kind == "net" && !isAction && strings.HasPrefix(rest, "admin>") && !strings.ContainsAny(rest, "./"):
		return target + ".api", sim.checkConnectionName(target, rest) // the operator has no other connection
	case kind == "net", kind == "response" && isAction:
		return target, sim.checkConnectionName(target, rest)
	case kind == "zk", kind == "client":
		process, _, _ := strings.Cut(rest, "'") // the second session of a process is 0'1
		return target, sim.checkProcessName(target, process)
	case kind == "timer" && isAction, kind == "expiry" && isAction:
		process, _, _ := strings.Cut(rest, ".")
		return target, sim.checkProcessName(target, process)
	case kind == "admin" && dotted:
		return target, nil
	}
	if _, err := strconv.Atoi(kind); err != nil {
		return "", locale.NewMessage("sim.holdTarget", "target", locale.Quoted(target))
	}
	if err := sim.checkProcessName(target, kind); err != nil {
		return "", err
	}
	if !dotted {
		return kind + ".controller", nil
	}
	if !slices.Contains(brokerThreads, strings.TrimRight(strings.TrimRight(rest, "0123456789"), "-")) {
		return "", locale.NewMessage("sim.holdThread",
			"target", locale.Quoted(target), "thread", locale.Quoted(rest),
			"threads", strings.Join(brokerThreads, ", "))
	}
	return target, nil
}

// connectionSuffix matches what may follow the recipient in a name from nextConnectionName.
var connectionSuffix = regexp.MustCompile(`^(\.(fetch|alterisr|shutdown|api|produce|metadata))?(/[1-9]\d*)?$`)

// checkConnectionName validates a route such as "0>2", "0>2/2" or "0>2.fetch".
func (sim *Simulation) checkConnectionName(target, route string) error {
	from, to, ok := strings.Cut(route, ">")
	if !ok {
		return locale.NewMessage("sim.holdRoute", "target", locale.Quoted(target))
	}
	if i := strings.IndexAny(to, "./"); i >= 0 {
		if !connectionSuffix.MatchString(to[i:]) {
			return locale.NewMessage("sim.holdConnection",
				"target", locale.Quoted(target), "connection", locale.Quoted(to[i:]))
		}
		to = to[:i]
	}
	if err := sim.checkProcessName(target, from); err != nil {
		return err
	}
	return sim.checkProcessName(target, to)
}

// checkProcessName returns an error unless name is "admin", a producer or a broker of the cluster.
func (sim *Simulation) checkProcessName(target, name string) error {
	if p := sim.processes[name]; name == "admin" || p != nil && p.isProducer {
		return nil
	}
	id, err := strconv.ParseInt(name, 10, 32)
	if err != nil {
		return locale.NewMessage("sim.holdBroker", "target", locale.Quoted(target), "broker", locale.Quoted(name))
	}
	_, err = sim.findMachine(kafka.BrokerID(id))
	return err
}
