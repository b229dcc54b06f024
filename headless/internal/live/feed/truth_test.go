//go:build slow

package feed

// These tests compare the narration with ZooKeeper, which they read without the cluster's delay.

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/narration"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/live"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/internal/zookeeper/zkserver"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/headless/testkit/zkensemble"
)

const (
	outsideDeletion = "Another ZooKeeper client deletes /controller"
	truthTimeout    = 2 * time.Minute
)

// distantLab is like the result of startWithOrders, with a slow network before ZooKeeper.
type distantLab struct {
	*lab
	network *slowNetwork
	direct  *gozk.Conn

	told      story
	owners    [3]int64 // of the registrations, or 0
	expiries  [3]int   // by broker
	deletions int      // of /controller
}

func startDistantLab(t *testing.T, server string) *distantLab {
	network := newSlowNetwork(t, server)
	l := startLab(t, live.Config{
		Brokers: []kafka.BrokerID{0, 1, 2}, ZK: zkreal.Address{Servers: []string{network.address}},
	}, nil)
	t.Cleanup(func() { network.delayMS.Store(0) })
	l.run("until idle\ntopic create orders [1,2,0]")
	d := &distantLab{lab: l, network: network, direct: connect(t, server)}
	d.requireAgreement("")
	return d
}

func startEmulator(t *testing.T) (address string) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	server := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{})
	go server.Serve(listener)
	t.Cleanup(func() { server.Close() })
	return listener.Addr().String()
}

func (l *distantLab) get(znode string) ([]byte, *gozk.Stat) {
	data, stat, err := l.direct.Get(znode)
	if err != nil {
		require.ErrorIs(l.t, err, gozk.ErrNoNode)
		return nil, &gozk.Stat{}
	}
	return data, stat
}

// controller returns the broker in /controller, or -1.
func (l *distantLab) controller() int {
	data, _ := l.get(zkdata.ControllerPath)
	if id, ok, _ := zkdata.DecodeController(data); ok {
		return int(id)
	}
	return -1
}

func (l *distantLab) owner(broker int) int64 {
	_, stat := l.get(zkdata.BrokerIDPath(kafka.BrokerID(broker)))
	return stat.EphemeralOwner
}

// await polls until objection returns "".
func (l *distantLab) await(objection func() string) {
	l.t.Helper()
	deadline := time.Now().Add(truthTimeout)
	for reason := objection(); reason != ""; reason = objection() {
		require.True(l.t, time.Now().Before(deadline), "%s, after:\n%s", reason, l.told)
		time.Sleep(50 * time.Millisecond)
	}
}

func unless(holds bool, objection string) string {
	if holds {
		return ""
	}
	return objection
}

func (l *distantLab) deleteController() {
	require.NoError(l.t, l.direct.Delete(zkdata.ControllerPath, -1))
	l.deletions++
	l.await(func() string { return unless(l.controller() >= 0, "no controller is elected") })
}

func (l *distantLab) awaitExpiry(broker int) {
	l.await(func() string { return unless(l.owner(broker) != l.owners[broker], "the session does not expire") })
}

var (
	controllerClaim = regexp.MustCompile(`Broker \d is now the controller \(epoch \d+\)`)
	outsideChange   = regexp.MustCompile(`Another ZooKeeper client \w+s `) // a cause has the past tense
	brokerTrouble   = regexp.MustCompile(
		`Brokers? \d[^.\n]* (down|paused|killed|crashed|ZooKeeper)\b[^.\n]*\.|.*cannot be read.*`)
)

// requireAgreement waits until the narration has told what ZooKeeper shows, and nothing else. trouble
// is what the latest outcome must say about the brokers, with "|" between alternatives.
func (l *distantLab) requireAgreement(trouble string) {
	l.t.Helper()
	l.await(func() string {
		entries, _ := l.feed.editions["en"].history.since(l.last)
		l.told, l.last = append(l.told, entries...), l.last+len(entries)
		text := l.told.String()
		for id, before := range l.owners {
			if l.owners[id] = l.owner(id); before != 0 && l.owners[id] != before {
				l.expiries[id]++
			}
			told := strings.Count(text, fmt.Sprintf("Broker %d's session expires", id)) +
				strings.Count(text, fmt.Sprintf("session expires\nZooKeeper deletes broker %d's", id)) +
				strings.Count(text, fmt.Sprintf("ZooKeeper ends broker %d's session", id))
			require.LessOrEqual(l.t, told, l.expiries[id], "invented an expiry of broker %d:\n%s", id, text)
			if told < l.expiries[id] || trouble == "" && l.owners[id] == 0 {
				return fmt.Sprintf("broker %d is not registered, or its expiry is not told", id)
			}
		}
		if told := len(outsideChange.FindAllString(text, -1)); told != l.deletions {
			return fmt.Sprintf("%d outside changes are told instead of %d", told, l.deletions)
		}
		return l.disagreement(trouble)
	})
}

// disagreement compares the latest outcome and diagram with ZooKeeper.
func (l *distantLab) disagreement(trouble string) string {
	outcomes := slices.DeleteFunc(slices.Clone(l.told), func(e Entry) bool { return e.Kind != "outcome" })
	claims := controllerClaim.FindAllString(outcomes.String(), -1)
	epoch, _ := l.get(zkdata.ControllerEpochPath)
	want := fmt.Sprintf("Broker %d is now the controller (epoch %s)", l.controller(), epoch)
	if len(claims) == 0 || claims[len(claims)-1] != want {
		return "no outcome ends with: " + want
	}
	present := outcomes.end()
	present.Problems = slices.DeleteFunc(slices.Clone(present.Problems), func(p narration.Problem) bool {
		return p.Severity == "ended"
	})
	told := strings.Join(slices.Compact(brokerTrouble.FindAllString(story{present}.String(), -1)), " ")
	if !slices.Contains(strings.Split(trouble, "|"), told) {
		return fmt.Sprintf("the outcome says %q instead of %q", told, trouble)
	}
	orders := kafka.TopicPartition{Topic: "orders"}
	data, stat := l.get(zkdata.TopicPartitionStatePath(orders))
	stored, _, err := zkdata.DecodeTopicPartitionState(orders, data, stat.Version)
	if data == nil || err != nil || stored.Leader < 0 || trouble == "" && len(stored.ISR) < len(l.owners) {
		return "orders-0 has not recovered"
	}
	replicas := l.told.end().Scene.Still().Nodes[stored.Leader].Replicas
	return unless(len(replicas) > 0 && replicas[0].Value == "leader", "the diagram lacks the leader of orders-0")
}

// With a delay, the brokers' own reads come too late to show that the session has survived.
func TestPausedControllerIsDeposedWithoutAnExpiry(t *testing.T) {
	t.Parallel()
	for _, delayMS := range []int64{200, 400} {
		t.Run(fmt.Sprint(delayMS, "ms"), func(t *testing.T) {
			t.Parallel()
			l := startDistantLab(t, startEmulator(t))
			l.network.delayMS.Store(delayMS)
			l.run("broker pause 0")
			l.deleteController()
			l.told = append(l.told, l.readUntil("becomes the controller")...)
			require.Contains(t, l.told.String(), outsideDeletion)
			l.run("broker resume 0")
			l.requireAgreement("")
			assert.Zero(t, l.expiries)
		})
	}
}

// ZooKeeper seems available, because only the new connection that would end the session fails.
func TestKillThatLeavesTheSessionOpenIsCorrected(t *testing.T) {
	t.Parallel()
	l := startDistantLab(t, startEmulator(t))
	l.network.down.Store(true)
	require.ErrorIs(t, l.Execute(t.Context(), "broker kill 1", "en", io.Discard), zkreal.ErrUnavailable)
	told := l.readUntil("may not have ended broker 1's session")
	assert.NotContains(t, told.String(), "session expires")
	assert.NotZero(t, l.owner(1))
}

func TestFailedKillIsNoExpirationIfAClientDeletesTheRegistration(t *testing.T) {
	t.Parallel()
	l := startDistantLab(t, startEmulator(t))
	l.run("broker pause 0")
	l.network.down.Store(true)
	require.ErrorIs(t, l.Execute(t.Context(), "broker kill 1", "en", io.Discard), zkreal.ErrUnavailable)
	l.network.down.Store(false)
	require.NoError(t, l.direct.Delete("/brokers/ids/1", -1))
	l.run("broker start 1")
	assert.NotContains(t, l.readUntil("Broker 1 registers").String(), "session expires")
}

func TestCountdownIsHiddenWithoutZooKeeper(t *testing.T) {
	t.Parallel()
	l := startDistantLab(t, startEmulator(t))
	l.run("broker crash 1")
	assert.Positive(t, l.readUntil("Broker 1 crashes").end().Scene.Still().Nodes[1].Session.Seconds)
	assert.Equal(t, "crashed", l.Status()[1].String())
	l.network.cut()
	last := l.readUntil("ZooKeeper cannot be read").end()
	assert.Zero(t, last.Scene.Still().Nodes[1].Session.Seconds)
	l.network.down.Store(false)
}

func TestOutcomeOmitsPartitionsWithoutZooKeeper(t *testing.T) {
	t.Parallel()
	l := startDistantLab(t, startEmulator(t))
	l.run("broker kill 1")
	l.requireAgreement("Broker 1 was killed.")
	l.network.cut()
	last := l.readUntil("ZooKeeper cannot be read").end()
	outcome := story{last}.String()
	assert.Equal(t, "unreachable, as last seen", last.Scene.Still().ZooKeeper.Status)
	assert.Contains(t, outcome, "Broker 1 is down.")
	assert.NotContains(t, outcome, "orders-0")

	l.network.down.Store(false)
	l.told = append(l.told, l.readUntil("orders-0 is under-replicated")...)
	l.requireAgreement("Broker 1 was killed.")
}

func TestOutcomeDoesNotWaitForAControllerThatIsCutOff(t *testing.T) {
	t.Parallel()
	l := startDistantLab(t, startEmulator(t))
	l.network.delayMS.Store(400)
	_, err := l.direct.Create("/brokers/topics/x", []byte(`{"partitions":{"0":[1]}}`), 0, gozk.WorldACL(gozk.PermAll))
	require.NoError(t, err)
	l.await(func() string { // the controller then awaits the response, and has more to write
		_, stat := l.get("/brokers/topics/x/partitions")
		return unless(stat.Czxid != 0, "the controller ignores the topic")
	})
	l.network.cut()
	l.readUntil("ZooKeeper cannot be read")
	l.network.delayMS.Store(0)
	l.network.down.Store(false)
	l.readUntil("a full ISR")
}

// Set CONTROLLERSCOPE_TEST_SEED to repeat the faults and delays of a run, though not their timing.
func TestNarrationAgreesWithZooKeeperUnderRandomFaults(t *testing.T) {
	t.Parallel()
	rounds := testsize.Pick(4, 4, 30)
	random := rand.New(rand.NewPCG(testsize.Seed(t), 0))
	// The server limits a session to 20 ticks, which is less than the brokers ask for.
	l := startDistantLab(t, zkensemble.ForTest(t, zkensemble.Options{TickMS: 600}).Connect())

	faults := []struct {
		inject, trouble, repair string
		deposes                 bool // /controller is deleted before the session can expire
	}{
		{deposes: true},
		{inject: "broker pause N", repair: "broker resume N", deposes: true},
		{inject: "zk cut N", repair: "zk heal N", deposes: true},
		{inject: "zk expire N"},
		{inject: "broker kill N", trouble: "Broker N was killed.", repair: "broker start N"},
		{inject: "broker crash N", trouble: "Broker N crashed.", repair: "broker start N"},
		{inject: "broker pause N", trouble: "Broker N was paused.", repair: "broker resume N"},
		{
			inject: "zk cut N", repair: "zk heal N",
			// It still fetches, so the leader may have taken it back into the ISR.
			trouble: "Broker N was cut off from ZooKeeper.|" +
				"Broker N cannot reach ZooKeeper. Broker N is not registered in ZooKeeper.",
		},
	}
	for range rounds {
		fault, delayMS, victim := faults[random.IntN(len(faults))], random.Int64N(401), random.IntN(len(l.owners))
		if random.IntN(2) == 0 {
			victim = l.controller()
		}
		fill := strings.NewReplacer("N", strconv.Itoa(victim)).Replace
		t.Logf("%d ms: %q, deposes: %t", delayMS, fill(fault.inject), fault.deposes)
		l.network.delayMS.Store(delayMS)
		l.run(fill(fault.inject))
		if fault.deposes {
			l.deleteController()
		} else {
			l.awaitExpiry(victim)
		}
		if fault.trouble != "" {
			l.requireAgreement(fill(fault.trouble))
		}
		if strings.HasPrefix(fault.repair, "broker start") {
			l.network.delayMS.Store(delayMS / 4) // a start takes dozens of round trips
		}
		l.run(fill(fault.repair))
		l.requireAgreement("")
	}
}

func TestObserverSeesWhatNoBrokerWatches(t *testing.T) {
	t.Parallel()
	l := startWithOrders(t, nil)
	client := l.outsideClient()
	offline := `{"controller_epoch":1,"leader":-1,"version":1,"leader_epoch":1,"isr":[1]}`
	_, err := client.Set("/brokers/topics/orders/partitions/0/state", []byte(offline), -1)
	require.NoError(t, err)
	assert.Equal(t, "Another ZooKeeper client changed `/brokers/topics/orders/partitions/0/state`.",
		l.readProblem("orders-0 is under-replicated"))

	l.run("broker crash 0\nbroker crash 1\nbroker crash 2")
	l.readUntil("Broker 2 crashes")
	require.NoError(t, client.Delete("/controller", -1))
	l.readUntil(outsideDeletion)
}

// No broker watches /controller_epoch, so only the cluster's own survey can notice the write.
func TestOutsideWriteToTheEpochIsTold(t *testing.T) {
	t.Parallel()
	l := startDistantLab(t, startEmulator(t))
	_, err := l.direct.Set(zkdata.ControllerEpochPath, []byte("9"), -1)
	require.NoError(t, err)
	told := l.readUntil("ZooKeeper rejects broker 0's writes because its epoch is outdated")
	assert.Contains(t, told.String(), "Another ZooKeeper client changed `/controller_epoch`.")
	assert.Equal(t, "outdated epoch", told.end().Scene.Still().Nodes[0].Controller.Status)

	require.NoError(t, l.direct.Delete(zkdata.ControllerEpochPath, -1))
	l.readUntil("Another ZooKeeper client deletes /controller_epoch")
}
