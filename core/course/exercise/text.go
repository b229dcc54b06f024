package exercise

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// This file defines the prose of an exercise and checks that it matches the definition.

// Text is the prose of an exercise in one language. Titles and the description are plain text, and
// the rest is Markdown or, after ToHTML, HTML.
type Text struct {
	Title       string              `json:"title"`
	Description string              `json:"description"`
	Parts       map[string]PartText `json:"parts"` // by PART or PART/CASE
	IsHTML      bool                `json:"isHTML"`
	Markdown    string              `json:"-"` // the whole file, for locating problems
	file        string
}

// PartText is the prose of a part, or what a case adds to it.
type PartText struct {
	Title   string              `json:"title,omitempty"`
	Task    string              `json:"task,omitempty"`
	Hints   []string            `json:"hints,omitempty"`
	Debrief string              `json:"debrief,omitempty"`
	Items   map[string]ItemText `json:"items"` // by heading, such as "goal online"
	line    int
}

// ItemText is the prose of a goal, question or move.
type ItemText struct {
	Prompt      string       `json:"prompt,omitempty"`
	Explanation string       `json:"explanation,omitempty"`
	Options     []OptionText `json:"options,omitempty"`
	line        int
}

// OptionText is an option and the feedback for choosing it by mistake. For a goal, Text says how it was missed.
type OptionText struct {
	ID       string `json:"id"`
	Text     string `json:"text"`
	Feedback string `json:"feedback,omitempty"`
}

// Text returns the prose in a language, or else in one that the exercise has.
func (e *Exercise) Text(language string) *Text {
	return cmp.Or(e.Texts[language], e.Texts[slices.Sorted(maps.Keys(e.Texts))[0]])
}

// ToHTML returns a copy of t that is rendered with the given functions, so that the browser needs
// no Markdown parser. Placeholders remain.
func (t *Text) ToHTML(block, inline func(markdown string) string) *Text {
	out := &Text{Title: t.Title, Description: t.Description, Parts: map[string]PartText{}, IsHTML: true}
	for _, id := range slices.Sorted(maps.Keys(t.Parts)) {
		out.Parts[id] = t.Parts[id].convert(block, inline)
	}
	return out
}

// convert applies block or inline to each piece of Markdown.
func (t PartText) convert(block, inline func(string) string) PartText {
	t.Task, t.Debrief, t.Hints = block(t.Task), block(t.Debrief), transform(t.Hints, block)
	t.Items = maps.Clone(t.Items)
	for _, heading := range slices.Sorted(maps.Keys(t.Items)) {
		item := t.Items[heading]
		item.Prompt, item.Explanation = inline(item.Prompt), block(item.Explanation)
		item.Options = transform(item.Options, func(o OptionText) OptionText {
			return OptionText{o.ID, inline(o.Text), block(o.Feedback)}
		})
		t.Items[heading] = item
	}
	return t
}

// forPart combines the prose of a part with that of its case.
func (t *Text) forPart(p *instance) PartText {
	text, extra := t.Parts[p.id], t.Parts[p.id+"/"+p.caseID]
	text.Title = cmp.Or(extra.Title, text.Title)
	text.Task, text.Debrief = joinParagraphs(text.Task, extra.Task), joinParagraphs(text.Debrief, extra.Debrief)
	text.Hints = slices.Concat(text.Hints, extra.Hints)
	text.Items = maps.Clone(text.Items)
	for heading, item := range extra.Items {
		if item.Options == nil {
			item.Options = text.Items[heading].Options
		}
		text.Items[heading] = item
	}
	return text
}

func joinParagraphs(a, b string) string { return strings.TrimSpace(a + "\n\n" + b) }

func (t *Text) errorf(line int, format string, args ...any) error {
	return fmt.Errorf("%s:%d: %w", t.file, max(1, line), fmt.Errorf(format, args...))
}

func (t *Text) validate(e *Exercise) error {
	used := map[int]bool{} // the lines of the headings that the definition refers to
	for i, part := range e.Parts {
		if text := t.Parts[part.ID]; text.Title == "" || text.Task == "" {
			return t.errorf(text.line, "part %[1]s needs the heading ## %[1]s · TITLE and a task under it", part.ID)
		}
		for j := range part.alternatives() {
			if err := t.validatePart(e.instantiate(i, j, 0), used); err != nil {
				return err
			}
		}
	}
	var lines []int
	for _, part := range t.Parts {
		lines = append(lines, part.line)
		for _, item := range part.Items {
			lines = append(lines, item.line)
		}
	}
	if unused := slices.DeleteFunc(lines, func(line int) bool { return used[line] }); len(unused) > 0 {
		return t.errorf(slices.Min(unused), "this heading matches nothing in exercise.yaml")
	}
	return nil
}

func (t *Text) validatePart(p *instance, used map[int]bool) error {
	text := t.forPart(p)
	used[text.line], used[t.Parts[p.id+"/"+p.caseID].line] = true, true
	options := map[string][]Option{} // by heading
	for _, goal := range p.Goals {
		options["goal "+goal.ID] = goal.Misses
	}
	for _, q := range p.Questions {
		options["question "+q.ID] = q.options()
	}
	for _, id := range p.moveIDs {
		used[text.Items["move "+id].line], used[t.Parts[p.id].Items["move "+id].line] = true, true
	}
	for _, heading := range slices.Sorted(maps.Keys(options)) {
		item, found := text.Items[heading]
		if !found {
			return t.errorf(text.line, "part %s needs the heading ### %s", p.id, heading)
		}
		used[item.line], used[t.Parts[p.id].Items[heading].line] = true, true
		want := transform(options[heading], func(o Option) string { return o.ID })
		got := transform(item.Options, func(o OptionText) string { return o.ID })
		if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
			return t.errorf(item.line, "found the options %v, but exercise.yaml has %v", got, want)
		}
	}
	if err := checkFilled(p.values.Fill(fmt.Sprint(text))); err != nil {
		return t.errorf(text.line, "part %s: %w", p.id, err)
	}
	return nil
}
