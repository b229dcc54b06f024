// This file tests that brokers validate and apply dynamic configs and quotas.

package cases

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
)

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
