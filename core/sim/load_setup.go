package sim

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/server"
	"controllerscope/core/locale"
)

// This file reconstructs the server.properties of the brokers in a dumped cluster.

const interBrokerListener = "inter.broker.listener.name"

// protocolVersions keep the controller from upgrading the znodes of an older cluster.
var protocolVersions = map[dump.Version]string{dump.Before27: "2.6", dump.Before28: "2.7"}

// setup returns the brokers of the cluster. The given properties apply to all of them, except for
// those that identify one broker, which come from its registration.
func (c *dumpedCluster) setup(given map[string]string) (Setup, error) {
	name := cmp.Or(given[interBrokerListener], given["security.inter.broker.protocol"])
	listener, err := c.chooseListener(configdef.String(name))
	if err != nil {
		return Setup{}, err
	}
	props := map[string]string{}
	if version, _ := (dump.Dump{Tree: c.tree}).Version(); protocolVersions[version] != "" {
		props["inter.broker.protocol.version"] = protocolVersions[version]
	}
	maps.Copy(props, given)
	for _, key := range []string{"inter.broker.protocol.version", "log.message.format.version"} {
		if isLaterRelease(props[key]) {
			props[key] = kafka.LatestAPIVersion().String() // the nearest that we simulate
		}
	}
	props[interBrokerListener] = listener.Listener
	for _, key := range []string{"broker.id", "broker.rack", dynconfig.Listeners, dynconfig.AdvertisedListeners} {
		delete(props, key)
	}
	if props[dynconfig.ProtocolMap] == "" {
		props[dynconfig.ProtocolMap] = c.protocolMap()
	}
	return Setup{Props: props, Brokers: c.brokerSetups(listener)}, server.CheckProps(props)
}

// isLaterRelease reports whether a protocol or message format version is newer than the simulated Kafka.
func isLaterRelease(version string) bool {
	release, _ := kafka.ParseRelease(configdef.String(version))
	return release > kafka.SimulatedRelease
}

// brokerSetups returns the brokers. One that is dead or has an unusable registration gets a made-up
// address on the inter-broker listener.
func (c *dumpedCluster) brokerSetups(listener kafka.Endpoint) (brokers []BrokerSetup) {
	taken := map[kafka.Endpoint]bool{}
	for _, id := range slices.Sorted(maps.Keys(c.brokers)) {
		b := BrokerSetup{ID: id, Rack: c.live[id].Rack, Endpoints: c.live[id].Endpoints}
		usable := slices.ContainsFunc(b.Endpoints, func(e kafka.Endpoint) bool {
			return e.Listener == listener.Listener
		})
		for _, e := range b.Endpoints {
			usable = usable && e.Host != "" && !taken[kafka.Endpoint{Host: e.Host, Port: e.Port}]
		}
		if !usable {
			listener.Host = "broker" + id.String() + ".invalid"
			b.Endpoints = []kafka.Endpoint{listener}
		}
		for _, e := range b.Endpoints {
			taken[kafka.Endpoint{Host: e.Host, Port: e.Port}] = true
		}
		brokers = append(brokers, b)
	}
	return brokers
}

// chooseListener returns an endpoint on the inter-broker listener. Without a name, it assumes the
// listener that most brokers have.
func (c *dumpedCluster) chooseListener(name string) (kafka.Endpoint, error) {
	best, counts := endpoint(0), map[string]int{}
	for _, id := range c.liveBrokers() {
		for _, e := range c.live[id].Endpoints {
			counts[e.Listener]++
			if strings.EqualFold(e.Listener, name) {
				return e, nil
			} else if counts[e.Listener] > counts[best.Listener] {
				best = e
			}
		}
	}
	if name != "" && len(counts) > 0 {
		return best, locale.NewMessage("sim.unknownListener",
			"name", locale.Quoted(name), "listeners", strings.Join(slices.Sorted(maps.Keys(counts)), ", "))
	}
	return best, nil
}

// protocolMap returns the listener.security.protocol.map that the registrations imply. Dynamic
// listener configs rely on it.
func (c *dumpedCluster) protocolMap() string {
	var pairs []string
	for _, b := range c.live {
		for _, e := range b.Endpoints {
			pairs = append(pairs, e.Listener+":"+e.Protocol)
		}
	}
	slices.Sort(pairs)
	return strings.Join(slices.Compact(pairs), ",")
}
