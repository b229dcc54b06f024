// Package diagnosis explains what is wrong with a real Kafka cluster, given a dump of its znodes.
//
// [Diagnose] works in four steps:
//
//  1. Decode the znodes (cluster.go), noting those that Kafka cannot use (znodes.go).
//  2. List the symptoms, each with its root cause (symptoms.go), and group them (incident.go).
//  3. Propose remedies for each group (remedies.go).
//  4. Try each remedy on a simulated copy, and look for the symptoms again (verify.go).
//
// Findings come from the dump alone, so a simulation can neither hide nor invent one. Reports name
// znodes but do not quote their data, which may hold secrets.
package diagnosis

import (
	"controllerscope/core/dump"
	"controllerscope/core/trace/locale"
)

// Options supply what a dump does not contain.
type Options struct {
	Language string            // "en" or "zh"
	Props    map[string]string // the brokers' server.properties
	// ZooKeeper is the connect string that the dump was taken from. If it is empty, commands use
	// the shell variable $ZK.
	ZooKeeper string
}

// Diagnose reports the problems of a cluster and their remedies. It fails only on invalid options.
func Diagnose(source dump.Dump, options Options) (*Report, error) {
	d, err := newDiagnoser(source, options)
	if err != nil {
		return nil, err
	}
	return d.report(groupByCause(d.cluster.symptoms)), nil
}

// report returns one finding for each incident.
func (d *diagnoser) report(incidents []*incident) *Report {
	report := &Report{Cluster: d.summarize(), Findings: []Finding{}, Incomplete: d.cluster.incomplete()}
	for _, incident := range incidents {
		report.Findings = append(report.Findings, d.describe(incident))
	}
	d.verify(incidents, report)
	report.Headline = d.headline(report)
	if report.Problems() == 0 {
		report.Notes = append(report.Notes, d.text("note.healthy"))
	}
	report.Notes = append(report.Notes, d.notes(d.cluster, report.Findings)...)
	return report
}

// diagnoser holds the inputs that all steps share.
type diagnoser struct {
	source  dump.Dump
	options Options
	cluster *cluster
	catalog *locale.Catalog
}

func newDiagnoser(source dump.Dump, options Options) (*diagnoser, error) {
	catalog, err := locale.Load(options.Language)
	if err != nil {
		return nil, err
	}
	if err := validateProps(options.Props); err != nil {
		return nil, err
	}
	return &diagnoser{source, options, readCluster(source.Tree, source.Unreadable, options.Props), catalog}, nil
}
