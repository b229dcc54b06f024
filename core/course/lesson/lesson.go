// Package lesson defines lessons and checks them against the simulation.
//
// A lesson has one or more runs, each a script that produces a trace. Its steps divide the trace
// into ranges of events, each with a diagram, some prose and perhaps a question. A step identifies
// its events with expressions, called anchors, so that lessons survive changes that add or renumber
// events.
//
// [Lesson.Validate] checks the definition and its prose. [Lesson.Resolve] locates the steps in a
// trace and verifies their claims and answers. See lessons/docs/writing-lessons.md for the file format.
package lesson

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/course/source"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/scenario"
)

// Lesson holds the contents of a lesson.yaml file and the accompanying prose.
type Lesson struct {
	ID            string    `yaml:"-"`             // folder name, such as "10-bounce"
	Prerequisites []string  `yaml:"prerequisites"` // lesson IDs
	Minutes       int       `yaml:"minutes"`       // estimated time without the optional sections
	Sections      []Section `yaml:"sections"`      // without any, all steps are on the main path
	Runs          []Run     `yaml:"runs"`
	// SummaryStep is the ID of the step whose picture the summary shows. The default is the step before it.
	SummaryStep string `yaml:"summary"`
	// ContrastStep is the ID of a step whose picture the summary shows to the left of that one, for comparison.
	ContrastStep string `yaml:"contrast"`

	// YAML is the text of lesson.yaml.
	YAML string `yaml:"-"`
	// Texts holds the prose by language code.
	Texts map[string]*Text `yaml:"-"`
	// Images holds the files that the prose includes, by their paths in the lesson's folder.
	Images map[string][]byte `yaml:"-"`
	// Positions maps field paths such as "runs[0].steps[2].at" to their location in lesson.yaml.
	Positions source.Positions `yaml:"-"`
}

// Section is a titled group of consecutive steps.
type Section struct {
	ID string `yaml:"id"`
	// Optional marks a "Go deeper" section. The other sections come first and form the main path.
	Optional bool `yaml:"optional"`
}

// Run is a script and the steps that narrate its trace. Setup runs before tracing starts, and each of its
// commands finishes before the next. A run that is an [Alternative] continues another, and has no setup of its own.
type Run struct {
	ID     string `yaml:"id"`
	Setup  string `yaml:"setup"`
	Script string `yaml:"script"`
	// Staging lists the targets of the holds that only set the pace or pick a winner. They end when the reader
	// takes over, whereas the other holds belong to the story.
	Staging []string `yaml:"staging"`
	Steps   []Step   `yaml:"steps"`
}

// SummaryID names a lesson's summary in links, which otherwise name a step by its ID or its number.
const SummaryID = "summary"

// Step narrates a range of trace events.
type Step struct {
	ID      string `yaml:"id"`
	Section string `yaml:"section"` // the default is the previous step's
	// FromAnchor selects the step's first event. The default is the one after the previous step.
	FromAnchor string `yaml:"from"`
	// Anchor selects the step's last event. Without it, the step is a still picture.
	Anchor string       `yaml:"at"`
	Show   diagram.Show `yaml:"show"`

	Claims  []string `yaml:"claims"`  // expressions that are true at the end of the step
	Happens []string `yaml:"happens"` // expressions that are true at some event of the step

	Method   string    `yaml:"source"`   // Kafka's code for the step, as Class or Class.method
	Command  string    `yaml:"command"`  // the shell command that does the same on a real cluster
	Defines  []string  `yaml:"defines"`  // IDs of the glossary terms that the step introduces
	Articles []string  `yaml:"articles"` // IDs of the entries in site/text/articles.yaml that it covers
	Question *Question `yaml:"question"`
	Action   *Action   `yaml:"action"`
	Slider   *Slider   `yaml:"slider"`

	// These fields are set by Lesson.Steps.
	Number       int    `yaml:"-"` // position in the lesson, from 1
	RunIndex     int    `yaml:"-"`
	SectionIndex int    `yaml:"-"` // -1 in a lesson without sections
	StartsRun    bool   `yaml:"-"`
	Origin       int    `yaml:"-"` // in an alternative, the number of the step that offers it; otherwise 0
	path         string // in lesson.yaml, such as "runs[0].steps[2]"
}

// Languages returns the codes of the languages that every lesson must provide.
func Languages() []string { return []string{"en", "zh"} }

// Languages returns the codes of the languages that the lesson has prose in.
func (l *Lesson) Languages() []string {
	return slices.DeleteFunc(Languages(), func(lang string) bool { return l.Texts[lang] == nil })
}

// Number returns the number that the lesson's ID starts with, or 0 if there is none.
func (l *Lesson) Number() int {
	digits, _, _ := strings.Cut(l.ID, "-")
	number, _ := strconv.Atoi(digits)
	return number
}

// Steps returns the steps of all runs in order, with their inherited fields filled in. The
// steps of alternatives come last, and inherit from the step that offers them.
func (l *Lesson) Steps() []Step {
	var steps []Step
	var previous Step
	if len(l.Sections) > 0 {
		previous.Section = l.Sections[0].ID
	}
	for i, run := range l.Runs {
		origin := slices.IndexFunc(steps, func(s Step) bool { return s.offers(run.ID) })
		if origin >= 0 {
			previous = steps[origin]
		}
		for j, step := range run.Steps {
			step.Origin = origin + 1
			step.Section = cmp.Or(step.Section, previous.Section)
			step.SectionIndex = slices.IndexFunc(l.Sections, func(s Section) bool { return s.ID == step.Section })
			step.Show = step.Show.Inherit(previous.Show).WithAllParts()
			if j == 0 && origin < 0 { // in a new run, a missing partition does not look deleted
				step.Show.Earlier = nil
			}
			step.Number, step.RunIndex, step.StartsRun = len(steps)+1, i, j == 0
			step.path = fmt.Sprintf("runs[%d].steps[%d]", i, j)
			steps, previous = append(steps, step), step
		}
	}
	return steps
}

// MainPathLength returns the number of steps before the first optional section, without alternatives.
func (l *Lesson) MainPathLength() int {
	return len(slices.DeleteFunc(l.Steps(), func(s Step) bool {
		return s.Origin > 0 || s.SectionIndex >= 0 && l.Sections[s.SectionIndex].Optional
	}))
}

// Position returns the place of a step on its path, from 1, and the length of that path. The main path, the
// optional sections and each alternative are counted separately.
func (l *Lesson) Position(s Step) (n, total int) {
	mainLength := l.MainPathLength()
	path := slices.DeleteFunc(l.Steps(), func(other Step) bool {
		if s.Origin > 0 {
			return other.RunIndex != s.RunIndex
		}
		return other.Origin > 0 || (s.Number <= mainLength) != (other.Number <= mainLength)
	})
	return s.Number - path[0].Number + 1, len(path)
}

// endsPath reports whether a step is the last of the main path or of the optional sections.
func (l *Lesson) endsPath(s Step) bool {
	steps := l.Steps()
	return s.Number == l.MainPathLength() || s.Number == len(steps) || steps[s.Number].Origin > 0
}

// Inputs returns the scenario inputs that produce the trace of r.
func (l *Lesson) Inputs(r Run) scenario.Inputs {
	if parent, shared, ok := l.origin(r); ok {
		r.Setup, r.Script = parent.Setup, strings.Join(append(shared, r.Script), "\n")
	}
	return scenario.Inputs{Name: l.ID + "/" + r.ID, Setup: source.Settle(r.Setup), Script: r.Script, Seed: 1}
}

// RecordingOptions returns the options for one run on the ZooKeeper emulator. The limits are far
// above what a lesson needs, and stop an endless script within seconds.
func RecordingOptions() scenario.Options {
	return scenario.Options{Record: true, MaxEvents: 20_000, MaxActions: 20_000}
}
