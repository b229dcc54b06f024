package script

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests cover the checks of names and types, which the parser makes without a trace.

func TestMistakesAreFound(t *testing.T) {
	const brackets = "a name that contains dots needs brackets; write "
	// The part of each expression that the error should underline is between « and ».
	for marked, want := range map[string]string{
		// roots
		"«ctx»[0].epoch > 0":    `unknown name "ctx"; did you mean context?`,
		"«ctl»[0].isActive":     `unknown name "ctl"; did you mean controller?`,
		"«Broker»[1].up":        `unknown name "Broker"; did you mean broker?`,
		"«write»[t-0].ok":       `unknown name "write"; did you mean writes?`,
		"«evnt».name in [A, B]": `unknown name "evnt"; did you mean event?`,
		"before.«ctx»[0].epoch": `unknown field "ctx"; did you mean context?`,
		// fields
		"context[0].«epoc» > 0":                               `unknown field "epoc"; did you mean epoch?`,
		"not broker[1].«upp»":                                 `unknown field "upp"; did you mean up?`,
		"zk[/a] and (zk[/b] or not exists(broker[1][«upp»]))": `unknown field "upp"; did you mean up?`,
		"1 = context[0].«Epoch»":                              `unknown field "Epoch"; did you mean epoch?`,
		"writes[t-0].«okk»":                                   `unknown field "okk"; did you mean ok?`,
		"writes[t-0].«available»": `unknown field "available"; ` +
			`expected ok, delayed, broker, reason, outages, downMs, downSeconds or minIsr`,
		"context[0].partitionLeadershipInfo[t-0].«irs»":      `unknown field "irs"; did you mean isr?`,
		"«leadr» in context[0].partitionLeadershipInfo[t-0]": `unknown value "leadr"; did you mean leader?`,
		"event.«entiy» = x":                                  `unknown field "entiy"; did you mean entity?`,
		"event.ids.«zxd»":                                    `unknown field "zxd"; did you mean zxid?`,
		"broker[1].up.«now»":                                 "broker[1].up is true or false and has no fields",
		"context[0].epoch[«0»]":                              "context[0].epoch is an integer and has no fields",
		"broker[1].epoch.«x»":                                "broker[1].epoch is a string and has no fields",
		"broker[1].replica[t-0].isr.«len»": "broker[1].replica[t-0].isr is a list; " +
			"expected an index such as 0",
		// events
		"event.name = «brokers.changed»":       `unknown event "brokers.changed"; did you mean BrokersChanged?`,
		"event.name != «LeaderChoosen»":        `unknown event "LeaderChoosen"; did you mean LeaderChosen?`,
		"event.name in [ZkCreate, «ZkSetDta»]": `unknown event "ZkSetDta"; did you mean ZkSetData?`,
		"event.name = «NewLeaderWasChosen»": `unknown event "NewLeaderWasChosen"; ` +
			`the nearest name is LeaderChosen`,
		"event.name contains «BrokerzChanged»":        `unknown event "BrokerzChanged"; did you mean BrokersChanged?`,
		"event.args.dead and event.name = «zkcreate»": `unknown event "zkcreate"; did you mean ZkCreate?`,
		"event.violations contains «'leader-in-irs'»": `unknown invariant "leader-in-irs"; did you mean leader-in-isr?`,
		// arguments
		"event.args.«bouncd»": `no event has the argument "bouncd"; did you mean bounced?`,
		"event.name = ZkDelete and event.args.«dead»": `ZkDelete has no argument "dead"; ` +
			`expected client, code, owner or path`,
		"event.args.«pth» = /a and event.name in [ZkDelete, ZkCreate]": `ZkCreate or ZkDelete has no argument "pth"; ` +
			"did you mean path?",
		"(event.name = ZkDelete or event.name = ZkSync) and not event.args.«isr»": "ZkDelete or ZkSync has no " +
			`argument "isr"; expected client, code, owner or path`,
		"event.name = WatchSet and event.args.kind or event.name = ZkSync and event.args.«kind»": "ZkSync has no " +
			`argument "kind"; expected client, code, owner or path`,
		// enumerations
		"broker[1].replica[t-0].role = «leeder»": `unknown value "leeder"; did you mean leader?`,
		"broker[1].replica[t-0].role in [leader, «primary»]": `unknown value "primary"; ` +
			"expected leader, follower, idle or offline",
		"event.args.to = «OfflinePartiton»": `unknown value "OfflinePartiton"; did you mean OfflinePartition?`,
		"event.args.to = «OfflineReplca»":   `unknown value "OfflineReplca"; did you mean OfflineReplica?`,
		"event.name = PartitionStateChanged and event.args.to = «NewReplica»": `unknown value "NewReplica"; ` +
			"expected NewPartition, OnlinePartition, OfflinePartition or NonExistentPartition",
		"context[0].partitionStates[t-0] = «Online»": `unknown value "Online"; did you mean OnlinePartition?`,
		"event.args.code = «NO_NODE»":                `unknown value "NO_NODE"; did you mean NONODE?`,
		"writes[t-0].reason = «noleader»":            `unknown value "noleader"; did you mean no-leader?`,
		// names that are declared as strings
		"event.args.event = «BrokerChanged»": `unknown controller event "BrokerChanged"; ` +
			`did you mean BrokerChange?`,
		"event.name = EventQueued and event.entity = «Reelct»": `unknown controller event "Reelct"; ` +
			`did you mean Reelect?`,
		"event.args.api = «LeaderAndISR»": `unknown request "LeaderAndISR"; ` +
			`did you mean LeaderAndIsr?`,
		"event.args.election = «prefered»": `unknown election type "prefered"; ` +
			`did you mean PREFERRED?`,
		"event.name = AdminResponseReceived and event.args.error = «NON»": `unknown error code "NON"; ` +
			`did you mean NONE?`,
		"event.thread = «0.controler»": `unknown thread "controler"; ` +
			`did you mean controller?`,
		"event.name = «ZkCreate_1»": `unknown event "ZkCreate_1"; ` +
			`did you mean ZkCreate?`,
		"zk[/config/users/u].data.config.«producer_bytes_rate»": `unknown config "producer_bytes_rate"; ` +
			"did you mean producer_byte_rate?",
		// conditions that cannot be true
		"quorumLost = «false»":              "quorumLost is never false; it is true or none",
		"context[0].allTopics[t] = «false»": "context[0].allTopics[t] is never false; it is true or none",
		"guard[broker-epoch] = «true»":      "guard[broker-epoch] is never true; it is false or none",
		"context[0].epoch in «5»":           "expected a list, such as [5]",
		"context[0].epoch = «broker[0].replica[t-0].role»": "cannot compare context[0].epoch (an integer) " +
			"with broker[0].replica[t-0].role",
		// types
		"broker[1].up = «yes»":              "cannot compare broker[1].up (true or false) with yes",
		"«1» = broker[1].up":                "cannot compare broker[1].up (true or false) with 1",
		"broker[1].up = «context[0].epoch»": "cannot compare broker[1].up (true or false) with context[0].epoch",
		"context[0].epoch > «two»":          "cannot compare context[0].epoch (an integer) with two",
		"count(zk) = «true»":                "cannot compare count(zk) (an integer) with true",
		"broker[1].replica[t-0].isr = «1»":  "cannot compare broker[1].replica[t-0].isr (a list of integers) with 1",
		"event.args.dead contains «two»":    "cannot compare event.args.dead (a list of integers) with two",
		"event.args.dead = [1, «two»]":      "cannot compare event.args.dead (a list of integers) with two",
		"zk[/controller] = «1»":             "cannot compare zk[/controller] (an object) with 1",
		"«broker[2].up» < 1":                "cannot use < with broker[2].up, which is true or false",
		"«context[0]» < 5":                  "cannot use < with context[0], which is an object",
		"«context[0].epoch» contains 2":     "context[0].epoch is an integer and has no elements",
		"count(«broker[1].up») = 1":         "cannot count broker[1].up, which is true or false",
		"context[1].epoch = «contxt.epoch»": "cannot compare context[1].epoch (an integer) with contxt.epoch",
		"zk[/a].data contains «controller»": "cannot compare zk[/a].data (a string) with controller",
		// keys
		"broker[«one»].up":                     `"one" is not a broker ID (such as 1)`,
		"context.«epoch» = 1":                  `"epoch" is not a broker ID (such as 1)`,
		"«orders» in context[0].liveBrokers":   `"orders" is not a broker ID (such as 1)`,
		"writes[«orders»].ok":                  `"orders" is not a partition (such as orders-0)`,
		"context[0].replicaStates[«orders-0»]": `"orders-0" is not a replica (such as orders-0@1)`,
		"zk[«controller»]":                     `"controller" is not a znode path (such as /controller)`,
		"zk[«/brokers/ids/»]":                  `"/brokers/ids/" is not a znode path (such as /controller)`,
		"guard[«broker-epoc»]":                 `unknown guard "broker-epoc"; did you mean broker-epoch?`,
		"fix[«retry-write»]":                   `unknown fix "retry-write"; did you mean retried-write?`,
		"watch[/a].«children»":                 `unknown watch kind "children"; did you mean child?`,
		"config[0].«topic».t":                  `unknown entity type "topic"; did you mean topics?`,
		"batch[0].«psm»":                       `unknown batch owner "psm"; did you mean PartitionStateMachine?`,
		"metric[0].«OfflinePartitionCount»": `unknown metric "OfflinePartitionCount"; ` +
			"did you mean OfflinePartitionsCount?",
		// configs and znode data
		"zk[/config/topics/pay].data.config.«min.insync.replicas» = 1": brackets +
			"zk[/config/topics/pay].data.config[min.insync.replicas]",
		"zk[/config/users/u/clients/c].data.config.«my.quota»": brackets +
			"zk[/config/users/u/clients/c].data.config[my.quota]",
		"config[1].topics.t.«retention.ms»":            brackets + "config[1].topics.t[retention.ms]",
		"brokerConfig[0].«log.cleaner.threads»":        brackets + "brokerConfig[0][log.cleaner.threads]",
		"brokerConfig[0].«log.cleaner.threads».value":  brackets + "brokerConfig[0][log.cleaner.threads].value",
		"request[0>1][r1].body.configs.«retention.ms»": brackets + "request[0>1][r1].body.configs[retention.ms]",
		"writes.«my».topic-0.ok":                       `"my" is not a partition (such as orders-0)`,
		"brokerConfig[0].listeners.«valeu»":            `unknown field "valeu"; did you mean value?`,
		"zk[/config/topics/t].data[«retention.ms»]":    `unknown field "retention.ms"; expected config or version`,
		"zk[/controller].data.«leader»": `unknown field "leader"; ` +
			"expected brokerid, timestamp, kraftControllerEpoch or version",
		"config[1].topics.t[«retention.time.in.ms»]": `unknown config "retention.time.in.ms"; ` +
			"the nearest name is retention.ms",
		"zk[/config/topics/t].data.config[«min.insync.replica»]": `unknown config "min.insync.replica"; ` +
			"did you mean min.insync.replicas?",
		"zk[/config/topics/t].data.«configs»[retention.ms]": `unknown field "configs"; did you mean config?`,
		"zk[/controller].data.«brokerId» = 1":               `unknown field "brokerId"; did you mean brokerid?`,
		"zk[/brokers/topics/t].data.«partition»[0]":         `unknown field "partition"; did you mean partitions?`,
		"zk[/brokers/topics/t/partitions/0/state].data.«leaderEpoch»": `unknown field "leaderEpoch"; ` +
			"did you mean leader_epoch?",
	} {
		before, rest, _ := strings.Cut(marked, "«")
		culprit, after, _ := strings.Cut(rest, "»")
		_, err := ParseExpr(before + culprit + after)
		var e *Error
		if assert.ErrorAs(t, err, &e, marked) {
			assert.Equal(t, want, e.MessageText("en"), marked)
			assert.Regexp(t, `\p{Han}`, e.MessageText("zh"), marked)
			assert.Equal(t, []int{len(before) + 1, len(culprit)}, []int{e.Col, e.Width}, marked)
		}
	}
}

func TestUnusualExpressionsAreAccepted(t *testing.T) {
	for _, text := range []string{
		"zk[/never/created].data.any.field = 1", "zk[/mine].data.retention[ms]", "zk[/mine].data.brokerId", "zk[/]",
		"zk[/controller].data contains comment", "zk[/controller].data.kraftControllerEpoch",
		"zk[/controller].data.brokerid = x",
		"zk[/config/topics/t].data contains my.plugin.setting", "zk[/config/users/u].data.config[SCRAM-SHA-512]",
		"zk[/config/topic/orders]", "zk[/a].data = null", "zk[/a].data = contxt.epoch",
		"zk[/config/clients/c].data.config.producer_byte_rate",
		"retention.ms in zk[/config/topics/t].data.config", "client[A].lastRead[/p].data.x",
		"brokerConfig[0].listeners.value", "brokerConfig[0][listener.name.in.ssl.key.password].source",
		"config[0].brokers[<default>][log.retention.ms] = 5", "broker.1.replica.t-0.role = leader", "broker[-1].up",
		"event.entity = /x", "event.thread = 0.controller", "event.thread = zk", "event.args.client = admin",
		"event.entity = controller", "event.entity != broker", "event.entity = request", "event.entity = context",
		"event.entity = guard.broker-epoch", "event.entity = broker.rack", "event.entity contains request.timeout.ms",
		"event.name contains Zk", "event.args.code = ERROR_104", "event.args.to = 3", "event.args.to = NewReplica",
		"event.name != ZkDelete and event.args.dead", "not event.name = ZkDelete and event.args.dead",
		"event.name = ZkDelete or event.args.dead", "(event.name = ZkDelete or zk[/a]) and event.args.dead",
		"event.args.partitions[t-0] = NONE", "event.args.partitions contains t-0", "count(event.args.partitions) > 1",
		"event.violations contains 'leader-role-applied t-0'", "event.args.leader in context[0].liveBrokers",
		"event.args.leader = context[0].partitionLeadershipInfo[t-0].leader", "broker[1].epoch > 0xff",
		"broker[1].replica[t-0].role != none", `writes[t-0].reason = ""`, "t-0 in writes", "queue != none",
		"context[0].partitionAssignments[t-0] = before.context[0].partitionAssignments[t-0]",
	} {
		_, err := ParseExpr(text)
		assert.NoError(t, err)
	}
}

func TestPartitionsOfExpression(t *testing.T) {
	e, err := ParseExpr("writes[a-0].ok or b-1 in broker[1].log or context[0].replicaStates[c-2@1] or " +
		"broker[1].replica[a-0] or event.entity = d-3 or event.args.leader in writes")
	require.NoError(t, err)
	assert.Equal(t, []string{"a-0", "b-1", "c-2", "d-3"}, e.Partitions())
}
