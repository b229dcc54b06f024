package lesson

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"controllerscope/core/course/source"
)

// This file defines the prose of a slider.

// SliderText is the prose of a slider. Its labels are plain text, and the rest is Markdown.
type SliderText struct {
	Label        string            // names the number that the learner varies
	Prompt       string            // asks for a guess
	Labels       map[string]string // by the ID of a variant or a region, or by "contrast"
	Explanations map[string]string // a sentence for each region
}

// Format adds the unit to a value or a range of values, as in "22 s".
func (t *SliderText) Format(value string) string {
	return strings.ReplaceAll(t.Labels[valueID], "{"+valueID+"}", value)
}

// sliderItem is like optionItem, but the part after the dash is optional.
var sliderItem = regexp.MustCompile(`(?s)^(.+?)\*\*\s+(.+?)(?:\s+(?:—|--)\s+(.+))?$`)

func parseSlider(label, body string) (*SliderText, error) {
	prompt, items := splitItems(body)
	if prompt == "" {
		return nil, errors.New("missing question before the list; ask where the behavior changes")
	}
	t := &SliderText{Label: label, Prompt: prompt, Labels: map[string]string{}, Explanations: map[string]string{}}
	for i, item := range items {
		match := sliderItem.FindStringSubmatch(item)
		if match == nil || strings.Contains(item, "\n\n") {
			return nil, fmt.Errorf("item %d: expected one paragraph, - **ID** LABEL", i+1)
		}
		id := match[1]
		if id != valueID && strings.Contains(item, "{"+valueID+"}") {
			return nil, fmt.Errorf("item %s describes many runs, so it cannot use {%s}", id, valueID)
		}
		if t.Labels[id] != "" {
			return nil, fmt.Errorf("duplicate item %s", id)
		}
		t.Labels[id] = source.PlainText(strings.Split(match[2], "\n")...)
		if match[3] != "" {
			t.Explanations[id] = match[3]
		}
	}
	return t, nil
}

func (t *SliderText) validate(s *Slider) error {
	if err := matchIDs(t.Labels, s.textIDs(), "- **%s** LABEL"); err != nil {
		return err
	}
	if t.Format("") == t.Labels[valueID] {
		return fmt.Errorf(`the label of %s must give the unit, as in "{%[1]s} s"`, valueID)
	}
	var regions []string
	for _, region := range s.Regions {
		regions = append(regions, region.ID)
	}
	return matchIDs(t.Explanations, regions, "- **%s** LABEL — EXPLANATION")
}
