package zkdata

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// These tests check the results and error messages of the znode decoders.

// requireErrorText requires err to have the message want, or to be nil if want is empty.
func requireErrorText(t *testing.T, want string, err error, in string) {
	t.Helper()
	if want == "" {
		require.NoError(t, err, in)
	} else {
		require.EqualError(t, err, want, in)
	}
}

func TestDecodeController(t *testing.T) {
	for _, c := range []struct {
		in  string
		id  kafka.BrokerID
		ok  bool
		err string
	}{
		{`{"version":1,"brokerid":7,"timestamp":"1"}`, 7, true, ""},
		{`{"brokerid":7} trailing text is ignored`, 7, true, ""},
		{`not json`, -1, false, ""},
		{`{"version":1}`, -1, false, `/controller: missing field "brokerid"`},
		{`{"brokerid":"7"}`, -1, false, `/controller: field "brokerid": expected a 32-bit integer`},
		{`{"brokerid":7.0}`, -1, false, `/controller: field "brokerid": expected a 32-bit integer`},
		{`{"brokerid":2147483648}`, -1, false, `/controller: field "brokerid": expected a 32-bit integer`},
		{`[7]`, -1, false, `/controller: expected a JSON object`},
		{``, -1, false, `/controller: expected a JSON object`},
	} {
		id, ok, err := DecodeController([]byte(c.in))
		requireErrorText(t, c.err, err, c.in)
		require.Equal(t, c.id, id, c.in)
		require.Equal(t, c.ok, ok, c.in)
	}
	_, _, err := DecodeController(nil)
	require.EqualError(t, err, "/controller: znode has no data")
	_, ok, err := DecodeController([]byte("{\"brokerid\":7,\"x\":\"\xff\"}"))
	require.NoError(t, err)
	require.False(t, ok, "text that is not UTF-8 is not JSON")
}

func TestDecodeControllerEpoch(t *testing.T) {
	for in, want := range map[string]int32{"0": 0, "41": 41, "-1": -1} {
		epoch, err := DecodeControllerEpoch([]byte(in))
		require.NoError(t, err)
		require.Equal(t, want, epoch)
	}
	for _, in := range []string{"", "x", "1 ", "2147483648"} {
		_, err := DecodeControllerEpoch([]byte(in))
		require.EqualError(t, err, `/controller_epoch: "`+in+`" is not a controller epoch`)
	}
}

func TestDecodeBroker(t *testing.T) {
	info, err := DecodeBroker(3, []byte(`{"jmx_port":-1,"timestamp":"1","host":"h","version":1,"port":9092}`))
	require.NoError(t, err)
	require.Equal(t, BrokerInfo{
		Broker: kafka.Broker{
			ID:        3,
			Endpoints: []kafka.Endpoint{{Listener: "PLAINTEXT", Protocol: "PLAINTEXT", Host: "h", Port: 9092}},
		},
		Features: Features{},
		Version:  1,
		JmxPort:  -1,
	}, info)

	info, err = DecodeBroker(3,
		[]byte(`{"jmx_port":1,"version":9,"endpoints":["ssl://[2001:db8::1]:9093"],"rack":null}`))
	require.NoError(t, err)
	require.Equal(t, []kafka.Endpoint{{Listener: "SSL", Protocol: "SSL", Host: "2001:db8::1", Port: 9093}},
		info.Endpoints, "the listener's name is the protocol when the map is absent")
	require.Empty(t, info.Rack)

	const v5 = `{"version":5,"jmx_port":-1`
	for _, test := range []struct{ in, want string }{
		{`not json`, `invalid JSON`},
		{``, `expected a JSON object`},
		{`{"version":5}`, `missing field "jmx_port"`},
		{`{"version":0,"jmx_port":-1}`, `unsupported registration version 0`},
		{`{"version":1,"jmx_port":-1,"host":null,"port":1}`, `field "host": expected a string`},
		{v5 + `}`, `field "endpoints": expected a list`},
		{v5 + `,"endpoints":[1]}`, `field "endpoints": expected a list of strings`},
		{
			v5 + `,"endpoints":["kafka1:9092"]}`,
			`"kafka1:9092" is not an endpoint: expected LISTENER://host:port`,
		},
		{
			v5 + `,"endpoints":["A://h:99999999999"]}`,
			`"A://h:99999999999" is not an endpoint: the port 99999999999 is too large`,
		},
		{
			v5 + `,"endpoints":["A://h:1"],"listener_security_protocol_map":{}}`,
			`no security protocol defined for listener "A"`,
		},
		{v5 + `,"endpoints":["SSL://h:1","SSL://h:2"]}`, `duplicate listener name "SSL"`},
		{v5 + `,"endpoints":["SSL://h:1"],"rack":1}`, `field "rack": expected a string`},
		{
			v5 + `,"endpoints":["SSL://h:1"],"features":{"f":{"min_version":1}}}`,
			`feature "f": missing field "max_version"`,
		},
	} {
		_, err := DecodeBroker(3, []byte(test.in))
		require.EqualError(t, err, "/brokers/ids/3: "+test.want, test.in)
	}
}

func TestDecodeTopic(t *testing.T) {
	two := map[int32]kafka.ReplicaAssignment{0: {Replicas: ids(1, 2)}, 1: {Replicas: ids(2, 3)}}
	for in, want := range map[string]TopicAssignment{
		`{"version":1,"partitions":{"0":[1,2],"1":[2,3]}}`: {Topic: "t",
			Partitions: two},
		`{"version":2,"partitions":{"0":[1,2],"1":[2,3]},"adding_replicas":{},"removing_replicas":{}}`: {Topic: "t",
			Partitions: two},
		`{"version":99,"topic_id":"81wkVSDdSpqBq1DFy9rD-w","partitions":{"0":[1,2],"1":[2,3]},"more":true}`: {"t",
			uuid(t, "81wkVSDdSpqBq1DFy9rD-w"), two},
		`not json`: {Topic: "t", Partitions: map[int32]kafka.ReplicaAssignment{}},
		`{}`:       {Topic: "t", Partitions: map[int32]kafka.ReplicaAssignment{}},
		`{"partitions":{"0":[]},"removing_replicas":{"0":[1],"4":[2]}}`: {
			Topic:      "t",
			Partitions: map[int32]kafka.ReplicaAssignment{0: {Replicas: ids(), Removing: ids(1)}},
		},
	} {
		got, err := DecodeTopic("t", []byte(in))
		require.NoError(t, err, in)
		for p, a := range got.Partitions {
			require.True(t, a.Equal(want.Partitions[p]), in)
		}
		require.Len(t, got.Partitions, len(want.Partitions), in)
		require.Equal(t, want.ID, got.ID, in)
		require.Equal(t, "t", got.Topic)
	}
	for in, want := range map[string]string{
		``:                           `expected a JSON object`,
		`[]`:                         `expected a JSON object`,
		`{"partitions":[[1]]}`:       `field "partitions": expected an object`,
		`{"partitions":{"x":[1]}}`:   `"x" is not a partition number`,
		`{"partitions":{"0":1}}`:     `partition 0: expected a list of broker IDs`,
		`{"partitions":{"0":["1"]}}`: `partition 0: broker ID: expected a 32-bit integer`,
		`{"partitions":{"0":[1]},"adding_replicas":{"0":true}}`: `partition 0: expected a list of broker IDs`,
		`{"topic_id":"x"}`: `invalid topic ID "x" (want 22 characters of URL-safe base64)`,
	} {
		_, err := DecodeTopic("t", []byte(in))
		require.EqualError(t, err, "/brokers/topics/t: "+want, in)
	}
	_, err := DecodeTopic("t", nil)
	require.EqualError(t, err, "/brokers/topics/t: znode has no data")
}

func TestDecodeTopicPartitionState(t *testing.T) {
	l, ok, err := DecodeTopicPartitionState(tp("t", 0),
		[]byte(`{"controller_epoch":9,"leader":-1,"version":1,"leader_epoch":3,"isr":[2]}`), 6)
	require.NoError(t, err)
	require.True(t, ok)
	require.Equal(t, kafka.Leadership{
		LeaderAndIsr:    kafka.LeaderAndIsr{Leader: -1, LeaderEpoch: 3, ISR: ids(2), ZkVersion: 6},
		ControllerEpoch: 9,
	}, l)
	_, ok, err = DecodeTopicPartitionState(tp("t", 0), []byte(`nonsense`), 0)
	require.NoError(t, err)
	require.False(t, ok)
	full := `{"controller_epoch":9,"leader":1,"leader_epoch":3,"isr":[2]}`
	for field, want := range map[string]string{
		`"controller_epoch":9,`: `missing field "controller_epoch"`,
		`"leader":1,`:           `missing field "leader"`,
		`"leader_epoch":3,`:     `missing field "leader_epoch"`,
		`,"isr":[2]`:            `field "isr": expected a list of broker IDs`,
	} {
		_, ok, err = DecodeTopicPartitionState(tp("t", 0), []byte(strings.Replace(full, field, "", 1)), 0)
		require.EqualError(t, err, "/brokers/topics/t/partitions/0/state: "+want)
		require.False(t, ok)
	}
}

func TestPartitionStateRoundTrip(t *testing.T) {
	for _, l := range []kafka.Leadership{
		{LeaderAndIsr: kafka.LeaderAndIsr{Leader: -1, LeaderEpoch: 0, ISR: ids(2)}, ControllerEpoch: 999999999},
		{LeaderAndIsr: kafka.LeaderAndIsr{Leader: 10, LeaderEpoch: 123, ISR: ids(10, 0, 3)}, ControllerEpoch: 1},
		{LeaderAndIsr: kafka.LeaderAndIsr{Leader: 1, LeaderEpoch: 1, ISR: []kafka.BrokerID{}}, ControllerEpoch: 1},
	} {
		got, ok, err := DecodeTopicPartitionState(tp("t", 0), EncodeTopicPartitionState(l), 0)
		require.NoError(t, err)
		require.True(t, ok)
		require.Equal(t, l, got)
	}
	l, ok, err := DecodeTopicPartitionState(tp("t", 0),
		[]byte(`{"controller_epoch":1234567890,"leader":1,"version":1,"leader_epoch":1,"isr":[1]}`), 5)
	require.NoError(t, err)
	require.True(t, ok)
	require.EqualValues(t, 1234567890, l.ControllerEpoch)
}

func TestDecodePartitionReassignment(t *testing.T) {
	got, err := DecodePartitionReassignment(
		[]byte(`{"version":1,"partitions":[{"topic":"t","partition":1,"replicas":[4,3]},` +
			`{"topic":"t","partition":0,"replicas":[2]},{"partition":"1","replicas":[],"topic":"t"}]}`))
	require.NoError(t, err)
	require.Equal(t, []PartitionReplicas{
		{TopicPartition: tp("t", 1), Replicas: []kafka.BrokerID{}},
		{TopicPartition: tp("t", 0), Replicas: ids(2)},
	}, got, "the last entry for t-1 wins")
	for in, want := range map[string]string{
		`not json`:                         `invalid JSON`,
		``:                                 `expected a JSON object`,
		`[]`:                               `expected a JSON object`,
		`{"version":1}`:                    `field "partitions": missing or null value`,
		`{"version":true}`:                 `field "version": expected a 32-bit integer`,
		`{"partitions":[],"extra":1}`:      `field "extra": unknown field`,
		`{"partitions":[7]}`:               `field "partitions": entry 1: expected a JSON object`,
		`{"partitions":[{"log_dirs":[]}]}`: `field "partitions": entry 1: field "log_dirs": unknown field`,
		`{"partitions":[{"replicas":7}]}`:  `field "partitions": entry 1: field "replicas": expected a list`,

		`{"partitions":[{"replicas":[1,"2"]}]}`: `field "partitions": entry 1: field "replicas": entry 2: ` +
			`expected a 32-bit integer (unlike this model, Kafka accepts such a plan and fails on it later)`,
	} {
		got, err := DecodePartitionReassignment([]byte(in))
		require.EqualError(t, err, "/admin/reassign_partitions: "+want, in)
		require.Empty(t, got)
	}
}

func TestDecodePreferredReplicaElectionAndIsrChange(t *testing.T) {
	text := []byte(`{"version":7,"partitions":[{"topic":"b","partition":1},` +
		`{"topic":"a","partition":0,"x":1},{"topic":"b","partition":1}]}`)
	want := []kafka.TopicPartition{tp("b", 1), tp("a", 0)}
	got, err := DecodePreferredReplicaElection(text)
	require.NoError(t, err)
	require.Equal(t, want, got)
	got, err = DecodeIsrChange("0000000000", text)
	require.NoError(t, err)
	require.Equal(t, want, got)
	got, err = DecodePreferredReplicaElection([]byte("not json"))
	require.NoError(t, err)
	require.Empty(t, got)
	_, err = DecodePreferredReplicaElection([]byte(`{}`))
	require.EqualError(t, err, `/admin/preferred_replica_election: field "partitions": expected a list`)
	for in, want := range map[string]string{
		`1`:                             `expected an object`,
		`{"partition":0}`:               `missing field "topic"`,
		`{"topic":"t","partition":"0"}`: `field "partition": expected a 32-bit integer`,
	} {
		want = "partition entry 1: " + want
		_, err = DecodeIsrChange("0000000004", []byte(`{"partitions":[`+in+`]}`))
		require.EqualError(t, err, "/isr_change_notification/isr_change_0000000004: "+want)
	}
}

func TestDecodeLogDirEvent(t *testing.T) {
	id, ok, err := DecodeLogDirEvent("0000000000", []byte(`{"version":1,"broker":2,"event":9}`))
	require.NoError(t, err)
	require.True(t, ok)
	require.Equal(t, kafka.BrokerID(2), id, "only the broker is read")
	_, ok, err = DecodeLogDirEvent("0000000000", []byte(`nothing`))
	require.NoError(t, err)
	require.False(t, ok)
	_, _, err = DecodeLogDirEvent("0000000000", []byte(`{"event":1}`))
	require.EqualError(t, err, `/log_dir_event_notification/log_dir_event_0000000000: missing field "broker"`)
}

func TestDecodeConfig(t *testing.T) {
	for in, want := range map[string]map[string]string{
		`{"version":1,"config":{"cleanup.policy":"delete"}}`: {"cleanup.policy": "delete"},
		`{"version":"x","config":{}}`:                        {},
		`{"version":1}`:                                      {},
		`{"config":[]}`:                                      {},
		`[]`:                                                 {},
		`not json`:                                           {},
		``:                                                   {},
	} {
		got, err := DecodeConfig("/config/topics/t", []byte(in))
		require.NoError(t, err, in)
		require.Equal(t, want, got, in)
	}
	got, err := DecodeConfig("/config/topics/t", nil)
	require.NoError(t, err)
	require.Empty(t, got)
	_, err = DecodeConfig("/config/topics/t", []byte(`{"config":{"retention.ms":1000}}`))
	require.EqualError(t, err, `/config/topics/t: config "retention.ms": expected a string`)
}

func TestDecodeFeature(t *testing.T) {
	f := FeatureZNode{FeatureEnabled, Features{"a": {1, 2}, "b": {3, 4}}}
	text := `{"features":{"a":{"min_version_level":1,"max_version_level":2},` +
		`"b":{"min_version_level":3,"max_version_level":4}},"version":1,"status":1}`
	require.Equal(t, text, string(EncodeFeature(f)))
	got, err := DecodeFeature([]byte(text))
	require.NoError(t, err)
	require.Equal(t, f, got)
	for in, want := range map[string]string{
		`x`:                                      `invalid JSON`,
		`{"features":{},"status":1}`:             `missing field "version"`,
		`{"features":{},"version":0}`:            `unsupported version 0`,
		`{"version":1,"status":1}`:               `missing field "features"`,
		`{"features":{},"version":1}`:            `missing field "status"`,
		`{"features":{},"version":1,"status":2}`: `status 2 is neither 0 (disabled) nor 1 (enabled)`,
		`{"features":{"a":1},"version":1}`:       `field "a": expected an object`,
		`{"features":{"a":{}},"version":1}`:      `feature "a": missing field "min_version_level"`,
	} {
		_, err := DecodeFeature([]byte(in))
		require.EqualError(t, err, "/feature: "+want, in)
	}
}

func TestDecodeClusterIDAndProducerIDBlock(t *testing.T) {
	id, err := DecodeClusterID([]byte(`{"version":"1","id":"abc"}`))
	require.NoError(t, err)
	require.Equal(t, "abc", id)
	_, err = DecodeClusterID([]byte(`abc`))
	require.EqualError(t, err, "/cluster/id: invalid JSON")
	_, err = DecodeClusterID([]byte(`{}`))
	require.EqualError(t, err, `/cluster/id: missing field "id"`)

	block, err := DecodeProducerIDBlock([]byte(`{"version":1,"broker":2,"block_start":"1000","block_end":"1999"}`))
	require.NoError(t, err)
	require.Equal(t, ProducerIDBlock{2, 1000, 1999}, block)
	for in, want := range map[string]string{
		`x`:                              `invalid JSON`,
		`{"broker":2}`:                   `missing field "block_start"`,
		`{"broker":2,"block_start":"x"}`: `field "block_start": "x" is not an integer`,
		`{"broker":2,"block_start":"0","block_end":9}`: `field "block_end": expected a string`,
	} {
		_, err := DecodeProducerIDBlock([]byte(in))
		require.EqualError(t, err, "/latest_producer_id_block: "+want, in)
	}
}
