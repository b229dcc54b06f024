package exercise

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/locale"
)

// This file puts a report into words.

// PartFeedback explains the results of a part. Title and Problem are plain text.
type PartFeedback struct {
	ID, Title, Problem string
	Code               string // untrusted
	Points, MaxPoints  int
	IsEarlier          bool // see PartReport
	History            History
	Items              []Feedback
	// Verdict has lines of plain text about a stage of the election project. They may quote the code.
	Verdict []string
}

// Feedback explains a result in Markdown. Got and Want are empty for a goal, and Explanation is
// empty for full marks. Got may contain whatever the student typed.
type Feedback struct {
	Result
	Prompt, Got, Want, Explanation string
	// Effect says what happened when the student's answer replaced a failed leader.
	Effect string
}

// Feedback explains the parts of a report that v.Grade returned.
func (v *Variant) Feedback(reports []PartReport, language string, catalog *locale.Catalog) []PartFeedback {
	var parts []PartFeedback
	for _, part := range reports {
		w := newWording(part.instance, part.instance.exercise.Text(language), catalog)
		parts = append(parts, PartFeedback{
			ID:        part.ID,
			Title:     w.Title,
			Problem:   cmp.Or(w.problem(part.Problem, language), w.codeError(part.CodeError, part.instance.Function)),
			Verdict:   w.verdict(part.outcome.Election),
			History:   part.History,
			Code:      part.Solution.Code,
			Points:    part.Points,
			MaxPoints: part.MaxPoints,
			IsEarlier: part.IsEarlier,
			Items:     transform(part.Results, w.feedback),
		})
	}
	return parts
}

// wording combines the author's prose for one variant of a part with the built-in phrases.
type wording struct {
	PartText
	text     *Text
	kind     string   // of the part
	commands []string // that the part allows
	catalog  *locale.Catalog
	escape   func(string) string // converts plain text to the format of the prose
}

// htmlEscaper avoids package html, whose entity tables would enlarge the WebAssembly module.
var htmlEscaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&#34;", "'", "&#39;")

func newWording(p *instance, text *Text, catalog *locale.Catalog) wording {
	w := wording{text: text, kind: p.kind, commands: p.Commands, catalog: catalog, escape: verbatim}
	if text.IsHTML {
		w.escape = htmlEscaper.Replace
	}
	fill := func(prose string) string { return p.values.fillEscaped(prose, w.escape) }
	w.PartText = text.forPart(p).convert(fill, fill)
	w.Title = p.values.Fill(w.Title)
	return w
}

func (w wording) phrase(key string, args ...any) string {
	return w.escape(w.catalog.Format("exercise."+key, args...))
}

func (w wording) problem(p *Problem, language string) string {
	if p == nil {
		return ""
	}
	return w.catalog.Format("exercise.problem."+p.Kind, "detail", p.Detail(language),
		"commands", strings.Join(w.commands, w.catalog.Format("exercise.separator")))
}

func (w wording) item(result Result) ItemText {
	switch {
	case result.key == nil:
		return w.Items["goal "+result.ID]
	case result.key.move.kind == "":
		return w.Items["question "+result.ID]
	}
	m := result.key.move
	prompt, rule := m.kind, m.kind
	if m.kind == "request" {
		rule = m.subject
		if m.detail != "" {
			prompt = "request-about"
		}
	}
	return ItemText{
		Prompt:      w.phrase("move."+prompt, "subject", m.subject, "detail", m.detail),
		Explanation: cmp.Or(w.Items["move "+result.ID].Explanation, w.phrase("rule."+rule)),
	}
}

func (w wording) feedback(result Result) Feedback {
	item := w.item(result)
	f := Feedback{Result: result, Prompt: item.Prompt}
	if key := result.key; key != nil {
		f.Got, f.Want = w.answer(key, result.answer), w.answer(key, key.want)
	}
	if result.effect != nil {
		f.Effect = w.effect(result)
	}
	switch {
	case result.Points > 0:
	case w.kind == Program:
		f.Explanation = w.explainTest(result)
	case result.damage != nil:
		f.Explanation = w.damage(result.damage)
	case result.Met:
		f.Explanation = w.phrase("constraint")
	default:
		if result.key != nil {
			if from, to, found := result.key.missingTransition(result.answer); found {
				f.Explanation = w.phrase("noTransition", "from", diagram.StateLabel(from), "to", diagram.StateLabel(to))
			}
		}
		for _, option := range item.Options {
			in := func(answer string) bool { return slices.Contains(strings.Split(answer, ","), option.ID) }
			if option.ID == result.miss {
				f.Explanation = joinParagraphs(option.Text, option.Feedback)
			} else if in(result.answer) && !in(result.key.want) {
				f.Explanation = joinParagraphs(f.Explanation, option.Feedback)
			}
		}
		f.Explanation = joinParagraphs(f.Explanation, item.Explanation)
	}
	return f
}

func (w wording) answer(key *answerKey, answer string) string {
	answer = fmt.Sprintf("%.500s", answer)
	if answer == "" || key.control == textControl {
		return w.escape(answer)
	}
	if key.control == sequenceControl && answer != none {
		answer = key.start + "," + answer
	}
	labels := transform(strings.Split(answer, ","), func(id string) string { return w.label(key, id) })
	return strings.Join(labels, w.separator(key))
}

func (w wording) separator(key *answerKey) string {
	if key.control == orderControl || key.control == sequenceControl {
		return " → "
	}
	return w.phrase("separator")
}

func (w wording) label(key *answerKey, id string) string {
	for _, option := range w.Items["question "+key.id].Options {
		if option.ID == id {
			return option.Text
		}
	}
	switch {
	case id == none && key.control == sequenceControl:
		return w.phrase("unchanged")
	case w.catalog.Has("exercise.option." + id):
		return w.phrase("option." + id)
	case key.control == sequenceControl:
		return w.escape(diagram.StateLabel(id))
	case key.move.kind != "":
		return w.escape(w.catalog.Format("scene.title.broker", "name", id))
	}
	return w.escape(id)
}
