package exercise

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// This file derives each student's own version of an exercise.

// Variant is one student's version of an exercise. It determines the case and the values of the
// variables in each attempt at each part.
type Variant struct {
	exercise *Exercise
	seed     uint64
	test     Tester
}

// instance is a part, extended by one of its cases and with its placeholders filled in.
type instance struct {
	Task
	exercise         *Exercise
	id, kind, caseID string
	field            string // YAML path of the case or else the part
	values           Values
	moveIDs          []string // the moves as written, which identifies them across variants
	maxPoints        int
}

// NormalizeName removes the differences in case and spacing between spellings of a name.
func NormalizeName(name string) string {
	return strings.ToLower(strings.Join(strings.Fields(name), " "))
}

// Variant returns a student's variant. Variants discourage copying, but are not secret.
func (e *Exercise) Variant(class, student string) *Variant {
	return &Variant{exercise: e, seed: Seed(NormalizeName(class), NormalizeName(student), e.ID), test: Suite.Run}
}

func (e *Exercise) instantiate(partIndex, caseIndex int, seed uint64) *instance {
	part := e.Parts[partIndex]
	chosen := part.alternatives()[caseIndex]
	task, shared := e.task(part, chosen), Draw(e.Variables, seed)
	p := &instance{id: part.ID, kind: part.Kind, caseID: chosen.ID, moveIDs: task.Moves, maxPoints: e.partPoints(part)}
	p.exercise, p.field = e, fmt.Sprintf("parts[%d]", partIndex)
	if len(part.Cases) > 0 {
		p.field += fmt.Sprintf(".cases[%d]", caseIndex)
		shared.byName["case"] = chosen.ID
	}
	p.values = shared.extend(task.Variables, Seed(FormatSeed(seed), part.ID, "values"))
	p.Task = task.fill(p.values)
	if len(p.Commands) == 0 && p.takesCommands() {
		p.Commands = operatorCommands
	}
	if len(p.Goals) == 0 && len(part.Goals)+len(chosen.Goals) > 0 { // all were withdrawn
		p.Commands = nil
	}
	return p
}

func (t Task) extend(c Case) Task {
	t.Variables = slices.Concat(t.Variables, c.Variables)
	t.Setup = joinScripts(t.Setup)
	t.Script = joinScripts(t.Script, c.Script)
	t.Then = joinScripts(t.Then, c.Then)
	t.Par = cmp.Or(c.Par, t.Par)
	t.Solution = joinScripts(t.Solution, c.Solution)
	t.Mistakes = slices.Concat(t.Mistakes, c.Mistakes)
	t.Goals = slices.Concat(t.Goals, c.Goals)
	return t
}

func joinScripts(scripts ...string) string {
	var joined strings.Builder
	for _, text := range scripts {
		if text != "" {
			joined.WriteString(strings.TrimSuffix(text, "\n") + "\n")
		}
	}
	return joined.String()
}

func (t Task) fill(values Values) Task {
	fill := values.Fill
	t.Setup, t.Script, t.Then, t.Solution = fill(t.Setup), fill(t.Script), fill(t.Then), fill(t.Solution)
	for _, list := range []*[]string{&t.Commands, &t.Mistakes, &t.Moves} {
		*list = transform(*list, fill)
	}
	if t.Show != nil {
		t.Show = new(values.FillShow(*t.Show))
	}
	fillOption := func(o Option) Option { return Option{o.ID, fill(o.When), fill(o.End)} }
	t.Goals = transform(t.Goals, func(g Goal) Goal {
		g.Misses = transform(g.Misses, fillOption)
		g.End, g.Never, g.Still, g.Ever = fill(g.End), fill(g.Never), fill(g.Still), transform(g.Ever, fill)
		return g
	})
	t.Questions = transform(t.Questions, func(q Question) Question {
		for _, text := range []*string{&q.Value, &q.Set, &q.Count, &q.Answer} {
			*text = fill(*text)
		}
		for _, list := range []*[]Option{&q.Choice, &q.Multi, &q.Order} {
			*list = transform(*list, fillOption)
		}
		return q
	})
	return t
}

// Shuffle returns a copy of items in an order that depends only on the seed and their number.
func Shuffle[T any](items []T, seed uint64) []T { return shuffle(items, &seed) }

// shuffle is a Fisher–Yates shuffle driven by splitmix64, whose state it advances. Variants are
// generated with it, so changing the algorithm would change the grades of existing submissions.
func shuffle[T any](items []T, state *uint64) []T {
	out := slices.Clone(items)
	for i := len(out) - 1; i > 0; i-- {
		*state += 0x9e3779b97f4a7c15
		j := mix(*state) % uint64(i+1)
		out[i], out[j] = out[j], out[i]
	}
	return out
}

// mix is the splitmix64 finalizer, which makes every output bit depend on every input bit.
func mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
