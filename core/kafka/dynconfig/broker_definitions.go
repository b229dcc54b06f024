package dynconfig

import (
	"maps"
	"slices"
	"strings"
)

// This file lists every broker config of Kafka 2.8.2, grouped by how it can be updated.

// throttleRates are the replication throttles. They are not part of KafkaConfig and take effect
// only when set for an individual broker. It mirrors DynamicConfig.Broker.
var throttleRates = definitions{
	"leader.replication.throttled.rate":              long(0),
	"follower.replication.throttled.rate":            long(0),
	"replica.alter.log.dirs.io.max.bytes.per.second": long(0),
}

// clusterConfigs can be set cluster-wide or per broker. They are
// DynamicBrokerConfig.AllDynamicConfigs minus PerBrokerConfigs.
var clusterConfigs = definitions{
	"log.cleaner.threads":                     integer(0),
	"log.cleaner.dedupe.buffer.size":          long(noMinimum),
	"log.cleaner.io.buffer.load.factor":       anyDouble,
	"log.cleaner.io.buffer.size":              integer(0),
	"log.cleaner.io.max.bytes.per.second":     anyDouble,
	"log.cleaner.backoff.ms":                  long(0),
	"message.max.bytes":                       integer(0),
	"log.segment.bytes":                       integer(14),
	"log.roll.ms":                             long(noMinimum),
	"log.roll.jitter.ms":                      long(noMinimum),
	"log.index.size.max.bytes":                integer(4),
	"log.flush.interval.messages":             long(1),
	"log.flush.interval.ms":                   long(noMinimum),
	"log.retention.bytes":                     long(noMinimum),
	"log.retention.ms":                        long(noMinimum),
	"log.index.interval.bytes":                integer(0),
	"log.cleaner.delete.retention.ms":         long(noMinimum),
	"log.cleaner.min.compaction.lag.ms":       long(noMinimum),
	"log.cleaner.max.compaction.lag.ms":       long(noMinimum),
	"log.cleaner.min.cleanable.ratio":         anyDouble,
	"log.segment.delete.delay.ms":             long(0),
	"log.cleanup.policy":                      listOf("compact", "delete"),
	UncleanLeaderElection:                     boolean,
	"min.insync.replicas":                     integer(1),
	"compression.type":                        oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"),
	"log.preallocate":                         boolean,
	"log.message.timestamp.type":              oneOf("CreateTime", "LogAppendTime"),
	"log.message.timestamp.difference.max.ms": long(0),
	"log.message.downconversion.enable":       boolean,
	"num.io.threads":                          integer(1),
	"num.network.threads":                     integer(1),
	"num.replica.fetchers":                    integer(noMinimum),
	"num.recovery.threads.per.data.dir":       integer(1),
	"background.threads":                      integer(1),
	"metric.reporters":                        anyString,
	"max.connections.per.ip":                  integer(0),
	"max.connections.per.ip.overrides":        anyString,
	"max.connections":                         integer(0),
	"max.connection.creation.rate":            integer(0),
}

// Names of the configs that define a broker's listeners.
const (
	Listeners           = "listeners"
	AdvertisedListeners = "advertised.listeners"
	ProtocolMap         = "listener.security.protocol.map"
)

// perBrokerConfigs can be set only for an individual broker. See
// DynamicBrokerConfig.PerBrokerConfigs.
var perBrokerConfigs = stringConfigs(
	Listeners,
	AdvertisedListeners,
	ProtocolMap,
	"principal.builder.class",
	"ssl.protocol",
	"ssl.provider",
	"ssl.cipher.suites",
	"ssl.enabled.protocols",
	"ssl.keymanager.algorithm",
	"ssl.trustmanager.algorithm",
	"ssl.endpoint.identification.algorithm",
	"ssl.secure.random.implementation",
	"ssl.client.auth",
	"ssl.engine.factory.class",
	"sasl.mechanism.inter.broker.protocol",
	"sasl.jaas.config",
	"sasl.enabled.mechanisms",
	"sasl.kerberos.service.name",
	"sasl.kerberos.kinit.cmd",
	"sasl.kerberos.ticket.renew.window.factor",
	"sasl.kerberos.ticket.renew.jitter",
	"sasl.kerberos.min.time.before.relogin",
	"sasl.kerberos.principal.to.local.rules",
	"sasl.login.refresh.window.factor",
	"sasl.login.refresh.window.jitter",
	"sasl.login.refresh.min.period.seconds",
	"sasl.login.refresh.buffer.seconds",
)

// perListenerConfigs can be updated only with a "listener.name.LISTENER." prefix. See
// DynamicBrokerConfig.DynamicSecurityConfigs.
var perListenerConfigs = stringConfigs(
	"ssl.keystore.type",
	"ssl.keystore.location",
	"ssl.keystore.password",
	"ssl.keystore.certificate.chain",
	"ssl.keystore.key",
	"ssl.key.password",
	"ssl.truststore.type",
	"ssl.truststore.location",
	"ssl.truststore.password",
	"ssl.truststore.certificates",
)

// staticConfigs are the remaining KafkaConfig.configNames. Changing one requires a restart.
var staticConfigs = stringConfigs(
	"advertised.host.name",
	"advertised.port",
	"alter.config.policy.class.name",
	"alter.log.dirs.replication.quota.window.num",
	"alter.log.dirs.replication.quota.window.size.seconds",
	"authorizer.class.name",
	"auto.create.topics.enable",
	"auto.leader.rebalance.enable",
	"broker.heartbeat.interval.ms",
	"broker.id",
	"broker.id.generation.enable",
	"broker.rack",
	"broker.session.timeout.ms",
	"client.quota.callback.class",
	"connection.failed.authentication.delay.ms",
	"connections.max.idle.ms",
	"connections.max.reauth.ms",
	"control.plane.listener.name",
	"controlled.shutdown.enable",
	"controlled.shutdown.max.retries",
	"controlled.shutdown.retry.backoff.ms",
	"controller.listener.names",
	"controller.quorum.append.linger.ms",
	"controller.quorum.election.backoff.max.ms",
	"controller.quorum.election.timeout.ms",
	"controller.quorum.fetch.timeout.ms",
	"controller.quorum.request.timeout.ms",
	"controller.quorum.retry.backoff.ms",
	"controller.quorum.voters",
	"controller.quota.window.num",
	"controller.quota.window.size.seconds",
	"controller.socket.timeout.ms",
	"create.topic.policy.class.name",
	"default.replication.factor",
	"delegation.token.expiry.check.interval.ms",
	"delegation.token.expiry.time.ms",
	"delegation.token.master.key",
	"delegation.token.max.lifetime.ms",
	"delegation.token.secret.key",
	"delete.records.purgatory.purge.interval.requests",
	"delete.topic.enable",
	"fetch.max.bytes",
	"fetch.purgatory.purge.interval.requests",
	"group.initial.rebalance.delay.ms",
	"group.max.session.timeout.ms",
	"group.max.size",
	"group.min.session.timeout.ms",
	"host.name",
	"initial.broker.registration.timeout.ms",
	"inter.broker.listener.name",
	"inter.broker.protocol.version",
	"kafka.metrics.polling.interval.secs",
	"kafka.metrics.reporters",
	"leader.imbalance.check.interval.seconds",
	"leader.imbalance.per.broker.percentage",
	"log.cleaner.enable",
	"log.dir",
	"log.dirs",
	"log.flush.offset.checkpoint.interval.ms",
	"log.flush.scheduler.interval.ms",
	"log.flush.start.offset.checkpoint.interval.ms",
	"log.message.format.version",
	"log.retention.check.interval.ms",
	"log.retention.hours",
	"log.retention.minutes",
	"log.roll.hours",
	"log.roll.jitter.hours",
	"max.incremental.fetch.session.cache.slots",
	"metadata.log.dir",
	"metrics.num.samples",
	"metrics.recording.level",
	"metrics.sample.window.ms",
	"node.id",
	"num.partitions",
	"num.replica.alter.log.dirs.threads",
	"offset.metadata.max.bytes",
	"offsets.commit.required.acks",
	"offsets.commit.timeout.ms",
	"offsets.load.buffer.size",
	"offsets.retention.check.interval.ms",
	"offsets.retention.minutes",
	"offsets.topic.compression.codec",
	"offsets.topic.num.partitions",
	"offsets.topic.replication.factor",
	"offsets.topic.segment.bytes",
	"password.encoder.cipher.algorithm",
	"password.encoder.iterations",
	"password.encoder.key.length",
	"password.encoder.keyfactory.algorithm",
	"password.encoder.old.secret",
	"password.encoder.secret",
	"port",
	"process.roles",
	"producer.purgatory.purge.interval.requests",
	"queued.max.request.bytes",
	"queued.max.requests",
	"quota.consumer.default",
	"quota.producer.default",
	"quota.window.num",
	"quota.window.size.seconds",
	"replica.fetch.backoff.ms",
	"replica.fetch.max.bytes",
	"replica.fetch.min.bytes",
	"replica.fetch.response.max.bytes",
	"replica.fetch.wait.max.ms",
	"replica.high.watermark.checkpoint.interval.ms",
	"replica.lag.time.max.ms",
	"replica.selector.class",
	"replica.socket.receive.buffer.bytes",
	"replica.socket.timeout.ms",
	"replication.quota.window.num",
	"replication.quota.window.size.seconds",
	"request.timeout.ms",
	"reserved.broker.max.id",
	"sasl.client.callback.handler.class",
	"sasl.login.callback.handler.class",
	"sasl.login.class",
	"sasl.mechanism.controller.protocol",
	"sasl.server.callback.handler.class",
	"sasl.server.max.receive.size",
	"security.inter.broker.protocol",
	"security.providers",
	"socket.connection.setup.timeout.max.ms",
	"socket.connection.setup.timeout.ms",
	"socket.receive.buffer.bytes",
	"socket.request.max.bytes",
	"socket.send.buffer.bytes",
	"ssl.principal.mapping.rules",
	"transaction.abort.timed.out.transaction.cleanup.interval.ms",
	"transaction.max.timeout.ms",
	"transaction.remove.expired.transaction.cleanup.interval.ms",
	"transaction.state.log.load.buffer.size",
	"transaction.state.log.min.isr",
	"transaction.state.log.num.partitions",
	"transaction.state.log.replication.factor",
	"transaction.state.log.segment.bytes",
	"transactional.id.expiration.ms",
	"zookeeper.clientCnxnSocket",
	"zookeeper.connect",
	"zookeeper.connection.timeout.ms",
	"zookeeper.max.in.flight.requests",
	"zookeeper.session.timeout.ms",
	"zookeeper.set.acl",
	"zookeeper.ssl.cipher.suites",
	"zookeeper.ssl.client.enable",
	"zookeeper.ssl.crl.enable",
	"zookeeper.ssl.enabled.protocols",
	"zookeeper.ssl.endpoint.identification.algorithm",
	"zookeeper.ssl.keystore.location",
	"zookeeper.ssl.keystore.password",
	"zookeeper.ssl.keystore.type",
	"zookeeper.ssl.ocsp.enable",
	"zookeeper.ssl.protocol",
	"zookeeper.ssl.truststore.location",
	"zookeeper.ssl.truststore.password",
	"zookeeper.ssl.truststore.type",
	"zookeeper.sync.time.ms",
)

// stringConfigs defines configs that accept any value.
func stringConfigs(keys ...string) definitions {
	d := definitions{}
	for _, key := range keys {
		d[key] = anyString
	}
	return d
}

// synonyms are groups of names for the same setting, highest precedence first. See
// DynamicBrokerConfig.brokerConfigSynonyms.
var synonyms = [][]string{
	{"log.roll.ms", "log.roll.hours"},
	{"log.roll.jitter.ms", "log.roll.jitter.hours"},
	{"log.retention.ms", "log.retention.minutes", "log.retention.hours"},
	{"log.flush.interval.ms", "log.flush.scheduler.interval.ms"},
}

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
