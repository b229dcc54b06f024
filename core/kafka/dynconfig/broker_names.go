package dynconfig

// This file tells Kafka's broker properties from misspelled ones.

import (
	"maps"
	"slices"
	"strings"
)

// componentConfigs are read from server.properties by classes other than KafkaConfig: AclAuthorizer,
// KafkaCSVMetricsReporter, JmxReporter and AbstractConfig.
var componentConfigs = stringConfigs(
	"super.users", "allow.everyone.if.no.acl.found",
	"kafka.csv.metrics.dir", "kafka.csv.metrics.reporter.enabled",
	"metrics.jmx.include", "metrics.jmx.exclude", "metrics.jmx.whitelist", "metrics.jmx.blacklist",
	"config.providers",
)

// openPrefixes may be followed by any name.
var openPrefixes = []string{"authorizer.zookeeper.", "config.providers.", "metrics.context."}

// BrokerPropertyNames returns the sorted names that Kafka 2.8.2 reads from server.properties and
// that have the same listener and SASL mechanism prefix as key, if it has one. Key is among them
// unless it is unknown.
func BrokerPropertyNames(key string) []string {
	if slices.ContainsFunc(openPrefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) }) {
		return []string{key}
	}
	base, prefixed := cutListenerPrefix(key)
	if _, rest, _ := strings.Cut(base, "."); prefixed &&
		(strings.HasPrefix(rest, "sasl.") || rest == "connections.max.reauth.ms") {
		base = rest
	}
	var names []string
	for _, defined := range []definitions{
		throttleRates, clusterConfigs, perBrokerConfigs, perListenerConfigs, staticConfigs, componentConfigs,
	} {
		for _, name := range slices.Sorted(maps.Keys(defined)) {
			names = append(names, strings.TrimSuffix(key, base)+name)
		}
	}
	slices.Sort(names)
	return names
}
