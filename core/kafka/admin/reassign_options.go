package admin

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// This file parses and validates the command line of kafka-reassign-partitions.

// usageError reports an invalid kafka-reassign-partitions command line. It mirrors
// CommandLineUtils.printUsageAndDie.
type usageError string

func (u usageError) Error() string { return string(u) }

// reassignOptions is a parsed command line. It mirrors ReassignPartitionsCommandOptions.
type reassignOptions struct {
	action  string
	given   []string // option names in command-line order
	values  map[string]string
	numbers map[string]int64
}

func (o reassignOptions) has(name string) bool { return slices.Contains(o.given, name) }

// reassignActions lists the mutually exclusive actions and the options that each accepts.
var reassignActions = []struct {
	name                string
	required, permitted []string
}{
	{"generate", []string{"topics-to-move-json-file", "broker-list"},
		[]string{"bootstrap-server", "command-config", "disable-rack-aware", "zookeeper"}},
	{"execute", []string{"reassignment-json-file"},
		[]string{"additional", "bootstrap-server", "command-config", "throttle",
			"replica-alter-log-dirs-throttle", "timeout", "zookeeper"}},
	{"verify", []string{"reassignment-json-file"}, []string{"bootstrap-server", "command-config",
		"preserve-throttles", "zookeeper"}},
	{"cancel", []string{"reassignment-json-file"}, []string{"bootstrap-server", "command-config",
		"preserve-throttles", "timeout"}},
	{"list", nil, []string{"bootstrap-server", "command-config"}},
}

// These are the recognized options and the defaults of the numeric ones.
var (
	withArgument = []string{"bootstrap-server", "command-config", "zookeeper", "reassignment-json-file",
		"topics-to-move-json-file", "broker-list",
		"throttle", "replica-alter-log-dirs-throttle", "timeout"}
	withoutArgument = []string{"verify", "generate", "execute", "cancel", "list", "disable-rack-aware",
		"additional", "preserve-throttles"}
	numericDefaults = map[string]int64{"throttle": -1, "replica-alter-log-dirs-throttle": -1, "timeout": 10000}
)

// parseReassignOptions parses and validates a command line. It mirrors
// ReassignPartitionsCommand.validateAndParseArgs.
func parseReassignOptions(args []string) (o reassignOptions, err error) {
	o = reassignOptions{values: map[string]string{}, numbers: map[string]int64{}}
	for len(args) > 0 && err == nil {
		args, err = o.read(args)
	}
	if err != nil {
		return o, err
	}
	for _, name := range []string{"throttle", "replica-alter-log-dirs-throttle", "timeout"} {
		o.numbers[name] = numericDefaults[name]
		if o.has(name) {
			if o.numbers[name], err = strconv.ParseInt(o.values[name], 10, 64); err != nil {
				return o, usageError(fmt.Sprintf("Cannot parse argument '%s' of option %s", o.values[name], name))
			}
		}
	}
	return o, o.check()
}

// read consumes one option and returns the remaining arguments.
func (o *reassignOptions) read(args []string) ([]string, error) {
	name, value, assigned := strings.Cut(strings.TrimPrefix(args[0], "--"), "=")
	args = args[1:]
	switch {
	case slices.Contains(withoutArgument, name):
	case !slices.Contains(withArgument, name):
		return nil, usageError(name + " is not a recognized option")
	case !assigned && len(args) == 0:
		return nil, usageError("Option " + name + " requires an argument")
	case !assigned:
		value, args = args[0], args[1:]
	}
	o.given = append(o.given, name)
	o.values[name] = value
	return args, nil
}

func (o *reassignOptions) check() error {
	var names []string
	at, found := -1, 0
	for i, a := range reassignActions {
		names = append(names, "--"+a.name)
		if o.has(a.name) {
			at, found = i, found+1
		}
	}
	if found != 1 {
		return usageError("Command must include exactly one action: " + strings.Join(names, ", "))
	}
	action := reassignActions[at]
	o.action = action.name
	if !o.has("zookeeper") && !o.has("bootstrap-server") {
		return usageError("Please specify --bootstrap-server")
	}
	for _, name := range action.required {
		if !o.has(name) {
			return usageError(fmt.Sprintf("Missing required argument \"[%s]\"", name))
		}
	}
	for _, name := range o.given {
		if name != action.name && !slices.Contains(action.required, name) && !slices.Contains(action.permitted, name) {
			return usageError(fmt.Sprintf("Option \"[%s]\" can't be used with action \"[%s]\"", name, action.name))
		}
	}
	for _, name := range []string{"additional", "cancel", "command-config",
		"replica-alter-log-dirs-throttle", "list", "timeout"} {
		if !o.has("bootstrap-server") && o.has(name) {
			return usageError(fmt.Sprintf("You must specify --bootstrap-server when using \"[%s]\"", name))
		}
	}
	return nil
}
