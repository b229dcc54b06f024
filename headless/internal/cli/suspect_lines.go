package cli

// This file words the question that "run" and "cluster" ask before they write a line that may hold a secret.

import (
	"fmt"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
)

// suspectError names the lines, the reason for each, and the ways to go on.
func suspectError(file string, suspects []scenario.SuspectLine) error {
	var all []int
	var words []string
	byWord := map[string][]int{}
	for _, suspect := range suspects {
		if byWord[suspect.Word] == nil {
			words = append(words, suspect.Word)
		}
		byWord[suspect.Word] = append(byWord[suspect.Word], suspect.Number)
		all = append(all, suspect.Number)
	}
	messages := []error{locale.NewMessage("cli.suspectLines", "file", file, "lines", lineList(all))}
	for _, word := range words {
		lines := lineList(byWord[word])
		reason := locale.NewMessage("cli.suspectWord", "lines", lines, "word", locale.Quoted(word))
		if word == "" {
			reason = locale.NewMessage("cli.suspectRepeat", "lines", lines)
		}
		messages = append(messages, reason)
	}
	return locale.Join(append(messages, locale.NewMessage("cli.suspectAdvice"))...)
}

// lineList returns "line 3" or "lines 3, 7, 8".
func lineList(lines []int) *locale.Message {
	if len(lines) == 1 {
		return locale.NewMessage("cli.line", "number", lines[0])
	}
	numbers := strings.ReplaceAll(strings.Trim(fmt.Sprint(lines), "[]"), " ", ", ")
	return locale.NewMessage("cli.lines", "numbers", numbers)
}

// noteHiddenValues says that a live cluster's trace lacks the values of a line. It does not quote the line.
func (a *app) noteHiddenValues(line *script.Line) {
	place := line.Command
	if line.File != "" {
		place = fmt.Sprintf("%s:%d", line.File, line.Number)
	}
	a.notify(locale.NewMessage("cli.hiddenValues", "place", place))
}
