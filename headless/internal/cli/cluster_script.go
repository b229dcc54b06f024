package cli

// This file prepares the script that the cluster command runs with -f.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/headless/internal/live"
)

// loadClusterScript validates a script and returns its commands, except for a leading cluster
// command, which it applies to config.
func (a *app) loadClusterScript(text string, o clusterOptions, config *live.Config) ([]*script.Line, error) {
	lines, err := live.Parse(scriptName(o.scriptFile), 1, text)
	if err != nil || len(lines) == 0 || lines[0].Command != "cluster" {
		return lines, err
	}
	if err := a.applyClusterCommand(lines[0], o, config); err != nil {
		return nil, locale.At(fmt.Sprintf("%s:%d: cluster", lines[0].File, lines[0].Number), err)
	}
	return lines[1:], nil
}

// checkForSecrets refuses a script that "run" would ask about. The trace of a live cluster is redacted, but that
// recognizes fewer secrets than the question does. Comments do not count, because that trace has no script.
func checkForSecrets(inputs scenario.Inputs) error {
	secrets := new(redact.Redactor)
	// This fails if an expression searches for part of a secret. The lines with secrets then count as unreplaced.
	if redacted, _, err := inputs.Redacted(secrets); err == nil {
		inputs = redacted
	}
	isComment := func(line scenario.SuspectLine) bool { return strings.HasPrefix(line.Text, "#") }
	if suspects := slices.DeleteFunc(inputs.SuspectLines(secrets), isComment); len(suspects) > 0 {
		return suspectError(inputs.Name, suspects)
	}
	return nil
}

func (a *app) applyClusterCommand(line *script.Line, o clusterOptions, config *live.Config) error {
	if servers, given := line.Option("servers"); given && servers != "1" && o.zk.connect == "" && o.ensemble == 0 {
		return locale.NewMessage("cli.oneServer", "servers", servers)
	}
	setup, err := scenario.ClusterSetup(line)
	if err != nil {
		return err
	}
	a.warnUnknownProps(setup.Props)
	maps.Copy(config.Props, setup.Props)
	config.Racks, config.LogDirs = map[kafka.BrokerID]string{}, map[kafka.BrokerID]int{}
	for _, b := range setup.Brokers {
		config.Racks[b.ID], config.LogDirs[b.ID] = b.Rack, b.LogDirs
	}
	if list, given := line.Option("brokers"); given {
		config.Brokers, err = parseBrokerIDs(list)
	}
	return err
}

// toolSources returns the files that a script passes to Kafka's tools. The name of every option that takes one
// ends in "file" or "config".
func toolSources(lines []*script.Line) (sources []source) {
	for _, line := range lines {
		if line.Shell == nil {
			continue
		}
		for i, arg := range line.Shell.Args {
			option, file, hasValue := strings.Cut(arg, "=")
			if !hasValue && i+1 < len(line.Shell.Args) {
				file = line.Shell.Args[i+1]
			}
			takesFile := strings.HasSuffix(option, "file") || strings.HasSuffix(option, "config")
			if strings.HasPrefix(option, "-") && takesFile {
				sources = append(sources, source{option, file})
			}
		}
	}
	return sources
}

// initialBrokers returns the brokers to start before a script runs. A script that begins a broker's
// life with "broker start" was written for the simulator, where none runs until it is started.
func initialBrokers(brokers []kafka.BrokerID, lines []*script.Line) []kafka.BrokerID {
	mentioned := map[kafka.BrokerID]bool{}
	for _, line := range lines {
		if arg, found := line.Arg("N"); found && line.Command != "broker config" {
			id := kafka.BrokerID(arg.Int)
			if (line.Command == "broker start" || line.Command == "start") &&
				!mentioned[id] && slices.Contains(brokers, id) {
				return nil
			}
			mentioned[id] = true
		}
	}
	return brokers
}
