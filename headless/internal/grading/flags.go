package grading

// This file stops a run that omits a flag of an earlier one, because the class would then have two kinds of score.

import (
	"fmt"
	"regexp"
	"slices"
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

// earlierFlags returns the flags that the assignment has been graded with for this class, if it has. If it is in
// several columns, each has its own.
func (r *Results) earlierFlags() (earlier usedFlags, wasGraded bool) {
	used := r.options.History.used
	if i := slices.IndexFunc(used, usedFlags{Assignment: r.Assignment, Class: r.Class}.isFor); i >= 0 {
		earlier, wasGraded = used[i], true
	}
	if r.isRegrade() && r.earlier.Class == r.Class {
		earlier.Flags, wasGraded = r.earlier.Flags, true
	}
	return earlier, wasGraded
}

// CheckFlags returns an error if this run omits a flag that the assignment has been graded with. Grade calls it if
// the roster is our own gradebook. Otherwise, the caller must, once it has found no need for that gradebook: the
// advice to use it has the omitted flags too, so one stop is enough.
func (r *Results) CheckFlags() *locale.Message {
	if sheet := r.omittedSheet(); sheet != nil {
		omitted := append(r.omittedFlags(sheet.Flags, sheet.OtherHeadings), "--sheet "+QuoteArgument(sheet.Sheet))
		return locale.NewMessage("grade.omittedSheet", "title", r.Title, "sheet", locale.Quoted(sheet.Sheet),
			"flags", strings.Join(omitted, " "), "default", QuoteArgument(r.options.Roster.Source.Sheet))
	}
	if omitted := r.allOmittedFlags(); omitted != nil {
		var subject any = r.Title
		if r.isRegrade() {
			subject = locale.NewMessage("grade.inColumn", "title", r.Title, "column", locale.Quoted(r.Column.Name()))
		}
		return locale.NewMessage("grade.omittedFlags", "title", subject, "flags", strings.Join(omitted, " "))
	}
	return nil
}

// allOmittedFlags returns the omittedFlags of earlierFlags.
func (r *Results) allOmittedFlags() []string {
	var headings []string
	if roster := r.options.Roster; roster != nil {
		headings = roster.UnusedHeadings()
	}
	earlier, _ := r.earlierFlags()
	return r.omittedFlags(earlier.Flags, headings)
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
	if r.options.NewRules {
		return nil
	}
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

var needsNoQuotes = regexp.MustCompile(`^[\pL\pN_@%+:,./-]+$`)

// QuoteArgument returns an argument as it must be typed in a shell. It prefers double quotes, which also work on
// Windows, but a POSIX shell expands some characters within them.
func QuoteArgument(argument string) string {
	switch {
	case needsNoQuotes.MatchString(argument):
		return argument
	case !strings.ContainsAny(argument, "$`\\\"!"):
		return `"` + argument + `"`
	}
	return "'" + strings.ReplaceAll(argument, "'", `'\''`) + "'"
}
