package grading

// This file stops a regrade that omits a flag of the earlier run, because the column would then mix two kinds of score.

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
)

// flags has what the instructor passed to decide the scores in a column.
type flags struct {
	Column       string   `json:"column,omitempty"`
	Withdraw     []string `json:"withdraw,omitempty"`
	Attempts     int      `json:"attempts,omitempty"`
	Latest       bool     `json:"latest,omitempty"`
	MatchColumns []string `json:"matchColumns,omitempty"` // as lms.Roster.MatchColumns returns them
}

func (r *Results) flags() flags {
	o := r.options
	current := flags{Column: o.Column, Attempts: o.Attempts, Latest: o.Latest}
	current.Withdraw = slices.Compact(slices.Sorted(slices.Values(o.Withdraw)))
	if o.Roster != nil {
		current.MatchColumns = o.Roster.MatchColumns()
	}
	return current
}

// checkFlags fails if the assignment has scores in the roster, from a run with a flag that this one omits.
func (r *Results) checkFlags() error {
	roster := r.options.Roster
	if roster == nil {
		return nil
	}
	if sheet := r.omittedSheet(); sheet != nil {
		omitted := append(r.omittedFlags(sheet.Flags, sheet.OtherHeadings), "--sheet "+QuoteArgument(sheet.Sheet))
		return locale.NewMessage("grade.omittedSheet", "title", r.Title, "sheet", locale.Quoted(sheet.Sheet),
			"flags", strings.Join(omitted, " "), "default", QuoteArgument(roster.Source.Sheet))
	}
	omitted := r.omittedFlags(r.earlier.Flags, roster.UnusedHeadings())
	if omitted == nil || !r.isRegrade() || r.options.Overwrite {
		return nil
	}
	return locale.NewMessage("grade.omittedFlags", "title", r.Title, "column", locale.Quoted(r.Column.Name()),
		"flags", strings.Join(omitted, " "))
}

// omittedSheet returns the column in which these students have the assignment's scores, if that is on another sheet
// than the one that was read by default. A sheet for another section of the class has other students.
func (r *Results) omittedSheet() *filledColumn {
	roster := r.options.Roster
	if !r.options.History.isOwn || !roster.IsDefaultSheet() || r.isRegrade() {
		return nil
	}
	for _, earlier := range r.options.History.columns {
		wasGraded := func(key string) bool { _, wasWritten := earlier.Written[key]; return wasWritten }
		if earlier.Assignment == r.Assignment && roster.IsOnOtherSheet(earlier.Place) &&
			slices.ContainsFunc(studentKeys(roster), wasGraded) {
			return &earlier
		}
	}
	return nil
}

// omittedFlags returns the earlier flags that this run lacks, as they are typed. It leaves out any that would make no
// difference, or that name something which is gone. headings has those of the roster that they would be used with.
func (r *Results) omittedFlags(earlier flags, headings []string) (omitted []string) {
	current := r.flags()
	for _, path := range earlier.Withdraw {
		if r.counts(path) {
			omitted = append(omitted, "--withdraw "+QuoteArgument(path))
		}
	}
	if current.Attempts == 0 && earlier.Attempts != 0 && earlier.Attempts != r.Attempts {
		omitted = append(omitted, fmt.Sprint("--attempts ", earlier.Attempts))
	}
	if earlier.Latest && !current.Latest {
		omitted = append(omitted, "--latest")
	}
	for _, heading := range earlier.MatchColumns {
		if slices.Contains(headings, heading) && !slices.Contains(current.MatchColumns, heading) {
			omitted = append(omitted, "--match-column "+QuoteArgument(heading))
		}
	}
	return omitted
}

// counts reports whether this run scores anything at a path for --withdraw.
func (r *Results) counts(path string) bool {
	id, rest, _ := strings.Cut(path, "/")
	return slices.ContainsFunc(r.exercises, func(e *exercise.Exercise) bool {
		reduced, err := e.Withdraw(rest)
		return e.ID == id && err == nil && slices.ContainsFunc(reduced.Withdrawn, func(item string) bool {
			part, _, _ := strings.Cut(item, "/")
			return !slices.Contains(e.Withdrawn, item) && !slices.Contains(e.Withdrawn, part)
		})
	})
}

// QuoteArgument returns an argument as it must be typed in a shell.
func QuoteArgument(argument string) string {
	if strings.ContainsAny(argument, ` ()[]'"&|;<>#*?`) {
		return strconv.Quote(argument)
	}
	return argument
}
