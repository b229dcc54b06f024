package cli

// This file formats the tables that say who did what, in lessons and in a live cluster's log.

import (
	"strings"

	"controllerscope/headless/internal/terminal"
	"controllerscope/lessons/load/prose"
)

// row is a line of a table with two columns.
type row struct {
	label, text string
	isCommand   bool // whether it must stay on one line, so that it can be pasted
}

// formatTable wraps rows to a width, and omits a label that repeats the one above.
func formatTable(style terminal.Style, rows []row, width int) string {
	const gap, hanging = "  ", "  "
	labelWidth := len("Controller" + gap) // so that most tables line up with each other
	for _, row := range rows {
		labelWidth = max(labelWidth, prose.Columns(row.label+gap))
	}
	var lines []string
	for i, row := range rows {
		label, text := terminal.Escape(row.label), terminal.Escape(row.text)
		if i > 0 && rows[i-1].label == row.label {
			label = ""
		}
		if !row.isCommand {
			text = prose.Wrap(text, width-labelWidth-len(hanging))
			text = strings.ReplaceAll(text, "\n", "\n"+strings.Repeat(" ", labelWidth)+hanging)
		}
		lines = append(lines, style.Cyan(label)+strings.Repeat(" ", labelWidth-prose.Columns(label))+text)
	}
	return strings.Join(lines, "\n")
}
