package fuzz

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario"
	"controllerscope/core/zk"
)

// This file generates random scripts that start a simulated cluster and subject it to admin
// operations and failures.

// Generator generates random scripts. The zero value is ready to use.
type Generator struct {
	// Commands is the number of random commands between cluster startup and the final recovery.
	// Zero means 24.
	Commands int
	// Switches are script lines, such as "guard.broker-epoch off", to run before any broker starts.
	Switches []string
	// ControllerOnly leaves out producers and the faults in producers.go.
	ControllerOnly bool
}

const (
	defaultCommands = 24
	maxBrokers      = 5
	maxPartitions   = 10 // across all topics
)

// Script returns the script for a seed. It executes each line on store as it generates it, so that
// it only picks commands that are legal at that point. The store must be empty and is shut down
// afterward. The script ends by undoing all faults and running until idle.
//
// If a line fails, for example in a livelock, Script returns the script so far with the error.
func (g Generator) Script(seed uint64, store zk.Store) (string, error) {
	b, err := newBuilder(seed, scenario.Options{Store: store})
	if err != nil {
		return "", err
	}
	defer b.run.Close()
	g.build(b)
	return b.text.String(), b.err
}

func (g Generator) build(b *builder) {
	if !g.ControllerOnly {
		b.mix = slices.Concat(commandMix, producerMix)
	}
	b.startCluster(g.Switches)
	for range cmp.Or(g.Commands, defaultCommands) {
		b.randomCommand()
	}
	b.undoFaults()
	b.stopProducers()
}

// WithAllFixes returns switches, preceded by a line that turns on each fix that they do not mention.
func WithAllFixes(switches ...string) (all []string) {
	for _, fix := range env.Fixes() {
		if !slices.ContainsFunc(switches, func(line string) bool { return strings.Contains(line, "fix."+fix) }) {
			all = append(all, "fix."+fix+" on")
		}
	}
	return append(all, switches...)
}

// livelockLimit is the number of actions after which a command is assumed to be in a livelock.
const livelockLimit = 30_000

// builder builds a script while executing it.
type builder struct {
	rng
	run            *scenario.Run
	mix            []weightedCommand
	text           strings.Builder
	err            error    // the first error; once set, emit does nothing
	topics         []string // all topics requested so far, including deleted ones
	partitionsLeft int
}

func newBuilder(seed uint64, options scenario.Options) (*builder, error) {
	options.MaxActions = livelockLimit
	run, err := scenario.Start(scenario.Inputs{Name: fmt.Sprintf("random %d", seed), Seed: seed}, options)
	if err != nil {
		return nil, err
	}
	return &builder{rng: rng{state: seed}, run: run, mix: commandMix, partitionsLeft: maxPartitions}, nil
}

// emit appends a line to the script and executes it.
func (b *builder) emit(format string, args ...any) {
	if b.err != nil {
		return
	}
	line := fmt.Sprintf(format, args...)
	fmt.Fprintln(&b.text, line)
	b.err = b.run.Append(line)
}

// startCluster defines a cluster of random size and starts most of its brokers.
func (b *builder) startCluster(switches []string) {
	n := 1 + b.intN(maxBrokers)
	ids := make([]string, n)
	for i := range ids {
		ids[i] = fmt.Sprint(i)
	}
	b.emit("cluster brokers=%s controlled.shutdown.enable=%t", strings.Join(ids, ","), b.intN(2) == 0)
	for _, line := range switches {
		b.emit("%s", line)
	}
	for i := range ids {
		if i == 0 || b.intN(5) > 0 {
			b.emit("broker start %d", i)
		}
	}
	b.emit("until idle")
}

// weightedCommand is a kind of command with its relative frequency.
type weightedCommand struct {
	weight int
	emit   func(b *builder) bool // returns false if the command is not possible now
}

// commandMix is the distribution of generated commands. Changing it changes the script of every
// seed.
var commandMix = []weightedCommand{
	{4, (*builder).start},
	{2, (*builder).stop},
	{3, (*builder).createTopic},
	{1, (*builder).deleteTopic},
	{2, (*builder).reassign},
	{1, (*builder).elect},
	{1, (*builder).expire},
	{2, (*builder).toggleConnection},
	{2, (*builder).togglePause},
	{2, (*builder).hold},
	{2, (*builder).release},
	{4, (*builder).perturb},
	{1, (*builder).loseReply},
	{3, func(b *builder) bool { b.emit("wait %dms", 1+b.intN(12)); return true }},
	{1, func(b *builder) bool { b.emit("clock +%ds", 1+b.intN(40)); return true }},
	{1, func(b *builder) bool { b.emit("zk delete /controller"); return true }},
	{6, func(b *builder) bool { b.emit("until idle"); return true }},
}

// randomCommand emits one command that is legal in the current state.
func (b *builder) randomCommand() {
	for b.err == nil {
		if b.pick().emit(b) {
			return
		}
	}
}

func (b *builder) pick() weightedCommand {
	total := 0
	for _, a := range b.mix {
		total += a.weight
	}
	n := b.intN(total)
	for _, a := range b.mix {
		if n -= a.weight; n < 0 {
			return a
		}
	}
	panic("unreachable")
}

// pickBroker returns a random eligible broker, if there is one.
func (b *builder) pickBroker(eligible func(id kafka.BrokerID) bool) (kafka.BrokerID, bool) {
	var list []kafka.BrokerID
	for _, id := range b.run.Simulation().Brokers() {
		if eligible(id) {
			list = append(list, id)
		}
	}
	if len(list) == 0 {
		return 0, false
	}
	return list[b.intN(len(list))], true
}

// onBroker emits a command for a random eligible broker and reports whether there was one.
func (b *builder) onBroker(format string, eligible func(id kafka.BrokerID) bool) bool {
	id, ok := b.pickBroker(eligible)
	if ok {
		b.emit(format, id)
	}
	return ok
}

func (b *builder) start() bool {
	return b.onBroker("broker start %d", b.canStart)
}

func (b *builder) stop() bool {
	command := []string{"stop", "kill", "crash", "bounce"}[b.intN(4)]
	return b.onBroker("broker "+command+" %d", func(id kafka.BrokerID) bool {
		if command == "bounce" {
			return b.run.CanBounce(id) == nil
		}
		return b.run.Simulation().CanStop(id) == nil
	})
}

func (b *builder) createTopic() bool {
	if b.partitionsLeft == 0 {
		return false
	}
	partitions := 1 + b.intN(min(4, b.partitionsLeft))
	b.partitionsLeft -= partitions
	topic := fmt.Sprintf("t%d", len(b.topics))
	b.topics = append(b.topics, topic)
	// Unlike PxR, explicit lists also put replicas on brokers that are down.
	brokers := b.run.Simulation().Brokers()
	var lists []string
	for _, replicas := range kafka.RoundRobin(brokers, partitions, 1+b.intN(min(3, len(brokers)))) {
		lists = append(lists, replicaList(replicas))
	}
	b.emit("topic create %s %s", topic, strings.Join(lists, " "))
	return true
}

// pickTopic returns a random topic, which may have been deleted.
func (b *builder) pickTopic() (string, bool) {
	if len(b.topics) == 0 {
		return "", false
	}
	return b.topics[b.intN(len(b.topics))], true
}

func (b *builder) deleteTopic() bool {
	topic, ok := b.pickTopic()
	if ok {
		b.emit("topic delete %s", topic)
	}
	return ok
}

// reassign reassigns a partition to up to three brokers, or cancels its reassignment.
func (b *builder) reassign() bool {
	topic, ok := b.pickTopic()
	if !ok {
		return false
	}
	tp := fmt.Sprintf("%s-%d", topic, b.intN(2))
	if b.intN(4) == 0 {
		b.emit("reassign cancel %s", tp)
		return true
	}
	ids := b.run.Simulation().Brokers()
	first, n := b.intN(len(ids)), 1+b.intN(min(3, len(ids)))
	b.emit("reassign %s %s", tp, replicaList(slices.Concat(ids[first:], ids[:first])[:n]))
	return true
}

// replicaList formats broker IDs as in a script, such as [1,2].
func replicaList(ids []kafka.BrokerID) string { return strings.ReplaceAll(fmt.Sprint(ids), " ", ",") }

func (b *builder) elect() bool {
	kind := []string{"preferred", "preferred", "unclean"}[b.intN(3)]
	if len(b.topics) > 0 {
		b.emit("elect %s *", kind)
	}
	return len(b.topics) > 0
}

// rng is a SplitMix64 pseudorandom number generator. Tests and bug reports identify scripts by
// seed, so its sequence must not change.
type rng struct{ state uint64 }

// intN returns a number in [0, n).
func (r *rng) intN(n int) int {
	r.state += 0x9e3779b97f4a7c15
	z := r.state
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return int((z ^ z>>31) % uint64(n))
}
