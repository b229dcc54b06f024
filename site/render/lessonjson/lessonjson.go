// Package lessonjson defines the files that a lesson page fetches. The site's TypeScript types are
// generated from it.
//
// File names are relative to the lesson's file, and links are relative to the lesson page. HTML is
// rendered from Markdown at build time and is safe to insert. Titles are plain text.
package lessonjson

import (
	"html/template"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafkalog"
)

// Lesson is a recorded lesson in one language. It can be played without its traces.
type Lesson struct {
	ID       string    `json:"id"`
	Number   int       `json:"number"` // from 0
	Title    string    `json:"title"`
	Runs     []Run     `json:"runs"`
	Sections []Section `json:"sections,omitempty"`
	// Steps holds the main path, then the optional sections, and then the alternatives.
	Steps []Step `json:"steps"`
	// Summary follows the last step that is not in an optional section.
	Summary Summary `json:"summary"`
	// Route lists the whole course, including this lesson.
	Route []RouteItem `json:"route"`
}

// Run is one simulation of a lesson.
type Run struct {
	Trace string `json:"trace"` // file name
	// Setup and Script are for "Try it yourself"; see lesson.Lesson.Experiment.
	Setup  string `json:"setup"`
	Script string `json:"script"`
}

// Section is a titled group of consecutive steps.
type Section struct {
	Title string `json:"title"`
	// Optional marks a "Go deeper" section. These come after all other sections.
	Optional bool `json:"optional,omitempty"`
}

// Step narrates the trace events after index From, up to and including index To. The index -1 is
// the initial state.
type Step struct {
	ID      string        `json:"id"`
	Run     int           `json:"run"`     // index into the lesson's runs
	Section int           `json:"section"` // index into the lesson's sections, or -1 if it has none
	From    int           `json:"from"`
	To      int           `json:"to"`
	Title   string        `json:"title"`
	HTML    template.HTML `json:"html" ts:"string"`
	Notes   []Note        `json:"notes,omitempty"`
	Source  *Source       `json:"source,omitempty"`
	// Command is the shell command that does the same on a real cluster. It may have several lines.
	Command string `json:"command,omitempty"`
	// NewRun is a plain-text sentence that introduces the run, on the first step of each later run.
	NewRun string        `json:"newRun,omitempty"`
	Scene  diagram.Scene `json:"scene" ts:"Scene"`
	// Held is set if the step ends with a hold in effect that "Try it yourself" keeps.
	Held bool `json:"held,omitempty"`
	// Pinned is the picture that "Try it yourself" keeps, if any.
	Pinned *diagram.Show `json:"pinned,omitempty" ts:"Show"`
	// Log holds the lines that Kafka would log.
	Log []kafkalog.LogLine `json:"log,omitempty" ts:"LogLine[]"`
	// Question follows the step's text. The next step reveals the answer.
	Question *Question `json:"question,omitempty"`
	// Action lets the learner cause what happens next.
	Action *Action `json:"action,omitempty"`
	// Slider lets the learner vary one number. Scene is shown until they have guessed.
	Slider *Slider `json:"slider,omitempty"`
	// Origin is set in an alternative, to the number of the step whose action offers it.
	Origin int `json:"origin,omitempty"`
}

// Action is the learner's turn.
type Action struct {
	HTML template.HTML `json:"html" ts:"string"`
	// Buttons starts with the one that continues the lesson. The others lead to alternatives.
	Buttons []Button `json:"buttons"`
}

// Button is one of the choices at an action.
type Button struct {
	Label  string `json:"label"`
	Target string `json:"target"` // its broker, client or request; empty if it acts on the whole cluster
	Next   int    `json:"next"`   // the number of the step that shows the result, from 1
}

// Slider is a range of values, each of which has a run.
type Slider struct {
	Label  string        `json:"label"`            // names the number that varies
	HTML   template.HTML `json:"html" ts:"string"` // asks for a guess
	Values []SliderValue `json:"values"`
	// Moves is the ID of the part of the picture that the thumb is joined to.
	Moves    string          `json:"moves"`
	Headings []string        `json:"headings"` // of the measures in Rows
	Regions  []Note          `json:"regions"`  // their HTML has only inline elements
	Variants []SliderVariant `json:"variants"` // a slider without variants has one, with no ID or label
	Rows     []SliderRow     `json:"rows"`
	// Example is the position of the run of the first variant that a handout shows.
	Example int `json:"example"`
	// Runs is the file with a SliderRun for each variant and value, as nested arrays.
	Runs string `json:"runs"`
}

// SliderValue is a position of a slider.
type SliderValue struct {
	Number int    `json:"number"`
	Text   string `json:"text"` // with its unit
}

// SliderVariant holds the results for one version of a slider's script.
type SliderVariant struct {
	ID     string        `json:"id"`
	Label  string        `json:"label"`
	Ranges []SliderRange `json:"ranges"` // they cover all values, in order
	// Correct lists the numbers that are right as a guess, and Answer names them in a sentence.
	Correct []int  `json:"correct,omitempty"`
	Answer  string `json:"answer"`
	Race    string `json:"race,omitempty"` // says that a tie is a race, if there is one
}

// SliderRange is a sequence of values in the same region.
type SliderRange struct {
	Region int `json:"region"` // index into the slider's regions
	Start  int `json:"start"`  // index into its values
	Length int `json:"length"`
}

// SliderRow describes a range in words, for a reader without the picture.
type SliderRow struct {
	Variant  string        `json:"variant"`
	Values   string        `json:"values"`
	Region   string        `json:"region"`
	HTML     template.HTML `json:"html" ts:"string"`
	Measures []string      `json:"measures"`
}

// SliderRun is the run for one value.
type SliderRun struct {
	Setup  string `json:"setup"`
	Script string `json:"script"`
	Seed   uint64 `json:"seed"`
	Last   int    `json:"last"` // the index of its last event
	// Before is the picture until the learner has guessed, and Scene plays the whole run.
	Before diagram.Scene `json:"before" ts:"Scene"`
	Scene  diagram.Scene `json:"scene" ts:"Scene"`
}

// Note is a titled piece of prose, such as a collapsible aside.
type Note struct {
	Title string        `json:"title"`
	HTML  template.HTML `json:"html" ts:"string"`
}

// Source points to the Kafka code behind a step.
type Source struct {
	Method string        `json:"method"` // such as "KafkaController.elect"
	URL    string        `json:"url"`
	HTML   template.HTML `json:"html" ts:"string"` // may be empty
}

// Question asks the learner to predict what happens next.
type Question struct {
	Kind string        `json:"kind" enum:"choice,value"`
	HTML template.HTML `json:"html" ts:"string"`
	// Options is in display order. A value question does not display them: their IDs are the answer
	// and common mistakes, and they supply the feedback.
	Options []Option `json:"options"`
	// Correct lists the IDs of the correct options.
	Correct []string `json:"correct"`
	// Practice is the file with similar questions, an array of PracticeVariant.
	Practice string `json:"practice,omitempty"`
}

// Option is a possible answer. Its HTML has only inline elements.
type Option struct {
	ID       string        `json:"id"`
	HTML     template.HTML `json:"html" ts:"string"`
	Feedback template.HTML `json:"feedback" ts:"string"`
}

// PracticeVariant asks a lesson's question again about a different cluster.
type PracticeVariant struct {
	Question Question `json:"question"`
	// Before is shown with the question.
	Before diagram.Scene `json:"before" ts:"Scene"`
	// After is played once the learner has answered.
	After diagram.Scene `json:"after" ts:"Scene"`
}

// Summary closes a lesson. Its text may be empty.
type Summary struct {
	// Step is the ID of the step whose picture the summary shows, if not the step before it.
	Step string `json:"step,omitempty"`
	// Contrast is the ID of a step whose picture goes to the left of that one.
	Contrast string        `json:"contrast,omitempty"`
	HTML     template.HTML `json:"html" ts:"string"`
	// Notes has the text under the summary's own headings, such as "In KRaft". It follows HTML.
	Notes []Note `json:"notes,omitempty"`
}

// RouteItem is a lesson, an exercise or a page. A route lists them in the order in which to take them.
type RouteItem struct {
	Kind  string `json:"kind" enum:"lesson,exercise,page"`
	ID    string `json:"id"` // a lesson and its exercise have the same one
	Title string `json:"title"`
	Href  string `json:"href"` // relative to the home page
	// Number is the lesson's number. An exercise has none.
	Number *int `json:"number,omitempty"`
	// Short marks the items on the short path, which has no exercises.
	Short bool `json:"short,omitempty"`
}
