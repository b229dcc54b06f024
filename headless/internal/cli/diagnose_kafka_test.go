package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/diagnosis"
	"controllerscope/headless/testkit/kafkatest"
	"controllerscope/headless/testkit/zkensemble"
)

// These tests stage incidents on real Kafka and run the printed checks in a shell, with Kafka's
// own tools. With -update, the first saves a dump of each incident for the tests of package diagnosis.

func TestDiagnoseOnRealKafka(t *testing.T) {
	t.Parallel()
	c := stageCluster(t, "controlled.shutdown.enable=false")
	c.topics("--create", "--topic", "healthy", "--replica-assignment", "1")
	c.topics("--create", "--topic", "orders", "--replica-assignment", "3:2,2:3", "--config", "min.insync.replicas=2")
	c.await("")

	c.loseLastInSyncReplica()
	c.reassignToUnknownBroker()
	c.blockElections()
}

func (c stagedCluster) loseLastInSyncReplica() {
	c.brokers[2].Stop()
	c.await("brokerDown[2] belowMinISR")
	c.brokers[3].Kill()
	c.await("brokerDown[2 3] offline")
	c.brokers[2].Start()
	assert.Contains(c.t, c.check(c.record("last-in-sync-dead", "brokerDown[3] offline")), "[1, 2]")
	c.electUncleanly("--all-topic-partitions")
	c.record("below-min-isr", "brokerDown[3] belowMinISR")
	c.reassign(`{"topic":"orders","partition":0,"replicas":[2,1]},{"topic":"orders","partition":1,"replicas":[2,1]}`,
		"--execute")
	c.await("")
	assert.Empty(c.t, c.topics("--describe", "--under-replicated-partitions"))
	c.produce("orders", "hello\n")
}

func (c stagedCluster) reassignToUnknownBroker() {
	plan := []byte(`{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,11]}]}`)
	_, err := connect(c.t, c.zookeeper).Create("/kafka/admin/reassign_partitions", plan, 0, gozk.WorldACL(gozk.PermAll))
	require.NoError(c.t, err)
	finding := c.record("mistyped-broker", "brokerDown[11] stuckReassignment")
	assert.Contains(c.t, c.check(finding), "adding: 11")
	c.reassign(`{"topic":"orders","partition":0,"replicas":[2,11]}`, "--cancel", "--preserve-throttles")
	c.await("")
}

func (c stagedCluster) blockElections() {
	data := []byte(`{"brokerid":3}`)
	_, err := connect(c.t, c.zookeeper).Multi(
		&gozk.DeleteRequest{Path: "/kafka/controller", Version: -1},
		&gozk.CreateRequest{Path: "/kafka/controller", Data: data, Acl: gozk.WorldACL(gozk.PermAll)})
	require.NoError(c.t, err)
	c.kafka.Run(kafkatest.Topics, "--zookeeper", c.zookeeper+"/kafka",
		"--create", "--topic", "payments", "--replica-assignment", "1:2")
	assert.Contains(c.t, c.check(c.record("persistent-controller", "controllerPersistent[] offline")), string(data))
}

// The last in-sync replica of two partitions loses its disk. Only one of them gets another leader first.
func TestDiagnoseFailedDiskOnRealKafka(t *testing.T) {
	t.Parallel()
	// A broker exits when its only log directory fails, so it needs two.
	c := stageCluster(t, "log.dirs=disk0,disk1", "log.flush.offset.checkpoint.interval.ms=1000")
	c.topics("--create", "--topic", "wallet", "--replica-assignment", "2:3")
	c.topics("--create", "--topic", "spacer", "--replica-assignment", "2") // takes the other directory
	c.topics("--create", "--topic", "control", "--replica-assignment", "2:3")
	records := strings.Repeat("record\n", 100)
	c.produce("wallet", records)
	c.produce("control", records)

	c.brokers[3].Stop()
	c.await("brokerDown[3] underReplicated")
	logs, err := filepath.Glob(c.brokers[2].Dir + "/disk?/wallet-0")
	require.NoError(t, err)
	disk := filepath.Dir(logs[0])
	require.DirExists(t, disk+"/control-0")
	require.NoError(t, os.Rename(disk, disk+".failed"))
	c.await("notElected[2] offline brokerDown[3] underReplicated")
	c.brokers[3].Start()

	finding := c.await("notElected[2] offline").Findings[0]
	require.Contains(t, finding.Warnings[0], "Unless another replica leads by then")
	assert.Contains(t, c.check(finding), "KafkaStorageException")
	c.electUncleanly("--topic", "wallet", "--partition", "0")
	c.brokers[2].Stop()
	c.brokers[2].Start() // with a new, empty directory
	c.await("leaderImbalance[2] notPreferred")

	assert.Equal(t, records, c.consume("wallet"))
	assert.Empty(t, c.consume("control"), "restarting first loses every record, as the warning says")
}

func TestDiagnoseLostTopicIDOnRealKafka(t *testing.T) {
	t.Parallel()
	c := stageCluster(t)
	c.topics("--create", "--topic", "other", "--replica-assignment", "1")
	c.topics("--create", "--topic", "events", "--replica-assignment", "1:2:3")
	c.produce("events", "before\n")
	_, err := connect(t, c.zookeeper).Set("/kafka/brokers/topics/events", []byte(`{"partitions":{"0":[1,2,3]}}`), -1)
	require.NoError(t, err)

	assert.Regexp(t, `TopicId: [\w-]{22}`, c.check(c.await("missingTopicID[]").Findings[0]))
}

type stagedCluster struct {
	t         *testing.T
	kafka     *kafkatest.Kafka
	zookeeper string
	brokers   kafkatest.Brokers
}

func stageCluster(t *testing.T, properties ...string) stagedCluster {
	c := stagedCluster{t: t, kafka: kafkatest.ForTest(t)}
	c.zookeeper = zkensemble.ForTest(t, zkensemble.Options{}).Connect()
	c.brokers = c.kafka.StartBrokers(c.zookeeper+"/kafka", []int{1, 2, 3},
		append(properties, "auto.leader.rebalance.enable=false")...)
	return c
}

func (c stagedCluster) produce(topic, records string) {
	_, err := c.kafka.Try(records, kafkatest.ConsoleProducer,
		"--bootstrap-server", c.brokers.Bootstrap(), "--topic", topic,
		"--sync", "--timeout", "0", "--request-required-acks", "all")
	require.NoError(c.t, err)
}

// consume returns all records of a topic's first partition. Unlike Kafka's console consumer, kcat
// stops at the end of the log.
func (c stagedCluster) consume(topic string) string {
	output, err := exec.Command("kcat", "-C", "-e", "-q", "-b", c.brokers.Bootstrap(), "-t", topic, "-p", "0").Output()
	require.NoError(c.t, err)
	return string(output)
}

func (c stagedCluster) topics(args ...string) string {
	return c.kafka.Run(kafkatest.Topics, append(args, "--bootstrap-server", c.brokers.Bootstrap())...)
}

// await waits for a diagnosis, given as "cause[brokers] effect".
func (c stagedCluster) await(want string) (report diagnosis.Report) {
	require.EventuallyWithT(c.t, func(t *assert.CollectT) {
		report = diagnoseJSON(t, "--zk", c.zookeeper)
		var got []string
		for _, finding := range report.Findings {
			got = append(got, fmt.Sprintf("%s%v", finding.Cause, finding.Brokers))
			for _, effect := range finding.Effects {
				got = append(got, effect.Kind)
			}
		}
		assert.Equal(t, want, strings.Join(got, " "))
	}, kafkatest.Timeout, time.Second)
	return report
}

// record waits for a diagnosis, and returns its first finding. With -update, it saves a dump.
func (c stagedCluster) record(incident, want string) diagnosis.Finding {
	finding := c.await(want).Findings[0]
	if *update {
		mustRun(c.t, "dump", "--zk", c.zookeeper, "-o", diagnosisDir+incident+".tree")
	}
	return finding
}

func (c stagedCluster) electUncleanly(partitions ...string) {
	c.kafka.Run(kafkatest.LeaderElection,
		append(partitions, "--bootstrap-server", c.brokers.Bootstrap(), "--election-type", "unclean")...)
}

// reassign runs kafka-reassign-partitions on the entries of a plan.
func (c stagedCluster) reassign(entries string, args ...string) {
	plan := tempFile(c.t, "plan.json", `{"partitions":[`+entries+`]}`)
	c.kafka.Run(kafkatest.ReassignPartitions,
		append(args, "--bootstrap-server", c.brokers.Bootstrap(), "--reassignment-json-file", plan)...)
}

// check runs the commands of a finding in a shell, and returns their output.
func (c stagedCluster) check(finding diagnosis.Finding) string {
	// Kafka's scripts only start these classes, and are not part of its jars.
	script := `java=("$@")
kafka-topics.sh() { "${java[@]}" ` + kafkatest.Topics + ` "$@"; }
kafka-log-dirs.sh() { "${java[@]}" kafka.admin.LogDirsCommand "$@"; }
kafka-reassign-partitions.sh() { "${java[@]}" ` + kafkatest.ReassignPartitions + ` "$@"; }
zookeeper-shell.sh() { "${java[@]}" org.apache.zookeeper.ZooKeeperMainWithTlsSupportForKafka -server "$@"; }
` + strings.Join(finding.Commands, "\n")
	shell := exec.Command("bash", append([]string{"-ec", script, "check"}, c.kafka.Java(c.t.Context()).Args...)...)
	shell.Dir = c.t.TempDir()
	output, err := shell.CombinedOutput()
	require.NoError(c.t, err, "%s\n%s", script, output)
	return string(output)
}
