package script

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/locale"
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
	Dotted bool   // a dot joins the first argument to the name, as in "guard.broker-epoch"
	Repeat bool   // the parameters may repeat as a group, as in "reassign a-0 [1] b-0 [2]"
	Shell  bool   // the command has shell syntax (see Line.Shell), and Params only give its usage
	Help   string // in English; see Description
	// HelpKey identifies the translations of Help. It is needed only if two commands have the same name.
	HelpKey string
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

// Description returns what the command does, in a language.
func (c *Command) Description(language string) string {
	catalog, key := locale.Commands(language), "command."+cmp.Or(c.HelpKey, c.Name)
	if catalog.Has(key) {
		return catalog.Format(key)
	}
	return c.Help
}

// Label returns what a form calls one of the command's parameters. Parameters with the same name share a label,
// unless a command has its own.
func (c *Command) Label(param Param, language string) string {
	catalog := locale.Commands(language)
	if own := "parameter." + c.Name + "." + param.Name; catalog.Has(own) {
		return catalog.Format(own)
	}
	return catalog.Format("parameter." + param.Name)
}

// Help returns the usage of each command, followed by its description on an indented line.
func (g Grammar) Help(language string) string {
	var b strings.Builder
	for _, command := range g {
		fmt.Fprintf(&b, "%s\n    %s\n", command.Usage(), command.Description(language))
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
