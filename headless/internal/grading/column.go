package grading

// This file chooses the roster's column for the scores, and its scale. A regrade follows the earlier run in both.

import (
	"cmp"
	"slices"

	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/lms"
)

// selectColumn sets r.Column and r.earlier, if there is a roster.
func (r *Results) selectColumn() error {
	roster := r.options.Roster
	if roster == nil {
		return nil
	}
	column, err := r.chooseColumn()
	if err == nil {
		r.earlier = r.recorded(column)
		column.Maximum, err = r.chooseMaximum(column)
	}
	if err != nil {
		return locale.NewMessage("grade.roster", "error", roster.Refusal(err))
	}
	r.Column = &column
	r.Roster = &roster.Source
	return nil
}

// chooseColumn returns the column that --column or the title finds, or else the one in which our gradebook has the
// assignment's scores, or else a new one.
func (r *Results) chooseColumn() (lms.Column, error) {
	roster, choice := r.options.Roster, r.options.Column
	column, err := roster.Column(choice, r.Title)
	// Practice has no ID, so nothing says that two runs are about the same work.
	if err != nil || !column.New || !r.options.History.isOwn || r.Assignment == "" {
		return column, err
	}
	var columns []lms.Column
	isCertain := true
	for _, earlier := range r.options.History.columns {
		// A --column that is only repeated means the same column, even if that has been renamed.
		if earlier.Assignment == r.Assignment && (choice == "" || choice == earlier.Flags.Column) {
			found, isFound := earlier.locate(roster)
			columns = append(columns, found...)
			isCertain = isCertain && isFound
		}
	}
	switch columns = slices.DeleteFunc(columns, func(c lms.Column) bool { return !roster.HasScores(c) }); {
	case len(columns) == 0:
		return column, nil
	case len(columns) == 1 && isCertain:
		return columns[0], nil
	}
	var flags []string
	for _, c := range columns {
		flags = append(flags, "--column "+QuoteArgument(roster.Choice(c)))
	}
	return column, locale.NewMessage("grade.whichColumn", "title", r.Title, "flags", locale.Or(flags),
		"next", roster.Place(column).Letter)
}

// chooseMaximum decides what a full score is in the column.
func (r *Results) chooseMaximum(column lms.Column) (float64, error) {
	roster, outOf, name := r.options.Roster, r.options.OutOf, locale.Quoted(column.Name())
	var earlier filledColumn
	if r.options.History.isOwn { // an LMS may have put our scores on another scale
		earlier = r.earlier
	}
	isOther := earlier.Assignment != "" && earlier.Assignment != r.Assignment
	hasOtherScores := isOther && earlier.HasScores && roster.HasScores(column)
	switch {
	case column.New:
		return cmp.Or(outOf, float64(r.MaxPoints)), nil
	case hasOtherScores && outOf == 0 && roster.IsExport():
		return 0, locale.NewMessage("grade.otherAssignmentInExport", "column", name, "other", earlier.Title,
			"title", r.Title)
	case hasOtherScores && outOf == 0:
		return 0, locale.NewMessage("grade.otherAssignment", "column", name, "other", earlier.Title, "title", r.Title)
	case column.Maximum != 0 && outOf != 0 && outOf != column.Maximum:
		return 0, locale.NewMessage("grade.otherMaximum", "column", name, "maximum", column.Maximum, "given", outOf)
	case column.Maximum != 0 || outOf != 0:
		return cmp.Or(column.Maximum, outOf), nil
	}

	stated := column.StatedMaximum()
	same, changed := earlier.compare(roster, column)
	mayBeRescaled := same == 0 && changed > 1
	switch {
	case earlier.Maximum != 0 && !mayBeRescaled:
		return earlier.Maximum, nil
	case stated != 0 && (earlier.Maximum == 0 || earlier.Maximum == stated || earlier.Heading != column.Heading):
		return stated, nil
	case earlier.Maximum != 0:
		return 0, locale.NewMessage("grade.changedScores", "column", name, "maximum", earlier.Maximum)
	}
	return 0, locale.NewMessage("grade.noMaximum", "column", name, "points", r.MaxPoints)
}
