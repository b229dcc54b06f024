package lesson

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"controllerscope/core/course/query"
	"controllerscope/core/course/source"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// This file runs a slider's script for every value, and draws the results in one language.

// SliderRuns holds the runs of a slider, by variant and then by value.
type SliderRuns [][]SliderRun

// SliderRun is the run for one value of a slider.
type SliderRun struct {
	Value  int
	Inputs scenario.Inputs
	Last   int // the index of its last event
	Region int // index into Slider.Regions
	// Setup is the still picture of what is given, which gives no result away. Scene plays the whole run.
	Setup, Scene diagram.Scene
	// Measures holds the numbers that the picture shows. All runs have the same labels.
	Measures []diagram.Measure

	scenes   *diagram.Builder
	contrast diagram.Scene // of the Contrast's row alone
}

// RunSlider runs the slider of a step, or returns nil if it has none. It fails if a run is in no region, if a
// region has no run, if a tie is not at a boundary, or if the picture lacks something in all runs.
func (l *Lesson) RunSlider(step Step, lang string) (SliderRuns, error) {
	s := step.Slider
	if s == nil {
		return nil, nil
	}
	catalog, err := locale.Load(lang)
	if err != nil {
		return nil, err
	}
	show, runs := s.Show.Inherit(step.Show), make(SliderRuns, len(s.VariantIDs()))
	for variant, id := range s.VariantIDs() {
		for _, value := range s.Values() {
			run, err := s.run(variant, value, show, catalog)
			if err != nil {
				if id != "" {
					err = fmt.Errorf("variant %s: %w", id, err)
				}
				return nil, l.StepError(step, "slider", fmt.Errorf("value %d: %w", value, err))
			}
			runs[variant] = append(runs[variant], run)
		}
	}
	if err := cmp.Or(s.verify(slices.Concat(runs...), show), s.verifyTies(runs)); err != nil {
		return nil, l.StepError(step, "slider", err)
	}
	if s.Contrast != nil {
		runs.addContrast(slices.Index(s.VariantIDs(), s.Contrast.Variant),
			l.Texts[lang].Steps[step.ID].Slider.Labels[contrastID], slices.Contains(show.Rows, s.Contrast.Row))
	}
	return runs, nil
}

func (s *Slider) run(variant, value int, show diagram.Show, catalog *locale.Catalog) (SliderRun, error) {
	run := SliderRun{Value: value, Inputs: s.inputs(variant, value)}
	written := run.Inputs.Setup
	run.Inputs.Setup = source.Settle(written)
	t, err := record(run.Inputs)
	if err != nil {
		return run, source.LocateInSetup(written, err)
	}
	e := query.New(t)
	run.Region = slices.IndexFunc(s.Regions, func(r Region) bool {
		_, found := e.Find(r.When, -1)
		return found
	})
	if run.Region < 0 {
		return run, source.FieldErrorf("regions", "the run meets none of their conditions")
	}
	run.Last, run.scenes = e.Last(), diagram.NewBuilder(t, catalog)
	if err := run.scenes.Check(-1, -1, diagram.Show{Rows: show.Rows, Axis: show.Axis}); err != nil {
		return run, source.InField("show", err)
	}
	run.Setup, run.Scene = run.scenes.Premise(show), run.scenes.Scene(-1, run.Last, show)
	run.Measures = run.Scene.Measures()
	if s.Contrast != nil {
		alone := diagram.Show{Rows: []string{s.Contrast.Row}, Axis: show.Axis, Partitions: show.Partitions}
		if err := run.scenes.Check(-1, -1, alone); err != nil {
			return run, source.InField("contrast.row", err)
		}
		run.contrast = run.scenes.Scene(-1, run.Last, alone)
		if !slices.Contains(show.Rows, s.Contrast.Row) {
			run.Measures = append(run.Measures, run.contrast.Measures()...)
		}
	}
	return run, nil
}

func record(inputs scenario.Inputs) (*trace.Trace, error) {
	run, err := scenario.Start(inputs, RecordingOptions())
	if err != nil {
		return nil, source.InField("setup", err)
	}
	defer run.Close()
	if err := run.Finish(); err != nil {
		return nil, source.InField("script", err)
	}
	return run.Trace(), nil
}

// verify checks what need not hold in every run. A message, for example, may occur in only some of them.
func (s *Slider) verify(runs []SliderRun, show diagram.Show) error {
	for i, region := range s.Regions {
		if !slices.ContainsFunc(runs, func(run SliderRun) bool { return run.Region == i }) {
			return source.FieldErrorf(fmt.Sprintf("regions[%d]", i),
				"no run is in region %s; widen the range, or list the region earlier", region.ID)
		}
	}
	check := func(run SliderRun) error { return run.scenes.Check(-1, run.Last, show) }
	if !slices.ContainsFunc(runs, func(run SliderRun) bool { return check(run) == nil }) {
		return source.InField("show", check(runs[0]))
	}
	view := runs[0].Setup.Start.Time
	if view.ZeroMS+int64(s.From)*view.UnitMS < view.FromMS || view.ZeroMS+int64(s.To)*view.UnitMS > view.ToMS {
		return source.FieldErrorf("show.axis", "does not reach from %d to %d", s.From, s.To)
	}
	return source.InField("moves", runs[0].Setup.CheckPart(s.Moves))
}

// addContrast gives every run the row from the variant with an index. That variant gets it under its own name, unless
// it has it already.
func (runs SliderRuns) addContrast(from int, title string, isShown bool) {
	for variant := range runs {
		for i := range runs[variant] {
			run := &runs[variant][i]
			if variant != from {
				run.scenes.AddContrast(&run.Scene, runs[from][i].contrast, title)
			} else if !isShown {
				run.scenes.AddContrast(&run.Scene, run.contrast, "")
			}
		}
	}
}

// Example returns the run that stands for all where the reader cannot drag: the middle one of the first region.
func (runs SliderRuns) Example() SliderRun {
	ranges := runs.Ranges(0)
	first := slices.MinFunc(ranges, func(a, b []SliderRun) int { return a[0].Region - b[0].Region })
	return first[len(first)/2]
}

// Headings returns the labels of the measures.
func (runs SliderRuns) Headings() []string {
	headings := []string{}
	for _, measure := range runs[0][0].Measures {
		headings = append(headings, measure.Label)
	}
	return headings
}

// Ranges splits the runs of a variant wherever the region changes.
func (runs SliderRuns) Ranges(variant int) (ranges [][]SliderRun) {
	some, start := runs[variant], 0
	for i := range some {
		if i+1 == len(some) || some[i+1].Region != some[i].Region {
			ranges, start = append(ranges, some[start:i+1]), i+1
		}
	}
	return ranges
}

// SliderRow describes a range of values, for a reader without the picture. Only Explanation is Markdown.
type SliderRow struct {
	Variant, Values, Region, Explanation string
	Measures                             []string // such as "0" or "20–41", one for each of the Headings
}

// Table returns a row for each range of each variant of a step's slider.
func (l *Lesson) Table(step Step, runs SliderRuns, lang string) (rows []SliderRow) {
	s, text := step.Slider, l.Texts[lang].Steps[step.ID].Slider
	for variant, id := range s.VariantIDs() {
		for _, some := range runs.Ranges(variant) {
			region := s.Regions[some[0].Region].ID
			row := SliderRow{
				Variant: text.Labels[id], Region: text.Labels[region], Explanation: text.Explanations[region],
				Values: text.Format(span(some, func(r SliderRun) int { return r.Value })), Measures: []string{},
			}
			for i := range runs.Headings() {
				row.Measures = append(row.Measures, span(some, func(r SliderRun) int { return r.Measures[i].Value }))
			}
			rows = append(rows, row)
		}
	}
	return rows
}

// span formats the least and the greatest of a number over some runs.
func span(some []SliderRun, number func(SliderRun) int) string {
	least, greatest := number(some[0]), number(some[0])
	for _, run := range some {
		least, greatest = min(least, number(run)), max(greatest, number(run))
	}
	if least == greatest {
		return strconv.Itoa(least)
	}
	return fmt.Sprintf("%d–%d", least, greatest)
}
