package exercise

import (
	"fmt"
	"slices"
	"strings"
)

// This file takes goals, questions, moves and parts out of grading.

// Withdraw returns a copy of the exercise in which something no longer counts. The path is PART,
// PART/ID for a goal, question or move as written in exercise.yaml, or empty for all parts.
// Variants and hashes stay the same, so existing work remains valid.
func (e *Exercise) Withdraw(path string) (*Exercise, error) {
	partID, item, hasItem := strings.Cut(path, "/")
	var paths []string
	partIDs := transform(e.Parts, func(p Part) string { return p.ID })
	switch i := slices.Index(partIDs, partID); {
	case path == "":
		paths = partIDs
	case i < 0:
		return nil, fmt.Errorf("%s has no part %q; want one of %q", e.ID, partID, partIDs)
	case hasItem && !slices.Contains(e.Parts[i].itemIDs(), item):
		return nil, fmt.Errorf("%s/%s has no goal, question or move %q; want one of %q",
			e.ID, partID, item, e.Parts[i].itemIDs())
	default:
		paths = []string{path}
	}
	reduced := *e
	reduced.Withdrawn = slices.Concat(e.Withdrawn, paths)
	return &reduced, nil
}

// itemIDs returns the IDs of the goals, questions and moves of all cases.
func (p Part) itemIDs() []string {
	var ids []string
	for _, c := range p.alternatives() {
		t := p.extend(c)
		ids = slices.Concat(ids, t.Moves, transform(t.Goals, func(g Goal) string { return g.ID }),
			transform(t.Questions, func(q Question) string { return q.ID }))
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// task returns a part, extended by one of its cases, without whatever has been withdrawn.
func (e *Exercise) task(part Part, c Case) Task {
	withdrawn := func(id string) bool {
		return slices.Contains(e.Withdrawn, part.ID) || slices.Contains(e.Withdrawn, part.ID+"/"+id)
	}
	t := part.extend(c)
	t.Goals = slices.DeleteFunc(slices.Clone(t.Goals), func(g Goal) bool { return withdrawn(g.ID) })
	t.Questions = slices.DeleteFunc(slices.Clone(t.Questions), func(q Question) bool { return withdrawn(q.ID) })
	t.Moves = slices.DeleteFunc(slices.Clone(t.Moves), withdrawn)
	return t
}

// partPoints returns a part's maximum score. Its cases are worth the same, unless something that
// only some of them have was withdrawn. Students with such a case are given the difference.
func (e *Exercise) partPoints(part Part) int {
	return slices.Max(transform(part.alternatives(), func(c Case) int { return e.task(part, c).points() }))
}
