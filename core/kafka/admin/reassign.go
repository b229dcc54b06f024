package admin

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkclient"
)

// This file is the entry point of the simulated kafka-reassign-partitions tool. It runs the
// requested action and has the helpers that format output and errors.

// ReassignPartitions implements the kafka-reassign-partitions tool. Its output matches Kafka's,
// except that it omits stack traces and usage text and prints sets in sorted rather than hash
// order. It mirrors ReassignPartitionsCommand.
type ReassignPartitions struct {
	Env       env.Env
	Client    Client
	ZooKeeper func() (*zkclient.Client, error) // opens a session, which the tool closes
	Print     func(line string)

	options reassignOptions
	manager *Manager // set only in --zookeeper mode
}

// terseError is printed without the "Error: " prefix. It mirrors TerseReassignmentFailureException.
type terseError string

func (t terseError) Error() string { return string(t) }

// Run executes the tool and reports whether it succeeded. Options that name a file in Kafka take
// the file's contents instead. It mirrors ReassignPartitionsCommand.main.
func (t *ReassignPartitions) Run(args []string) bool {
	err := t.run(args)
	var failure *APIError
	switch {
	case err == nil:
		return true
	case errors.As(err, new(terseError)), errors.As(err, new(usageError)):
		t.printf("%s", err)
	case errors.As(err, &failure):
		t.printf("Error: %s", failure.Message)
	default:
		t.printf("Error: %s", err)
	}
	return false
}

func (t *ReassignPartitions) run(args []string) (err error) {
	if t.options, err = parseReassignOptions(args); err != nil {
		return err
	}
	if t.options.has("bootstrap-server") {
		if t.options.has("zookeeper") {
			t.printf("Warning: ignoring deprecated --zookeeper option because --bootstrap-server was " +
				"specified.  The --zookeeper option will be removed in a future version of Kafka.")
		}
		return t.runWithClient()
	}
	t.printf("Warning: --zookeeper is deprecated, and will be removed in a future version of Kafka.")
	zk, err := t.ZooKeeper()
	if err != nil {
		return err
	}
	defer zk.Close()
	t.manager = New(Config{}, t.Env, zk, nil)
	return t.runWithZooKeeper()
}

// printf formats a message and passes each of its lines to t.Print.
func (t *ReassignPartitions) printf(format string, args ...any) {
	for _, line := range strings.Split(fmt.Sprintf(format, args...), "\n") {
		t.Print(line)
	}
}

// plural returns the noun suffix for a count of n.
func plural(n int) string {
	if n == 1 {
		return ""
	}
	return "s"
}

func join[T fmt.Stringer](list []T) string {
	return strings.Join(toStrings(list), ",")
}

// formatErrors returns one line per rejected partition.
func formatErrors(rejected map[kafka.TopicPartition]string) string {
	var lines []string
	for _, tp := range slices.SortedFunc(maps.Keys(rejected), kafka.ComparePartitions) {
		lines = append(lines, tp.String()+": "+rejected[tp])
	}
	return strings.Join(lines, "\n")
}

// These messages are copied from Kafka.
const (
	errReassignmentExists = terseError("Cannot execute because there is an existing partition assignment.  Use " +
		"--additional to override this and create a " +
		"new partition assignment in addition to the existing one. The --additional flag can also " +
		"be used to change the throttle by " +
		"resubmitting the current reassignment.")
	runVerifyWarning = "Warning: You must run --verify periodically, until the reassignment completes, " +
		"to ensure the throttle is removed."
	needsBootstrapMessage = "bootstrap-server needs to be provided when replica reassignments are present."
	missingRackMessage    = "Not all brokers have rack information. Add --disable-rack-aware in command " +
		"line to make replica assignment without rack information."
)
