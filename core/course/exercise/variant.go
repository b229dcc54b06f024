package exercise

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strings"
)

// This file derives each student's own version of an exercise by choosing values for its
// placeholders.

// Variant is one student's version of an exercise: an assignment of values to its variables.
type Variant struct {
	Seed   uint64
	values *strings.Replacer
}

// Seed derives a variant's seed from the class, student and exercise ID. Variants discourage
// copying, but the seed is not a secret. Changing the hash would invalidate existing submissions.
func Seed(class, student, exercise string) uint64 {
	hash := fnv.New64a()
	hash.Write([]byte(class + "\n" + student + "\n" + exercise + "\n"))
	return mix(hash.Sum64())
}

// FormatSeed formats a seed as 16 hex digits, because a JavaScript number cannot hold 64 bits.
func FormatSeed(seed uint64) string { return fmt.Sprintf("%016x", seed) }

// mix is the splitmix64 finalizer, which makes every output bit depend on every input bit.
func mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// Variant generates the variant for a seed by shuffling each group's values and assigning them to
// its names in order.
func (e *Exercise) Variant(seed uint64) Variant {
	var pairs []string
	state := seed
	for _, v := range e.Variables {
		values := shuffle(v.Values, &state)
		for i, name := range v.Names {
			pairs = append(pairs, "{"+name+"}", values[i])
		}
	}
	return Variant{seed, strings.NewReplacer(pairs...)}
}

// Fill replaces each {name} in text with its value. It makes two passes, because a value may itself
// contain placeholders, such as a script fragment that mentions a variable broker.
func (v Variant) Fill(text string) string { return v.values.Replace(v.values.Replace(text)) }

// Instantiate returns copies of the exercise's parts with the variant's values filled in.
func (e *Exercise) Instantiate(v Variant) []Part {
	out := make([]Part, len(e.Parts))
	for i := range e.Parts {
		out[i] = *v.part(&e.Parts[i])
	}
	return out
}

func (v Variant) part(p *Part) *Part {
	out := *p
	fill := v.Fill
	out.Setup, out.Script = fill(p.Setup), fill(p.Script)
	out.AllowedCommands = slices.Clone(p.AllowedCommands)
	for i := range out.AllowedCommands {
		out.AllowedCommands[i] = fill(out.AllowedCommands[i])
	}
	out.Criteria = make([]Criterion, len(p.Criteria))
	for i, c := range p.Criteria {
		c.End, c.Never, c.Value, c.Count, c.Mark = fill(c.End), fill(c.Never), fill(c.Value),
			fill(c.Count), fill(c.Mark)
		c.Ever = slices.Clone(c.Ever)
		for j := range c.Ever {
			c.Ever[j] = fill(c.Ever[j])
		}
		c.Choices = slices.Clone(c.Choices)
		for j := range c.Choices {
			c.Choices[j].Key = fill(c.Choices[j].Key)
		}
		out.Criteria[i] = c
	}
	return &out
}
