package cli

// This file formats the tables that say who did what, in lessons and in a live cluster's log.

import (
	"slices"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/headless/internal/terminal"
	"controllerscope/lessons/load/prose"
)

// row is a line of a table with two columns.
type row struct {
	label, text string
	isCommand   bool // whether it must stay on one line, so that it can be pasted
	isTable     bool // whether the text is a table in Markdown
}

// formatTable wraps rows to a width, and omits a label that repeats the one above.
func formatTable(style terminal.Style, rows []row, width int) string {
	const gap, hanging = "  ", "  "
	labelWidth := len("Controller" + gap) // so that most tables line up with each other
	for _, row := range rows {
		labelWidth = max(labelWidth, locale.Columns(row.label+gap))
	}
	var lines []string
	for i, row := range rows {
		label, text := terminal.Escape(row.label), terminal.Escape(row.text)
		if i > 0 && rows[i-1].label == row.label {
			label = ""
		}
		switch room := width - labelWidth - len(hanging); {
		case row.isTable:
			text = hanging + prose.Text(row.text, room)
		case !row.isCommand:
			text = prose.Wrap(text, room)
		}
		text = strings.ReplaceAll(text, "\n", "\n"+strings.Repeat(" ", labelWidth)+hanging)
		lines = append(lines, style.Cyan(label)+strings.Repeat(" ", labelWidth-locale.Columns(label))+text)
	}
	return strings.Join(lines, "\n")
}

// markdownTable returns the Markdown for a table whose first row holds the headings.
func markdownTable(rows [][]string) string {
	var lines []string
	for _, cells := range rows {
		line := "|"
		for _, cell := range cells {
			line += " " + strings.ReplaceAll(cell, "|", `\|`) + " |"
		}
		lines = append(lines, line)
	}
	return strings.Join(slices.Insert(lines, 1, "|"+strings.Repeat("-|", len(rows[0]))), "\n")
}
