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
	var likenesses []comparison
	for _, column := range candidates {
		likenesses = append(likenesses, earlier.compare(roster, column))
	}
	for i, column := range candidates {
		likeness := likenesses[i]
		isMoreAlike := func(other comparison) bool { return other.margin() > likeness.margin() }
		switch {
		case likeness.same == 0 || slices.ContainsFunc(likenesses, isMoreAlike):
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

// mayBeRescaled reports whether every score has changed. A single lower one is more likely a penalty.
func (c comparison) mayBeRescaled() bool { return c.same == 0 && (c.lowered > 1 || c.raised > 0) }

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

// location says where in a roster a recorded column is.
type location struct {
	filledColumn
	columns   []lms.Column // those that it may be
	isCertain bool         // that it is the only one of those
}

// locate returns the location of each recorded column. Scores go to a column of our own gradebook without a question,
// so a mere likeness is not certain enough there.
func (h History) locate(roster *lms.Roster) []location {
	locations := make([]location, len(h.columns))
	var taken []lms.Column
	for i, earlier := range h.columns {
		locations[i].filledColumn = earlier
		if column, isFound := earlier.findIn(roster); isFound {
			locations[i].columns, locations[i].isCertain = []lms.Column{column}, true
			taken = append(taken, column)
		}
	}
	for i := range locations {
		l := &locations[i]
		named, isNamed := roster.FindColumn(l.Place)
		if l.isCertain && (!h.isOwn || isNamed && named.Is(l.columns[0])) {
			continue
		}
		found := l.columns
		l.columns = slices.DeleteFunc(l.candidates(roster), func(column lms.Column) bool {
			return slices.ContainsFunc(taken, column.Is) && !slices.ContainsFunc(found, column.Is)
		})
		l.isCertain = l.isCertain && len(l.columns) == 1 && l.hasSameBlanks(roster, l.columns[0])
	}
	return locations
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
