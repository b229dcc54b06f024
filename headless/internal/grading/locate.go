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
	isInPlace := func(column lms.Column) bool { return roster.Place(column).Letter == earlier.Letter }
	alike := earlier.mostAlike(roster)
	if i := slices.IndexFunc(alike, isInPlace); i >= 0 {
		return alike[i], true
	}
	if len(alike) == 1 {
		return alike[0], true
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

// mostAlike returns the candidates that agree best with the written scores, provided that at least half are the same.
func (earlier filledColumn) mostAlike(roster *lms.Roster) (alike []lms.Column) {
	bestMargin := 0
	for _, column := range earlier.candidates(roster) {
		same, changed := earlier.compare(roster, column)
		switch margin := same - changed; {
		case same == 0:
		case margin == bestMargin:
			alike = append(alike, column)
		case margin > bestMargin:
			alike, bestMargin = []lms.Column{column}, margin
		}
	}
	return alike
}

// compare counts the written scores that a column still has, and those that have become other numbers. It leaves out
// zeros, which are the same in many columns and on every scale.
func (earlier filledColumn) compare(roster *lms.Roster, column lms.Column) (same, changed int) {
	for i, key := range studentKeys(roster) {
		switch score, hasScore := roster.Score(column, i); {
		case !hasScore || earlier.Written[key] == 0:
		case score == earlier.Written[key]:
			same++
		default:
			changed++
		}
	}
	return same, changed
}

// locate returns the column if findIn finds it, or else its candidates.
func (earlier filledColumn) locate(roster *lms.Roster) (columns []lms.Column, isCertain bool) {
	if column, found := earlier.findIn(roster); found {
		return []lms.Column{column}, true
	}
	return earlier.candidates(roster), false
}
