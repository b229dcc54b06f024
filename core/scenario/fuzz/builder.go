package fuzz

// This file builds a random script while it runs, so that each command can suit the state of the cluster.

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/scenario"
	"controllerscope/core/sim"
)

// livelockLimit is the number of actions after which a command is assumed to be in a livelock.
const livelockLimit = 30_000

// builder builds a script while executing it.
type builder struct {
	rng
	run  *scenario.Run
	text strings.Builder
	err  error // the first error; once set, emit does nothing

	// partitions holds all partitions requested so far, including deleted ones, in the order of their numbers.
	partitions []kafka.TopicPartition
	focus      kafka.TopicPartition // of the latest command that had one
	topics     int                  // how many have been requested
	logDirs    int                  // of each broker
}

func newBuilder(seed uint64, options scenario.Options) (*builder, error) {
	options.MaxActions = livelockLimit
	run, err := scenario.Start(scenario.Inputs{Name: fmt.Sprintf("random %d", seed), Seed: seed}, options)
	if err != nil {
		return nil, err
	}
	return &builder{rng: rng{state: seed}, run: run}, nil
}

func (b *builder) cluster() *sim.Simulation { return b.run.Simulation() }

// emit appends a line to the script and executes it. It returns true, for the commands that report whether
// they were possible.
func (b *builder) emit(format string, args ...any) bool {
	if b.err == nil {
		line := fmt.Sprintf(format, args...)
		fmt.Fprintln(&b.text, line)
		b.err = b.run.Append(line)
	}
	return true
}

// pickBroker returns a random eligible broker, if there is one. It favors the controller, and the leader of the
// partition in focus.
func (b *builder) pickBroker(eligible func(id kafka.BrokerID) bool) (kafka.BrokerID, bool) {
	leader := b.cluster().Leader(b.focus)
	candidates := append(b.cluster().Brokers(), b.cluster().ActiveController(), leader, leader)
	candidates = slices.DeleteFunc(candidates, func(id kafka.BrokerID) bool {
		return id == kafka.NoBroker || !eligible(id)
	})
	if len(candidates) == 0 {
		return 0, false
	}
	return pick(&b.rng, candidates...), true
}

// onBroker emits a command for a random eligible broker and reports whether there was one.
func (b *builder) onBroker(format string, eligible func(id kafka.BrokerID) bool) bool {
	id, ok := b.pickBroker(eligible)
	return ok && b.emit(format, id)
}

// onPartition calls emit with a random partition, which may have been deleted, and returns its result.
// It often stays with the same one, because it takes several commands to get a partition into trouble.
func (b *builder) onPartition(emit func(tp kafka.TopicPartition) bool) bool {
	if len(b.partitions) == 0 {
		return false
	}
	if b.oneIn(3) {
		b.focus = pick(&b.rng, b.partitions...)
	}
	return emit(b.focus)
}

func (b *builder) isRunning(id kafka.BrokerID) bool { return b.cluster().Running(id) }

func (b *builder) isStopped(id kafka.BrokerID) bool { return !b.cluster().Running(id) }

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

// oneIn returns true once in n calls, on average.
func (r *rng) oneIn(n int) bool { return r.intN(n) == 0 }

// scaled returns a number in [1, 2^bits], and favors the small ones.
func (r *rng) scaled(bits int) int { return 1 + r.intN(2<<r.intN(bits)) }

func pick[T any](r *rng, choices ...T) T { return choices[r.intN(len(choices))] }
