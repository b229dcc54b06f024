package diagram

// This file puts the time view in words, for screen readers and for Scene.Text.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// describeTime returns a sentence for each lane, and one for each arrow.
func (w wording) describeTime(view *TimeView) (sentences []string) {
	say := func(label string, facts ...string) {
		if text := joinNonEmpty(w.format("describe.separator"), facts...); text != "" {
			text = w.format("labeled", "label", label, "value", text)
			sentences = append(sentences, w.format("describe.sentence", "text", text))
		}
	}
	titles := map[string]string{}
	for _, row := range view.Rows {
		titles[row.ID] = row.Title
		say(row.Title, row.Subtitle, strings.ReplaceAll(w.describeItems(row.Facts), separator, ", "))
		for _, lane := range row.Lanes {
			titles[lane.ID] = cmp.Or(lane.Label, row.Title)
			for _, mark := range lane.Marks {
				titles[mark.ID] = mark.Title
			}
			say(joinNonEmpty(", ", row.Title, lane.Label), w.describeLane(lane, view)...)
		}
	}
	for _, a := range view.Arrows {
		var to []string
		for _, id := range a.To {
			to = append(to, titles[id])
		}
		say(w.when(a.AtMS, view),
			w.format("describe.message", "from", titles[a.From], "to", strings.Join(to, ", "), "text", a.Text))
	}
	return sentences
}

// when names a time on the axis of a view.
func (w wording) when(ms int64, view *TimeView) string {
	isCards := func(lane Lane) bool { return lane.Kind == CardsLane }
	followsPresent := len(view.Rows) > 0 && slices.ContainsFunc(view.Rows[0].Lanes, isCards)
	if tenths := (ms - view.ZeroMS + 50) / 100; view.UnitMS == secondMS && tenths > 0 && tenths%10 != 0 {
		return w.format("time.seconds", "value", fmt.Sprintf("%d.%d", tenths/10, tenths%10))
	}
	return axis{unitMS: view.UnitMS, followsPresent: followsPresent}.label(ms-view.ZeroMS, w)
}

func (w wording) describeBar(bar Bar, view *TimeView) string {
	hasStart := bar.FromMS > view.FromMS
	key, text := pick(hasStart, "time.describe.span", "time.describe.until"), bar.Texts[0]
	if bar.IsOngoing && bar.ToMS < view.NowMS { // a premise does not say what becomes of it
		return w.format("time.describe.at", "text", text, "time", w.when(bar.ToMS, view))
	}
	if bar.IsOngoing {
		key = pick(hasStart, "time.describe.since", "time.describe.throughout")
		text = cmp.Or(cmp.Or(bar.Growing...), text)
	}
	return w.format(key, "text", text, "from", w.when(bar.FromMS, view), "to", w.when(bar.ToMS, view))
}

func (w wording) describeLane(lane Lane, view *TimeView) (facts []string) {
	for _, bar := range keep(lane.Bars, func(bar Bar) bool { return len(bar.Texts) > 0 && bar.FromMS <= bar.ToMS }) {
		facts = append(facts, w.describeBar(bar, view))
	}
	for _, mark := range keep(lane.Marks, func(mark Mark) bool { return len(mark.Texts) > 0 }) {
		text := joinNonEmpty(" ", mark.Title, cmp.Or(mark.Subtitles...), mark.Texts[0])
		if lane.Kind == NotesLane {
			text = w.format("time.describe.at", "text", text, "time", w.when(mark.AtMS, view))
		}
		facts = append(facts, text)
	}
	return facts
}

// lines is the part of Frame.lines for a time view. It leaves out the end of a bar that is still growing, and the
// age of a card, so that a line changes only if something happens.
func (v *TimeView) lines() (lines []textLine) {
	for _, row := range v.Rows {
		lines = append(lines, textLine{row.ID, row.Subtitle})
		for _, item := range row.Facts {
			lines = append(lines, textLine{item.ID, joinNonEmpty(" | ", item.Value, item.Note)})
		}
		for _, lane := range row.Lanes {
			var facts []string
			for _, bar := range lane.Bars {
				facts = append(facts, fmt.Sprintf("%s from %d ms", bar.Style, bar.FromMS-v.ZeroMS))
			}
			for _, mark := range lane.Marks {
				text := joinNonEmpty(" ", mark.Title, mark.Style)
				if lane.Kind != CardsLane && len(mark.Texts) > 0 {
					text = mark.Texts[0]
				}
				facts = append(facts, text)
				if mark.ID != "" {
					lines = append(lines, textLine{mark.ID, text})
				}
			}
			lines = append(lines, textLine{lane.ID, strings.Join(facts, ", ")})
		}
	}
	return lines
}
