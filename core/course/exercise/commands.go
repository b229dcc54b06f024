package exercise

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/tools"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
)

// This file decides which commands a student may enter, and which of them count toward par.

// operatorCommands are allowed in a part that lists none.
var operatorCommands = []string{
	"kafka-topics", "kafka-configs", "kafka-leader-election", "kafka-reassign-partitions",
	"broker start", "broker stop", "broker kill", "broker config",
	"topic", "reassign", "elect", "config", "zk create", "zk set", "zk delete",
}

// IsRepair reports whether the student has to reach the part's goals as an operator would, without
// causing faults. It only selects the label in the list of exercises.
func (p Part) IsRepair() bool {
	causesFault := func(allowed string) bool {
		return allowed == "broker kill" || !slices.ContainsFunc(operatorCommands, func(command string) bool {
			return strings.HasPrefix(allowed+" ", command+" ")
		})
	}
	return p.Kind == Reach && !slices.ContainsFunc(p.Commands, causesFault)
}

// allows reports whether the command is free or starts with an allowed prefix. The prefix must end
// at a space or a dot, so "hold 1" allows "hold 1.controller" but not "hold 10".
func (p *instance) allows(line *script.Line) bool {
	text := line.String()
	if writes := shellWrites(line); len(writes) == 1 { // several would count as one command
		text = "zk " + writes[0][0] + " " + writes[0].Path()
	}
	return isFree(line) || slices.ContainsFunc(p.Commands, func(prefix string) bool {
		rest, found := strings.CutPrefix(text, prefix)
		return line.Command == prefix || found && (rest == "" || rest[0] == ' ' || rest[0] == '.')
	})
}

// shellWrites returns the commands with which a line changes znodes in the ZooKeeper shell.
func shellWrites(line *script.Line) []tools.ShellCommand {
	if !tools.IsZooKeeperShell(line.Command) {
		return nil
	}
	// A line that has no invocation fails when it runs.
	invocation, _ := scenario.Files{}.ToolCommand(line)
	return slices.DeleteFunc(invocation.ShellCommands(), func(c tools.ShellCommand) bool { return !c.Writes() })
}

// isFree reports whether a command only waits, looks at the cluster or defines a file.
func isFree(line *script.Line) bool {
	if line.Shell == nil {
		return scenario.AdvancesTime(line) || scenario.ReadsZnode(line.Command)
	}
	if tools.IsZooKeeperShell(line.Command) {
		return len(shellWrites(line)) == 0
	}
	// The tools reject abbreviated options, but grading does not rely on that.
	has := func(options ...string) bool {
		return slices.ContainsFunc(line.Shell.Args, func(arg string) bool {
			name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
			abbreviates := func(option string) bool { return strings.HasPrefix(option, name) }
			return strings.HasPrefix(arg, "-") && slices.ContainsFunc(options, abbreviates)
		})
	}
	removesThrottles := has("verify") && !has("preserve-throttles")
	return !removesThrottles && !has("create", "alter", "delete", "execute", "cancel", "election-type")
}

// isOversized reports whether a command could make a single action of the simulation expensive.
// The other limits are only checked between actions.
func isOversized(line *script.Line) bool {
	if line.Command == "kafka-topics" {
		return slices.ContainsFunc(line.Shell.Args, func(arg string) bool {
			if strings.HasPrefix(arg, "-") {
				_, arg, _ = strings.Cut(arg, "=")
			}
			count, _ := strconv.Atoi(arg)
			// --replica-assignment gives the count as the length of a list.
			return max(count, strings.Count(arg, ",")+1) > maxPartitions
		})
	}
	return expensiveConfig.MatchString(line.String()) || slices.ContainsFunc(line.Args, func(arg script.Arg) bool {
		return arg.Kind == script.Shape && arg.Ints[0]*arg.Ints[1] > 3*maxPartitions
	})
}

var expensiveConfig = regexp.MustCompile(`num\.partitions|password\.encoder\.iterations`)

// splitCommands returns the commands of a script, one per element.
func splitCommands(text string) ([]string, error) {
	parsed, err := scenario.Parse("commands", text)
	if err != nil {
		return nil, err
	}
	return transform(parsed.Commands(), func(line *script.Line) string {
		line.Comment = ""
		return line.String()
	}), nil
}
