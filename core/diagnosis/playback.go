package diagnosis

import (
	"slices"

	"controllerscope/core/dump"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka/zkdata"
)

// This file prepares a diagnosis for the sandbox, which draws each finding and animates its remedies.

// Playback is a report with the simulation that illustrates it.
type Playback struct {
	Report Report `json:"report"` // its remedy scripts apply to Tree
	// NotSimulated says why a simulation would mislead. If it is set, the fields below are not.
	NotSimulated string `json:"notSimulated,omitempty"`
	// Tree is the dump to load. For a large cluster it is the reduced copy; see sample.go.
	Tree    string            `json:"tree"`
	Props   map[string]string `json:"props"` // the static configs to load it with
	Reduced bool              `json:"reduced"`
	// Shows selects what the diagram shows for each finding.
	Shows []diagram.Show `json:"shows" ts:"Show[]"`
}

// NewPlayback diagnoses a cluster as [Diagnose] does.
func NewPlayback(source dump.Dump, options Options) (*Playback, error) {
	d, err := newDiagnoser(source, options)
	if err != nil {
		return nil, err
	}
	incidents := d.cluster.groupByCause(d.cluster.symptoms)
	if reason := d.cluster.whyNotPlayable(); reason != "" {
		return &Playback{Report: *d.report(incidents), NotSimulated: d.text("notSimulated." + reason)}, nil
	}
	sample := d.cluster.sample(incidents)
	playback := &Playback{
		Report:  *d.report(incidents),
		Tree:    sample.tree.String(),
		Props:   sample.props,
		Reduced: len(sample.partitions) < len(d.cluster.partitions),
		Shows:   make([]diagram.Show, len(incidents)),
	}
	for i, in := range incidents {
		finding := &playback.Report.Findings[i]
		if playback.Reduced {
			in = in.within(sample)
			d.replaceScripts(finding, in)
		}
		playback.Shows[i] = showIncident(in, finding)
	}
	return playback, nil
}

// whyNotPlayable returns a catalog key if the diagram would show writes succeeding that really fail,
// a restart going well that really would not, or no trace of a topic that is in use. Otherwise it returns "".
func (c *cluster) whyNotPlayable() string {
	switch {
	case c.migration.KRaftInControl():
		return "kraft"
	case c.firstOf(notElected) != nil:
		return "disk"
	case len(c.lostIDs)+len(c.suspectIDs) > 0:
		return "topicID"
	case len(c.unnoticedDeletions()) > 0:
		return "deletion"
	}
	return ""
}

// replaceScripts limits the scripts of a finding to the part of its incident that a sample contains.
func (d *diagnoser) replaceScripts(finding *Finding, sampled *incident) {
	scripts := map[string]string{}
	if len(sampled.symptoms) > 0 {
		for _, remedy := range d.remedies(sampled, d.proposals(sampled)) {
			scripts[family(remedy.Kind)] = remedy.Script
		}
	}
	for i, remedy := range finding.Remedies {
		if remedy.Script != "" {
			finding.Remedies[i].Script = scripts[family(remedy.Kind)]
		}
	}
}

// showIncident selects the first few partitions and znodes of an incident, and emphasizes its brokers.
func showIncident(in *incident, finding *Finding) diagram.Show {
	const limit = 4
	add := func(list *[]string, item string) {
		if len(*list) < limit && !slices.Contains(*list, item) {
			*list = append(*list, item)
		}
	}
	show := diagram.Show{
		Znodes:  []string{zkdata.ControllerPath, zkdata.BrokerIDsPath + "/*"},
		Details: []string{"addresses"}, // a dump has no broker epochs
	}
	for _, s := range examplesFirst(in.symptoms) {
		if s.znode == wholeCluster {
			continue
		}
		if s.znode != "" {
			add(&show.Znodes, s.znode)
		} else {
			add(&show.Partitions, s.partition.String())
		}
		switch s.kind {
		case stuckDeletion:
			add(&show.Controller, "deletions")
		case stuckReassignment:
			add(&show.Controller, "reassignments")
		}
	}
	show.Writes = show.Partitions
	for _, id := range finding.Brokers {
		show.Subjects = append(show.Subjects, "broker:"+id.String())
	}
	return show
}
