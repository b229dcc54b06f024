package render

import (
	"errors"
	"html/template"
	"strconv"

	"controllerscope/core/locale"
	"controllerscope/lessons/load/prose"
	"controllerscope/site/render/lessonjson"
)

// This file prepares a lesson step with a slider.

// slider returns a step's slider and its table, or nil if it has none.
func (r *lessonRenderer) slider(step tracedStep) *lessonjson.Slider {
	s, text := step.Slider, r.text.Steps[step.ID].Slider
	if s == nil {
		return nil
	}
	catalog, err := locale.Load(r.lang)
	if err != nil {
		r.err = errors.Join(r.err, err)
		return nil
	}
	inline := func(markdown string) template.HTML { return r.collect(prose.InlineHTML(markdown, r.resolve)) }
	runs := step.pictures[r.lang].SliderRuns
	slider := &lessonjson.Slider{
		Label: text.Label, HTML: r.html(text.Prompt), Moves: s.Moves, Headings: runs.Headings(),
		Example: runs.Example().Value - s.From, Runs: step.pictures[r.lang].SliderFile,
	}
	for _, value := range s.Values() {
		label := text.Format(strconv.Itoa(value))
		slider.Values = append(slider.Values, lessonjson.SliderValue{Number: value, Text: label})
	}
	for _, region := range s.Regions {
		slider.Regions = append(slider.Regions,
			lessonjson.Note{Title: text.Labels[region.ID], HTML: inline(text.Explanations[region.ID])})
	}
	for i, id := range s.VariantIDs() {
		answer := s.Answer(runs, i, text, catalog)
		variant := lessonjson.SliderVariant{
			ID: id, Label: text.Labels[id], Correct: answer.Correct, Answer: answer.Text, Race: answer.Race,
		}
		for _, alike := range runs.Ranges(i) {
			span := lessonjson.SliderRange{Region: alike[0].Region, Start: alike[0].Value - s.From, Length: len(alike)}
			variant.Ranges = append(variant.Ranges, span)
		}
		slider.Variants = append(slider.Variants, variant)
	}
	for _, row := range r.lesson.Table(step.Step, runs, r.lang) {
		slider.Rows = append(slider.Rows, lessonjson.SliderRow{
			Variant: row.Variant, Values: row.Values, Region: row.Region, HTML: inline(row.Explanation),
			Measures: row.Measures,
		})
	}
	return slider
}
