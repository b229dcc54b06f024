package main

// These tests check that the Code view's data matches the Go code.

import (
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/site/build/codejson"
	"controllerscope/site/render"
)

const exampleSource = `package controller

// elect compares a < b. It mirrors KafkaController.elect and
// KafkaController.maybeResign, which ZooKeeper triggers.
func (c *Controller) elect(id int) error {
	if id != -1 {
		c.trace.controllerExists(
			"<b>")
		return nil
	}
	return c.become()
}

func unrelated() {}
`

func describeExample(t *testing.T, decisions string) (codejson.Code, error) {
	s, err := readSources(fstest.MapFS{"core/kafka/controller/a.go": {Data: []byte(exampleSource)}})
	require.NoError(t, err)
	return s.describe([]byte(decisions))
}

func TestDecisionMarksWholeStatements(t *testing.T) {
	code, err := describeExample(t,
		`[{event: ControllerElected, code: [{in: controller.Controller.elect, mark: [if]}]}]`)
	require.NoError(t, err)
	require.Equal(t, []codejson.Listing{{Function: "controller.Controller.elect", Marked: []int{6, 7, 8, 9, 10}}},
		code.Decisions[0].Listings)

	require.Len(t, code.Functions, 1)
	f := code.Functions["controller.Controller.elect"]
	require.Equal(t, 3, f.Line)
	require.Equal(t, []int{7, 8}, f.Tracing)
	require.Equal(t, []codejson.KafkaLink{kafkaLink("KafkaController.elect"), kafkaLink("KafkaController.maybeResign")},
		f.Mirrors)
	require.Equal(t, "\t\t\t<span class=literal>&#34;&lt;b&gt;&#34;</span>)", f.HTML[8-f.Line])
	require.Equal(t, "\t<span class=keyword>return</span> c.<span class=function>become</span>()", f.HTML[11-f.Line])
}

func TestOutdatedDecisionFailsTheBuild(t *testing.T) {
	for entry, want := range map[string]string{
		`event: Elected`: "Elected: no such event",
		`event: LeaderChosen, when: {rule: Offline}`:                          "no argument rule can be Offline",
		`event: LeaderChosen, when: {strategy: Offline}`:                      "no argument strategy can be Offline",
		`event: LeaderChosen, code: [{in: controller.elect}]`:                 "no function controller.elect",
		`event: LeaderChosen, code: [{in: controller.unrelated, mark: [if]}]`: `starts with "if"`,
	} {
		_, err := describeExample(t, "[{"+entry+"}]")
		require.ErrorContains(t, err, want)
	}
}

// describeSwitches describes a function whose body, from line 5, may use two fixes and a guard.
func describeSwitches(t *testing.T, body string) (codejson.Code, error) {
	s, err := readSources(fstest.MapFS{
		"core/kafka/env/env.go": {Data: []byte(`package env; const FixA, FixB, GuardC = "a", "b", "c"`)},
		"core/kafka/controller/fixes.go": {Data: []byte(`package controller
			func (c *C) fixA() bool { return c.env.Fix(env.FixA) }
			func (c *C) fixBoth() bool { return c.env.Fix(env.FixB) || c.fixA() }`)},
		"core/kafka/controller/a.go": {Data: []byte(`package controller

			// It mirrors KafkaController.elect.
			func (c *C) elect() {
				` + body + "}")},
	})
	require.NoError(t, err)
	return s.describe([]byte("[]"))
}

func TestSwitchesAreFoundInTheSource(t *testing.T) {
	code, err := describeSwitches(t, `c.fixA()
		if err := c.fixBoth(); err != nil {
			return
		}
		for c.fixture() {
			if !c.env.Guard(env.GuardC) {
				break
			}
		}`)
	require.NoError(t, err)
	require.Equal(t, []codejson.Switch{
		{First: 5, Last: 5, Fixes: []string{"a"}, Function: "controller.C.fixA"},
		{First: 6, Last: 8, Fixes: []string{"b", "a"}, Function: "controller.C.fixBoth"},
		{First: 10, Last: 12, Guard: "c"},
	}, code.Functions["controller.C.elect"].Switches)
	require.False(t, code.Functions["controller.C.elect"].IsFix)
	require.True(t, code.Functions["controller.C.fixA"].IsFix)
}

func TestSwitchAmongKafkasCodeFailsTheBuild(t *testing.T) {
	for _, body := range []string{
		"if c.env.Fix(env.FixA) {}",
		"if c.fixA() && stale {}",
		"stale := c.fixA()",
		"c.fixElsewhere()",
		"if stale && c.env.Guard(env.GuardC) {}",
	} {
		_, err := describeSwitches(t, body)
		require.ErrorContains(t, err, "core/kafka/controller/a.go:5: read a fix's switch in fixes.go", body)
	}
}

func TestEverySwitchHasAStatement(t *testing.T) {
	s, err := readSources(os.DirFS("../.."))
	require.NoError(t, err)
	var names []string
	for _, f := range s.functions {
		switches, err := s.switchesIn(f)
		require.NoError(t, err)
		for _, found := range switches {
			names = append(names, found.Fixes...)
			if found.Guard != "" {
				names = append(names, found.Guard)
			}
		}
	}
	slices.Sort(names)
	require.ElementsMatch(t, slices.Concat(env.Fixes(), env.Guards()), slices.Compact(names))
}

func TestListingsMatchTheRepository(t *testing.T) {
	s, err := readSources(os.DirFS("../.."))
	require.NoError(t, err)
	decisions, err := os.ReadFile(filepath.Join("../..", decisionsFile))
	require.NoError(t, err)
	code, err := s.describe(decisions)
	require.NoError(t, err)

	tags := regexp.MustCompile(`<[^>]*>`)
	for name, f := range code.Functions {
		file, err := os.ReadFile(filepath.Join("../..", f.File))
		require.NoError(t, err)
		want := strings.Split(string(file), "\n")[f.Line-1:][:len(f.HTML)]
		shown := html.UnescapeString(tags.ReplaceAllString(strings.Join(f.HTML, "\n"), ""))
		require.Equal(t, strings.Join(want, "\n"), shown, name)
	}
	for i, decision := range code.Decisions {
		first := decision.Listings[0]
		isLogic := func(line int) bool { return !slices.Contains(code.Functions[first.Function].Tracing, line) }
		require.True(t, slices.ContainsFunc(first.Marked, isLogic), "%s marks no deciding line", decision.Event)
		require.NotEmpty(t, code.Events[decision.Event].URL, "%s has no Kafka method", decision.Event)
		for _, earlier := range code.Decisions[:i] {
			require.False(t, earlier.Event == decision.Event && earlier.When == nil,
				"an earlier entry matches every %s", decision.Event)
		}
	}
}

func TestNameIndexCoversGoCode(t *testing.T) {
	assets := &render.Assets{Files: render.Files{}}
	require.NoError(t, addCode(assets, os.DirFS("../..")))
	for kafkaName, goName := range map[string]string{
		"KafkaController.onBrokerUpdate":            "controller.Controller.processBrokerModification",
		"KafkaController.maybeResumeReassignments":  "controller.Controller.maybeResumeReassignments",
		"KafkaApis.handleControlledShutdownRequest": "controller.Controller.ControlledShutdown",
		"BrokerConfigHandler.processConfigChanges":  "server.Server.brokerConfigChanged",
		"IpConfigHandler.processConfigChanges":      "server.ipConfigChanged",
		"ClientIdConfigHandler":                     "dynconfig.Manager.Apply",
		"UserConfigHandler":                         "dynconfig.Manager.Apply",
		"ZkPartitionStateMachine":                   "controller.partitionStateMachine",

		"DynamicConfigManager.ConfigChangedNotificationHandler": "dynconfig.decodeNotification",
	} {
		require.Contains(t, assets.GoFunctions[kafkaName], goName)
	}
}
