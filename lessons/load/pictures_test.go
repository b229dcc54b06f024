// These tests check that a step's picture has what its text or its question is about.

package load

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/locale"
)

// stepScene returns the English scene of a step of a built-in lesson.
func stepScene(t *testing.T, name, id string) diagram.Scene {
	t.Helper()
	l, err := BuiltInLesson(name)
	require.NoError(t, err)
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	i := slices.IndexFunc(l.Steps(), func(step lesson.Step) bool { return step.ID == id })
	require.GreaterOrEqual(t, i, 0, "no step %s", id)
	run := l.Runs[l.Steps()[i].RunIndex]
	recorded := builtInTrace(t, l, run)
	steps, err := l.Resolve(run, recorded)
	require.NoError(t, err)
	step := steps[slices.IndexFunc(steps, func(step lesson.ResolvedStep) bool { return step.ID == id })]
	return diagram.NewBuilder(recorded, catalog).Scene(step.From, step.To, step.Show)
}

// The order is that in which each script releases the requests.
func TestRacingCreatesAreNumberedAsZooKeeperAppliesThem(t *testing.T) {
	for step, want := range map[string]map[string]int{
		"winner":        {"broker:0": 1, "broker:2": 2, "broker:1": 3},
		"broker-1-wins": {"broker:1": 1, "broker:0": 2, "broker:2": 3},
		"broker-2-wins": {"broker:2": 1, "broker:0": 2, "broker:1": 3},
	} {
		numbers := map[string]int{}
		for _, m := range stepScene(t, "03-election", step).Messages {
			if m.Kind == "request" {
				numbers[m.From] = m.Number
			}
		}
		assert.Equal(t, want, numbers, step)
	}
}

func TestNoRecordMovesBeforeTheQuestionAboutWrites(t *testing.T) {
	assert.Empty(t, stepScene(t, "03-election", "gap").Flows)
	assert.NotEmpty(t, stepScene(t, "03-election", "expiry").Flows)
}

func TestTheBrokerInQuestionHasARow(t *testing.T) {
	assert.Contains(t, stepScene(t, "03-election", "overlap").Description,
		"Broker 2: has seen controller epoch 1 (until 18.1 s); has seen controller epoch 2 (since 18.1 s).")
}

func TestTheBounceOpensOnBothCopiesOfTheEpoch(t *testing.T) {
	still := stepScene(t, "10-bounce", "healthy").Still()
	require.Nil(t, still.Time)
	assert.Equal(t, "broker epoch 63", still.ZooKeeper.Znodes[1].Value)
	assert.Contains(t, still.Nodes[0].Controller.Fields[0].Value, "broker 2:\u00a063")
	assert.NotNil(t, stepScene(t, "10-bounce", "busy").Start.Time)
}

func TestTheStalledBrokerFindsNoNotification(t *testing.T) {
	var arrows []string
	for _, a := range stepScene(t, "16-purge", "missed").Still().Time.Arrows {
		arrows = append(arrows, fmt.Sprint(a.Number, " ", a.Text))
	}
	assert.Equal(t, []string{"1 broker 2 deletes", "2 broker 1 finds none"}, arrows)
}

// Each is the last run of the first variant, in which the result differs most from the start.
func TestSlidersShowWhatIsGivenAndNoResult(t *testing.T) {
	for name, want := range map[string][]string{
		"03-election":   {"paused for 9 s"},
		"10-bounce":     {"busy: its events wait", "not running"},
		"16-purge":      {"#2 13 min old", "#3 5 min old", "#4 new"},
		"17-lost-write": {"cut off from the cluster for 28 s"},
	} {
		l, err := BuiltInLesson(name)
		require.NoError(t, err)
		i := slices.IndexFunc(l.Steps(), func(step lesson.Step) bool { return step.Slider != nil })
		runs := builtInSliderRuns(t, l, l.Steps()[i])
		view := runs[0][len(runs[0])-1].Setup.Still().Time
		var given []string
		for _, row := range view.Rows {
			for _, fact := range row.Facts {
				assert.Empty(t, fact.Style, "%s: %s", name, fact.ID)
			}
			for _, lane := range row.Lanes {
				for _, bar := range lane.Bars {
					if bar.ToMS > view.ZeroMS+500 && lane.Kind != diagram.WindowLane {
						given = append(given, bar.Texts[0])
					}
				}
				for _, mark := range lane.Marks {
					if lane.Kind == diagram.CardsLane {
						given = append(given, mark.Title+" "+mark.Texts[0])
					}
				}
			}
		}
		assert.Equal(t, want, given, name)
		assert.Empty(t, view.Arrows, name)
	}
}
