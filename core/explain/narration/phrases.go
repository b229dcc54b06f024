package narration

// This file fills in the catalog's templates with the names and numbers of a step.

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// These limits keep a step short in a cluster of any size.
const (
	maxNames       = 4   // in a list
	maxExamples    = 2   // sentences about individual facts
	maxOutputLines = 12  // of a tool
	maxValueLength = 240 // in characters
)

// phrases is the narration's part of a catalog.
type phrases struct{ catalog *locale.Catalog }

// hanGap matches the space that a Chinese template leaves for a name, if the value is Chinese too.
var hanGap = regexp.MustCompile(`([\p{Han}）]) (\p{Han})`)

func (p phrases) has(key string) bool { return p.catalog.Has("narration." + key) }

func (p phrases) format(key string, args ...any) string {
	return hanGap.ReplaceAllString(p.catalog.Format("narration."+key, args...), "$1$2")
}

// about formats a template that refers to a list, as {names} ("a and b") or as {brokers} or
// {Brokers} ("Brokers 1 and 2"). The length of the list selects the singular or the plural.
func (p phrases) about(key string, names []string, args ...any) string {
	list := []any{"count", len(names), "names", p.list(names)}
	brokers := []any{"brokers", p.format("list.brokers", list...), "Brokers", p.format("list.Brokers", list...)}
	return p.format(key, slices.Concat(list, brokers, args)...)
}

func (p phrases) list(names []string) string {
	join := func(names []string) string { return clip(strings.Join(names, p.format("list.separator"))) }
	last := len(names) - 1
	switch {
	case len(names) == 0:
		return p.catalog.Format("value.none")
	case len(names) == 1:
		return join(names)
	case len(names) > maxNames:
		return p.format("list.more", "first", join(names[:maxNames-1]), "rest", len(names)-(maxNames-1))
	}
	return p.format("list.and", "first", join(names[:last]), "last", join(names[last:]))
}

// keyFor returns the prefix of the catalog keys that a rule selects.
func (p phrases) keyFor(r rule) string {
	if key := r.key + "." + r.variant; p.has(key + ".title") {
		return key
	}
	return r.key
}

// mentionedArguments returns the values that a step's title and text would take from event. Events
// can share a step only if they agree on these.
func (p phrases) mentionedArguments(key string, r rule, event *trace.Event) string {
	template := p.catalog.Format("narration."+key+".title") + p.catalog.Format("narration."+key+".text")
	var values strings.Builder
	if strings.Contains(template, "{process}") {
		values.WriteString("\x00" + process(event))
	}
	if strings.Contains(template, "heController}") {
		values.WriteString("\x00" + r.term + r.controller)
	}
	if e, ok := event.Data.(events.WriteEvent); ok && strings.Contains(template, "{batch}") {
		values.WriteString("\x00" + e.Written().Producer)
	}
	for _, arg := range events.Args(event.Data) {
		if strings.Contains(template, "{"+arg.Name+"}") {
			values.WriteString("\x00" + trace.ValueText(arg.Value))
		}
	}
	return values.String()
}

// describe words a group, whose step ends at index end, with the templates KEY.title and KEY.text. If
// they exist, KEY.each adds a sentence for each of the first few facts, and KEY.recap is a sentence
// for the next outcome.
func (p phrases) describe(g *group, end int) (title string, text []string, recap string) {
	term := cmp.Or(g.rule.term, "only")
	args := append(p.arguments(g.facts[0]), "batch", p.batch(g.facts),
		"theController", p.format("term."+term, "broker", g.rule.controller),
		"TheController", p.format("Term."+term, "broker", g.rule.controller))
	text = append([]string{p.about(g.key+".text", g.subjects, args...)}, p.examples(g, end)...)
	if g.rule.note != "" {
		text = append(text, p.format(g.rule.note))
	}
	switch key := cmp.Or(g.rule.recap, g.key+".recap"); {
	case g.unstored > 0:
		text = append(text, p.format("unstored"))
	case p.has(key):
		recap = p.about(key, g.subjects, args...)
	}
	return p.about(g.key+".title", g.subjects, args...), text, recap
}

// examples describes individual facts up to index end. A kind of event that has its own template,
// KEY.each.NAME, is more interesting than the others and displaces them.
func (p phrases) examples(g *group, end int) []string {
	key, facts := g.key+".each", g.facts
	isSpecial := func(fact *trace.Event) bool { return fact.Index <= end && p.has(key+"."+fact.Name()) }
	if i := slices.IndexFunc(facts, isSpecial); i >= 0 {
		name := facts[i].Name()
		key += "." + name
		facts = slices.DeleteFunc(slices.Clone(facts), func(fact *trace.Event) bool { return fact.Name() != name })
	}
	if !p.has(key) {
		return nil
	}
	limit := cmp.Or(g.rule.examples, maxExamples)
	if len(facts) == limit+1 {
		limit++ // the last one takes little more room than saying that it is left out
	}
	limit = min(limit, countBefore(facts, end+1))
	var sentences []string
	for _, fact := range facts[:limit] {
		sentences = append(sentences, p.format(key, p.arguments(fact)...))
	}
	if rest := len(facts) - limit; rest > 0 {
		sentences[limit-1] = p.format("list.omitted", "sentence", sentences[limit-1], "rest", rest)
	}
	return slices.Compact(sentences)
}

// arguments returns the placeholders that an event provides: its own arguments and a few more.
func (p phrases) arguments(event *trace.Event) []any {
	var args []any
	for _, arg := range events.Args(event.Data) {
		args = append(args, arg.Name, p.argument(arg.Name, clip(strings.Join(words(arg.Value), ", "))))
	}
	ms := events.Duration(event.Data)
	return append(args, "entity", clip(event.Entity), "process", clip(process(event)),
		"target", p.target(event.Entity), "actor", p.processName(process(event)),
		"znode", clip(znodeOf(event)), "duration", p.catalog.Duration(ms))
}

// batch describes the records that a step is about, as in "3 records from producer app". They are
// those of its first fact or, for a loss, of all its facts at that moment.
func (p phrases) batch(facts []*trace.Event) string {
	e, ok := facts[0].Data.(events.WriteEvent)
	if !ok {
		return ""
	}
	w := e.Written()
	for _, fact := range facts[1:] {
		if changesFate(fact) && fact.TimeMS == facts[0].TimeMS {
			w.Records += fact.Data.(events.WriteEvent).Written().Records
		}
	}
	return p.format(pick(isSteady(w.Producer), "batch.steady", "batch.single"),
		"count", w.Records, "producer", w.Producer)
}

// requestID matches the simulator's label for a request, as in "LeaderAndIsr r21".
var requestID = regexp.MustCompile(` r\d+\b`)

// argument removes the simulator's notation from the value of an event's argument.
func (p phrases) argument(name, value string) string {
	switch {
	case value == "":
		return p.catalog.Format("value.none")
	case name == "resource" && value == "*":
		return p.format("list.allPartitions")
	case name == "description":
		return requestID.ReplaceAllString(value, "")
	}
	return value
}

// clip makes a value from the trace fit into a sentence, where a backtick would start code.
func clip(value string) string {
	runes := []rune(strings.ReplaceAll(strings.Join(strings.Fields(value), " "), "`", "'"))
	if len(runes) > maxValueLength {
		return string(runes[:maxValueLength]) + "…"
	}
	return string(runes)
}

// word formats a scalar. The only zxids that are narrated are broker epochs, which are decimal.
func word(value any) string {
	switch value := value.(type) {
	case string:
		return state.DecimalZxid(value)
	case int64:
		return strconv.FormatInt(value, 10)
	case bool:
		return strconv.FormatBool(value)
	}
	return ""
}

// words formats the nonempty elements of a list, or a scalar as a list of one.
func words(value any) []string {
	list, ok := value.([]any)
	if !ok {
		list = []any{value}
	}
	var out []string
	for _, element := range list {
		if text := word(element); text != "" {
			out = append(out, text)
		}
	}
	return out
}
