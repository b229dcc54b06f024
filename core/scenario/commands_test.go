// This file tests the script commands for topics, reassignments, elections, configs and replicas.

package scenario_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
)

const threeBrokers = "cluster brokers=1,2,3 logdirs=1,2,1 auto.leader.rebalance.enable=false\nstart 1\n" +
	"until idle\nstart 2\nstart 3\nuntil idle\n"

func TestTopicCommands(t *testing.T) {
	r := runScript(t, threeBrokers+`topic create t [1,2] [2,3]
until idle
topic add-partitions t [3,1] [1,3]
until idle
expect zk[/brokers/topics/t/partitions/2/state].data.leader = 3
topic create u 2x2
until idle
topic delete t ghost
until idle
expect not zk[/brokers/topics/t] and zk[/brokers/topics/u]
`)
	require.Equal(t, []string{"t: NONE", "t: NONE", "u: NONE", "t ghost: UNKNOWN_TOPIC_OR_PARTITION"}, adminResults(r))
}

func TestReassignAndElectCommands(t *testing.T) {
	r := runScript(t, threeBrokers+`topic create t [1,2] [2,1]
until idle
broker pause 3
reassign t-0 [1,3] t-1 [3,2]
wait 2s
expect zk[/brokers/topics/t].data.adding_replicas.0 = [3]
reassign cancel t-0
wait 2s
broker resume 3
until idle
expect zk[/brokers/topics/t].data.partitions.0 = [1,2] and zk[/brokers/topics/t].data.partitions.1 = [3,2]
broker stop 3
until idle
expect not broker[3].up
expect zk[/brokers/topics/t/partitions/1/state].data.leader = 2
broker start 3
until idle
elect preferred t-0 t-1
until idle
expect zk[/brokers/topics/t/partitions/1/state].data.leader = 3
elect unclean *
until idle
request shutdown 3 E3.1
until idle
request shutdown 3
until idle
`)
	require.Equal(t, []string{"t: NONE", "t-0 t-1: NONE", "t-0: NONE", "t-0 t-1: ELECTION_NOT_NEEDED", "*: NONE",
		"broker 3: STALE_BROKER_EPOCH", "broker 3: NONE"}, adminResults(r))
}

func TestConfigAndReplicaCommands(t *testing.T) {
	r := runScript(t, threeBrokers+`topic create t [2,3]
until idle
config set topics/t retention.ms=1000 broker=3
until event.name = ZkSetData and event.entity = /config/topics/t
expect event.args.client = '3' and not controller[3].isActive and count(zk[/config/topics/t].data.config) = 1
config set brokers/2 log.cleaner.threads=2
config set brokers/<default> background.threads=5
config set users/alice/clients/app-1 producer_byte_rate=10
until idle
config delete topics/t retention.ms
until idle
expect config[1].users[alice/clients/app-1].producer_byte_rate = 10 and not config[1].topics.t
config notify {"version":2,"entity_path":"topics/t"}
until idle
produce t-0 3
until idle
lag 3 t-0
produce t-0
clock +2m
expect zk[/brokers/topics/t/partitions/0/state].data.isr = [2]
catch-up 3 t-0
until idle
expect zk[/brokers/topics/t/partitions/0/state].data.isr = [2,3]
expect broker[3].replica[t-0].leo = 4
broker set-listener 2 elsewhere:9999
until idle
expect zk[/brokers/ids/2].data.host = elsewhere
logdir block 2 1 d-0
topic create d [2,1]
until idle
logdir unblock 2 1 d-0
logdir fail 2 0
until idle
expect not broker[2].up
`)
	require.Equal(t, "all log directories have failed", state.Broker("2").ExitReason().Get(r.Doc()))
}

func TestCommandErrors(t *testing.T) {
	for line, want := range map[string]string{
		"elect preferred t-0 *":            "* cannot be combined with other partitions",
		"produce x-0 acks=2":               `invalid acks "2"`,
		"produce x-0 broker=9":             "no broker 9",
		"produce x-0 retries=1":            `unknown option "retries"`,
		"producer start p x-0 every=0s":    "invalid interval",
		"producer start p x-0 linger.ms=5": `unsupported producer config "linger.ms"`,
		"producer start produce x-0":       "invalid producer name",
		"producer stop p":                  "producer p is not running",
		"broker reconnect 1":               "broker 1 is not isolated",
		"net cut 1 1":                      "a link needs two brokers",
		"net heal 2 1":                     "is not cut",
		"config set topics/t broker=x":     `invalid broker ID "x"`,
		"config set users/a x=y":           "the value of quota x is not a number",
		"config set brokers/one a=b":       `invalid broker ID "one" (want a number or <default>)`,
		"request shutdown 3 E3.2":          "broker 3 has registered 1 times; there is no registration 2",
		"lag 3 x-0":                        "broker 3 does not follow x-0; only a follower or a stopped broker can lag",
		"logdir fail 2 2":                  "broker 2 has no log directory 2 (want 0 to 1)",
		"logdir block 9 0 x-0":             "no broker 9; the cluster has [1 2 3]",
		"cluster brokers=1 logdirs=x":      "the cluster is already defined; cluster must be the first command",
	} {
		r, err := scenario.Start(scenario.Inputs{Script: threeBrokers + line + "\n"},
			scenario.Options{})
		require.NoError(t, err)
		require.ErrorContains(t, r.Finish(), want)
		require.NoError(t, r.Close())
	}
}

func TestRejectedConfigsReportKafkasMessage(t *testing.T) {
	r := runScript(t, oneBroker+`config set topics/t retention.ms=-5
until idle
config set brokers/0 broker.id=4
until idle
config set topics/t nonsense=1
until idle
`)
	require.Equal(t, []string{"t: NONE", "topics/t: INVALID_REQUEST", "brokers/0: INVALID_REQUEST",
		"topics/t: INVALID_CONFIG"}, adminResults(r))
	var reasons []any
	for _, s := range r.Trace().Events {
		if explained, ok := s.Data.(events.AdminErrorExplained); ok {
			reasons = append(reasons, explained.Message)
		}
	}
	require.Equal(t, []any{
		"Invalid config value for resource ConfigResource(type=TOPIC, name='t'): Invalid value -5 " +
			"for configuration retention.ms: Value must be at least -1",
		"Invalid config value for resource ConfigResource(type=BROKER, name='0'): Cannot update " +
			"these configs dynamically: Set(broker.id)",
		"Unknown topic config name: nonsense"}, reasons)
}
