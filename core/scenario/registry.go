package scenario

import "controllerscope/core/scenario/script"

// Parse parses a script.
func Parse(file, text string) (*script.Script, error) { return script.Parse(file, text) }

// ParseLine parses one line of a script.
func ParseLine(file string, number int, text string) (*script.Line, error) {
	return script.ParseLine(file, number, text)
}

// Commands returns the syntax of every script command.
func Commands() []script.Verb { return script.Verbs() }

// Help returns the usage and description of every script command.
func Help() string { return script.Help() }
