package tools

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestChangeOf(t *testing.T) {
	for line, want := range map[string]Change{
		"kafka-topics --create --topic t --partitions 2":                     {CreateTopic, "t"},
		"kafka-topics --delete --topic=t":                                    {DeleteTopic, "t"},
		"kafka-topics --alter --topic t --partitions 3":                      {AddPartitions, "t"},
		"kafka-topics --alter --topic t --config retention.ms=1":             {AlterConfig, "topics/t"},
		"kafka-topics --describe --topic t":                                  {},
		"kafka-topics --create --no-such-option":                             {},
		"kafka-configs --alter --entity-type brokers --entity-default":       {AlterConfig, "brokers/<default>"},
		"kafka-configs --alter --client c --add-config a=1":                  {AlterConfig, "clients/c"},
		"kafka-reassign-partitions --execute --reassignment-json-file f":     {Action: Reassign},
		"kafka-reassign-partitions --cancel --reassignment-json-file f":      {Action: CancelReassignment},
		"kafka-reassign-partitions --verify":                                 {Action: RemoveThrottles},
		"kafka-reassign-partitions --verify --preserve-throttles":            {},
		"kafka-leader-election --election-type UNCLEAN --topic t":            {Action: ElectUnclean},
		"kafka-leader-election --election-type preferred":                    {Action: ElectPreferred},
		"zookeeper-shell localhost:2181 get /controller":                     {},
		"zookeeper-shell localhost:2181 <<< set -v 1 /a x; ls /; delete /b":  {EditZnodes, "set /a; delete /b"},
		"zookeeper-shell localhost:2181 <<< rmr /a; rmr /b; rmr /c; rmr /d;": {EditZnodes, "rmr /a; rmr /b; rmr /c; …"},
	} {
		tool, arguments, _ := strings.Cut(line, " ")
		assert.Equal(t, want, ChangeOf(tool, arguments), line)
	}
}
