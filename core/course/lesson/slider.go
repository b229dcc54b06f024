package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/query"
	"controllerscope/core/course/source"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/incident"
	"controllerscope/core/scenario"
)

// This file defines sliders, which repeat one script over a range of values.

// Slider lets the learner vary one number in a script and see how the result changes.
type Slider struct {
	// From and To are the first and last values of the placeholder {value}. Each value is a run of its own.
	From int `yaml:"from"`
	To   int `yaml:"to"`
	// Variants lists two or three versions of the script. Each has an "id" and the values of further
	// placeholders.
	Variants []map[string]string `yaml:"variants"`
	Setup    string              `yaml:"setup"` // runs before tracing starts
	Script   string              `yaml:"script"`
	Show     diagram.Show        `yaml:"show"` // inherits from the step
	// Quantities are plotted. One that is only on or off says no more than the regions do.
	Quantities []Quantity `yaml:"quantities"`
	// Regions names the kinds of runs. A run belongs to the first region whose condition it meets.
	Regions []Region `yaml:"regions"`
	// Replay lists the decisive steps. A run has those that occur in it, and its picture is the end of the last.
	Replay []ReplayStep `yaml:"replay"`
}

// Quantity is a number to plot for each run. It has exactly one of Value, Count and Longest.
type Quantity struct {
	ID string `yaml:"id"`
	// Value is an expression whose value at the end of the run is a whole number.
	Value string `yaml:"value"`
	// Count is a condition. The quantity is the number of events at which it is true.
	Count string `yaml:"count"`
	// Longest is a kind of incident. The quantity is the duration of the longest one, in seconds.
	Longest incident.Kind `yaml:"longest"`
	// Producer limits Longest to the incidents about that producer's records.
	Producer string `yaml:"producer"`
}

// Region is a range of values whose runs go the same way.
type Region struct {
	ID string `yaml:"id"`
	// When is true at some event of each of the region's runs.
	When string `yaml:"when"`
}

// ReplayStep is a step in the replay of a slider's run. It starts where the previous one ended.
type ReplayStep struct {
	ID string `yaml:"id"`
	// At selects the step's last event: the first match after the previous step. A run without one skips the step.
	At string `yaml:"at"`
	// Messages selects the messages to draw, as in a step's show.
	Messages []string `yaml:"messages"`
}

const (
	// valueID names a slider's number in scripts and in the prose.
	valueID = "value"
	// maxSliderValues keeps a site's build, which runs them all, within seconds.
	maxSliderValues = 61
	maxQuantities   = 3
)

// Values returns the slider's values in increasing order.
func (s *Slider) Values() (values []int) {
	for value := s.From; value <= s.To; value++ {
		values = append(values, value)
	}
	return values
}

// VariantIDs returns the IDs of the variants. A slider without any has the single ID "".
func (s *Slider) VariantIDs() []string {
	ids := make([]string, max(1, len(s.Variants)))
	for i, variant := range s.Variants {
		ids[i] = variant["id"]
	}
	return ids
}

// inputs returns the run for a value and the variant with an index.
func (s *Slider) inputs(variant, value int) scenario.Inputs {
	row := map[string]string{}
	if len(s.Variants) > 0 {
		row = maps.Clone(s.Variants[variant])
	}
	row[valueID] = strconv.Itoa(value)
	values := exercise.Draw([]exercise.VariableGroup{{Rows: []map[string]string{row}}}, 0)
	return scenario.Inputs{Setup: values.Fill(s.Setup), Script: values.Fill(s.Script), Seed: 1}
}

// textIDs returns the IDs that need a label in the prose.
func (s *Slider) textIDs() []string {
	ids := []string{valueID}
	if len(s.Variants) > 0 {
		ids = append(ids, s.VariantIDs()...)
	}
	for _, quantity := range s.Quantities {
		ids = append(ids, quantity.ID)
	}
	for _, region := range s.Regions {
		ids = append(ids, region.ID)
	}
	for _, step := range s.Replay {
		ids = append(ids, step.ID)
	}
	return ids
}

// validateSlider checks the slider of a step, if it has one.
func (l *Lesson) validateSlider(step Step) error {
	if step.Slider == nil {
		return nil
	}
	before, isAnswer := l.predecessor(step)
	switch {
	case step.Anchor != "" || step.Question != nil || step.Action != nil || step.Origin > 0:
		return errors.New("a step with a slider cannot have at, a question or an action, or be in an alternative")
	case isAnswer && (before.Question != nil || before.Action != nil):
		return fmt.Errorf("a slider cannot follow step %s, whose question or action needs a result", before.ID)
	}
	return source.InField("slider", step.Slider.validate())
}

func (s *Slider) validate() error {
	switch span := s.To - s.From; {
	case span <= 0:
		return source.FieldErrorf("to", "must exceed from")
	case span >= maxSliderValues:
		return source.FieldErrorf("to", "gives %d values (want at most %d)", span+1, maxSliderValues)
	case len(s.Variants) == 1 || len(s.Variants) > 3:
		return source.FieldErrorf("variants", "want two or three, or none")
	case len(s.Variants) > 0 && slices.Contains(s.VariantIDs(), ""):
		return source.FieldErrorf("variants", "each needs an id")
	case len(s.Quantities) > maxQuantities:
		return source.FieldErrorf("quantities", "want at most %d", maxQuantities)
	case len(s.Regions) < 2:
		return source.FieldErrorf("regions", "want at least 2")
	case len(s.Replay) == 0:
		return source.FieldErrorf("replay", "want at least 1 step")
	}
	var errs []error
	ids := idSet{}
	for _, id := range s.textIDs() {
		errs = append(errs, ids.add(id))
	}
	for variant := range s.VariantIDs() {
		first := s.inputs(variant, s.From)
		if last := s.inputs(variant, s.To); first.Setup == last.Setup && first.Script == last.Script {
			errs = append(errs, source.FieldErrorf("script", "neither the setup nor the script uses {%s}", valueID))
		}
		errs = append(errs, checkScript("setup", first.Setup), checkScript("script", first.Script))
	}
	for i, quantity := range s.Quantities {
		errs = append(errs, source.InField(fmt.Sprintf("quantities[%d]", i), quantity.validate()))
	}
	for i, region := range s.Regions {
		field := fmt.Sprintf("regions[%d].", i)
		if region.When == "" {
			return source.FieldErrorf(field+"when", "missing the condition that the region's runs meet")
		}
		errs = append(errs, query.Check(field+"when", region.When))
	}
	for i, step := range s.Replay {
		field := fmt.Sprintf("replay[%d].at", i)
		if step.At == "" {
			return source.FieldErrorf(field, "missing the event at which the step ends")
		}
		errs = append(errs, query.CheckAnchor(field, step.At))
	}
	return cmp.Or(errs...)
}

func (q Quantity) validate() error {
	measures := slices.DeleteFunc([]string{q.Value, q.Count, string(q.Longest)}, func(m string) bool { return m == "" })
	switch {
	case len(measures) != 1:
		return errors.New("want exactly one of value, count and longest")
	case q.Producer != "" && q.Longest == "":
		return source.FieldErrorf("producer", "applies only to longest")
	case q.Value != "":
		return query.Check("value", q.Value)
	case q.Count != "":
		return query.Check("count", q.Count)
	case !slices.Contains(incident.Kinds(), q.Longest):
		return source.FieldErrorf("longest", "unknown incident %q (want one of %v)", q.Longest, incident.Kinds())
	}
	return nil
}
