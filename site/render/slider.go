package render

import (
	"html/template"
	"path"
	"strconv"

	"controllerscope/lessons/load/prose"
	"controllerscope/site/render/lessonjson"
)

// This file prepares the chart of a lesson step with a slider.

// slider returns a step's chart and table, or nil if it has no slider.
func (r *lessonRenderer) slider(step tracedStep) *lessonjson.Slider {
	s, text := step.Slider, r.text.Steps[step.ID].Slider
	if s == nil {
		return nil
	}
	inline := func(markdown string) template.HTML { return r.collect(prose.InlineHTML(markdown, r.resolve)) }
	slider := &lessonjson.Slider{Label: text.Label, HTML: r.html(text.Prompt), Quantities: []string{}}
	for _, value := range s.Values() {
		label := text.Format(strconv.Itoa(value))
		slider.Values = append(slider.Values, lessonjson.SliderValue{Number: value, Text: label})
	}
	for _, quantity := range s.Quantities {
		slider.Quantities = append(slider.Quantities, text.Labels[quantity.ID])
	}
	for _, region := range s.Regions {
		slider.Regions = append(slider.Regions,
			lessonjson.Note{Title: text.Labels[region.ID], HTML: inline(text.Explanations[region.ID])})
	}
	for i, id := range s.VariantIDs() {
		variant := lessonjson.SliderVariant{ID: id, Label: text.Labels[id]}
		for _, points := range step.chart.Ranges(i) {
			span := lessonjson.SliderRange{Region: points[0].Region, Start: len(variant.Measures), Length: len(points)}
			variant.Ranges = append(variant.Ranges, span)
			for _, point := range points {
				variant.Measures = append(variant.Measures, point.Measures)
			}
		}
		slider.Variants = append(slider.Variants, variant)
	}
	for _, row := range r.lesson.Table(step.Step, step.chart, r.lang) {
		slider.Rows = append(slider.Rows, lessonjson.SliderRow{
			Variant: row.Variant, Values: row.Values, Region: row.Region, HTML: inline(row.Explanation),
			Measures: row.Measures,
		})
	}
	return slider
}

// writeSliderRuns writes the runs behind the points of a step's chart, and returns the file's name.
func (b *builder) writeSliderRuns(step tracedStep, lang string) string {
	labels := step.lesson.Texts[lang].Steps[step.ID].Slider.Labels
	runs := make([][]lessonjson.SliderRun, len(step.chart.Points))
	for variant, points := range step.chart.Points {
		for _, p := range points {
			run := lessonjson.SliderRun{
				Setup: p.Inputs.Setup, Script: p.Inputs.Script, Seed: p.Inputs.Seed, Scene: p.Scenes[lang],
			}
			for _, clip := range p.Replay {
				run.Replay = append(run.Replay,
					lessonjson.ReplayStep{Title: labels[clip.ID], From: clip.From, To: clip.To, Show: clip.Show})
			}
			runs[variant] = append(runs[variant], run)
		}
	}
	return path.Base(b.files.AddHashed(step.lesson.ID+"-slider-"+step.ID+"-"+lang+".json", toJSON(runs)))
}
