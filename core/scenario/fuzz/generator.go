package fuzz

// This file gives a random script its shape: a cluster, a series of commands, and a recovery.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

// Generator generates random scripts. The zero value is ready to use.
//
// Each seed draws its own cluster, latencies and subset of the commands. That is swarm testing (Groce et al.,
// ISSTA 2012): a script with few kinds of command repeats them, and reaches states that the others would undo.
type Generator struct {
	// Commands is the number of random commands between cluster startup and the final recovery, not counting
	// those that let time pass. Zero means DefaultCommands.
	Commands int
	// Switches are script lines, such as "guard.broker-epoch off", to run before any broker starts.
	Switches []string
	// Edits adds what operators do to ZooKeeper by hand, and so changes the script of every seed. Kafka's
	// invariants do not survive that, but what is said about the run has to stay true.
	Edits bool
	// Proposals ends some scripts with a proposal to expand an ISR that gets no response. Up to there, each seed
	// keeps its script.
	Proposals bool
}

// DefaultCommands is the default of Generator.Commands.
const DefaultCommands = 16

// Script returns the script for a seed. It executes each line on store as it generates it, so that
// it only picks commands that are legal at that point. The store must be empty and is shut down
// afterward. The script ends by undoing its faults and running until idle.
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
	b.defineCluster()
	for _, line := range g.Switches {
		b.emit("%s", line)
	}
	if b.err != nil {
		return
	}
	b.startCluster()
	kinds := commands
	if g.Edits {
		kinds = slices.Concat(commands, edits)
	}
	swarm, haste := b.drawSwarm(kinds), 1+b.intN(3)
	for range cmp.Or(g.Commands, DefaultCommands) {
		for b.err == nil && !pick(&b.rng, swarm...)(b) {
		}
		b.letTimePass(haste)
	}
	b.undoFaults()
	if g.Proposals && b.oneIn(2) && slices.ContainsFunc(b.partitions, b.leaveProposalUnanswered) {
		b.undoFaults()
	}
}

// WithAllFixes returns switches, preceded by a line that turns on each fix that they do not mention.
func WithAllFixes(switches ...string) (all []string) {
	for _, fix := range env.Fixes() {
		mentions := func(line string) bool { return slices.Contains(strings.Fields(line), "fix."+fix) }
		if !slices.ContainsFunc(switches, mentions) {
			all = append(all, "fix."+fix+" on")
		}
	}
	return append(all, switches...)
}

// WithSwitches returns a script that starts with the given lines, after its cluster command if it has one.
func WithSwitches(script string, switches ...string) string {
	lines := strings.Join(switches, "\n") + "\n"
	if first, rest, _ := strings.Cut(script, "\n"); strings.HasPrefix(first, "cluster") {
		return first + "\n" + lines + rest
	}
	return lines + script
}

// defineCluster draws the size of the cluster and the configs that change what the controller does.
func (b *builder) defineCluster() {
	size := pick(&b.rng, 1, 2, 2, 3, 3, 3, 3, 3, 3, 4, 4, 4, 4, 4, 5, 5)
	line := "cluster brokers=" + "0,1,2,3,4"[:2*size-1]
	if b.logDirs = pick(&b.rng, 1, 2); b.logDirs > 1 {
		line += " logdirs=2" + strings.Repeat(",2", size-1)
	}
	for _, setting := range []string{
		// Before 2.2, requests have no broker epoch, which is the same as "guard.broker-epoch off".
		"inter.broker.protocol.version=" + pick(&b.rng, "2.2", "2.4", "2.6", "2.7"),
		"controlled.shutdown.enable=false",
		"leader.imbalance.check.interval.seconds=10",
	} {
		if b.oneIn(4) {
			line += " " + setting
		}
	}
	b.emit("%s", line)
}

// startCluster usually sets up a working cluster, because most of the controller's code needs one.
func (b *builder) startCluster() {
	brokers, isWorking := b.cluster().Brokers(), !b.oneIn(8)
	for _, id := range brokers {
		if b.oneIn(2) {
			b.emit("latency %d %dms %dms", id, b.scaled(4)-1, b.scaled(4)-1)
		}
	}
	for _, id := range brokers {
		if isWorking || b.oneIn(2) {
			b.emit("broker start %d", id)
		}
	}
	if !isWorking {
		return
	}
	b.emit("until idle")
	for range 1 + b.intN(2) {
		b.createTopic()
	}
	b.emit("until idle")
	if b.oneIn(2) { // so that there is something to lose
		b.emit("produce %s 2 acks=all", b.focus)
		b.emit("until idle")
	}
}

// command emits a random command of one kind. It returns false if that is not possible now.
type command func(b *builder) bool

// maxWeight is the weight of a kind of command that every script would have.
const maxWeight = 12

// weightedCommand is a kind of command. Its weight decides both how many scripts have that kind, and how often it
// occurs in them.
type weightedCommand struct {
	weight int
	emit   command
}

// commands lists the usual kinds of command. Changing the list changes the script of every seed.
var commands = []weightedCommand{
	{4, (*builder).createTopic},
	{1, (*builder).addPartition},
	{3, (*builder).deleteTopic},
	{8, (*builder).reassign},
	{1, (*builder).listReassignments},
	{3, (*builder).elect},
	{2, (*builder).configure},
	{1, (*builder).changeListener},
	{2, (*builder).startProducer},
	{3, (*builder).produce},

	{7, (*builder).stop},
	{2, (*builder).bounce},
	{2, (*builder).pause},
	{3, (*builder).expire},
	{2, (*builder).disconnect},
	{4, (*builder).deleteController},
	{1, (*builder).loseQuorum},
	{2, (*builder).loseReply},
	{4, (*builder).hold},
	{3, (*builder).perturb},
	{2, (*builder).partitionNetwork},
	{3, (*builder).lag},
	{3, (*builder).failDisk},
	{1, (*builder).loseStorage},
}

// drawSwarm returns a few kinds of command, each as often as its weight.
func (b *builder) drawSwarm(kinds []weightedCommand) (swarm []command) {
	for _, c := range kinds {
		if b.intN(maxWeight) < c.weight {
			swarm = append(swarm, slices.Repeat([]command{c.emit}, c.weight)...)
		}
	}
	// In some scripts faults are brief, and in others they pile up.
	repairs := slices.Repeat([]command{(*builder).repair}, 1+len(swarm)/pick(&b.rng, 1, 3, 8))
	return append(slices.Concat(swarm, repairs), (*builder).waitLong) // which is always possible
}

// letTimePass follows a command. The greater the haste, from 1 to 3, the more often the next command interrupts
// the controller's work, which takes some tens of milliseconds and may start with the expiry of a session.
func (b *builder) letTimePass(haste int) {
	if b.intN(4) >= haste {
		b.emit("until idle")
		return
	}
	if b.oneIn(5) {
		return
	}
	ms := int64(b.scaled(7))
	pending := b.cluster().PendingActions()
	expiry := slices.IndexFunc(pending, func(a *sim.Action) bool { return a.Kind == sim.SessionExpiry })
	if expiry >= 0 && b.oneIn(2) {
		ms += max(0, pending[expiry].Due-b.cluster().Now())
	}
	b.emit("wait %dms", ms)
}

// waitLong gives timeouts and periodic tasks a chance.
func (b *builder) waitLong() bool { return b.emit("clock +%ds", 1+b.intN(40)) }

// undoFaults stops the producers, repairs the cluster and runs until idle, so that the liveness checks apply. Sometimes
// it leaves brokers down, because their start would hide what the controller has failed to do without them.
func (b *builder) undoFaults() {
	for _, name := range b.cluster().Producers() {
		b.emit("producer stop %s", name)
	}
	b.emit("until idle")
	restarts := !b.oneIn(3)
	for ; b.err == nil; b.emit("until idle") {
		repairs := b.repairs(restarts)
		if len(repairs) == 0 {
			return
		}
		for ; len(repairs) > 0 && b.err == nil; repairs = b.repairs(restarts) {
			b.emit("%s", repairs[0])
		}
	}
}

// replicaList returns up to three different brokers, running or not, as in [2,0].
func (b *builder) replicaList() string {
	ids := b.cluster().Brokers()
	for i := range ids {
		j := b.intN(i + 1)
		ids[i], ids[j] = ids[j], ids[i]
	}
	return strings.ReplaceAll(fmt.Sprint(ids[:1+b.intN(min(3, len(ids)))]), " ", ",")
}
