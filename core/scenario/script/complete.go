package script

import (
	"slices"
	"strings"
)

// This file implements tab completion for script commands.

// Complete returns the sorted completions for the last word of line, or for the next word if line
// ends with a space. If values is not nil, it supplies candidates that depend on the cluster, such
// as broker IDs.
func (g Grammar) Complete(line string, values func(Kind) []string) []string {
	cut := strings.LastIndexByte(line, ' ') + 1
	head, prefix := line[:cut], line[cut:]
	var out []string
	for _, word := range g.candidates(head, values) {
		if strings.HasPrefix(word, prefix) {
			out = append(out, word)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// candidates returns the words that can follow head, which ends at a word boundary.
func (g Grammar) candidates(head string, values func(Kind) []string) []string {
	p := &lineParser{grammar: g, source: head, line: &Line{}}
	first, found, err := p.peek()
	if err != nil || p.line.Comment != "" {
		return nil
	}
	if !found {
		return g.firstWords()
	}
	if strings.HasSuffix(head, " event.name = ") || strings.HasSuffix(head, " event.name != ") {
		return eventNameType.Values
	}
	var out []string
	if strings.TrimSpace(head) == first.text {
		for _, command := range p.grammar {
			if second, ok := strings.CutPrefix(command.Name, first.text+" "); ok {
				out = append(out, second)
			}
		}
	}
	if err := p.parse(); err != nil && strings.TrimSpace(err.Source[byteOffset(err):]) != "" {
		return out // the line is invalid, not just incomplete
	}
	if p.line.Expr != nil {
		return []string{"and", "or"}
	}
	for _, o := range p.expecting {
		if o.keyword {
			out = append(out, o.param.Keyword)
			continue
		}
		for _, k := range o.param.Kinds {
			out = append(out, staticValues(k)...)
			if values != nil {
				out = append(out, values(k)...)
			}
		}
	}
	return out
}

// byteOffset converts the error's column to a byte offset in its source line.
func byteOffset(e *Error) int {
	n := 1
	for i := range e.Source {
		if n == e.Col {
			return i
		}
		n++
	}
	return len(e.Source)
}

// staticValues returns the candidates for a kind that do not depend on the cluster.
func staticValues(k Kind) []string {
	switch k {
	case Switch:
		return []string{"off", "on"}
	case All:
		return []string{"*"}
	case Entity:
		return []string{"brokers/", "clients/", "ips/", "topics/", "users/"}
	case Expression:
		return slices.Concat(roots, []string{"after.", "before.", "count(", "exists(", "not", "event."})
	}
	return nil
}
