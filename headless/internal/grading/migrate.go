package grading

// This file completes the records that earlier releases wrote.

import (
	"bytes"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
)

// classLine matches the class code below the title of a report that does not have it in its record.
var classLine = regexp.MustCompile(`(?m)^<p>[^<·]* · (?:Class code: |班级代码：)(.*) · [^<·]*</p>$`)

// migrateFlags completes a record that has only columns, all of which are taken to be for the class of its report.
func (r *record) migrateFlags(page []byte) {
	class := ""
	if match := classLine.FindSubmatch(page); match != nil {
		class = html.UnescapeString(string(match[1]))
	}
	for i, c := range r.columns {
		r.columns[i].Class = class
		used := usedFlags{Assignment: c.Assignment, Class: class, Flags: c.Flags, Scores: len(c.Written)}
		if c.Assignment != "" {
			r.used = append(slices.DeleteFunc(r.used, used.isFor), used)
		}
	}
}

// migrateRules completes a record that has no flags and no other headings, as far as the rest of it shows them.
func migrateRules(columns []filledColumn) {
	for i := range columns {
		c := &columns[i]
		c.Flags = flags{Withdraw: splitPaths(c.Rules.Withdrawn), Attempts: c.Rules.Attempts}
		for j, other := range columns {
			if j != i && other.Sheet == c.Sheet {
				c.OtherHeadings = append(c.OtherHeadings, other.Heading)
			}
		}
	}
}

// splitPaths splits rules.Withdrawn. Each path starts with "EXERCISE/", and the ID of a move has spaces.
func splitPaths(withdrawn string) (paths []string) {
	for _, word := range strings.Fields(withdrawn) {
		if paths == nil || strings.Index(word, "/") > 0 {
			paths = append(paths, word)
		} else {
			paths[len(paths)-1] += " " + word
		}
	}
	return paths
}

// migrateScaleTag reads a report that has no record, but only the heading and maximum of its own column.
func migrateScaleTag(report []byte) []filledColumn {
	_, rest, _ := bytes.Cut(report, []byte("<!-- column "))
	column := filledColumn{HasScores: true}
	if _, err := fmt.Sscanf(string(rest), "%x out of %g", &column.Heading, &column.Maximum); err != nil {
		return nil
	}
	column.Title = column.Heading
	return []filledColumn{column}
}
