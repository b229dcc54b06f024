package narration

// This file fills in the catalog's templates with the names and numbers of a step.

import (
	"cmp"
	"fmt"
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

// gist identifies what a sentence says, regardless of the language: its template, and the untranslated values
// that the template mentions.
type gist string

// gist takes the same arguments as format, but before their translation.
func (p phrases) gist(key string, args ...any) gist {
	said := key
	for arg := range slices.Chunk(args, 2) {
		if p.catalog.Mentions("narration."+key, arg[0].(string)) {
			said += fmt.Sprintf(" %s=%q", arg[0], fmt.Sprint(arg[1]))
		}
	}
	return gist(said + ";")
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

// codeList is like list, with each name in backticks.
func (p phrases) codeList(names []string) string {
	var quoted []string
	for _, name := range firstOf(names, maxNames) {
		quoted = append(quoted, "`"+clip(name)+"`")
	}
	return strings.Join(quoted, p.format("list.separator"))
}

// keyFor returns the prefix of the catalog keys that a rule selects.
func (p phrases) keyFor(r rule) string {
	if key := r.key + "." + r.variant; p.has(key + ".title") {
		return key
	}
	return r.key
}

// wording is the text of a step.
type wording struct {
	title        string
	facts        []string // what happened in this run
	explanations []string // the general rules behind it
	recap        string   // for the next outcome
}

// describe words a group whose step ends at index end. Only the template KEY.title is required. KEY.text
// states the facts, KEY.each adds a sentence for each of the first few, KEY.explanation holds in any run,
// and KEY.recap is a sentence for the next outcome.
func (p phrases) describe(g *group, end int) wording {
	key, term, first := p.keyFor(g.rule), cmp.Or(g.rule.term, "only"), g.facts[0]
	args := slices.Concat(p.arguments(first, g.args[first]), p.records(g.facts), []any{
		"theController", p.format("term."+term, "broker", g.rule.controller),
		"TheController", p.format("Term."+term, "broker", g.rule.controller),
	})
	listed := g.subjects
	if len(g.brokers) > 0 {
		listed = g.brokers
	}
	optional := func(keys ...string) (sentences []string) {
		for _, key := range keys {
			if p.has(key) {
				sentences = append(sentences, p.about(key, listed, args...))
			}
		}
		return sentences
	}
	note := optional(g.rule.note)
	if some := g.rule.note + ".some"; len(g.noted) < len(g.subjects) && p.has(some) {
		note = list{p.about(some, g.noted, args...)}
	}
	w := wording{title: p.about(key+".title", listed, args...), facts: list{}}
	w.facts = append(w.facts, slices.Concat(optional(key+".text"), p.examples(key, g, end), note)...)
	w.facts = append(w.facts, p.counts(g.repeats)...)
	w.explanations = optional(key+".explanation", g.rule.note+".explanation")
	switch recap := cmp.Or(g.rule.recap, key+".recap"); {
	case g.unstored > 0:
		w.facts = append(w.facts, p.format("unstored"))
	case p.has(recap):
		w.recap = p.about(recap, listed, args...)
	}
	return w
}

// counts says how often each story of a loop recurs, with the template KEY.again or else by its title. A title
// that names one of the brokers that take turns would not hold for the others.
func (p phrases) counts(repeats []*group) (sentences []string) {
	byRound := map[string][]*group{}
	for _, g := range repeats {
		byRound[g.round()] = append(byRound[g.round()], g)
	}
	for _, g := range repeats {
		alike, key := byRound[g.round()], g.rule.key+".again"
		if g != alike[0] || g.rule.takesTurns && !p.has(key) {
			continue
		}
		first, last := g.facts[0], alike[len(alike)-1].facts[0]
		args := []any{
			"count", len(alike), "title", p.describe(g, last.Index).title,
			"span", p.catalog.Duration(last.TimeMS - first.TimeMS),
		}
		args = append(args, p.arguments(first, nil)...)
		sentences = append(sentences, p.format(pick(p.has(key), key, "loop.again"), args...))
	}
	return firstOf(sentences, maxNames)
}

// examples describes individual facts up to index end. A kind of event that has its own template,
// KEY.each.NAME, is more interesting than the others and displaces them.
func (p phrases) examples(prefix string, g *group, end int) []string {
	key, facts := prefix+".each", g.facts
	isSpecial := func(fact *trace.Event) bool { return fact.Index <= end && p.has(key+"."+fact.Name()) }
	if i := slices.IndexFunc(facts, isSpecial); i >= 0 {
		name := facts[i].Name()
		key += "." + name
		facts = slices.DeleteFunc(slices.Clone(facts), func(fact *trace.Event) bool { return fact.Name() != name })
	}
	if !p.has(key) {
		return nil
	}
	var racers map[string][]string
	if g.rule.raced {
		facts, racers = races(facts, end)
	}
	limit := cmp.Or(g.rule.examples, maxExamples)
	if len(facts) == limit+1 {
		limit++ // the last one takes little more room than saying that it is left out
	}
	limit = min(limit, countBefore(facts, end+1))
	var sentences []string
	for _, fact := range facts[:limit] {
		args := p.arguments(fact, g.args[fact])
		if g.rule.raced {
			sentences = append(sentences, p.about(key, sortNames(racers[fact.Entity]), args...))
		} else {
			sentences = append(sentences, p.format(key, args...))
		}
	}
	if rest := len(facts) - limit; rest > 0 {
		sentences[limit-1] = p.format("list.omitted", "sentence", sentences[limit-1], "rest", rest)
	}
	return slices.Compact(sentences)
}

// races returns the first fact about each entity and, by entity, the processes of the facts up to index end.
func races(facts []*trace.Event, end int) (first []*trace.Event, racers map[string][]string) {
	racers = map[string][]string{}
	for _, fact := range facts {
		processes, isKnown := racers[fact.Entity]
		if !isKnown {
			first = append(first, fact)
		}
		if fact.Index <= end {
			processes = append(processes, process(fact))
		}
		racers[fact.Entity] = processes
	}
	return first, racers
}

// millis is a duration among the args of a rule.
type millis int64

// arguments returns the placeholders for a fact: those of its rule, its own arguments and a few more.
func (p phrases) arguments(event *trace.Event, ofRule []any) []any {
	args := slices.Clone(ofRule)
	for i, value := range args {
		if ms, ok := value.(millis); ok {
			args[i] = p.catalog.Duration(int64(ms))
		}
	}
	for _, arg := range events.Args(event.Data) {
		args = append(args, arg.Name, p.argument(arg.Name, clip(strings.Join(words(arg.Value), ", "))))
	}
	ms := events.Duration(event.Data)
	return append(args, "entity", clip(event.Entity), "process", clip(process(event)),
		"target", p.target(routeOf(event), event.Entity), "actor", p.processName(process(event)),
		"znode", clip(znodeOf(event)), "duration", p.catalog.Duration(ms))
}

// records returns the placeholders for the records that a step is about. {batch} counts those of single
// writes, and {writes} never has a count. A step sees only the start of what happens to a steady
// producer, so it leaves the totals to the outcome.
func (p phrases) records(facts []*trace.Event) []any {
	var producer string
	var count int64
	for _, fact := range facts {
		if e, ok := fact.Data.(events.WriteEvent); ok {
			producer, count = e.Written().Producer, count+e.Written().Records
		}
	}
	if isSteady(producer) {
		return []any{
			"batch", p.format("batch.steady", "producer", producer),
			"writes", p.format("writes.steady", "producer", producer),
		}
	}
	return []any{"batch", p.format("batch.single", "count", count), "writes", p.format("writes.single")}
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

// paragraph joins sentences. Without any, it returns no paragraph.
func (p phrases) paragraph(sentences []string) []string {
	if len(sentences) == 0 {
		return list{}
	}
	text := sentences[0]
	for _, next := range sentences[1:] {
		text = p.format("list.sentences", "first", text, "next", next)
	}
	return list{text}
}

func (p phrases) brokers(ids []string) string { return p.about("list.brokers", ids) }

// capitalize makes a capital of the first letter of a text that starts with an ordinary word, as opposed
// to a name such as orders-0.
func capitalize(text string) string {
	word, _, _ := strings.Cut(text, " ")
	if word == "" || strings.ContainsFunc(word, func(r rune) bool { return r < 'a' || r > 'z' }) {
		return text
	}
	return strings.ToUpper(text[:1]) + text[1:]
}
