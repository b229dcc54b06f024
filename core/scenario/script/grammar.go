package script

import (
	"fmt"
	"slices"
	"strings"
)

// This file defines how script commands and their parameters are declared, and derives usage and
// help text from the declarations.

// Grammar is the set of commands that a script may use. Parsing, syntax errors, completion and
// help are all derived from it.
type Grammar []Command

// Command describes the syntax of one script command.
type Command struct {
	Name   string // one or two words, such as "topic create"
	Params []Param
	Dotted bool // a dot joins the first argument to the name, as in "guard.broker-epoch"
	Repeat bool // the parameters may repeat as a group, as in "reassign a-0 [1] b-0 [2]"
	Shell  bool // the command has shell syntax (see Line.Shell), and Params only give its usage
	Help   string
	// SuggestFor lists commands of one or two words that do not exist, but that people type when they mean this
	// one. The suggestion ends with SuggestArgs.
	SuggestFor  []string
	SuggestArgs string
}

// Param describes one parameter of a command. A parameter that has a Keyword, or is of kind
// KeyValue, Raw or Expression, must come last.
type Param struct {
	Name     string   // placeholder in the usage text, and the key for Line.Arg
	Kinds    []Kind   // accepted kinds; the first one that matches wins
	Keyword  string   // word that introduces the argument, such as "config"
	Choices  []string // if set, the only words that are accepted
	Optional bool
	Variadic bool // accepts one or more arguments
}

// Usage returns the command's synopsis, such as "topic create T PxR|[ids]... [config K=V...]".
func (c *Command) Usage() string {
	usage := c.Name
	for i, param := range c.Params {
		text := param.Name
		if param.Variadic {
			text += "..."
		}
		if param.Keyword != "" {
			text = param.Keyword + " " + text
		}
		if param.Optional {
			text = "[" + text + "]"
		}
		if i == 0 && c.Dotted {
			usage += "." + text
		} else {
			usage += " " + text
		}
	}
	if c.Repeat {
		usage += " ..."
	}
	return usage
}

// Help returns the usage of each command, followed by its description on an indented line.
func (g Grammar) Help() string {
	var b strings.Builder
	for _, command := range g {
		fmt.Fprintf(&b, "%s\n    %s\n", command.Usage(), command.Help)
	}
	return b.String()
}

// firstWords returns the words that a line can start with, sorted.
func (g Grammar) firstWords() []string {
	var words []string
	for _, command := range g {
		word, _, _ := strings.Cut(command.Name, " ")
		if command.Dotted {
			word += ".NAME"
		}
		words = append(words, word)
	}
	slices.Sort(words)
	return slices.Compact(words)
}
