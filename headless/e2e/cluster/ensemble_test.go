//go:build slow

package cluster

// This test runs broker processes through random faults and admin commands on a real ZooKeeper ensemble.

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/headless/testkit/testsize"
	"controllerscope/headless/testkit/zkensemble"
)

const (
	faultChroot = "/faults"
	patience    = 3 * time.Second // before working around one of Kafka's bugs
)

var knownBug = regexp.MustCompile(`known bug in Kafka|hit a bug in Kafka`)

// fault is a kind of fault. inject returns the function that waits for its effect and then repairs it.
type fault struct {
	name   string
	inject func(r *faultRun, victim int) (repair func())
}

// The short run has each of the first shortFaults once.
const shortFaults = 5

var faults = []fault{
	{"kill -9", func(r *faultRun, victim int) func() { return r.terminate(victim, syscall.SIGKILL) }},
	{"pause until the session expires", func(r *faultRun, victim int) func() {
		return r.pause(victim, func() { r.awaitUnregistered(victim) })
	}},
	{"brief cut from ZooKeeper", func(r *faultRun, victim int) func() {
		if victim == r.tree().controller() { // only another broker keeps getting updates
			victim = victim%r.brokers + 1
		}
		return r.cut(victim, r.linger)
	}},
	{"deletion of /controller", func(r *faultRun, victim int) func() {
		r.processes[victim].enter("zk delete /controller")
		return func() {}
	}},
	{"kill of ZooKeeper's leader", func(r *faultRun, _ int) func() { return r.killServers(1) }},

	{"controlled shutdown", func(r *faultRun, victim int) func() { return r.terminate(victim, syscall.SIGTERM) }},
	{"brief pause", func(r *faultRun, victim int) func() { return r.pause(victim, r.linger) }},
	{"cut until the session expires", func(r *faultRun, victim int) func() {
		return r.cut(victim, func() { r.awaitUnregistered(victim) })
	}},
	{"loss of the quorum", func(r *faultRun, _ int) func() { return r.killServers(2) }},
}

// The cluster must converge after each fault. In the end, ZooKeeper's transaction logs must show that epochs
// and fencing have held, and that the logs of the processes have been right.
//
// Set CONTROLLERSCOPE_TEST_SEED to repeat the faults and commands of a run, though not their timing.
func TestFaultsOnEnsemble(t *testing.T) {
	t.Parallel()
	seed := testsize.Seed(t)
	r := &faultRun{t: t, random: rand.New(rand.NewPCG(seed, 0)), processes: map[int]*brokerProcess{}}
	series := slices.Clone(faults[:shortFaults])
	r.brokers = 3
	if testsize.IsExhaustive() {
		series, r.brokers = slices.Repeat(faults, 4), 4
	}
	r.random.Shuffle(len(series), func(i, j int) { series[i], series[j] = series[j], series[i] })

	r.servers = zkensemble.ForTest(t, zkensemble.Options{Servers: 3, TickMS: tickMS})
	defer r.check()
	for broker := 1; broker <= r.brokers; broker++ {
		r.start(broker)
	}
	r.converge()
	r.submit(r.processes[1], r.createTopic())
	r.converge()
	for _, f := range series {
		victim := 1 + r.random.IntN(r.brokers)
		if controller := r.tree().controller(); r.random.IntN(2) == 0 && controller > 0 {
			victim = controller
		}
		commands := r.adminCommand() + "\n" + r.adminCommand()
		t.Logf("%s %s, broker %d, %q", time.Now().Format(time.TimeOnly), f.name, victim, commands)
		repair := f.inject(r, victim)
		r.submit(r.bystander(), commands)
		repair()
		r.converge()
	}
}

// faultRun is a cluster with one process for each broker. The brokers are numbered from 1.
type faultRun struct {
	t         *testing.T
	random    *rand.Rand
	servers   *zkensemble.Ensemble
	brokers   int
	processes map[int]*brokerProcess // the latest of each broker
	all       []*brokerProcess
	down      []int // the brokers that a fault is holding up
	topics    []int // the numbers of those that were asked for, and not deleted
	serial    int   // the highest of them so far

	mu      sync.Mutex
	changes []change // in the order of time
}

// change is something that the test has done, as it affects the moments from then on.
type change struct {
	time  time.Time
	apply func(*moment)
}

func (r *faultRun) note(apply func(*moment)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.changes = append(r.changes, change{time.Now(), apply})
}

// submit enters admin commands, and notes for how long the process works on them.
func (r *faultRun) submit(p *brokerProcess, commands string) {
	s := &submission{p.broker, commands}
	r.note(func(m *moment) { m.commands = append(slices.Clone(m.commands), s) })
	p.enter(commands)
	go func() {
		p.finishesWithin(waitTimeout)
		r.note(func(m *moment) {
			m.commands = slices.DeleteFunc(slices.Clone(m.commands), func(other *submission) bool { return other == s })
		})
	}()
}

type brokerProcess struct {
	*process
	broker  int
	started time.Time
}

func (p *brokerProcess) log() []logEntry { return parseLog(p.stdout(), p.started) }

func (p *brokerProcess) hasExited() bool {
	select {
	case <-p.exited:
		return true
	default:
		return false
	}
}

func (r *faultRun) start(broker int) {
	p := &brokerProcess{broker: broker, started: time.Now()}
	p.process = startProcess(r.t, "cluster", "--brokers", strconv.Itoa(broker), "--zk", r.servers.Connect()+faultChroot,
		"--props", fmt.Sprint("zookeeper.session.timeout.ms=", sessionTimeoutMS), "replica.fetch.backoff.ms=50",
		"controlled.shutdown.retry.backoff.ms=200")
	r.processes[broker], r.all = p, append(r.all, p)
}

func (r *faultRun) tree() tree {
	history := readHistory(r.servers, faultChroot)
	return history[len(history)-1].tree
}

// await reports whether a condition comes true in time.
func await(timeout time.Duration, condition func() bool) bool {
	for end := time.Now().Add(timeout); !condition(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}

// awaitUnregistered waits until a broker's session has ended, and the others have had time to react.
func (r *faultRun) awaitUnregistered(broker int) {
	require.True(r.t, await(waitTimeout, func() bool { return !r.tree().isRegistered(broker) }))
	r.linger()
}

// finishesWithin reports whether a process runs the commands that it was given, or exits, in time.
func (p *brokerProcess) finishesWithin(timeout time.Duration) bool {
	token := fmt.Sprint("done-", time.Now().UnixNano())
	_, _ = fmt.Fprintln(p.stdin, "echo", token)
	return await(timeout, func() bool { return p.hasExited() || strings.Contains(p.stdout(), token) })
}

// linger lets a fault last for half of a session timeout.
func (r *faultRun) linger() { time.Sleep(sessionTimeoutMS / 2 * time.Millisecond) }

// setDown notes which brokers a fault holds up from now on.
func (r *faultRun) setDown(brokers ...int) {
	r.down = brokers
	r.note(func(m *moment) { m.down = brokers })
}

func (r *faultRun) terminate(broker int, signal syscall.Signal) (repair func()) {
	r.setDown(broker)
	r.processes[broker].signal(signal)
	return func() {
		r.processes[broker].wait()
		r.awaitUnregistered(broker)
		r.start(broker)
		r.setDown()
	}
}

func (r *faultRun) pause(broker int, wait func()) (repair func()) {
	r.setDown(broker)
	r.processes[broker].signal(syscall.SIGSTOP)
	return func() {
		wait()
		r.processes[broker].signal(syscall.SIGCONT)
		r.setDown()
	}
}

func (r *faultRun) cut(broker int, wait func()) (repair func()) {
	p := r.processes[broker]
	r.setDown(broker)
	p.enter(fmt.Sprint("zk cut ", broker))
	require.True(r.t, p.finishesWithin(waitTimeout))
	return func() {
		wait()
		p.enter(fmt.Sprint("zk heal ", broker))
		require.True(r.t, p.finishesWithin(waitTimeout))
		r.setDown()
	}
}

// killServers kills ZooKeeper's leader and the servers after it.
func (r *faultRun) killServers(count int) (repair func()) {
	leader := max(0, r.servers.Leader())
	r.note(func(m *moment) { m.serversKilled = true })
	for i := range count {
		require.NoError(r.t, r.servers.Kill((leader+i)%3))
	}
	return func() {
		r.linger()
		for i := range count {
			require.NoError(r.t, r.servers.Restart((leader+i)%3))
		}
		r.note(func(m *moment) { m.serversKilled = false })
	}
}

// bystander returns a process that no fault is holding up.
func (r *faultRun) bystander() *brokerProcess {
	broker := 1 + r.random.IntN(r.brokers)
	if slices.Contains(r.down, broker) {
		broker = broker%r.brokers + 1
	}
	return r.processes[broker]
}

// replicas returns a list of count brokers.
func (r *faultRun) replicas(count int) string {
	var brokers []string
	for _, i := range r.random.Perm(r.brokers)[:count] {
		brokers = append(brokers, strconv.Itoa(i+1))
	}
	return "[" + strings.Join(brokers, ",") + "]"
}

func (r *faultRun) createTopic() string {
	r.serial++
	r.topics = append(r.topics, r.serial)
	count := 1 + r.random.IntN(3)
	return fmt.Sprintf("topic create t%d %s %s %s", r.serial, r.replicas(count), r.replicas(count), r.replicas(count))
}

// adminCommand returns a command that the cluster may well refuse.
func (r *faultRun) adminCommand() string {
	i := r.random.IntN(len(r.topics))
	topic, number := r.topics[i], r.random.IntN(3)
	switch kind := r.random.IntN(6); {
	case kind == 0 || len(r.topics) == 1:
		return r.createTopic()
	case kind == 1:
		r.topics = slices.Delete(r.topics, i, i+1)
		return fmt.Sprintf("topic delete t%d", topic)
	case kind == 2:
		return fmt.Sprintf("elect preferred t%d-%d", topic, number)
	}
	return fmt.Sprintf("reassign t%d-%d %s", topic, number, r.replicas(1+r.random.IntN(3)))
}

// converge waits until the cluster is healthy and idle. The brokers keep the bugs of Kafka 2.8.2, so if that
// does not happen and a log names one, it does what an operator would.
func (r *faultRun) converge() {
	for broker, p := range r.processes {
		// As in Kafka, a controller that is replaced in the middle of a reassignment request never responds.
		if !p.finishesWithin(patience) {
			r.t.Logf("restarting broker %d rather than wait for its command to time out", broker)
			r.terminate(broker, syscall.SIGTERM)()
		}
	}
	var reason string
	for range waitTimeout / patience {
		if await(patience, func() bool { reason = r.divergence(); return reason == "" }) {
			return
		}
		for broker, p := range r.processes {
			if knownBug.MatchString(unwrapped(p.stdout())) {
				r.t.Logf("restarting broker %d, which has hit a bug in Kafka, because %s", broker, reason)
				r.terminate(broker, syscall.SIGTERM)()
				r.deleteInvalidTopics()
			}
		}
	}
	require.Fail(r.t, "the cluster does not converge", reason)
}

// deleteInvalidTopics deletes the topics with an ISR member that is not a replica, which no restart removes.
func (r *faultRun) deleteInvalidTopics() {
	t := r.tree()
	for _, name := range t.partitions() {
		topic, _, _ := strings.Cut(name, "-")
		if t.partition(name).hasStrayISR() {
			r.submit(r.processes[1], "topic delete "+topic)
		}
	}
}

// divergence returns a reason why the cluster has not converged, or "".
func (r *faultRun) divergence() string {
	t := r.tree()
	for broker, p := range r.processes {
		if p.hasExited() && !t.isRegistered(broker) { // like Kafka, it gives up if a fault hits its startup
			code, stderr := p.wait()
			require.Equal(r.t, 3, code, stderr)
			r.t.Log("restarting after", stderr)
			r.start(broker)
		}
		if p.hasExited() || !t.isRegistered(broker) {
			return fmt.Sprintf("broker %d is not running", broker)
		}
	}
	if topics := t.children("/admin/delete_topics"); t.controller() < 0 || len(topics) > 0 {
		return fmt.Sprintf("the controller is %d, and %v are being deleted", t.controller(), topics)
	}
	for _, name := range t.partitions() {
		if p := t.partition(name); p.isMoving || p.Leader < 0 || !sameSet(p.ISR, p.replicas) {
			return fmt.Sprintf("%s is %+v", name, p)
		}
	}
	for broker, p := range r.processes {
		if reason := compareMetadata(r.t.Context(), t, broker); reason != "" {
			return fmt.Sprintf("broker %d: %s", broker, reason)
		}
		outcomes := slices.DeleteFunc(p.log(), func(entry logEntry) bool { return !entry.isOutcome })
		if len(outcomes) == 0 || !strings.Contains(outcomes[len(outcomes)-1].text, "No problem is visible") {
			return fmt.Sprintf("the log of broker %d does not end with a healthy outcome", broker)
		}
	}
	return ""
}

func sameSet[T, U int | int32](a []T, b []U) bool {
	return fmt.Sprint(slices.Sorted(slices.Values(a))) == fmt.Sprint(slices.Sorted(slices.Values(b)))
}

// compareMetadata returns a difference between ZooKeeper and what a broker tells its clients, or "". As in
// Kafka, a broker keeps a topic that was deleted while it was unregistered.
func compareMetadata(ctx context.Context, t tree, broker int) string {
	var registration struct {
		Host string
		Port int
	}
	t.decode(fmt.Sprint("/brokers/ids/", broker), &registration)
	client, err := kgo.NewClient(kgo.SeedBrokers(net.JoinHostPort(registration.Host, strconv.Itoa(registration.Port))))
	if err != nil {
		return err.Error()
	}
	defer client.Close()
	metadata, err := kmsg.NewPtrMetadataRequest().RequestWith(ctx, client.SeedBrokers()[0])
	if err != nil {
		return err.Error()
	}
	if int(metadata.ControllerID) != t.controller() {
		return fmt.Sprint("the controller is ", metadata.ControllerID)
	}
	cached := map[string]kmsg.MetadataResponseTopicPartition{}
	for _, topic := range metadata.Topics {
		for _, p := range topic.Partitions {
			cached[fmt.Sprint(*topic.Topic, "-", p.Partition)] = p
		}
	}
	for _, name := range t.partitions() {
		got, want := cached[name], t.partition(name)
		if int(got.Leader) != want.Leader || !sameSet(got.ISR, want.ISR) || !sameSet(got.Replicas, want.replicas) {
			return fmt.Sprintf("%s is %+v instead of %+v", name, got, want)
		}
	}
	return ""
}

// check compares the run with ZooKeeper's transaction logs.
func (r *faultRun) check() {
	logs := map[*brokerProcess][]logEntry{}
	for _, p := range r.all { // before the history, which then covers them
		logs[p] = p.log()
	}
	history := readHistory(r.servers, faultChroot)
	violations, states := checkSafety(history)
	assert.Empty(r.t, violations)
	assert.Positive(r.t, states)

	r.mu.Lock()
	defer r.mu.Unlock()
	total := 0
	for _, p := range r.all {
		moments := merge(moment{own: p.broker, brokers: r.brokers}, history, r.changes)
		falsehoods, alarms := checkLog(logs[p], moments)
		assert.Empty(r.t, strings.Join(falsehoods, "\n"), "false statements in the log of broker %d", p.broker)
		if strings.Contains(unwrapped(p.stdout()), "failed to start") {
			assert.True(r.t, p.hasExited(), "broker %d runs although it has failed to start", p.broker)
		}
		total += alarms
	}
	r.t.Logf("checked %d elections, %d partition states and %d alarms", r.tree().epoch(), states, total)
	if r.t.Failed() {
		for _, p := range r.all {
			r.t.Logf("the log of broker %d:\n%s", p.broker, p.stdout())
		}
	}
}

// merge returns the moments that follow m, one for each version of the tree and each change, up to the present.
func merge(m moment, history []version, changes []change) (moments []moment) {
	for _, v := range append(history, version{transaction: transaction{time: time.Now()}}) {
		for ; len(changes) > 0 && changes[0].time.Before(v.time); changes = changes[1:] {
			m.time = changes[0].time
			changes[0].apply(&m)
			moments = append(moments, m)
		}
		m.leftovers = m.leftoversAt(v.tree)
		m.time, m.tree = v.time, v.tree
		moments = append(moments, m)
	}
	return moments
}
