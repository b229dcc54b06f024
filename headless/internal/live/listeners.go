package live

// This file binds a broker's listeners and works out the addresses that it advertises.

import (
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/server"
)

// ErrListen indicates that a broker or the embedded ZooKeeper could not bind its port.
var ErrListen = errors.New("cannot listen")

const (
	loopback     = "127.0.0.1"
	probeTimeout = 100 * time.Millisecond
)

// listen binds host:port. If port is 0, it tries the preferred port before any free one.
func listen(host string, port, preferred int32) (net.Listener, error) {
	if port == 0 && preferred != 0 && !inUse(host, preferred) {
		if l, err := net.Listen("tcp", hostPort(host, preferred)); err == nil {
			return l, nil
		}
	}
	l, err := net.Listen("tcp", hostPort(host, port))
	if err != nil {
		return nil, fmt.Errorf("%w: %v", ErrListen, err)
	}
	return l, nil
}

// inUse reports whether a server accepts connections on a port. A failure to bind is not enough to
// tell: macOS and Windows let us take the loopback address away from a server on 0.0.0.0.
func inUse(host string, port int32) bool {
	conn, err := net.DialTimeout("tcp", hostPort(host, port), probeTimeout)
	if err == nil {
		conn.Close()
	}
	return err == nil
}

func hostPort(host string, port int32) string { return net.JoinHostPort(host, strconv.Itoa(int(port))) }

func portOf(l net.Listener) int32 { return int32(l.Addr().(*net.TCPAddr).Port) }

// addDefaultListener puts a broker on the loopback interface unless its properties say where it
// belongs. A broker that only advertises an address gets Kafka's default, port 9092 on all
// interfaces.
func addDefaultListener(props map[string]string, id kafka.BrokerID, base int) {
	hasAny := func(keys ...string) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return props[key] != "" })
	}
	switch {
	case hasAny(dynconfig.Listeners, "host.name", "port"):
	case base != 0:
		props[dynconfig.Listeners] = "PLAINTEXT://" + hostPort(loopback, int32(base)+int32(id))
	case !hasAny(dynconfig.AdvertisedListeners, "advertised.host.name", "advertised.port"):
		props[dynconfig.Listeners] = "PLAINTEXT://" + hostPort(loopback, 0)
	}
}

// endpointsOf validates a broker's properties and returns the endpoints to bind and to advertise.
func endpointsOf(props map[string]string) (bound, advertised []kafka.Endpoint, err error) {
	if err := server.CheckProps(props); err != nil {
		return nil, nil, err
	}
	bound, advertised, err = server.Listeners(props)
	for _, e := range bound {
		if !isPlaintext(e) {
			return nil, nil, fmt.Errorf("listeners: %s uses %s, which is not supported; use PLAINTEXT",
				e.Listener, e.Protocol)
		}
	}
	return bound, advertised, err
}

// checkListeners validates the brokers' properties and fails if two brokers want the same address.
func checkListeners(machines []*machine) error {
	owners := map[string]kafka.BrokerID{}
	for _, m := range machines {
		bound, advertised, err := endpointsOf(m.properties())
		if err != nil {
			return err
		}
		for _, e := range slices.Concat(bound, advertised) {
			address := e.HostPort()
			if owner, taken := owners[address]; taken && owner != m.id && e.Port != 0 {
				return fmt.Errorf("brokers %d and %d cannot share the address %s; run one broker per process, "+
					"or use port 0 in listeners and advertised.listeners", owner, m.id, address)
			}
			owners[address] = m.id
		}
	}
	return nil
}

// bind opens the listeners for the machine's next process, unless they are open already. It resolves
// the advertised endpoints like KafkaServer.createBrokerInfo.
func (m *machine) bind() error {
	if m.listeners != nil {
		return nil
	}
	bound, advertised, err := endpointsOf(m.properties())
	if err != nil {
		return err
	}
	m.listeners = map[string]net.Listener{}
	for _, e := range bound {
		l, err := listen(e.Host, e.Port, m.ports[e.Listener])
		if err != nil {
			m.unbind()
			return fmt.Errorf("broker %d: %w; choose another address with --listen-base or listeners", m.id, err)
		}
		m.listeners[e.Listener], m.ports[e.Listener] = l, portOf(l)
	}
	for i, e := range advertised {
		if e.Port == 0 {
			advertised[i].Port = m.ports[e.Listener]
		}
		if e.Host == "" {
			advertised[i].Host = hostName()
		}
	}
	m.advertised = advertised
	return nil
}

// unbind closes the listeners that no process has taken over.
func (m *machine) unbind() {
	for _, l := range m.listeners {
		l.Close()
	}
	m.listeners = nil
}

func hostName() string {
	if name, err := os.Hostname(); err == nil {
		return name
	}
	return "localhost"
}

// formatEndpoints returns endpoints in the syntax of advertised.listeners.
func formatEndpoints(endpoints []kafka.Endpoint) string {
	var items []string
	for _, e := range endpoints {
		items = append(items, e.Listener+"://"+e.HostPort())
	}
	return strings.Join(items, ",")
}
