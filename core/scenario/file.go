package scenario

// This file converts between the inputs of a run and a script file. A setup and a seed are not commands, since they
// take effect before the run begins, so a file gives them as directives:
//
//	#@seed 7
//	broker start 0
//	until idle
//	#@end-setup
//	broker crash 0
//	until event.index >= 3
//
// Without #@end-setup, the setup would be traced, and event.index would count its events too.

import (
	"fmt"
	"strconv"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// DefaultSeed is the seed of a script file that does not name one.
const DefaultSeed = 1

const (
	seedDirective     = "#@seed"
	endSetupDirective = "#@end-setup"
)

// File returns a script file from which ReadFile recovers the same run. It omits Tree and Props.
func (in Inputs) File() string {
	var b strings.Builder
	if in.Seed != DefaultSeed {
		fmt.Fprintln(&b, seedDirective, in.Seed)
	}
	if in.Setup != "" {
		fmt.Fprintln(&b, strings.TrimSuffix(in.Setup, "\n"))
		fmt.Fprintln(&b, endSetupDirective)
	}
	return b.String() + in.Script
}

// ReadFile returns the inputs that the text of a script file describes. It reports invalid directives, and leaves
// other syntax errors to Start, unless there are so many that the file is hardly a script.
func ReadFile(name, text string) (Inputs, error) {
	inputs := Inputs{Name: name, Script: text, Seed: DefaultSeed}
	lines := strings.SplitAfter(text, "\n")
	seen, hasCommand := map[string]bool{}, false
	setupStart := 0 // an index into lines
	errorCount := 0
	// Only the parser can tell a comment from a line of a heredoc.
	for line, err := range grammar.Lines(name, text) {
		if err != nil {
			// Describing an error is slow, and a log that was given by mistake has one on every line.
			errorCount++
			if errorCount == script.MaxErrors {
				_, err = Parse(name, text)
				return Inputs{}, err
			}
		}
		if err != nil || line.Command != "" {
			hasCommand = true
			continue
		}
		words := strings.Fields(line.Comment)
		if len(words) == 0 || words[0] != seedDirective && words[0] != endSetupDirective {
			continue
		}
		invalid := func(problem error) (Inputs, error) {
			return Inputs{}, locale.At(fmt.Sprintf("%s:%d: %s", name, line.Number, words[0]), problem)
		}
		argument := strings.Join(words[1:], " ")
		switch {
		case seen[words[0]]:
			return invalid(locale.NewMessage("command.duplicateDirective"))
		case words[0] == endSetupDirective && argument != "":
			return invalid(locale.NewMessage("command.directiveArgument", "argument", locale.Quoted(argument)))
		case words[0] == endSetupDirective:
			inputs.Setup, inputs.setupOffset = strings.Join(lines[setupStart:line.Number-1], ""), setupStart
		case hasCommand || seen[endSetupDirective]:
			return invalid(locale.NewMessage("command.lateDirective", "directive", endSetupDirective))
		default:
			if inputs.Seed, err = strconv.ParseUint(argument, 10, 64); err != nil || inputs.Seed > trace.MaxSeed {
				return invalid(locale.NewMessage("command.invalidSeed",
					"seed", locale.Quoted(argument), "max", uint64(trace.MaxSeed)))
			}
			setupStart = line.Number
		}
		seen[words[0]] = true
		inputs.Script, inputs.scriptOffset = strings.Join(lines[line.Number:], ""), line.Number
	}
	return inputs, nil
}

// Parse parses the setup and the script, and returns the syntax errors of both.
func (in Inputs) Parse() (setup, parsed *script.Script, err error) {
	setup, errSetup := parseAt(in.Name+" setup", in.setupOffset, in.Setup)
	parsed, errScript := parseAt(in.Name, in.scriptOffset, in.Script)
	return setup, parsed, locale.Join(errSetup, errScript)
}

// parseAt parses a part of a file that begins after offset lines.
func parseAt(name string, offset int, text string) (*script.Script, error) {
	return Parse(name, strings.Repeat("\n", offset)+text)
}

// withoutOffsets returns the inputs for a run to keep. Its branches are no longer in the file.
func (in Inputs) withoutOffsets() Inputs {
	in.setupOffset, in.scriptOffset = 0, 0
	return in
}
