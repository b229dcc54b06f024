package fuzz

import (
	"cmp"
	"fmt"
	"strings"

	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// This file generates random scripts of config changes and faults, and looks for brokers that end
// up with an outdated config.

// ConfigFuzzer checks that dynamic config changes reach every broker despite restarts, session
// expirations and slow ZooKeeper clients. Brokers purge change notifications after 15 minutes, so
// Kafka guarantees this only if clock skew and delays stay below that.
type ConfigFuzzer struct {
	Commands int  // approximate number of random commands; zero means DefaultCommands
	Skewed   bool // allow 20 minutes of clock skew, which does lose updates
	NewStore func() zk.Store
}

// LostUpdate is a generated script after which a broker's config differs from ZooKeeper's.
type LostUpdate struct {
	Script string   // as generated
	Shrunk string   // the minimized script, which the following fields describe
	Stale  []string // broker ID and entity of each stale config, as in "1 topics/t0"
}

// Try generates and runs the script for a seed. It returns nil if no update was lost.
func (f ConfigFuzzer) Try(seed uint64) (*LostUpdate, error) {
	b, err := newBuilder(seed, scenario.Options{Store: f.NewStore()})
	if err != nil {
		return nil, err
	}
	defer b.run.Close()
	b.emit("cluster brokers=0,1,2 auto.leader.rebalance.enable=false")
	for id := range 3 {
		b.emit("broker start %d", id)
	}
	for _, line := range []string{"until idle", "topic create t0 1x3", "topic create t1 1x3", "until idle"} {
		b.emit("%s", line)
	}
	for range cmp.Or(f.Commands, DefaultCommands) {
		f.randomCommand(b)
	}
	for _, held := range b.run.Simulation().Held() {
		b.emit("release %s", held)
	}
	b.emit("until idle")
	for _, id := range b.run.Simulation().Brokers() {
		if b.run.Simulation().CanStart(id) == nil {
			b.emit("broker start %d", id)
		}
	}
	b.emit("until idle")
	if b.err != nil {
		return nil, b.err
	}
	if stale, err := f.check(b.text.String()); err != nil || len(stale) == 0 {
		return nil, err
	}
	shrink := newShrinker(b.text.String(), func(candidate string) bool {
		stale, err := f.check(candidate)
		return err == nil && len(stale) > 0
	})
	shrink.removeLines()
	shrink.removePairs()
	found := &LostUpdate{Script: b.text.String(), Shrunk: shrink.script()}
	found.Stale, err = f.check(found.Shrunk)
	return found, err
}

// clockBudgetMS limits the sum of a script's clock advances, so that no notification becomes 15 minutes old.
const clockBudgetMS = 800_000

// randomCommand emits at most one command.
func (f ConfigFuzzer) randomCommand(b *builder) {
	entities := []string{"topics/t0 retention.ms", "topics/t1 retention.ms",
		"users/alice producer_byte_rate", "clients/app consumer_byte_rate",
		"brokers/<default> log.retention.ms"}
	key := entities[b.intN(len(entities))]
	switch b.intN(10) {
	case 0, 1, 2, 3:
		b.emit("config set %s=%d", key, 1+b.intN(9))
	case 4:
		b.emit("clock +%dms", 1+b.intN(1+clockBudgetMS/max(DefaultCommands, f.Commands)))
	case 5:
		if held := b.run.Simulation().Held(); len(held) > 0 {
			b.emit("release %s", held[b.intN(len(held))])
		} else {
			b.emit("hold client.%d", b.intN(3))
		}
	case 6:
		if b.intN(2) == 0 {
			b.expire()
		} else if !b.start() {
			b.onBroker("broker kill %d", b.isRunning)
		}
	case 7:
		if f.Skewed {
			b.emit("skew %d %s", b.intN(3), []string{"+20m", "-20m"}[b.intN(2)])
		}
	default:
		b.emit("until idle")
	}
}

// check runs a script and returns the stale configs at its end, provided the cluster has settled.
func (f ConfigFuzzer) check(script string) ([]string, error) {
	r, err := scenario.Start(scenario.Inputs{Name: "configs", Script: script},
		scenario.Options{Store: f.NewStore(), Record: true, MaxActions: livelockLimit})
	if err != nil {
		return nil, err
	}
	defer r.Close()
	if err := r.Finish(); err != nil {
		return nil, err
	}
	if r.Simulation() == nil || !r.Simulation().Settled() {
		return nil, nil
	}
	return staleConfigs(r.Simulation(), r.Doc()), nil
}

// staleConfigs compares the configs that each running broker has applied with those in ZooKeeper.
func staleConfigs(simulation *sim.Simulation, doc *trace.Document) (out []string) {
	for _, id := range simulation.Brokers() {
		if !simulation.Started(id) {
			continue
		}
		for _, path := range state.Znodes.Names(doc) {
			entity, found := strings.CutPrefix(path, zkdata.ConfigPath+"/")
			entityType, name, named := strings.Cut(entity, "/")
			if !found || !named || path == zkdata.ConfigChangesPath ||
				strings.HasPrefix(path, zkdata.ConfigChangesPath+"/") {
				continue
			}
			if entityType == zkdata.ConfigTypeTopics && !simulation.Server(id).Config().HasLog(name) {
				continue
			}
			data := state.Znode(path).Data().Get(doc)
			stored, err := zkdata.DecodeConfig(path, []byte(data))
			applied := simulation.Server(id).Config().Config(entityType, name)
			if err == nil && configText(stored) != configText(applied) {
				out = append(out, fmt.Sprintf("%d %s", id, entity))
			}
		}
	}
	return out
}

func configText(config map[string]string) string { return string(zkdata.EncodeConfig(config)) }
