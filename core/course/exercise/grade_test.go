package exercise_test

import (
	"cmp"
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/scenario"
)

// These tests check the scores and feedback for commands, answers and moves.

func TestCommands(t *testing.T) {
	const (
		fix    = "broker start 2;elect preferred orders-0;"
		topics = "bin/kafka-topics.sh --bootstrap-server localhost:9092 "
	)
	for name, c := range map[string]struct {
		part, commands  string
		points, counted int
		problem         string
	}{
		"solution":            {"restore", fix, 3, 2, ""},
		"only the constraint": {"restore", "until idle", 0, 0, ""},
		"violated constraint": {"restore", "broker kill 1;broker kill 3;broker start 3;" + fix, 2, 5, ""},
		"looking is free":     {"bounce", topics + "--describe;zk get /controller;clock 1s", 0, 0, ""},
		"looking in a shell":  {"bounce", "ls /;zk stat /;zkCli.sh get -s /controller", 0, 0, ""},
		"change in a shell":   {"bounce", "zookeeper-shell zk delete /controller", 0, 0, exercise.Forbidden},
		"allowed in a shell":  {"restore", "create /a;" + fix, 3, 3, ""},
		"two changes as one":  {"restore", "zkCli <<EOF\ncreate /a\ncreate /b\nEOF", 0, 0, exercise.Forbidden},
		"recursive change":    {"restore", "deleteall /admin", 0, 0, exercise.Forbidden},
		"disguised change":    {"bounce", topics + "--del --topic orders --describe", 0, 0, exercise.Forbidden},
		"not an operator's":   {"restore", "hold 0;" + fix, 0, 0, exercise.Forbidden},
		"second line":         {"restore", "until idle\nzk expire 0", 0, 0, exercise.Forbidden},
		"longer than prefix":  {"bounce", "hold 01", 0, 0, exercise.Forbidden},
		"late syntax error":   {"restore", fix + "broker nonsense", 3, 2, exercise.Invalid},
		"unknown command":     {"restore", "stop 1", 0, 0, exercise.Unknown},
		"guess at a tool":     {"restore", "topic list", 0, 0, exercise.Unknown},
		"endless script":      {"restore", fix + strings.Repeat("run;", 1000), 0, 2, exercise.OverBudget},
		"huge topic":          {"restore", "topic create big 100000x3", 0, 0, exercise.OverBudget},
		"huge topic by tool":  {"restore", topics + "--create --topic t --partitions=99999", 0, 0, exercise.OverBudget},
		"huge assignment": {"restore", topics + "--create --topic t --replica-assignment 1" +
			strings.Repeat(",1", 50), 0, 0, exercise.OverBudget},
	} {
		t.Run(name, func(t *testing.T) {
			report, feedback := grade(t, c.part, exercise.PartWork{Commands: strings.Split(c.commands, ";")})
			assert.Equal(t, c.points, report.Points)
			assert.Equal(t, c.counted, report.Commands)
			assert.Equal(t, c.problem, cmp.Or(report.Problem, &exercise.Problem{}).Kind)
			assert.NotContains(t, feedback.Problem, "exercise.problem")
		})
	}
}

func TestEndlessWaitExhaustsTheBudget(t *testing.T) {
	e, err := loadEdited(t, "rebalance.enable=false", "rebalance.enable=true")
	require.NoError(t, err)
	work := exercise.PartWork{Commands: []string{"clock 5000h"}}
	screen, err := e.Variant("", "Ada").Present("restore", work, "en", english(t))
	require.NoError(t, err)
	assert.Contains(t, screen.Problem, "too much work")
}

func TestMovesFollowTheController(t *testing.T) {
	_, feedback := grade(t, "failover", exercise.PartWork{})
	var wanted []string
	for _, item := range feedback.Items {
		wanted = append(wanted, item.Want)
		assert.False(t, item.Met, "no answer is not the answer None")
	}
	assert.Equal(t, []string{
		"Online → Offline → Online", "Broker 3", "Broker 1, Broker 3", "1", "Online → Offline",
		"Broker 1, Broker 3", "None",
	}, wanted)
}

func TestAnswers(t *testing.T) {
	for _, c := range []struct {
		part, id, answer string
		points           int
	}{
		{"forecast", "isr", " [1， 3]", 1},
		{"forecast", "isr", "13", 0},
		{"forecast", "sequence", "znode,request", 1},
		{"forecast", "sequence", "request,znode", 0},
		{"review", "survivors", "one", 1},
		{"review", "survivors", "one,two", 0},
		{"failover", "isr orders-0", "3,1", 1},
		{"page", "cause", "imbalance", 1},
		{"page", "cause", "imbalance,deletion", 0},
	} {
		report, _ := grade(t, c.part, exercise.PartWork{Answers: map[string]string{c.id: c.answer}})
		assert.Equal(t, c.points, report.Points, "%+v", c)
	}
}

func TestFeedbackExplainsTheChosenOption(t *testing.T) {
	_, feedback := grade(t, "forecast", exercise.PartWork{Answers: map[string]string{"sequence": "election"}})
	item := feedback.Items[1]
	assert.Equal(t, "A new controller is elected", item.Got)
	assert.Equal(t, "Broker 0 is still running.\n\nThe controller learns of a failure from ZooKeeper.",
		item.Explanation)
}

func TestReplayLeadsToTheMoment(t *testing.T) {
	report, _ := grade(t, "failover", exercise.PartWork{Answers: map[string]string{"leader orders-0": "1"}})
	run, err := scenario.Start(report.Replay, scenario.Options{Record: true})
	require.NoError(t, err)
	require.NoError(t, errors.Join(run.Finish(), run.Close()))
	assert.Contains(t, run.Trace().Events[report.Results[1].Event].Entity, "/partitions/0/state")
}

func TestWorkBelongsToOneVariant(t *testing.T) {
	e := sample(t, "bounce")
	work := e.Variant("Fall", "Ada Lovelace").EmptyWork()
	_, err := e.Variant("fall ", " ada  LOVELACE").Grade(work, 1)
	assert.NoError(t, err)
	_, err = e.Variant("Spring", "Ada Lovelace").Grade(work, 1)
	assert.ErrorIs(t, err, exercise.ErrWrongVariant)
}

func TestConcurrentGrading(t *testing.T) {
	variant := sample(t, "page").Variant("", "Ada")
	work, err := variant.Solve()
	require.NoError(t, err)
	var graders sync.WaitGroup
	for range 4 {
		graders.Go(func() {
			if report, err := variant.Grade(work, 1); assert.NoError(t, err) {
				assert.Equal(t, 2, report.Points)
			}
		})
	}
	graders.Wait()
}
