package diagram

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/trace/view"
)

// This file builds the panel that puts the copies of one fact side by side.

// comparisonNames lists the forms of the entries of Show.Panels that select a comparison.
var comparisonNames = []string{
	"compare:brokers", "compare:broker-epoch:BROKER", "compare:leader:PARTITION", "compare:config:TYPE/NAME:KEY",
}

// comparedFact is a parsed entry of that kind.
type comparedFact struct {
	view.Fact
	kind    string // such as "leader"
	subject string // a broker, a partition, or a config's entity as "TYPE/NAME"
	key     string // of a config
}

func parseComparison(entry string) (fact comparedFact, ok bool) {
	name, ok := strings.CutPrefix(entry, "compare:")
	fact.kind, fact.subject, _ = strings.Cut(name, ":")
	switch entityType, entity, key, isConfig := parseConfigField(name); {
	case name == "brokers":
		fact.Fact = view.LiveBrokersFact()
	case fact.kind == "broker-epoch":
		fact.Fact = view.BrokerEpochFact(fact.subject)
	case fact.kind == "leader":
		fact.Fact = view.LeaderFact(fact.subject)
	case isConfig && entity != "":
		fact.Fact, fact.subject, fact.key = view.ConfigFact(entityType, entity, key), entityType+"/"+entity, key
	default:
		ok = false
	}
	return fact, ok
}

// isKnownComparison reports whether an entry is a comparison whose subject occurs in the trace.
func (b *Builder) isKnownComparison(entry string) bool {
	fact, ok := parseComparison(entry)
	switch fact.kind {
	case "broker-epoch":
		return ok && b.nodeSet[fact.subject]
	case "leader":
		return ok && slices.Contains(b.allPartitions, fact.subject)
	case "config":
		return ok && b.isKnownZnode(zkdata.ConfigPath+"/"+fact.subject)
	}
	return ok
}

func (b *panelBuilder) comparison(fact comparedFact) Panel {
	now := b.cursor.Index()
	defer b.cursor.Seek(now)
	copies, opening := b.copiesAt(fact, now), b.copiesAt(fact, b.from)
	anyStale := slices.ContainsFunc(copies, func(c view.Copy) bool { return c.Stale })
	comparison := &Comparison{}
	var left *view.Copy
	for i, c := range copies {
		shown := Copy{Label: b.text.Format("panel.compare.holder."+string(c.Holder), "broker", c.Broker)}
		if !c.Exists {
			shown.Value, shown.State = b.text.Format("panel.compare.absent"), "absent"
			comparison.Copies, left = append(comparison.Copies, shown), nil
			continue
		}
		changed := !opening[i].Exists || !slices.Equal(c.Value, opening[i].Value)
		shown.Value, shown.State = fact.format(b.text, c.Value), pick(changed, "changed", "current")
		switch {
		case c.Stale:
			shown.State, shown.Note = "stale", b.text.Format("panel.compare.stale")
		// ZooKeeper's old value explains the stale copies, even if it was replaced in an earlier step.
		case changed, c.Holder == view.HolderZooKeeper && anyStale:
			if replaced := b.replacedValue(fact, i, now); replaced != nil {
				shown.Replaced = fact.format(b.text, replaced)
			}
		}
		if left != nil {
			shown.Sign = pick(slices.Equal(left.Value, c.Value), "=", "≠")
		}
		comparison.Copies, left = append(comparison.Copies, shown), &c
	}
	title := b.text.Format("panel.compare."+fact.kind, "name", fact.subject, "key", fact.key)
	return Panel{Title: title, Comparison: comparison}
}

// copiesAt moves the cursor to an event and returns the copies there.
func (b *panelBuilder) copiesAt(fact comparedFact, event int) []view.Copy {
	b.cursor.Seek(event)
	return fact.Copies(b.doc, b.brokers)
}

// replacedValue returns the value that a copy had before the one at the given event, or nil. It looks
// past any time without a value, such as between two registrations of a broker. It moves the cursor.
func (b *panelBuilder) replacedValue(fact comparedFact, position, event int) []string {
	current := b.copiesAt(fact, event)[position].Value
	for ; event >= 0; event-- {
		if !fact.IsAffectedBy(b.trace.Events[event]) {
			continue
		}
		if earlier := b.copiesAt(fact, event-1)[position].Value; len(earlier) > 0 && !slices.Equal(earlier, current) {
			return earlier
		}
	}
	return nil
}

// format words the value of a copy.
func (f comparedFact) format(text *locale.Catalog, value []string) string {
	switch {
	case f.kind == "config" && len(value) == 0:
		return text.Format("scene.default")
	case f.kind == "config":
		return configValue(text, f.key, value[0])
	}
	return shortList(text, slices.SortedFunc(slices.Values(value), compareNumbered))
}

func (c *Comparison) describe(text *locale.Catalog) []string {
	var phrases []string
	for _, shown := range c.Copies {
		value := shown.Value
		switch {
		case shown.State == "stale":
			value = text.Format("panel.compare.describe.stale", "value", value)
		case shown.Replaced != "":
			value = text.Format("panel.compare.describe.replaced", "value", value, "old", shown.Replaced)
		}
		phrases = append(phrases, panelPhrase(text, shown.Label, value))
	}
	return phrases
}
