package cli

import (
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/diagnosis"
	"controllerscope/headless/tools/kafkatest"
	"controllerscope/headless/tools/zkensemble"
)

// This test stages incidents on real Kafka and runs the printed remedies in a shell, with Kafka's
// own tools. With -update, it saves a dump of each incident for the tests of package diagnosis.

func TestDiagnoseRemediesOnRealKafka(t *testing.T) {
	c := stagedCluster{t: t, kafka: kafkatest.ForTest(t)}
	c.zookeeper = zkensemble.ForTest(t, zkensemble.Options{}).Connect()
	c.brokers = c.kafka.StartBrokers(c.zookeeper+"/kafka", []int{1, 2, 3}, "controlled.shutdown.enable=false")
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
	c.remedy("last-in-sync-dead", "brokerDown[3] offline", "electUnclean", diagnosis.Partial)
	c.remedy("below-min-isr", "brokerDown[3] belowMinISR", "move", diagnosis.Worked)
	c.await("")
	assert.Empty(c.t, c.topics("--describe", "--under-replicated-partitions"))
	_, err := c.kafka.Try("hello\n", kafkatest.ConsoleProducer,
		"--bootstrap-server", c.brokers.Bootstrap(), "--topic", "orders", "--sync", "--request-required-acks", "all")
	assert.NoError(c.t, err)
}

func (c stagedCluster) reassignToUnknownBroker() {
	plan := []byte(`{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,11]}]}`)
	_, err := connect(c.t, c.zookeeper).Create("/kafka/admin/reassign_partitions", plan, 0, gozk.WorldACL(gozk.PermAll))
	require.NoError(c.t, err)
	list := func() string {
		return c.kafka.Run(kafkatest.ReassignPartitions, "--bootstrap-server", c.brokers.Bootstrap(), "--list")
	}
	require.Contains(c.t, list(), "adding: 11")
	c.remedy("mistyped-broker", "brokerDown[11] stuckReassignment", "cancel", diagnosis.Worked)
	c.await("")
	assert.Contains(c.t, list(), "No partition reassignments found")
}

func (c stagedCluster) blockElections() {
	data := []byte(`{"brokerid":3}`)
	_, err := connect(c.t, c.zookeeper).Multi(
		&gozk.DeleteRequest{Path: "/kafka/controller", Version: -1},
		&gozk.CreateRequest{Path: "/kafka/controller", Data: data, Acl: gozk.WorldACL(gozk.PermAll)})
	require.NoError(c.t, err)
	c.kafka.Run(kafkatest.Topics, "--zookeeper", c.zookeeper+"/kafka",
		"--create", "--topic", "payments", "--replica-assignment", "1:2")
	c.remedy("persistent-controller", "controllerPersistent[] offline", "failover", diagnosis.Worked)
	c.await("")
	assert.Contains(c.t, c.topics("--describe", "--topic", "payments"), "Leader: 1")
}

type stagedCluster struct {
	t         *testing.T
	kafka     *kafkatest.Kafka
	zookeeper string
	brokers   kafkatest.Brokers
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

// remedy waits for a diagnosis and runs the commands that are printed for one of its remedies.
func (c stagedCluster) remedy(incident, want, kind string, verdict diagnosis.Verdict) {
	remedies := c.await(want).Findings[0].Remedies
	if *update {
		mustRun(c.t, "dump", "--zk", c.zookeeper, "-o", repositoryRoot+"/core/diagnosis/testdata/"+incident+".tree")
	}
	i := slices.IndexFunc(remedies, func(remedy diagnosis.Remedy) bool { return remedy.Kind == kind })
	require.NotEqual(c.t, -1, i, remedies)
	assert.Equal(c.t, verdict, remedies[i].Verdict)

	// Kafka's scripts only start these classes, and are not part of its jars.
	script := `java=("$@")
kafka-leader-election.sh() { "${java[@]}" ` + kafkatest.LeaderElection + ` "$@"; }
kafka-reassign-partitions.sh() { "${java[@]}" ` + kafkatest.ReassignPartitions + ` "$@"; }
zookeeper-shell.sh() { "${java[@]}" org.apache.zookeeper.ZooKeeperMainWithTlsSupportForKafka -server "$@"; }
` + mustRun(c.t, "diagnose", "--zk", c.zookeeper, "--remedy", remedyNumber(1, i+1))
	shell := exec.Command("bash", append([]string{"-ec", script, "remedy"}, c.kafka.Java(c.t.Context()).Args...)...)
	shell.Dir = c.t.TempDir()
	output, err := shell.CombinedOutput()
	require.NoError(c.t, err, "%s\n%s", script, output)
}
