package scenario

import (
	"maps"
	"path"
	"slices"

	"controllerscope/core/kafka/tools"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
)

// This file implements the script commands that run Kafka's command-line tools and define the
// files that they read.

// People type these to see the topics or the brokers. None of them is a command.
var (
	TopicQueries  = []string{"topics", "topic list", "topics list", "topic describe", "topics describe"}
	BrokerQueries = []string{"broker list", "brokers list"}
)

var toolCommands = []command{
	toolCommand("kafka-topics", "Creates, lists, describes, alters or deletes topics with Kafka's tool.").
		suggestedFor(TopicQueries, "--bootstrap-server localhost:9092 --describe"),
	toolCommand("kafka-configs", "Describes or alters dynamic configs and quotas with Kafka's tool."),
	toolCommand("kafka-leader-election", "Triggers a preferred or unclean leader election with Kafka's tool."),
	toolCommand("kafka-reassign-partitions", "Plans, starts, checks or cancels reassignments with Kafka's tool."),
	shellCommand(tools.ZooKeeperShell, "HOST:PORT [COMMAND]",
		"Runs ls, get, stat, set, create, delete or deleteall in the ZooKeeper shell. These also work on their own.",
		(*Run).runTool).suggestedFor(BrokerQueries, "localhost:2181 ls /brokers/ids"),
	shellCommand(tools.ZkCli, "-server HOST:PORT [COMMAND]", "Alias for zookeeper-shell.", (*Run).runTool),
	shellCommand("cat", "> FILE <<EOF", "Defines a file for Kafka's tools from the lines up to EOF.",
		onFiles(Files.Cat)),
	shellCommand("echo", "TEXT > FILE", "Defines a file for Kafka's tools that contains TEXT.", onFiles(Files.Echo)),
}

func toolCommand(name, help string) command {
	return shellCommand(name, "OPTIONS", help, (*Run).runTool)
}

func shellCommand(name, usage, help string, run handler) command {
	return command{name: name, params: []script.Param{one(usage, script.Raw)}, shell: true, help: help, run: run}
}

func (c command) suggestedFor(guesses []string, args string) command {
	c.suggestFor, c.suggestArgs = guesses, args
	return c
}

// toolStartupMS is roughly how long a JVM takes to start. Tutorials rely on this delay: by the time
// a tool connects, the cluster has reacted to the previous command.
const toolStartupMS = 1000

// runTool starts a tool and, unless it runs in the background, waits for it to exit.
func (r *Run) runTool(line *script.Line) error {
	invocation, err := r.files.ToolCommand(line)
	if err != nil {
		return err
	}
	delay := int64(toolStartupMS)
	if r.justAdvanced { // the script chose this moment
		delay = 0
	}
	tool := r.simulation.StartTool(invocation, delay)
	if line.Shell.Background {
		return nil
	}
	return r.runToIdle(func() bool { return tool.Done })
}

func onFiles(method func(Files, *script.Line) error) handler {
	return func(r *Run, line *script.Line) error { return method(r.files, line) }
}

// Files holds the files that a script has defined for Kafka's tools, by path.
type Files map[string]string

// ToolCommand returns the tool invocation on a line, with its own copy of the files.
func (f Files) ToolCommand(line *script.Line) (tools.Command, error) {
	if line.Shell.Output != "" {
		return tools.Command{}, locale.NewMessage("command.toolRedirect")
	}
	return f.Command(line), nil
}

// Command is like ToolCommand for any line with shell syntax, and ignores a redirection of its output.
func (f Files) Command(line *script.Line) tools.Command {
	files := map[string]string{}
	maps.Copy(files, f)
	files[tools.Stdin] = line.Shell.Input
	return tools.Command{Name: line.Command, Args: line.Shell.Args, Files: files, Typed: line.Shell.Typed}
}

// Cat executes a cat command.
func (f Files) Cat(line *script.Line) error {
	shell := line.Shell
	if shell.Output != "" && (len(shell.Args) == 0 || slices.Equal(shell.Args, []string{"-"})) {
		f.write(shell.Output, shell.Input, shell.Append)
		return nil
	}
	if shell.Output != "" || len(shell.Args) != 1 {
		return locale.NewMessage("command.catUsage")
	}
	if _, found := f[path.Clean(shell.Args[0])]; !found {
		return locale.NewMessage("command.noSuchFile", "file", shell.Args[0])
	}
	return nil
}

// Echo executes an echo command.
func (f Files) Echo(line *script.Line) error {
	if line.Shell.Output != "" {
		f.write(line.Shell.Output, line.Shell.Echo(), line.Shell.Append)
	}
	return nil
}

func (f Files) write(name, text string, appends bool) {
	name = path.Clean(name)
	if appends {
		text = f[name] + text
	}
	f[name] = text
}
