package api

// These tests take over a lesson, as "Try it yourself" does.

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/lessons/load"
)

// takeover is a lesson's run in the hands of the reader.
type takeover struct {
	*API
	t  *testing.T
	at int // the event after which the reader acts
}

func recordInputs(t *testing.T, inputs scenario.Inputs) *trace.Trace {
	run, err := scenario.Start(inputs, lesson.RecordingOptions())
	require.NoError(t, err)
	defer run.Close()
	require.NoError(t, run.Finish())
	return run.Trace()
}

func takeOver(t *testing.T, lessonID, stepID string) *takeover {
	l, err := load.BuiltInLesson(lessonID)
	require.NoError(t, err)
	isWanted := func(s lesson.Step) bool { return s.ID == stepID }
	run := l.Runs[l.Steps()[slices.IndexFunc(l.Steps(), isWanted)].RunIndex]
	steps, err := l.Resolve(run, recordInputs(t, l.Inputs(run)))
	require.NoError(t, err)
	r := &takeover{API: New(), t: t, at: steps[slices.IndexFunc(run.Steps, isWanted)].To}
	t.Cleanup(r.Close)
	_, err = r.loadInputs(l.Experiment(run), true)
	require.NoError(t, err)
	return r
}

// play runs a script until the cluster is idle, and returns all that the page then says.
func (r *takeover) play(script string) string {
	base := r.at
	for line := range strings.Lines(script + "\nuntil idle") {
		_, err := r.act(actRequest{Base: base, Command: strings.TrimSpace(line)})
		require.NoError(r.t, err)
		base = r.current.EventCount() - 1
	}
	var steps []narratedStep
	unmarshal(r.t, r.Call("narrate", encode(narrateRequest{r.at, english})), &steps)
	return encode(steps[1:]) // the lesson's picture takes the place of the starting point
}

func TestReaderInheritsOnlyTheHoldsOfTheStory(t *testing.T) {
	const staging = "simulator|A fault|blocked|No broker"
	for _, c := range []struct{ lesson, step, script, says, omits string }{
		{"01-znodes", "ephemeral", "client get A /", "ZooKeeper session", staging},
		{"03-election", "lost-response", "until idle", "Broker 0 is now the controller", staging},
		{"04-epochs", "replaced", "broker crash 1", "Broker 2 is now the controller", "broker 2's controller thread"},
		{"05-failover", "completed", "broker start 0", "Broker 0 is now running", staging},
		{"10-bounce", "stopped", "broker start 2", "held back broker 0's controller thread", "A fault"},
		{"10-bounce", "busy", "broker crash 0", "Broker 1 is now the controller", "is holding back"},
		{"11-leader-election", "alone", "broker stop 1", "held back fetch requests from broker 2", "A fault"},
		{"14-reassignment", "empty-broker", "broker stop 1", "Broker 2 now leads", staging},
		{"14-reassignment", "follower", "until idle", "The reassignment of orders-0 has ended", staging},
		{"14-reassignment", "in-sync", "until idle", "The reassignment of orders-0 has ended", staging},
	} {
		t.Run(c.lesson+"/"+c.step, func(t *testing.T) {
			told := takeOver(t, c.lesson, c.step).play(c.script)
			assert.Contains(t, told, c.says)
			assert.NotRegexp(t, c.omits, told)
		})
	}
}

func TestMenuOffersNoReleaseOfStaging(t *testing.T) {
	r := takeOver(t, "14-reassignment", "empty-broker")
	assert.NotContains(t, r.Call("actions", encode(actionsRequest{At: r.at})), `"release`)
}

func TestDelayingTheWinnerChangesTheRace(t *testing.T) {
	r := takeOver(t, "03-election", "winner")
	create := slices.IndexFunc(r.current.Trace().Events, func(e *trace.Event) bool {
		return events.Is[events.ZkMulti](e.Data)
	})
	menu := r.current.MessageMenu(create, "request")
	r.at = menu.Base
	assert.Regexp(t, "Broker [12] is now the controller", r.play(menu.Operations[0].Script))

	exported, err := scenario.ReadFile("exported", r.current.Inputs().File())
	require.NoError(t, err)
	assert.Equal(t, r.current.Hash(), recordInputs(t, exported).Hash())
}

func TestRejectedCommandLeavesTheStagingInTheRun(t *testing.T) {
	r := takeOver(t, "05-failover", "completed")
	before := r.current.Inputs()
	_, err := r.act(actRequest{Base: r.current.EventCount() - 1, Command: "broker start 1"})
	require.Error(t, err)
	assert.Equal(t, before, r.current.Inputs())
}

// TestExperimentHasTheLessonsEvents lets the page open a run at the index of a step, and keep that step's picture.
func TestExperimentHasTheLessonsEvents(t *testing.T) {
	for _, id := range load.LessonIDs() {
		l, err := load.BuiltInLesson(id)
		require.NoError(t, err)
		for _, run := range l.Runs {
			if inputs := l.Experiment(run); strings.Contains(inputs.Setup+inputs.Script, "stage ") {
				want, got := recordInputs(t, l.Inputs(run)).Events, recordInputs(t, inputs).Events
				require.Len(t, got, len(want), "%s/%s", id, run.ID)
				for i, event := range got {
					if !events.Is[events.StagingChanged](event.Data) {
						require.Equal(t, want[i].Data, event.Data, "%s/%s, event %d", id, run.ID, i)
					}
				}
			}
		}
	}
}
