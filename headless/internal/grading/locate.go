package grading

// This file finds a recorded column in a roster, in which the instructor may have renamed, moved or deleted it.

import (
	"slices"

	"controllerscope/headless/internal/grading/lms"
)

// findIn returns the column in a roster. If its heading has changed or is repeated, it is recognized by its scores.
func (earlier filledColumn) findIn(roster *lms.Roster) (lms.Column, bool) {
	named, isNamed := roster.FindColumn(earlier.Place)
	if isNamed && !slices.Contains(earlier.OtherHeadings, roster.Heading(named)) {
		return named, true
	}
	candidates := earlier.candidates(roster)
	isInPlace := func(column lms.Column) bool { return roster.Place(column).Letter == earlier.Letter }
	for _, column := range candidates {
		likeness := earlier.compare(roster, column)
		isMoreAlike := func(other lms.Column) bool {
			return earlier.compare(roster, other).margin() > likeness.margin()
		}
		switch {
		case likeness.same == 0 || slices.ContainsFunc(candidates, isMoreAlike):
		case isInPlace(column) && likeness.margin() >= 0, len(candidates) == 1 && likeness.margin() > 0:
			return column, true
		}
	}
	return named, isNamed && isInPlace(named)
}

// candidates returns the columns with scores that the earlier one may have become: all but those that were beside it.
func (earlier filledColumn) candidates(roster *lms.Roster) []lms.Column {
	if roster.IsOnOtherSheet(earlier.Place) {
		return nil
	}
	return roster.ColumnsWithScores(func(heading string) bool {
		return heading == earlier.Heading || !slices.Contains(earlier.OtherHeadings, heading)
	})
}

// comparison counts what has become of the written scores in a column. It leaves out zeros, which are the same in many
// columns and on every scale.
type comparison struct{ same, lowered, raised int }

// margin is positive if most scores are the same. A raised one counts twice, because no penalty explains it.
func (c comparison) margin() int { return c.same - c.lowered - 2*c.raised }

// mayBeRescaled reports whether every score has changed. A single one is more likely a penalty.
func (c comparison) mayBeRescaled() bool { return c.same == 0 && c.lowered+c.raised > 1 }

func (earlier filledColumn) compare(roster *lms.Roster, column lms.Column) (c comparison) {
	for i, key := range studentKeys(roster) {
		switch score, hasScore := roster.Score(column, i); {
		case !hasScore || earlier.Written[key] == 0:
		case score == earlier.Written[key]:
			c.same++
		case score < earlier.Written[key]:
			c.lowered++
		default:
			c.raised++
		}
	}
	return c
}

// remainsIn reports whether a column has any score, changed or not, where one was written.
func (earlier filledColumn) remainsIn(roster *lms.Roster, column lms.Column) bool {
	for i, key := range studentKeys(roster) {
		_, wasWritten := earlier.Written[key]
		if _, hasScore := roster.Score(column, i); wasWritten && hasScore {
			return true
		}
	}
	return false
}

// locate returns the columns of a roster that a recorded one may be, and whether it is certainly the only one returned.
// Scores go to a column of our own gradebook without a question, so a mere likeness is not enough there.
func (h History) locate(earlier filledColumn, roster *lms.Roster) (columns []lms.Column, isCertain bool) {
	found, isFound := earlier.findIn(roster)
	named, isNamed := roster.FindColumn(earlier.Place)
	if isFound && (!h.isOwn || isNamed && named.Is(found)) {
		return []lms.Column{found}, true
	}
	isAnothers := func(column lms.Column) bool {
		return slices.ContainsFunc(h.columns, func(other filledColumn) bool {
			its, ok := other.findIn(roster)
			return ok && its.Is(column)
		})
	}
	for _, column := range earlier.candidates(roster) {
		if isFound && column.Is(found) || !isAnothers(column) {
			columns = append(columns, column)
		}
	}
	return columns, isFound && len(columns) == 1 && earlier.hasSameBlanks(roster, found)
}

// hasSameBlanks reports whether a column has scores for just the students who were given one. Others may have a zero.
func (earlier filledColumn) hasSameBlanks(roster *lms.Roster, column lms.Column) bool {
	for i, key := range studentKeys(roster) {
		_, wasWritten := earlier.Written[key]
		score, _ := roster.Score(column, i)
		if wasWritten && roster.IsBlank(column, i) || !wasWritten && key != "" && score != 0 {
			return false
		}
	}
	return true
}
