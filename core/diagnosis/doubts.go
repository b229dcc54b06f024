package diagnosis

import (
	"slices"

	"controllerscope/core/kafka"
)

// This file checks whether a prediction depends on a guess. If so, it does not approve the change.

// Doubt is a question that a prediction cannot answer.
type Doubt struct {
	Kind       string   `json:"kind"` // an identifier, such as "assumedMinISR"
	Text       string   `json:"text"`
	Check      string   `json:"check"` // how to answer it
	Partitions []string `json:"partitions"`
}

func (d *diagnoser) doubt(kind string, partitions []string) Doubt {
	partitions = distinct(partitions)
	text := d.text("doubt."+kind, "names", d.abbreviate(partitions))
	return Doubt{kind, text, d.text("doubt." + kind + ".check"), partitions}
}

// refuse returns the prediction for a cluster that cannot be simulated.
func (d *diagnoser) refuse() *Prediction {
	kind := "incomplete"
	if d.cluster.migration.KRaftInControl() {
		kind = "kraft"
	}
	p := d.newPrediction()
	p.Status, p.Headline, p.Doubts = CannotTell, d.text("whatIf.cannotTell"), []Doubt{d.doubt(kind, nil)}
	return p
}

// checkAssumptions notes whether the change of a partition from old to p is harmless only in the
// simulation.
func (h *history) checkAssumptions(previous *cluster, old, p *partition) {
	now := h.latest
	if h.dumped.suspectIDs[p.id.Topic] &&
		(p.LeaderEpoch != old.LeaderEpoch || !sameBrokers(previous.live(old.Replicas), now.live(p.Replicas))) {
		h.hasSuspectID = append(h.hasSuspectID, p.String())
	}
	inSync := now.inSync(p)
	if !now.isLive(p.Leader) || len(inSync) >= len(previous.inSync(old)) {
		return
	}
	if len(inSync) == 1 && now.assumesMinISR(p) {
		h.shrunkToOne = append(h.shrunkToOne, p.String())
	}
	// A follower that was live but behind catches up when the simulation restarts it. The real one
	// is behind for a reason that we do not know.
	dumped := h.dumped.partition(p.id)
	if dumped == nil || !h.dumped.isLive(dumped.Leader) {
		return
	}
	curedByRestart := func(id kafka.BrokerID) bool {
		return slices.Contains(h.started, id) && h.dumped.isLive(id) && !slices.Contains(dumped.ISR, id)
	}
	doubtful, needed := len(filter(inSync, curedByRestart)), now.minISR(p)
	if now.assumesMinISR(p) {
		needed = 2 // as above, an ISR of one is not approved on an assumption
	}
	if doubtful > 0 && len(inSync)-doubtful < needed {
		h.needsLagging = append(h.needsLagging, p.String())
	}
}

func (d *diagnoser) doubts(h *history) (doubts []Doubt) {
	add := func(kind string, partitions []string) {
		if len(partitions) > 0 {
			doubts = append(doubts, d.doubt(kind, partitions))
		}
	}
	add("assumedMinISR", h.shrunkToOne)
	add("cappedMinISR", h.grownFromOne)
	add("laggingFollower", h.needsLagging)
	add("suspectID", h.hasSuspectID)

	// Loading the copy includes a failover, which can end an outage that the real cluster still has.
	isCritical := func(s symptom) bool { return s.kind.severity() == Critical }
	if slices.ContainsFunc(newProblems(h.before, h.dumped), isCritical) {
		doubts = append(doubts, d.doubt("outage", nil))
	}
	// An unknown version matters only where the script itself raises min ISR or removes replicas.
	open := slices.Concat(
		filter(h.dumped.symptoms, func(s symptom) bool { return isUndecided(s) && s.cause != minISRMayBeCapped }),
		filter(filter(h.latest.symptoms, isUndecided), conditionsOf(h.before.symptoms).lacks))
	for _, in := range groupByCause(open) {
		check := d.text("cause." + in.cause.name + ".check")
		doubts = append(doubts, Doubt{in.cause.name, d.title(in), check, toStrings(in.partitionIDs())})
	}
	return doubts
}
