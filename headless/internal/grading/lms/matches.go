package lms

// This file ranks the ways in which a text can match someone in a Directory.

import (
	"cmp"
	"slices"
)

// rule says how closely a text matches a name or an ID. A lower rule is a closer match.
type rule int

const (
	asWritten  rule = iota // the same, ignoring case, width and punctuation
	reordered              // the same, with the family name at the other end
	simplified             // the same, with accents, spaces or leading zeros left out; see areAlike
)

// match is one way in which a text fits someone.
type match struct {
	label      // the name or ID that the text fits
	number int // of the person who has that label
	rule   rule
}

// matches may have several matches for one person.
type matches []match

// best returns the matches by the closest rule that finds anyone, the closest first. If the class has both a Li Yang
// and a Yang Li, "Li Yang" finds only the first.
func (m matches) best() matches { return m.closest(asWritten) }

// bestInAnyOrder is like best, but a reordered name is as good as one in the listed order, so "Li Yang" finds both.
func (m matches) bestInAnyOrder() matches { return m.closest(reordered) }

// closest implements best and bestInAnyOrder. It drops the partial matches, which identify nobody. Of the rest, it
// keeps those whose rule is at most keepUpTo, and looser ones only if there is no closer match.
//
// A match with an alias never eliminates one with the roster's own columns, even if it is closer. Suppose that two
// students are listed as José García, and the instructor has given one the alias "Jose Garcia" to settle a file. If
// that exact match won, the other student's next file would silently go to the same row. Instead, it is ambiguous.
func (m matches) closest(keepUpTo rule) matches {
	complete := slices.DeleteFunc(slices.Clone(m), func(x match) bool { return x.isPartial })

	closestOfAll, closestWithoutAliases := simplified, simplified
	for _, x := range complete {
		closestOfAll = min(closestOfAll, x.rule)
		if !x.isAlias {
			closestWithoutAliases = min(closestWithoutAliases, x.rule)
		}
	}

	var kept matches
	for _, x := range complete {
		loosestAllowed := closestWithoutAliases
		if x.isAlias {
			loosestAllowed = closestOfAll
		}
		if x.rule <= keepUpTo || x.rule <= loosestAllowed {
			kept = append(kept, x)
		}
	}
	slices.SortStableFunc(kept, func(a, b match) int { return cmp.Compare(a.rule, b.rule) })
	return kept
}

// numbers returns the sorted numbers of the people who are matched, each once.
func (m matches) numbers() []int {
	var numbers []int
	for _, x := range m {
		numbers = append(numbers, x.number)
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}
