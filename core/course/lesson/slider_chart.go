package lesson

import (
	"fmt"
	"slices"
	"strconv"

	"controllerscope/core/course/query"
	"controllerscope/core/course/source"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// This file runs a slider's script for every value, and measures the results.

// Chart holds the results of a slider's runs.
type Chart struct {
	Points [][]Point // by variant, and then by value
	// Start is the picture of the cluster before the first run, by language. It gives no result away.
	Start map[string]diagram.Scene
}

// Point is one run of a slider.
type Point struct {
	Value    int
	Inputs   scenario.Inputs
	Measures []int                    // one for each quantity
	Region   int                      // index into Slider.Regions
	Replay   []Clip                   // at least one
	Scenes   map[string]diagram.Scene // the still picture at the end of the replay, by language
}

// Clip is a step of the replay as it occurs in one run.
type Clip struct {
	ID       string
	From, To int // it covers the events after From, up to and including To
	Show     diagram.Show
}

// Chart runs the slider of a step, or returns nil if it has none. It fails if a run is in no region or
// has nothing to replay, or if a region or a step of the replay has no run.
func (l *Lesson) Chart(step Step) (*Chart, error) {
	s := step.Slider
	if s == nil {
		return nil, nil
	}
	catalogs := map[string]*locale.Catalog{}
	for _, lang := range l.Languages() {
		catalog, err := locale.Load(lang)
		if err != nil {
			return nil, err
		}
		catalogs[lang] = catalog
	}
	show := s.Show.Inherit(step.Show)
	chart := &Chart{Points: make([][]Point, len(s.VariantIDs())), Start: map[string]diagram.Scene{}}
	isUsed := map[string]bool{} // by the ID of a region or of a step of the replay
	for variant, id := range s.VariantIDs() {
		for _, value := range s.Values() {
			point, t, err := s.run(variant, value, show)
			if err != nil {
				if id != "" {
					err = fmt.Errorf("variant %s: %w", id, err)
				}
				return nil, l.StepError(step, "slider", fmt.Errorf("value %d: %w", value, err))
			}
			at := point.Replay[len(point.Replay)-1].To
			for _, lang := range l.Languages() {
				scenes := diagram.NewBuilder(t, catalogs[lang])
				if _, ok := chart.Start[lang]; !ok {
					chart.Start[lang] = scenes.Scene(-1, -1, show)
				}
				for _, clip := range point.Replay {
					if isUsed[clip.ID] {
						continue
					}
					if err := scenes.Check(clip.From, clip.To, clip.Show); err != nil {
						return nil, l.StepError(step, "slider.show", fmt.Errorf("replay step %s: %w", clip.ID, err))
					}
					isUsed[clip.ID] = true
				}
				point.Scenes[lang] = scenes.Scene(at, at, show)
			}
			chart.Points[variant], isUsed[s.Regions[point.Region].ID] = append(chart.Points[variant], point), true
		}
	}
	for i, region := range s.Regions {
		if !isUsed[region.ID] {
			err := fmt.Errorf("no run is in region %s; widen the range, or list the region earlier", region.ID)
			return nil, l.StepError(step, fmt.Sprintf("slider.regions[%d]", i), err)
		}
	}
	for i, replayed := range s.Replay {
		if !isUsed[replayed.ID] {
			err := fmt.Errorf("no run has a match for step %s after the steps before it", replayed.ID)
			return nil, l.StepError(step, fmt.Sprintf("slider.replay[%d]", i), err)
		}
	}
	return chart, nil
}

func (s *Slider) run(variant, value int, show diagram.Show) (Point, *trace.Trace, error) {
	point := Point{
		Value: value, Inputs: s.inputs(variant, value), Measures: []int{}, Scenes: map[string]diagram.Scene{},
	}
	run, err := scenario.Start(point.Inputs, RecordingOptions())
	if err != nil {
		return point, nil, source.InField("setup", err)
	}
	defer run.Close()
	if err := run.Finish(); err != nil {
		return point, nil, source.InField("script", err)
	}
	t := run.Trace()
	e := query.New(t)
	point.Region = slices.IndexFunc(s.Regions, func(r Region) bool {
		_, found := e.Find(r.When, -1)
		return found
	})
	if point.Region < 0 {
		return point, nil, source.FieldErrorf("regions", "the run meets none of their conditions")
	}
	if point.Replay = s.clips(e, show); len(point.Replay) == 0 {
		return point, nil, source.FieldErrorf("replay", "the run has none of these steps")
	}
	var incidents []incident.Incident
	if slices.ContainsFunc(s.Quantities, func(q Quantity) bool { return q.Longest != "" }) {
		incidents = incident.Find(t)
	}
	for i, quantity := range s.Quantities {
		measure, err := quantity.measure(e, incidents)
		if err != nil {
			return point, nil, source.InField(fmt.Sprintf("quantities[%d]", i), err)
		}
		point.Measures = append(point.Measures, measure)
	}
	return point, t, nil
}

// clips returns the steps of the replay that occur in a run.
func (s *Slider) clips(e *query.Evaluator, show diagram.Show) (clips []Clip) {
	from := -1
	for _, step := range s.Replay {
		if to, found := e.Find(step.At, from); found {
			show.Messages = step.Messages
			clips, from = append(clips, Clip{step.ID, from, to, show}), to
		}
	}
	return clips
}

func (q Quantity) measure(e *query.Evaluator, incidents []incident.Incident) (int, error) {
	switch {
	case q.Count != "":
		return len(e.Matches(q.Count, -1, e.Last())), nil
	case q.Value != "":
		number, err := strconv.Atoi(e.Value(q.Value, e.Last()))
		if err != nil || number < 0 {
			return 0, source.FieldErrorf("value", "want a number from 0 up: %s", e.Explain(q.Value, e.Last()))
		}
		return number, nil
	case q.Producer != "" && !state.Producer(q.Producer).Exists(e.State(e.Last())):
		return 0, source.FieldErrorf("producer", "the run has no producer %q", q.Producer)
	}
	var longestMS int64
	for _, i := range incidents {
		if i.Kind == q.Longest && (q.Producer == "" || i.Producer == q.Producer) {
			longestMS = max(longestMS, i.DurationMS())
		}
	}
	return int((longestMS + 500) / 1000), nil
}

// Ranges splits the points of a variant wherever the region changes.
func (c *Chart) Ranges(variant int) (ranges [][]Point) {
	points, start := c.Points[variant], 0
	for i := range points {
		if i+1 == len(points) || points[i+1].Region != points[i].Region {
			ranges, start = append(ranges, points[start:i+1]), i+1
		}
	}
	return ranges
}

// SliderRow describes a range of values, for a reader without the chart. Only Explanation is Markdown.
type SliderRow struct {
	Variant, Values, Region, Explanation string
	Measures                             []string // such as "0" or "20–41", one for each quantity
}

// Table returns a row for each range of each variant of a step's chart.
func (l *Lesson) Table(step Step, chart *Chart, lang string) (rows []SliderRow) {
	s, text := step.Slider, l.Texts[lang].Steps[step.ID].Slider
	for variant, id := range s.VariantIDs() {
		for _, points := range chart.Ranges(variant) {
			region := s.Regions[points[0].Region].ID
			row := SliderRow{
				Variant: text.Labels[id], Region: text.Labels[region], Explanation: text.Explanations[region],
				Values: text.Format(span(points, func(p Point) int { return p.Value })), Measures: []string{},
			}
			for i := range s.Quantities {
				row.Measures = append(row.Measures, span(points, func(p Point) int { return p.Measures[i] }))
			}
			rows = append(rows, row)
		}
	}
	return rows
}

// span formats the least and the greatest of a number over some points.
func span(points []Point, number func(Point) int) string {
	least, greatest := number(points[0]), number(points[0])
	for _, point := range points {
		least, greatest = min(least, number(point)), max(greatest, number(point))
	}
	if least == greatest {
		return strconv.Itoa(least)
	}
	return fmt.Sprintf("%d–%d", least, greatest)
}
