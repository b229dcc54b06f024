//go:build slow

package clients

// These tests use franz-go's admin client, kadm, and its producer and consumer.

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
)

var orders = kadm.TopicsSet{"orders": {0: {}}}

func (c *cluster) ordersPartition() kadm.PartitionDetail {
	return must(c.admin().ListTopics(c.ctx))["orders"].Partitions[0]
}

func TestKadmTopics(t *testing.T) {
	c := startCluster(t)
	admin := c.admin()
	require.NoError(t, must(admin.ValidateCreateTopics(c.ctx, 1, 1, nil, "orders")).Error())
	created := must(admin.CreateTopic(c.ctx, -1, 3, map[string]*string{"retention.ms": new("5")}, "orders"))
	assert.EqualValues(t, 1, created.NumPartitions)
	assert.Equal(t, new("5"), created.Configs["retention.ms"].Value)
	assert.ErrorIs(t, must(admin.ValidateCreateTopics(c.ctx, 1, 1, nil, "orders")).Error(), kerr.TopicAlreadyExists)
	require.NoError(t, must(admin.ValidateUpdatePartitions(c.ctx, 9, "orders")).Error())
	require.NoError(t, must(admin.UpdatePartitions(c.ctx, 4, "orders")).Error())
	c.settle()

	metadata := must(c.admin().Metadata(c.ctx, "orders", "ghost"))
	assert.Len(t, metadata.Cluster, 22)
	assert.Equal(t, []int32{0, 1, 2}, metadata.Brokers.NodeIDs())
	assert.Equal(t, created.ID, metadata.Topics["orders"].ID)
	assert.Len(t, metadata.Topics["orders"].Partitions, 4)
	assert.ErrorIs(t, metadata.Topics["ghost"].Err, kerr.UnknownTopicOrPartition)

	byID := kmsg.NewPtrDeleteTopicsRequest()
	byID.Topics = []kmsg.DeleteTopicsRequestTopic{{TopicID: created.ID}, {TopicID: [16]byte{1}}}
	deleted := must(byID.RequestWith(c.ctx, c.client())).Topics
	assert.Zero(t, deleted[0].ErrorCode)
	assert.Equal(t, kerr.UnknownTopicID.Code, deleted[1].ErrorCode)
	c.settle()
	assert.Empty(t, must(c.admin().ListTopics(c.ctx)))
}

func TestOlderClients(t *testing.T) {
	c := startCluster(t)
	for i, versions := range []*kversion.Versions{kversion.V0_11_0(), kversion.V2_0_0(), kversion.V2_4_0()} {
		admin, topic := kadm.NewClient(c.client(kgo.MaxVersions(versions))), fmt.Sprint("topic", i)
		must(admin.CreateTopic(c.ctx, 2, 3, nil, topic))
		c.settle()
		assert.Len(t, must(admin.ListTopics(c.ctx, topic))[topic].Partitions, 2)
		assert.Len(t, must(admin.DescribeTopicConfigs(c.ctx, topic))[0].Configs, 26)
		must(admin.DeleteTopic(c.ctx, topic))
	}
}

func TestMetadataDependsOnListener(t *testing.T) {
	c := startCluster(t, "listeners", "PLAINTEXT://127.0.0.1:0,OUTSIDE://localhost:0",
		"listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,OUTSIDE:PLAINTEXT")
	var brokers []kafka.Broker
	c.Controller().Inspect(func(s *server.Server) { brokers = s.Broker().AliveBrokers() })
	for listener := range 2 {
		seed := brokers[0].Endpoints[listener]
		client := c.client(kgo.SeedBrokers(fmt.Sprint(seed.Host, ":", seed.Port)))
		listed := must(kadm.NewClient(client).ListBrokers(c.ctx))
		described := must(kmsg.NewPtrDescribeClusterRequest().RequestWith(c.ctx, client)).Brokers
		for i, broker := range brokers {
			assert.Equal(t, broker.Endpoints[listener].Port, listed[i].Port)
			assert.Equal(t, broker.Endpoints[listener].Port, described[i].Port)
		}
	}
}

func TestKadmTopicConfigs(t *testing.T) {
	c := startCluster(t)
	c.createTopic("orders", 1)
	admin := c.admin()
	policy := func(op kadm.IncrementalOp, value string) []kadm.AlterConfig {
		return []kadm.AlterConfig{{Op: op, Name: "cleanup.policy", Value: &value}}
	}
	policyAfter := func(responses kadm.AlterConfigsResponses, err error) string {
		require.NoError(t, must(responses, err)[0].Err)
		return *byKey(must(admin.DescribeTopicConfigs(c.ctx, "orders")))["cleanup.policy"].Value
	}
	add, remove := policy(kadm.AppendConfig, "compact"), policy(kadm.SubtractConfig, "delete")
	assert.Equal(t, "delete", policyAfter(admin.ValidateAlterTopicConfigs(c.ctx, add, "orders")))
	assert.Equal(t, "delete,compact", policyAfter(admin.AlterTopicConfigs(c.ctx, add, "orders")))
	assert.Equal(t, "compact", policyAfter(admin.AlterTopicConfigs(c.ctx, remove, "orders")))
	assert.Equal(t, "delete", policyAfter(admin.AlterTopicConfigsState(c.ctx, nil, "orders")))

	invalid := []kadm.AlterConfig{{Name: "flush.ms"}, {Op: kadm.AppendConfig, Name: "flush.ms", Value: new("1")}}
	for change := range slices.Chunk(invalid, 1) {
		assert.ErrorIs(t, must(admin.AlterTopicConfigs(c.ctx, change, "orders"))[0].Err, kerr.InvalidRequest)
	}
	described := must(admin.DescribeTopicConfigs(c.ctx, "ghost", "orders"))
	assert.ErrorIs(t, described[0].Err, kerr.UnknownTopicOrPartition)
	assert.NoError(t, described[1].Err)
}

func byKey(resources kadm.ResourceConfigs) map[string]kadm.Config {
	configs := map[string]kadm.Config{}
	for _, config := range resources[0].Configs {
		configs[config.Key] = config
	}
	return configs
}

func TestKadmBrokerConfigsHideSecrets(t *testing.T) {
	const password = "listener.name.outside.ssl.key.password"
	c := startCluster(t, "plugin.token", "hush")
	admin := c.admin()
	changes := []kadm.AlterConfig{{Name: password, Value: new("hush")}, {Name: "log.cleaner.threads", Value: new("2")}}
	require.NoError(t, must(admin.AlterBrokerConfigs(c.ctx, changes, 1))[0].Err)
	var configs map[string]kadm.Config
	c.eventually(func(t *assert.CollectT) {
		configs = byKey(must(admin.DescribeBrokerConfigs(c.ctx, 1)))
		assert.Equal(t, new("2"), configs["log.cleaner.threads"].Value)
	})
	assert.Equal(t, new("1"), configs["broker.id"].Value)
	assert.Equal(t, new("true"), configs["delete.topic.enable"].Value)
	for _, key := range []string{password, "password.encoder.secret", "plugin.token"} {
		assert.True(t, configs[key].Sensitive, key)
		assert.Nil(t, configs[key].Value, key)
		assert.Nil(t, configs[key].Synonyms[0].Value, key)
	}
}

func TestKadmQuotas(t *testing.T) {
	c := startCluster(t)
	admin := c.admin()
	alice := kadm.ClientQuotaEntityComponent{Type: "user", Name: new("alice")}
	anyClient := kadm.ClientQuotaEntityComponent{Type: "client-id"}
	for _, entity := range []kadm.ClientQuotaEntity{{alice}, {alice, anyClient}, {anyClient}} {
		must(admin.AlterClientQuotas(c.ctx, []kadm.AlterClientQuotaEntry{
			{Entity: entity, Ops: []kadm.AlterClientQuotaOp{{Key: "producer_byte_rate", Value: 5}}}}))
	}
	users := []kadm.DescribeClientQuotaComponent{{Type: "user", MatchType: kmsg.QuotasMatchTypeAny}}
	assert.Len(t, must(admin.DescribeClientQuotas(c.ctx, true, users)), 1)
	assert.Len(t, must(admin.DescribeClientQuotas(c.ctx, false, users)), 2)
	assert.Len(t, must(admin.DescribeClientQuotas(c.ctx, false, nil)), 3)
}

func TestKadmElections(t *testing.T) {
	c := startCluster(t)
	c.createTopic("orders", 1, 2)
	elect := func(how kadm.ElectLeadersHow) error {
		defer c.settle()
		return must(c.admin().ElectLeaders(c.ctx, how, orders))["orders"][0].Err
	}
	assert.ErrorIs(t, elect(kadm.ElectPreferredReplica), kerr.ElectionNotNeeded)
	c.stopBroker(2)
	c.stopBroker(1)
	c.startBroker(2)
	assert.Equal(t, []int32{1}, c.ordersPartition().OfflineReplicas)
	require.NoError(t, elect(kadm.ElectLiveReplica))
	assert.EqualValues(t, 2, c.ordersPartition().Leader)
	c.startBroker(1)
	require.NoError(t, elect(kadm.ElectPreferredReplica))
	assert.EqualValues(t, 1, c.ordersPartition().Leader)
}

func TestKadmReassignment(t *testing.T) {
	c := startCluster(t)
	c.createTopic("orders", 1)
	c.stopBroker(1) // Without a leader, the reassignment cannot finish.
	admin := c.admin()
	reassign := func(replicas ...int32) kadm.ListPartitionReassignmentsResponses {
		plan := kadm.AlterPartitionAssignmentsReq{"orders": {0: replicas}}
		require.NoError(t, must(admin.AlterPartitionAssignments(c.ctx, plan)).Error())
		return must(admin.ListPartitionReassignments(c.ctx, orders))
	}
	assert.Equal(t, []int32{2}, reassign(2)["orders"][0].AddingReplicas)
	assert.Empty(t, reassign(), "canceled")
	c.startBroker(1)
	reassign(0)
	c.eventually(func(t *assert.CollectT) { assert.Equal(t, []int32{0}, c.ordersPartition().Replicas) })
}

func TestKadmLogsAndGroups(t *testing.T) {
	c := startCluster(t, "log.dirs", "/data")
	c.createTopic("orders", 1)
	c.Brokers()[1].Inspect(func(s *server.Server) {
		r := request.Produce{TopicPartition: kafka.TopicPartition{Topic: "orders"}, Batch: kafka.Batch{Records: 7}}
		s.Broker().HandleProduce(r, func(kafka.Error) {})
	})
	admin := c.admin()
	assert.EqualValues(t, 0, must(admin.ListStartOffsets(c.ctx))["orders"][0].Offset)
	assert.EqualValues(t, 7, must(admin.ListEndOffsets(c.ctx))["orders"][0].Offset)
	dirs := must(admin.DescribeAllLogDirs(c.ctx, nil))
	assert.Empty(t, dirs[0]["/data"].Topics)
	assert.Equal(t, []string{"orders"}, slices.Collect(maps.Keys(dirs[1]["/data"].Topics)))
	assert.Empty(t, must(admin.ListGroups(c.ctx)))

	_, err := admin.FetchOffsets(c.ctx, "group")
	assert.ErrorIs(t, err, kerr.PolicyViolation)
	_, err = admin.DescribeDelegationTokens(c.ctx)
	assert.ErrorContains(t, err, "broker is too old")
}

func TestFranzCannotProduceOrConsume(t *testing.T) {
	c := startCluster(t)
	c.createTopic("orders", 1, 2)
	produce := func(topic string, options ...kgo.Opt) error {
		return c.client(options...).ProduceSync(c.ctx, &kgo.Record{Topic: topic}).FirstErr()
	}
	assert.ErrorIs(t, produce("orders"), kerr.PolicyViolation)
	assert.ErrorIs(t, produce("new", kgo.AllowAutoTopicCreation()), kerr.PolicyViolation)
	assert.ErrorIs(t, produce("ghost"), kerr.UnknownTopicOrPartition)
	assert.ErrorIs(t, c.client(kgo.TransactionalID("id")).BeginTransaction(), kerr.PolicyViolation)
	topic := kgo.ConsumeTopics("orders")
	assert.ErrorIs(t, c.client(topic).PollFetches(c.ctx).Err(), kerr.PolicyViolation)
	assert.ErrorIs(t, c.client(topic, kgo.ConsumerGroup("group")).PollFetches(c.ctx).Err(), kerr.PolicyViolation)
}
