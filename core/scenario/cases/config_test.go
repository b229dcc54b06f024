// This file tests that brokers validate and apply dynamic configs and quotas.

package cases

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/request"
)

// Restates DynamicConfigChangeTest.testConfigChange.
func TestTopicConfigChangeReachesBroker(t *testing.T) {
	startCluster(t, 1).run(`
		topic create test [0] config flush.messages=100000
		until idle
		expect zk[/config/topics/test].data.config[flush.messages] = 100000
		config set topics/test flush.messages=200000
		until idle
		expect config[0].topics.test[flush.messages] = 200000`)
}

// checkQuotaChange sets and then deletes the byte rate quotas of entity, and checks the limits that
// apply to the given user and client ID.
func checkQuotaChange(t *testing.T, entity, user, client string) {
	c := startCluster(t, 1)
	limit := func(key string) float64 {
		n, _, found := c.Simulation().Server(0).Config().Quota(user, client, key)
		if !found {
			return -1
		}
		return n
	}
	c.run("config set " + entity + " producer_byte_rate=1000 consumer_byte_rate=2000\nuntil idle")
	require.EqualValues(t, 1000, limit("producer_byte_rate"))
	require.EqualValues(t, 2000, limit("consumer_byte_rate"))
	c.run("config delete " + entity + " producer_byte_rate consumer_byte_rate\nuntil idle")
	require.EqualValues(t, -1, limit("producer_byte_rate"), "unlimited")
	require.EqualValues(t, -1, limit("consumer_byte_rate"), "unlimited")
}

// Restates DynamicConfigChangeTest.testClientIdQuotaConfigChange.
func TestClientIDQuota(t *testing.T) {
	checkQuotaChange(t, "clients/testClient", "ANONYMOUS", "testClient")
}

// Restates DynamicConfigChangeTest.testUserQuotaConfigChange.
func TestUserQuota(t *testing.T) {
	checkQuotaChange(t, "users/ANONYMOUS", "ANONYMOUS", "testClient")
}

// Restates DynamicConfigChangeTest.testUserClientIdQuotaChange.
func TestUserAndClientIDQuota(t *testing.T) {
	checkQuotaChange(t, "users/ANONYMOUS/clients/testClient", "ANONYMOUS", "testClient")
}

// Restates DynamicConfigChangeTest.testDefaultClientIdQuotaConfigChange.
func TestDefaultClientIDQuota(t *testing.T) {
	checkQuotaChange(t, "clients/<default>", "ANONYMOUS", "testClient")
}

// Restates DynamicConfigChangeTest.testDefaultUserQuotaConfigChange.
func TestDefaultUserQuota(t *testing.T) {
	checkQuotaChange(t, "users/<default>", "ANONYMOUS", "testClient")
}

// Restates DynamicConfigChangeTest.testIpQuotaInitialization.
func TestIPQuotasAreLoadedAtStartup(t *testing.T) {
	c := startCluster(t, 1)
	c.run(`
		config set ips/<default> connection_creation_rate=20
		config set ips/1.2.3.4 connection_creation_rate=10
		until idle
		broker stop 0
		until idle
		zk delete /config/changes/config_change_0000000000
		zk delete /config/changes/config_change_0000000001
		until idle
		broker start 0
		until idle`)
	for ip, want := range map[string]int64{"1.2.3.4": 10, "2.4.6.8": 20} {
		rate, found := c.Simulation().Server(0).Config().ConnectionRateForIP(ip)
		require.True(t, found)
		require.Equal(t, want, rate)
	}
}

// Restates DynamicConfigChangeTest.shouldParseReplicationQuotaProperties.
func TestThrottledReplicasAreFilteredByBroker(t *testing.T) {
	config := map[string]string{dynconfig.LeaderThrottledReplicas: "0:101,0:102,1:101,1:102"}
	got, marked, err := dynconfig.ParseThrottle(config, dynconfig.LeaderThrottledReplicas, 102)
	require.NoError(t, err)
	require.True(t, marked)
	require.Equal(t, dynconfig.Throttle{Partitions: []int32{0, 1}}, got)
	got, _, err = dynconfig.ParseThrottle(config, dynconfig.LeaderThrottledReplicas, 103)
	require.NoError(t, err)
	require.Empty(t, got.Partitions)
	require.False(t, got.All)
}

// Restates DynamicConfigChangeTest.shouldParseWildcardReplicationQuotaProperties.
func TestThrottledReplicasWildcard(t *testing.T) {
	got, _, err := dynconfig.ParseThrottle(map[string]string{dynconfig.LeaderThrottledReplicas: "*"},
		dynconfig.LeaderThrottledReplicas, 102)
	require.NoError(t, err)
	require.True(t, got.All)
}

// requireQuotaRejected checks that a quota is rejected and not stored. Kafka's tests call
// AdminZkClient directly; through the API, each of these errors is INVALID_REQUEST.
func requireQuotaRejected(t *testing.T, entityType, configType, name, key string, value float64) {
	c := startCluster(t, 1)
	response := callController[request.EntityResponse](c, request.AlterClientQuotas{Entries: []request.AlterQuotas{
		{
			Entity: []request.QuotaEntity{{Type: entityType, Name: name}},
			Ops:    []request.QuotaOp{{Key: key, Value: value}},
		}}})
	require.Len(t, response.Entities, 1)
	require.Equal(t, kafka.INVALID_REQUEST, response.Entities[0].Error)
	require.NotEmpty(t, response.Entities[0].Message)
	c.run("expect not exists(zk[/config/" + configType + "/" + name + "])")
}

// Restates DynamicConfigChangeTest.testIpHandlerUnresolvableAddress.
func TestQuotaForUnresolvableHostIsRejected(t *testing.T) {
	requireQuotaRejected(t, "ip", "ips", "illegal-hostname", "connection_creation_rate", 2)
}

// Restates DynamicConfigTest.shouldFailWhenChangingClientIdUnknownConfig.
func TestUnknownClientQuotaIsRejected(t *testing.T) {
	requireQuotaRejected(t, "client-id", "clients", "ClientId", "some.config.that.does.not.exist", 1)
}

// Restates DynamicConfigTest.shouldFailWhenChangingUserUnknownConfig.
func TestUnknownUserQuotaIsRejected(t *testing.T) {
	requireQuotaRejected(t, "user", "users", "UserId", "some.config.that.does.not.exist", 1)
}

// Restates DynamicConfigTest.shouldFailLeaderConfigsWithInvalidValues.
func TestNegativeThrottleRateIsRejected(t *testing.T) {
	c := startCluster(t, 1)
	out := c.Simulation().SendToBroker(0, request.IncrementalAlterConfigs{Resources: []request.AlterConfigs{
		{
			Type: "brokers",
			Name: "0",
			Ops:  []request.ConfigOp{{Key: "leader.replication.throttled.rate", Value: "-100"}},
		}}}, "brokers/0")
	c.run("until idle\nexpect not exists(zk[/config/brokers/0])")
	require.True(t, out.Done)
	response := out.Response.(request.EntityResponse)
	require.NotEqual(t, kafka.NONE, response.Entities[0].Error)
	require.Contains(t, response.Entities[0].Message, "Value must be at least 0")
}

// Restates DynamicConfigTest.shouldFailIpConfigsWithInvalidValues.
func TestNegativeConnectionRateIsRejected(t *testing.T) {
	requireQuotaRejected(t, "ip", "ips", "1.2.3.4", "connection_creation_rate", -1)
}

// Restates DynamicConfigTest.shouldFailIpConfigsWithInvalidIpv4Entity.
func TestQuotaForMalformedIPIsRejected(t *testing.T) {
	requireQuotaRejected(t, "ip", "ips", "1,1.1.1", "connection_creation_rate", 2)
}

// Restates AdminZkClientTest.shouldPropagateDynamicBrokerConfigs.
func TestThrottleRatesReachEveryBroker(t *testing.T) {
	c := startCluster(t, 3)
	for _, rate := range []int{1000000, 2000000, 0} {
		for id := range 3 {
			if rate == 0 {
				c.run(fmt.Sprintf("config delete brokers/%d leader.replication.throttled.rate "+
					"follower.replication.throttled.rate", id))
			} else {
				c.run(fmt.Sprintf("config set brokers/%d leader.replication.throttled.rate=%d "+
					"follower.replication.throttled.rate=%[2]d", id, rate))
			}
		}
		c.run("until idle")
		for id := range 3 {
			for _, key := range []string{"leader.replication.throttled.rate", "follower.replication.throttled.rate"} {
				got := c.Simulation().Server(kafka.BrokerID(id)).Config().Config("brokers", fmt.Sprint(id))[key]
				stored := fmt.Sprintf("zk[/config/brokers/%d].data.config[%s]", id, key)
				if rate == 0 {
					require.Empty(t, got)
					c.run("expect not exists(" + stored + ")")
				} else {
					require.Equal(t, fmt.Sprint(rate), got)
					c.run(fmt.Sprintf("expect %s = '%d'", stored, rate))
				}
			}
		}
	}
}

// Restates AdminZkClientTest.testBootstrapClientIdConfig.
func TestClientQuotasAreLoadedAtStartup(t *testing.T) {
	c := startScript(t, `
		cluster brokers=0
		zk create /config
		zk create /config/clients
		zk create /config/clients/my-client `+
		`{"version":1,"config":{"producer_byte_rate":"1000","consumer_byte_rate":"2000"}}
		until idle
		broker start 0
		until idle
		expect count(config[0].clients) = 1`)
	for key, want := range map[string]float64{"producer_byte_rate": 1000, "consumer_byte_rate": 2000} {
		n, entity, found := c.Simulation().Server(0).Config().Quota("ANONYMOUS", "my-client", key)
		require.True(t, found)
		require.Equal(t, want, n)
		require.Equal(t, "clients/my-client", entity)
	}
}

// Restates DynamicConfigChangeTest.testConfigChangeOnNonExistingTopic.
func TestConfigChangeForUnknownTopicIsRejected(t *testing.T) {
	c := startCluster(t, 1)
	response := callController[request.EntityResponse](c,
		request.IncrementalAlterConfigs{Resources: []request.AlterConfigs{
			{Type: "topics", Name: "none", Ops: []request.ConfigOp{{Key: "flush.messages", Value: "10000"}}}}})
	require.Len(t, response.Entities, 1)
	require.Equal(t, kafka.UNKNOWN_TOPIC_OR_PARTITION, response.Entities[0].Error)
	c.run("expect not exists(zk[/config/topics/none])")
}

// A broker keeps a topic's config only while it has a log of the topic, so a missed notification
// affects only existing logs. The recording purge-missed-by-paused-broker shows the same on Kafka.
func TestTopicConfigFollowsLocalLogs(t *testing.T) {
	startCluster(t, 2).run(`
		topic create hosted [1] config retention.ms=3000
		topic create elsewhere [0]
		until idle
		config set topics/elsewhere retention.ms=3000
		until idle
		expect config[1].topics.hosted[retention.ms] = 3000
		expect not exists(config[1].topics.elsewhere)

		skew 0 +20m
		hold client.1
		config set topics/hosted retention.ms=7000
		config set topics/elsewhere retention.ms=7000
		until idle
		release client.1
		until idle
		reassign elsewhere-0 [1]
		until idle
		expect config[1].topics.hosted[retention.ms] = 3000
		expect config[1].topics.elsewhere[retention.ms] = 7000
		expect not exists(config[0].topics.elsewhere)`)
}
