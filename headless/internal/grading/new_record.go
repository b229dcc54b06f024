package grading

// This file brings the record of earlier runs up to date, for the gradebook that this run writes.

import (
	"cmp"
	"maps"
	"slices"
)

// newRecord returns the record of the new gradebook.
func (r *Results) newRecord() record {
	var columns []filledColumn
	current := filledColumn{Assignment: r.Assignment, Title: r.Title, Class: r.Class, Rules: r.rules()}
	scores, isOnlyTried := r.countGraded(), false
	if roster := r.options.Roster; roster == nil {
		current.Heading, current.Maximum = pointsHeading, float64(r.MaxPoints)
	} else {
		for _, l := range r.locations {
			if copied, ok := r.carryOver(l); ok {
				columns = append(columns, copied)
			}
		}
		var kept int
		scores, kept = r.countScores()
		current.Place, current.OtherHeadings = roster.Place(*r.Column), roster.OtherHeadings(*r.Column, *r.Column)
		if earlier := r.earlier.Maximum; kept == 0 || earlier == 0 || earlier == r.Column.Maximum {
			current.Maximum = r.Column.Maximum
		}
		changesCells := r.recordScores(&current)
		isOnlyTried = r.isRegrade() && !changesCells && kept > 0 && !r.options.Overwrite
	}
	earlier, wasGraded := r.earlierFlags()
	used := usedFlags{Assignment: r.Assignment, Class: r.Class, Flags: r.flags(), Scores: scores}
	current.HasScores, current.Flags = scores > 0, r.flags()
	if wasGraded && !r.options.NewRules {
		// A new column, such as another section's, may have few scores. Those do not speak for the whole class.
		used.Scores = max(scores, earlier.Scores)
		used.Flags = r.flagsAfter(earlier.Flags, used.Scores, isOnlyTried)
		current.Flags = r.flagsAfter(earlier.Flags, scores, isOnlyTried)
	}
	if r.isRegrade() {
		current.Flags.Column = cmp.Or(current.Flags.Column, r.earlier.Flags.Column)
	}
	history := r.options.History
	if r.Assignment != "" { // Practice has no ID, so nothing says that two runs are about the same work.
		history.remember(used)
	}
	return record{append(columns, current), history.used}
}

// flagsAfter returns the flags that later runs must repeat, for a number of scores that had the earlier ones.
// isOnlyTried is set if this run has changed none of those, so that any new rules are in no score.
func (r *Results) flagsAfter(earlier flags, scores int, isOnlyTried bool) flags {
	after := r.flags()
	if isOnlyTried {
		after.Withdraw = earlier.Withdraw
	}
	if isOnlyTried || 2*r.countGraded() <= scores { // An exception for a few students is not the class's limit.
		after.Attempts = earlier.Attempts
	}
	for _, heading := range earlier.MatchColumns { // This roster may lack it, and the next one have it again.
		if !slices.Contains(after.MatchColumns, heading) {
			after.MatchColumns = append(after.MatchColumns, heading)
		}
	}
	return after
}

func (r *Results) countGraded() (count int) {
	for _, s := range r.Students {
		if s.Status == Graded {
			count++
		}
	}
	return count
}

// recordScores notes the scores in the new gradebook's column that this run or an earlier one has written. It reports
// whether this run writes any.
func (r *Results) recordScores(current *filledColumn) (changesCells bool) {
	roster := r.options.Roster
	current.Written = map[string]float64{}
	for i, key := range studentKeys(roster) {
		s := r.Students[i]
		cell, hasScore := roster.Score(*r.Column, i)
		isChanged := s.isInGradebook && (!hasScore || cell != r.Column.Scale(*s.Points, s.MaxPoints))
		_, wasWritten := r.earlier.Written[key]
		changesCells = changesCells || isChanged
		switch {
		case key == "":
			continue
		case isChanged:
			current.Written[key] = r.Column.Scale(*s.Points, s.MaxPoints)
		case wasWritten && hasScore && r.earlier.Assignment == r.Assignment:
			current.Written[key] = cell
			if !s.hasOwnScore {
				current.Final = append(current.Final, key)
			}
		}
		if s.hasReassignedFile {
			current.Reassigned = append(current.Reassigned, key)
		}
	}
	return changesCells
}

// carryOver returns the record of an earlier column, if the new gradebook copies that from the roster.
func (r *Results) carryOver(l location) (filledColumn, bool) {
	earlier, roster, isOwn := l.filledColumn, r.options.Roster, r.options.History.isOwn
	if roster.IsOnOtherSheet(earlier.Place) {
		return earlier, isOwn // The same sheet of another workbook may be blank.
	}
	if !l.isCertain { // Its next regrade asks whether it is one of those columns.
		earlier.HasScores = false
		earlier.OtherHeadings = append(slices.Clip(earlier.OtherHeadings), roster.Heading(*r.Column))
		return earlier, isOwn && len(l.columns) > 0 && !r.regrades(earlier)
	}
	column := l.columns[0]
	isShared := isOwn && !r.regrades(earlier) && earlier.remainsIn(roster, column)
	if column.Is(*r.Column) && !isShared || !roster.Copies(column) {
		return earlier, false
	}

	copied := earlier
	copied.Place, copied.HasScores = roster.Place(column), roster.HasScores(column)
	copied.OtherHeadings = roster.OtherHeadings(column, *r.Column)
	// A changed score stays in Written, because it may show that the column was rescaled.
	copied.Written, copied.Final = maps.Clone(earlier.Written), slices.Clone(earlier.Final)
	for i, key := range studentKeys(roster) {
		_, wasWritten := earlier.Written[key]
		isOurs := isOwn && earlier.isUnchanged(roster, column, i, key)
		switch {
		case roster.IsBlank(column, i):
			delete(copied.Written, key)
		case wasWritten && !isOurs && !slices.Contains(copied.Final, key):
			copied.Final = append(copied.Final, key)
		}
	}
	return copied, true
}
