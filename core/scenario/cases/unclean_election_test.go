// This file tests unclean.leader.election.enable, which trades data loss for availability when no
// in-sync replica is alive.

package cases

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// loseLeaderWithStaleFollower stops follower 1, produces a record that only leader 0 has, stops the
// leader and restarts the follower.
func loseLeaderWithStaleFollower(t *testing.T, config string, options ...string) *testCluster {
	c := startCluster(t, 2, append(options, "controlled.shutdown.max.retries=1")...)
	c.run("topic create t [0,1] " + config + `
		until idle
		produce t-0
		until idle
		expect broker[0].replica[t-0].hw = 1
		expect broker[1].replica[t-0].hw = 1
		broker stop 1
		until idle
		produce t-0
		until idle
		expect broker[0].replica[t-0].hw = 2
		broker stop 0
		until idle
		broker start 1
		until idle`)
	return c
}

// requireUncleanElection checks that the stale follower became the leader and that the record it
// missed is lost.
func requireUncleanElection(c *testCluster) {
	c.run(`
		expect zk[/brokers/topics/t/partitions/0/state].data.leader = 1
		expect zk[/brokers/topics/t/partitions/0/state].data.isr = [1]
		expect broker[1].replica[t-0].leo = 1
		produce t-0
		until idle
		expect broker[1].replica[t-0].leo = 2`)
	require.Equal(c, 1, c.countEvents("event.name = UncleanLeaderChosen"), "UncleanLeaderElectionsPerSec")
}

// Restates UncleanLeaderElectionTest.testUncleanLeaderElectionEnabled.
func TestUncleanElectionEnabled(t *testing.T) {
	requireUncleanElection(loseLeaderWithStaleFollower(t, "", "unclean.leader.election.enable=true"))
}

// Restates UncleanLeaderElectionTest.testUncleanLeaderElectionEnabledByTopicOverride.
func TestUncleanElectionEnabledByTopicOverride(t *testing.T) {
	requireUncleanElection(loseLeaderWithStaleFollower(t, "config unclean.leader.election.enable=true",
		"unclean.leader.election.enable=false"))
}

// ConfigDef trims a value and ignores the case of a boolean, at every level.
func TestUncleanElectionConfigIsParsedByItsType(t *testing.T) {
	const key = "unclean.leader.election.enable="
	requireUncleanElection(loseLeaderWithStaleFollower(t, "config "+key+"True"))
	requireUncleanElection(loseLeaderWithStaleFollower(t, `config "`+key+` TRUE "`))
	requireUncleanElection(loseLeaderWithStaleFollower(t, "", `"`+key+` True"`))

	c := loseLeaderWithStaleFollower(t, "", key+"False")
	c.run(`config set brokers/<default> "` + key + `true "` + "\nuntil idle")
	requireUncleanElection(c)

	c = loseLeaderWithStaleFollower(t, "config "+key+"FALSE", key+"true")
	c.run("expect zk[/brokers/topics/t/partitions/0/state].data.leader = -1")
}

// TopicConfigHandler.processConfigChanges calls toBoolean, which ignores case but does not trim.
func TestPaddedTopicConfigTriggersNoUncleanElection(t *testing.T) {
	c := loseLeaderWithStaleFollower(t, "")
	c.run(`
		config set topics/t "unclean.leader.election.enable= true"
		until idle
		expect zk[/brokers/topics/t/partitions/0/state].data.leader = -1
		config set topics/t unclean.leader.election.enable=True
		until idle`)
	requireUncleanElection(c)
}
