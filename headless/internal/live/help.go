package live

// This file implements the help command.

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
)

// realTimeHelp replaces the simulator's description of the commands that differ in real time.
var realTimeHelp = map[string]string{
	"broker start": "Starts broker N, or adds it if N is new. After a crash, it first waits for the old " +
		"ZooKeeper session to expire.",
	"clock":      "Waits for TIME, stopping early if EXPR becomes true.",
	"skew":       "Offsets the wall clock of broker N from this machine's. Timers and sessions are not affected.",
	"until idle": "Waits until the brokers in this process have nothing to do and no session is about to expire.",
	"until":      "Waits until EXPR is true, and fails after two minutes.",
	"expect":     "Fails unless EXPR is true within a second.",
}

// describedCommands returns the commands that work in real time, with their descriptions there.
func describedCommands() script.Grammar {
	commands := supportedCommands()
	for i, command := range commands {
		if help, differs := realTimeHelp[command.Name]; differs {
			commands[i].Help, commands[i].HelpKey = help, "realTime."+command.Name
		}
	}
	return commands
}

func (in *invocation) help() error {
	prefix := strings.TrimSuffix(in.line.Text("COMMAND"), ".sh")
	if prefix == "" {
		in.printf("%s", overview())
		in.say(locale.NewMessage("live.helpDetails"))
		return nil
	}
	matches := func(c script.Command) bool { return strings.HasPrefix(c.Name, prefix) }
	var found script.Grammar
	for _, command := range describedCommands() {
		if matches(command) {
			found = append(found, command)
		}
	}
	switch {
	case len(found) > 0:
		fmt.Fprint(in.Out, found.Help(in.Language))
		return nil
	case slices.ContainsFunc(grammar, matches):
		return locale.NewMessage("live.simulatorCommand", "command", prefix)
	}
	return locale.NewMessage("live.noHelp", "command", locale.Quoted(prefix))
}

// overview lists the commands on one screen, with a line for each first word.
func overview() string {
	var words []string
	variants, usage := map[string][]string{}, map[string]string{}
	for _, command := range supportedCommands() {
		if strings.HasPrefix(command.Help, "Alias") {
			continue
		}
		word, rest, _ := strings.Cut(command.Usage(), " ")
		variant, _, _ := strings.Cut(rest, " ")
		variants[word] = append(variants[word], variant)
		if len(variants[word]) == 1 {
			words, usage[word] = append(words, word), command.Usage()
		} else {
			usage[word] = word + " " + strings.Join(variants[word], "|") + " ..."
		}
	}
	var text strings.Builder
	for _, word := range words {
		fmt.Fprintf(&text, "  %s\n", usage[word])
	}
	return text.String()
}
