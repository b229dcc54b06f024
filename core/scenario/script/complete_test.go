// This file tests the help text and tab completion that are derived from a Grammar.

package script_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
)

func TestHelp(t *testing.T) {
	help := scenario.Help()
	for _, v := range scenario.Commands() {
		assert.NotEmpty(t, v.Help)
		assert.Contains(t, help, v.Usage()+"\n    "+v.Help+"\n")
	}
	assert.Contains(t, help, "alterisr TO FROM T-P LEADER-EPOCH ZK-VERSION [isr] [Ei.n]\n")
	assert.Contains(t, help, "reassign T-P [ids] ...\n")
}

func TestComplete(t *testing.T) {
	values := func(k script.Kind) []string {
		return map[script.Kind][]string{script.Broker: {"1", "2"}, script.Partition: {"orders-0", "t-0"}}[k]
	}
	for in, want := range map[string][]string{
		"bro":                          {"broker"},
		"broker s":                     {"set-listener", "start", "stop"},
		"broker start ":                {"1", "2"},
		"broker start 1 ":              nil,
		"re":                           {"reassign", "release", "request"},
		"reassign ":                    {"cancel", "orders-0", "t-0"},
		"reassign cancel o":            {"orders-0"},
		"reassign t-0 [1] ":            {"orders-0", "t-0"},
		"elect preferred ":             {"*", "orders-0", "t-0"},
		"topic create t 2x3 ":          {"config"},
		"topic create t 2x3 con":       {"config"},
		"guard.broker-epoch ":          {"off", "on"},
		"until id":                     {"idle"},
		"until context[0].epoch = 1 a": {"and"},
		"expect not zk":                {"zk", "zkServer"},
		"config n":                     {"notify"},
		"client p":                     {"pause"},
		"client res":                   {"resume"},
		"expect wr":                    {"writes"},
		"until event.name = BrokersC":  {"BrokersChanged"},
		"config set t":                 {"topics/"},
		"broker oops ":                 nil,
		"broker start x ":              nil,
		"# bro":                        nil,
	} {
		assert.Equal(t, want, scenario.Commands().Complete(in, values), in)
	}
	firstWords := map[string]bool{}
	for _, command := range scenario.Commands() {
		firstWords[strings.Fields(command.Name)[0]] = true
	}
	assert.Len(t, scenario.Commands().Complete("", nil), len(firstWords))
	assert.Contains(t, scenario.Commands().Complete("until zx", nil), "zxid")
}
