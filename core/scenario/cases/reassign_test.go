// This file tests partition reassignment. Where Kafka's tests have the reassignment tool set
// throttles, these change the broker configs directly.

package cases

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	problem "controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/invariant"
	"controllerscope/core/kafka/request"
)

// reassignmentCluster returns five brokers on two racks, with the topics foo, bar and baz.
func reassignmentCluster(t *testing.T) *testCluster {
	c := startScript(t, `
		cluster brokers=0,1,2,3,4 racks=rack0,rack0,rack1,rack1,rack1 logdirs=3,3,3,3,3 `+
		`controlled.shutdown.enable=false auto.leader.rebalance.enable=false
		broker start 0
		until idle
		broker start 1
		broker start 2
		broker start 3
		broker start 4
		until idle
		topic create foo [0,1,2] [1,2,3]
		topic create bar [3,2,1]
		topic create baz [1,0,2] [2,0,1] [0,2,1]
		until idle`)
	return c
}

func (c *testCluster) listReassignments() []request.OngoingReassignment {
	c.Helper()
	response := callController[request.ListPartitionReassignmentsResponse](c, request.ListPartitionReassignments{})
	require.Equal(c, kafka.NONE, response.Error)
	return response.Partitions
}

// requireReplicas checks a partition's assignment in ZooKeeper and that it is not being reassigned.
func (c *testCluster) requireReplicas(topic string, p int, replicas ...kafka.BrokerID) {
	c.Helper()
	c.run(fmt.Sprintf(`
		expect zk[/brokers/topics/%[1]s].data.partitions.%[2]d = %[3]s
		expect not exists(zk[/brokers/topics/%[1]s].data.adding_replicas.%[2]d)
		expect not exists(zk[/brokers/topics/%[1]s].data.removing_replicas.%[2]d)`, topic, p, formatBrokers(replicas)))
}

// setThrottles sets the replication throttle of brokers 0 to 3. A rate of 0 removes it.
func (c *testCluster) setThrottles(rate int) {
	c.Helper()
	for id := range 4 {
		action, keys := "set",
			fmt.Sprintf("leader.replication.throttled.rate=%[1]d follower.replication.throttled.rate=%[1]d", rate)
		if rate == 0 {
			action, keys = "delete", "leader.replication.throttled.rate follower.replication.throttled.rate"
		}
		c.run(fmt.Sprintf("config %s brokers/%d %s", action, id, keys))
	}
	c.run("until idle")
}

// requireThrottles checks in ZooKeeper that brokers 0 to 3 have the given throttle (0 for none) and
// that broker 4 has none.
func (c *testCluster) requireThrottles(rate int) {
	c.Helper()
	for id := range 5 {
		for _, key := range []string{"leader.replication.throttled.rate", "follower.replication.throttled.rate"} {
			where := fmt.Sprintf("zk[/config/brokers/%d].data.config[%s]", id, key)
			if rate == 0 || id == 4 {
				c.run("expect not exists(" + where + ")")
			} else {
				c.run(fmt.Sprintf("expect %s = '%d'", where, rate))
			}
		}
	}
}

// startStalledReassignments starts moving foo-0 and baz-2 to broker 3 and keeps that broker from
// catching up.
func startStalledReassignments(c *testCluster) {
	c.run(`
		produce foo-0 50
		produce baz-2 60
		until idle
		reassign foo-0 [0,3,2] baz-2 [3,2,1]
		until broker[3].replica[baz-2].role = follower
		lag 3 baz-2
		until broker[3].replica[foo-0].role = follower
		lag 3 foo-0
		until idle`)
	require.Len(c, c.listReassignments(), 2)
}

const resumeReassignments = `
		catch-up 3 foo-0
		catch-up 3 baz-2
		until idle`

// Restates ReassignPartitionsIntegrationTest.testAlterReassignmentThrottle. Resubmitting the same
// reassignments does not disturb them.
func TestThrottleChangeDuringReassignment(t *testing.T) {
	c := reassignmentCluster(t)
	c.setThrottles(1)
	startStalledReassignments(c)
	c.requireThrottles(1)
	before := c.listReassignments()
	c.setThrottles(300000)
	c.run("reassign foo-0 [0,3,2] baz-2 [3,2,1]\nuntil idle")
	require.Equal(t, before, c.listReassignments(), "adding and removing stay")
	c.requireThrottles(300000)
	c.run(resumeReassignments)
	c.requireReplicas("foo", 0, 0, 3, 2)
	c.requireReplicas("baz", 2, 3, 2, 1)
	require.Empty(t, c.listReassignments())
	c.setThrottles(0)
	c.requireThrottles(0)
}

// Restates ReassignPartitionsIntegrationTest.testThrottledReassignment.
func TestThrottlesOutlastReassignment(t *testing.T) {
	c := reassignmentCluster(t)
	require.Empty(t, c.listReassignments())
	c.requireThrottles(0)
	c.setThrottles(300000)
	startStalledReassignments(c)
	targets := map[string]string{}
	for _, o := range c.listReassignments() {
		targets[o.TopicPartition.String()] = formatBrokers(o.Target())
	}
	require.Equal(t, map[string]string{"foo-0": "[0, 3, 2]", "baz-2": "[3, 2, 1]"}, targets)
	c.requireThrottles(300000)
	c.run(resumeReassignments)
	c.requireReplicas("foo", 0, 0, 3, 2)
	c.requireReplicas("baz", 2, 3, 2, 1)
	require.Empty(t, c.listReassignments())
	c.requireThrottles(300000)
	c.setThrottles(0)
	c.requireThrottles(0)
}

// Restates ReassignPartitionsIntegrationTest.testProduceAndConsumeWithReassignmentInProgress.
func TestProduceDuringReassignment(t *testing.T) {
	c := reassignmentCluster(t)
	c.setThrottles(300)
	startStalledReassignments(c)
	c.run(`
		produce baz-2 100
		until idle
		expect broker[0].replica[baz-2].leo = 160
		expect broker[0].replica[baz-2].hw = 160`)
	c.setThrottles(0)
	c.run(resumeReassignments)
	c.requireReplicas("baz", 2, 3, 2, 1)
	c.run("expect broker[3].replica[baz-2].leo = 160")
	require.Empty(t, c.listReassignments())
}

// cancelTwoInSync requests the cancellation of a reassignment whose added replicas, 2 and 3, are in the ISR.
const cancelTwoInSync = `
	cluster brokers=0,1,2,3,4
	broker start 0
	until idle
	broker start 1
	broker start 2
	broker start 3
	until idle
	topic create orders [1,4]
	until idle
	reassign orders-0 [2,3,4]
	until idle
	reassign cancel orders-0
`

// Kafka removes the added replicas from the ISR one at a time, after it has stored the assignment.
func TestCancellationViolatesNoInvariant(t *testing.T) {
	c := startScript(t, cancelTwoInSync+`
		until zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,3]
		hold 0.controller
		clock +5s
		release 0.controller
		until idle
		expect zk[/brokers/topics/orders/partitions/0/state].data.isr = [1]`)
	for _, found := range problem.Find(c.Trace()) {
		require.NotEqual(t, problem.Malfunction, found.Kind)
	}
}

// The next controller does not know the dropped replicas, so one stays in the ISR.
func TestInterruptedCancellationLeavesNonReplicaInISR(t *testing.T) {
	c := startScript(t, cancelTwoInSync+`
		until zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,3]
		broker kill 0
		until idle
		expect zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,3]`)
	c.allowedViolations = []string{invariant.ISRInAssignment}
	require.Positive(t, c.countEvents("event.violations contains isr-in-assignment"))
	require.True(t, slices.ContainsFunc(problem.Find(c.Trace()), func(found problem.Incident) bool {
		return found.Subject == invariant.ISRInAssignment && found.Continuing
	}))
}

func TestEditedAssignmentLeavesNonReplicaInISR(t *testing.T) {
	c := startCluster(t, 2)
	c.allowedViolations = []string{invariant.ISRInAssignment, "context-equals-zookeeper /brokers/topics/t"}
	c.run(`
		topic create t [0,1]
		until idle
		zk set /brokers/topics/t {"partitions":{"0":[0]}}
		until idle`)
	require.Equal(t, 1, c.countEvents("event.violations contains isr-in-assignment"))
}
