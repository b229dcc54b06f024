package scenario

// This file replaces the secrets that a script's commands are known to have, and finds the lines that may have others.
//
// Redacting a script only when it is saved would not do. The state holds znodes and encrypted passwords, so the
// events and their hashes depend on the secrets, and the saved script would not reproduce them. Free text, such as a
// znode's data, is never changed, because there is no telling where a secret in it ends, or what depends on it.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/scenario/script"
)

// Redacted returns the inputs with placeholders for the secrets in Props, Setup and Script, and the lines of the
// file that had one. If a run's inputs or trace may be saved, start it with the result. Its only error wraps
// [script.ErrSearchesSecret].
func (in Inputs) Redacted(r *redact.Redactor) (redacted Inputs, lines []int, err error) {
	r.Reserve(in.Setup + in.Script)
	in.Props = maps.Clone(in.Props)
	for _, key := range slices.Sorted(maps.Keys(in.Props)) {
		in.Props[key] = r.Config(key, in.Props[key])
	}
	for _, part := range in.parts() {
		margin := strings.Repeat("\n", part.offset)
		text, numbers, err := grammar.Redact(in.Name, margin+*part.text, r, func(l *script.Line) { redactLine(l, r) })
		if err != nil {
			return Inputs{}, nil, err
		}
		*part.text, lines = strings.TrimPrefix(text, margin), append(lines, numbers...)
	}
	return in, lines, nil
}

// part is the setup or the script, and the number of lines that precede it in its file.
type part struct {
	text   *string
	offset int
}

func (in *Inputs) parts() []part {
	return []part{{&in.Setup, in.setupOffset}, {&in.Script, in.scriptOffset}}
}

func redactLine(line *script.Line, r *redact.Redactor) {
	setsConfigs := slices.Contains([]string{"config set", "broker config", "topic create"}, line.Command)
	for i, option := range line.Options {
		isConfig := setsConfigs && option.Key != "broker" ||
			line.Command == "cluster" && strings.Contains(option.Key, ".")
		if isConfig {
			line.Options[i].Value = r.Config(option.Key, option.Value)
		}
	}
	if shell := line.Shell; shell != nil && line.Command != "echo" && line.Command != "cat" {
		command := Files{}.Command(line).Redacted(r)
		shell.Args, shell.Typed, shell.Input = command.Args, command.Typed, command.Files[tools.Stdin]
	}
}

// SuspectLine is a line that may hold a secret.
type SuspectLine struct {
	Number int // in the file
	Text   string
	Word   string // the word or key that suggests a secret, or "" if the line has or repeats a parsed one
}

// SuspectLines returns the lines to ask about before the inputs or their trace go to others: those that look as if
// they had a secret, that repeat one which r has replaced, or whose secret has not been replaced.
func (in Inputs) SuspectLines(r *redact.Redactor) []SuspectLine {
	return in.suspectLinesAfter("", map[string]bool{}, r)
}

// suspectLinesAfter is like SuspectLines for inputs that follow other commands. It is given their text as far as it has
// placeholders, and their topics, to which it adds.
func (in Inputs) suspectLinesAfter(earlier string, topics map[string]bool, r *redact.Redactor) []SuspectLine {
	var suspects []SuspectLine
	check := r.Suspects(fmt.Sprint(earlier, in.Props, in.Setup, in.Script), topics)
	commands := [2]map[int]*script.Line{{}, {}} // of each part, by number
	for i, part := range in.parts() {
		for line, err := range grammar.Lines("", *part.text) {
			if err == nil && line.Command != "" {
				commands[i][line.Number] = line
				addTopics(topics, line)
			}
		}
	}
	for i, part := range in.parts() {
		texts := strings.Split(*part.text, "\n")
		for j, text := range texts {
			text = strings.TrimSpace(text)
			if text == "" {
				continue
			}
			line := commands[i][j+1]
			arguments, isUnreplaced := text, false
			if line != nil {
				arguments, isUnreplaced = strings.TrimPrefix(text, line.Command), redactedText(line) != line.String()
			}
			next := continuation(texts, commands[i], j)
			if word, isSuspect := check(arguments, next); isSuspect || isUnreplaced {
				suspects = append(suspects, SuspectLine{part.offset + j + 1, text, word})
			}
		}
	}
	return suspects
}

// SuspectChecker applies [Inputs.SuspectLines] to commands that arrive one at a time.
type SuspectChecker struct {
	secrets  redact.Redactor
	topics   map[string]bool
	replaced string // the properties and the commands whose secrets have been replaced
}

// NewSuspectChecker returns a checker for the commands of a cluster with the given properties.
func NewSuspectChecker(props map[string]string) *SuspectChecker {
	c := &SuspectChecker{topics: map[string]bool{}}
	redacted, _, _ := Inputs{Props: props}.Redacted(&c.secrets) // only an expression can fail
	c.replaced = fmt.Sprint(redacted.Props)
	return c
}

// IsSuspect reports whether the next command may hold a secret, other than one that its grammar has parsed.
func (c *SuspectChecker) IsSuspect(line *script.Line) bool {
	inputs, replaced, err := Inputs{Script: line.String()}.Redacted(&c.secrets)
	if replaced != nil {
		c.replaced += inputs.Script
	}
	return err != nil || inputs.suspectLinesAfter(c.replaced, c.topics, &c.secrets) != nil
}

// continuation returns the first line after texts[index] that is not blank, or "" if that line starts a command.
func continuation(texts []string, commands map[int]*script.Line, index int) string {
	for i := index + 1; i < len(texts) && commands[i+1] == nil; i++ { // commands are numbered from 1
		if strings.TrimSpace(texts[i]) != "" {
			return texts[i]
		}
	}
	return ""
}

// addTopics adds the topics that a command names to a set.
func addTopics(topics map[string]bool, line *script.Line) {
	for _, arg := range line.Args {
		topic, isTopic := strings.CutPrefix(arg.Text, "topics/")
		if arg.Kind == script.Partition {
			topics[arg.Topic] = true
		} else if isTopic && arg.Kind == script.Entity || arg.Name == "T" {
			topics[topic] = true
		}
	}
	if line.Shell != nil {
		topics[tools.Command{Name: line.Command, Args: line.Shell.Args}.Topic()] = true
	}
}

// redactedText returns a line without the secrets that its grammar has parsed.
func redactedText(line *script.Line) string {
	copied := *line
	copied.Options = slices.Clone(line.Options)
	if line.Shell != nil {
		copied.Shell = new(*line.Shell)
	}
	redactLine(&copied, new(redact.Redactor))
	if copied.String() != line.String() {
		copied.Comment = "" // it may repeat them
	}
	return copied.String()
}

// quotable returns a line as an error may quote it. Only one that looks as if it had a secret is cut, so that an
// ordinary one, such as a check of a fencing token, stays whole.
func quotable(line *script.Line) string {
	text := redactedText(line)
	if _, isSuspect := new(redact.Redactor).Suspects(text, nil)(text, ""); isSuspect {
		return redact.Mask(text, false)
	}
	return text
}
