package source

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/scenario"
)

// This file lets each command in the setup of a lesson or an exercise finish before the next one runs.

// Settle returns the script for a setup whose placeholders are filled in. It has "until idle" after each
// command, unless that command or the next one lets time pass. A setup that does not parse is returned as it is.
func Settle(setup string) string {
	lines, _ := settle(setup)
	return strings.Join(lines, "")
}

// settle returns the lines of the script, and for each the number of the setup's line that accounts for it.
func settle(setup string) (lines []string, origins []int) {
	for line := range strings.Lines(setup) {
		lines, origins = append(lines, strings.TrimSuffix(line, "\n")+"\n"), append(origins, len(lines)+1)
	}
	parsed, err := scenario.Parse("setup", setup)
	if err != nil {
		return lines, origins
	}
	// A command may have several lines, so it is the start of the next one that says where it ends.
	end, nextWaits := len(lines), false
	for _, command := range slices.Backward(parsed.Commands()) {
		waits := scenario.AdvancesTime(command)
		if !waits && !nextWaits && command.Command != "cluster" { // which starts nothing
			lines, origins = slices.Insert(lines, end, "until idle\n"), slices.Insert(origins, end, command.Number)
		}
		end, nextWaits = command.Number-1, waits
	}
	return lines, origins
}

// setupPosition matches the start of an error in the setup of a run.
var setupPosition = regexp.MustCompile(`^([^:]+ setup):(\d+):`)

// LocateInSetup corrects the line number in an error from running Settle(setup), so that it counts only the
// author's lines. Other errors are returned unchanged.
func LocateInSetup(setup string, err error) error {
	match := setupPosition.FindStringSubmatch(err.Error())
	if match == nil {
		return err
	}
	_, origins := settle(setup)
	line, _ := strconv.Atoi(match[2])
	if line < 1 || line > len(origins) {
		return err
	}
	return Relocate(err, match[0], fmt.Sprintf("%s:%d:", match[1], origins[line-1]))
}
