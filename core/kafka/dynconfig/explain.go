package dynconfig

import (
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/zkdata"
)

// This file explains where the effective value of a config comes from, like the synonyms printed by
// kafka-configs.sh --describe --all.

// Layer is the value of a config at one level of precedence. It mirrors
// DescribeConfigsResponse.ConfigSynonym.
type Layer struct {
	Source string // a Kafka ConfigSource such as DYNAMIC_TOPIC_CONFIG
	Key    string // the requested config or a synonym
	Value  string
}

// secrets are the configs of type PASSWORD that are not dynamic.
var secrets = []string{
	"password.encoder.secret",
	"password.encoder.old.secret",
	"delegation.token.master.key",
	"delegation.token.secret.key",
}

// IsSensitive reports whether the value of a config of any entity type must not be shown. That
// covers passwords and every key without a definition, such as SCRAM credentials and the configs
// of plugins. It mirrors KafkaConfig.maybeSensitive.
func IsSensitive(key string) bool {
	if IsPassword(key) || slices.ContainsFunc(secrets, func(name string) bool { return strings.HasSuffix(key, name) }) {
		return true
	}
	for _, defined := range []definitions{topicConfigs, quotaConfigs, ipConfigs} {
		if _, known := defined[key]; known {
			return false
		}
	}
	return !isBrokerConfig(key)
}

// IsInKafkasNamespace reports whether a key starts with the same word as one of Kafka's topic or broker configs, as
// cleanup.polcy does. The keys of a plugin usually start with its own name instead.
func IsInKafkasNamespace(key string) bool {
	namespace, _, _ := strings.Cut(key, ".")
	names := slices.AppendSeq(BrokerPropertyNames(""), maps.Keys(topicConfigs))
	return slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, namespace+".") })
}

// DisplayValue returns the value, or "[hidden]" if it may be a secret. See IsSensitive.
func (l Layer) DisplayValue() string {
	if IsSensitive(l.Key) || strings.HasSuffix(l.Source, "BROKER_CONFIG") && !isBrokerConfig(l.Key) {
		return hidden
	}
	return l.Value
}

// isBrokerConfig reports whether Kafka defines the broker config. The key may have a listener
// prefix, optionally followed by a SASL mechanism. It mirrors KafkaConfig.configType.
func isBrokerConfig(key string) bool {
	baseKey, prefixed := cutListenerPrefix(key)
	_, rest, _ := strings.Cut(baseKey, ".")
	for _, defined := range []definitions{throttleRates, clusterConfigs, perBrokerConfigs,
		perListenerConfigs, staticConfigs} {
		if defined[baseKey].parse != nil || prefixed && defined[rest].parse != nil {
			return true
		}
	}
	return false
}

// String formats the layer as SOURCE:KEY=VALUE, like kafka-configs.sh.
func (l Layer) String() string { return l.Source + ":" + l.Key + "=" + l.DisplayValue() }

// Levels holds a broker's configs in increasing order of precedence.
type Levels struct {
	Static      map[string]string // server.properties
	ClusterWide map[string]string // /config/brokers/<default>
	PerBroker   map[string]string // /config/brokers/ID
}

// brokerDefaults holds the defaults of the dynamic broker configs and their synonyms, and of the
// read-only configs that our brokers use, from kafka.server.Defaults.
var brokerDefaults = map[string]string{
	"log.cleaner.threads":                     "1",
	"log.cleaner.dedupe.buffer.size":          "134217728",
	"log.cleaner.io.buffer.load.factor":       "0.9",
	"log.cleaner.io.buffer.size":              "524288",
	"log.cleaner.io.max.bytes.per.second":     "1.7976931348623157E308",
	"log.cleaner.backoff.ms":                  "15000",
	"message.max.bytes":                       "1048588",
	"log.segment.bytes":                       "1073741824",
	"log.roll.hours":                          "168",
	"log.roll.jitter.hours":                   "0",
	"log.index.size.max.bytes":                "10485760",
	"log.flush.interval.messages":             "9223372036854775807",
	"log.flush.scheduler.interval.ms":         "9223372036854775807",
	"log.retention.bytes":                     "-1",
	"log.retention.hours":                     "168",
	"log.index.interval.bytes":                "4096",
	"log.cleaner.delete.retention.ms":         "86400000",
	"log.cleaner.min.compaction.lag.ms":       "0",
	"log.cleaner.max.compaction.lag.ms":       "9223372036854775807",
	"log.cleaner.min.cleanable.ratio":         "0.5",
	"log.segment.delete.delay.ms":             "60000",
	"log.cleanup.policy":                      "delete",
	UncleanLeaderElection:                     "false",
	"min.insync.replicas":                     "1",
	"compression.type":                        "producer",
	"log.preallocate":                         "false",
	"log.message.timestamp.type":              "CreateTime",
	"log.message.timestamp.difference.max.ms": "9223372036854775807",
	"log.message.downconversion.enable":       "true",
	"log.message.format.version":              "2.8-IV1",
	"num.io.threads":                          "8",
	"num.network.threads":                     "3",
	"num.replica.fetchers":                    "1",
	"num.recovery.threads.per.data.dir":       "1",
	"background.threads":                      "10",
	"metric.reporters":                        "",
	"max.connections.per.ip":                  "2147483647",
	"max.connections.per.ip.overrides":        "",
	"max.connections":                         "2147483647",
	"max.connection.creation.rate":            "2147483647",

	"auto.create.topics.enable":               "true",
	"auto.leader.rebalance.enable":            "true",
	"controlled.shutdown.enable":              "true",
	"controlled.shutdown.max.retries":         "3",
	"controlled.shutdown.retry.backoff.ms":    "5000",
	"controller.socket.timeout.ms":            "30000",
	"default.replication.factor":              "1",
	"delete.topic.enable":                     "true",
	"inter.broker.protocol.version":           "2.8-IV1",
	"leader.imbalance.check.interval.seconds": "300",
	"leader.imbalance.per.broker.percentage":  "10",
	"num.partitions":                          "1",
	"replica.fetch.backoff.ms":                "1000",
	"replica.lag.time.max.ms":                 "30000",
	"request.timeout.ms":                      "30000",
	"zookeeper.max.in.flight.requests":        "10",
	"zookeeper.session.timeout.ms":            "18000",
}

// topicSynonyms maps each topic config to the broker config that supplies its default. It mirrors
// LogConfig.TopicConfigSynonyms.
var topicSynonyms = map[string]string{
	"segment.bytes":                       "log.segment.bytes",
	"segment.ms":                          "log.roll.ms",
	"segment.jitter.ms":                   "log.roll.jitter.ms",
	"segment.index.bytes":                 "log.index.size.max.bytes",
	"flush.messages":                      "log.flush.interval.messages",
	"flush.ms":                            "log.flush.interval.ms",
	"retention.bytes":                     "log.retention.bytes",
	"retention.ms":                        "log.retention.ms",
	"max.message.bytes":                   "message.max.bytes",
	"index.interval.bytes":                "log.index.interval.bytes",
	"delete.retention.ms":                 "log.cleaner.delete.retention.ms",
	"min.compaction.lag.ms":               "log.cleaner.min.compaction.lag.ms",
	"max.compaction.lag.ms":               "log.cleaner.max.compaction.lag.ms",
	"file.delete.delay.ms":                "log.segment.delete.delay.ms",
	"min.cleanable.dirty.ratio":           "log.cleaner.min.cleanable.ratio",
	"cleanup.policy":                      "log.cleanup.policy",
	UncleanLeaderElection:                 UncleanLeaderElection,
	"min.insync.replicas":                 "min.insync.replicas",
	"compression.type":                    "compression.type",
	"preallocate":                         "log.preallocate",
	"message.format.version":              "log.message.format.version",
	"message.timestamp.type":              "log.message.timestamp.type",
	"message.timestamp.difference.max.ms": "log.message.timestamp.difference.max.ms",
	"message.downconversion.enable":       "log.message.downconversion.enable",
}

// synonymsOf returns all names of a broker config, highest precedence first. It mirrors
// DynamicBrokerConfig.brokerConfigSynonyms.
func synonymsOf(key string) []string {
	for _, group := range synonyms {
		if slices.Contains(group, key) {
			return group
		}
	}
	if baseKey, prefixed := cutListenerPrefix(key); prefixed {
		return []string{key, baseKey}
	}
	return []string{key}
}

// ExplainBroker returns the layers of a broker config, starting with the effective one. A throttle
// rate has a per-broker layer or none, which means unlimited. It mirrors
// ConfigHelper.configSynonyms.
func ExplainBroker(key string, levels Levels) (layers []Layer) {
	_, rate := throttleRates[key]
	for _, level := range []struct {
		source string
		config map[string]string
	}{
		{"DYNAMIC_BROKER_CONFIG", levels.PerBroker},
		{"DYNAMIC_DEFAULT_BROKER_CONFIG", levels.ClusterWide},
		{"STATIC_BROKER_CONFIG", levels.Static},
		{"DEFAULT_CONFIG", brokerDefaults},
	} {
		for _, name := range synonymsOf(key) {
			if value, found := level.config[name]; found && (!rate || level.source == "DYNAMIC_BROKER_CONFIG") {
				layers = append(layers, Layer{level.source, name, value})
			}
		}
	}
	return layers
}

// inheritedLayers returns the layers of the broker config that supplies a topic config's default.
func inheritedLayers(topicKey string, levels Levels) []Layer {
	if key, found := topicSynonyms[topicKey]; found {
		return ExplainBroker(key, levels)
	}
	return nil
}

// IsValidKey reports whether the entity type has a config named key. Any broker config is valid,
// because plugins can define their own.
func IsValidKey(entityType, key string) bool {
	known := map[string]definitions{zkdata.ConfigTypeTopics: topicConfigs, zkdata.ConfigTypeUsers: quotaConfigs,
		zkdata.ConfigTypeClients: quotaConfigs, zkdata.ConfigTypeIPs: ipConfigs}[entityType]
	_, found := known[key]
	return known == nil || found
}
