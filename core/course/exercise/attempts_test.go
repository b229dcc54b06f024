package exercise_test

import (
	"cmp"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/scenario"
)

// These tests check which attempts count, and what changes to an exercise do to existing work.

func gradeAttempts(t *testing.T, e *exercise.Exercise, student string, limit int,
	attempts ...exercise.PartWork) *exercise.Report {
	variant := e.Variant("", student)
	work := variant.EmptyWork()
	work.Parts[e.Parts[0].ID] = attempts
	report, err := variant.Grade(work, limit)
	require.NoError(t, err)
	return report
}

func solveDraw(t *testing.T, e *exercise.Exercise, student string, draw int) exercise.PartWork {
	work, err := e.Variant("", student).SolveDraw(e.Parts[0].ID, draw)
	require.NoError(t, err)
	return work
}

func TestBestAttemptWithinTheLimitCounts(t *testing.T) {
	e := sample(t, "failover")
	blank, one, perfect := solveDraw(t, e, "Ada", 0), solveDraw(t, e, "Ada", 1), solveDraw(t, e, "Ada", 2)
	blank.Answers, blank.Checked = nil, true
	one.Answers = map[string]string{"leader orders-0": one.Answers["leader orders-0"]}

	report := gradeAttempts(t, e, "Ada", 3, blank, perfect, one)
	assert.Equal(t, []int{7, 0}, []int{report.Points, report.FirstAttempts[0].Points})
	report = gradeAttempts(t, e, "Ada", 2, blank, one, perfect)
	assert.Equal(t, 1, report.Points, "checking without answering uses an attempt too")
	assert.Equal(t, exercise.History{Used: 3, Scores: []int{0, 1}}, report.Parts[0].History)
}

func TestProgrammingPartHasNothingToDraw(t *testing.T) {
	part := exercise.Part{ID: "once-a-question", Kind: exercise.Program}
	part.Goals = []exercise.Goal{{ID: "built-in"}}
	e := &exercise.Exercise{ID: "rule", Parts: []exercise.Part{part}}
	draw, err := e.Variant("", "Ada").NextDraw("once-a-question", []int{0, 2})
	require.NoError(t, err)
	assert.Zero(t, draw)
}

func TestBestSolutionCounts(t *testing.T) {
	e := sample(t, "restore")
	solved := []string{"broker start 2", "elect preferred orders-0"}
	longer, spoiled := append(slices.Clone(solved), "clock 1s"), append(slices.Clone(solved), "broker stop 2")
	for name, c := range map[string]struct {
		latest, kept, want []string
		points             int
	}{
		"spoiled":        {spoiled, solved, solved, 3},
		"reset":          {nil, solved, solved, 3},
		"improved":       {solved, solved[:1], solved, 3},
		"fewer commands": {longer, solved, solved, 3},
		"no points":      {solved[:1], spoiled, nil, 0},
	} {
		work := exercise.PartWork{Hash: e.Hash(e.Parts[0]), Commands: c.latest}
		work.Kept = []exercise.Solution{{Commands: c.kept}}
		work.Shown, work.Engine = &exercise.ShownScore{Solution: 3, Max: 3}, scenario.Version
		assert.Equal(t, c.points, gradeAttempts(t, e, "Ada", 1, work).Points, name)
		screen, err := e.Variant("", "Ada").Present("restore", work, "en", english(t))
		require.NoError(t, err)
		assert.Equal(t, c.points, screen.BestPoints, name)
		assert.Equal(t, c.want, cmp.Or(screen.Best, &exercise.Solution{}).Commands, name)
	}
}

func TestAttemptsAreGradedOnTheirOwnVersion(t *testing.T) {
	old := sample(t, "failover")
	perfect, one := solveDraw(t, old, "Ada", 0), solveDraw(t, old, "Ada", 1)
	one.Answers = map[string]string{leaderMove: one.Answers[leaderMove]}
	edited := func(moves int, withdrawn ...string) *exercise.Exercise {
		e := sample(t, "failover")
		slices.Reverse(e.Variables[0].Values)
		e.Parts[0].Moves, e.Withdrawn = e.Parts[0].Moves[:moves], withdrawn
		return e
	}
	for name, c := range map[string]struct {
		current  *exercise.Exercise
		attempts []exercise.PartWork
		scores   []int
	}{
		"other values":             {edited(7), []exercise.PartWork{one, perfect}, []int{1, 7}},
		"fewer points, rounded up": {edited(3), []exercise.PartWork{one, perfect}, []int{1, 3}},
		"withdrawn since":          {edited(7, "failover/"+leaderMove), []exercise.PartWork{one, perfect}, []int{0, 6}},
		"a limit for each version": {edited(7),
			[]exercise.PartWork{one, one, perfect, solveDraw(t, edited(7), "Ada", 2)}, []int{1, 1, 7}},
	} {
		variant := c.current.Variant("", "Ada")
		work := variant.EmptyWork()
		work.Parts["failover"] = c.attempts
		report, err := variant.Grade(work, 2, edited(5), old)
		require.NoError(t, err)
		assert.Equal(t, c.scores, report.Parts[0].History.Scores, name)
		assert.Equal(t, slices.Max(c.scores), report.Points, name)
		assert.Empty(t, report.Parts[0].History.Ungraded, name)
	}

	// Without the old version, its work is not replayed, and matters unless the new work is perfect.
	e := edited(7)
	history := gradeAttempts(t, e, "Ada", 2, perfect).Parts[0].History
	assert.Equal(t, exercise.History{Used: 1, Ungraded: []exercise.PartWork{perfect}}, history)
	assert.Empty(t, gradeAttempts(t, e, "Ada", 2, perfect, solveDraw(t, e, "Ada", 1)).Parts[0].History.Ungraded)
}

func TestRevealedAnswersDoNotSolveTheNextAttempt(t *testing.T) {
	for _, part := range []string{"forecast", "page"} {
		e := sample(t, part)
		for n := range 12 {
			student := strconv.Itoa(n)
			draw, err := e.Variant("", student).NextDraw(part, []int{0})
			require.NoError(t, err)
			copied := solveDraw(t, e, student, 0)
			copied.Draw, copied.Commands = draw, nil
			// The order of events in "forecast" is the same in every variant.
			assert.False(t, gradeAttempts(t, e, student, 1, copied).Parts[0].Results[0].Met, "%s %d", part, n)
		}
	}
}

func TestHashCoversWhatAffectsGrading(t *testing.T) {
	hashes := func(old, replacement string) map[string]string {
		e, err := loadEdited(t, old, replacement)
		require.NoError(t, err)
		byPart := map[string]string{}
		for _, part := range e.Parts {
			byPart[part.ID] = e.Hash(part)
		}
		return byPart
	}
	before := hashes("", "")
	assert.Equal(t, "159359dac59970c4", before["bounce"], "a new release must not make everyone's work outdated")
	const kill = "      broker kill {victim}\n"
	for _, c := range []struct {
		old, replacement string
		changed          []string
	}{
		{"Restart broker", "Please restart broker", nil},
		{"par: 4", "par: 5", nil},
		{"partitions: [orders]", "partitions: []", nil},
		{"solution: broker start {a}", "solution: broker start {b}", nil},
		{"- broker start {a}", "- broker start {b}", nil},
		{kill, "      # Kill {victim}.\n\n      broker kill {victim} # as in lesson #8\n", nil},
		{"topic delete orders", "topic delete orders # in a case", nil},
		{kill, "      broker stop {victim}\n", []string{"forecast"}},
		{"points: 2", "points: 3", []string{"restore"}},
		{"[hold 0, release 0,", "[hold, release,", []string{"bounce"}},
		{"choice: [{id: deletion}, {id: imbalance}]", "choice: [{id: imbalance}, {id: deletion}]", []string{"page"}},
		{"not zk[/brokers/topics/orders]", "zk[/brokers/topics/orders]", []string{"page"}},
		{"[1, 2, 3]", "[3, 2, 1]", []string{"bounce", "restore", "forecast", "review", "failover", "page"}},
	} {
		var changed []string
		for id, hash := range hashes(c.old, c.replacement) {
			if hash != before[id] {
				changed = append(changed, id)
			}
		}
		assert.ElementsMatch(t, c.changed, changed, c.replacement)
	}
	data := func(text string) string { return hashes(kill, "      zk create /a '"+text+"'\n")["forecast"] }
	assert.NotEqual(t, data("x # 1"), data("x # 2"), "this is data, not a comment")
}

func TestWithdraw(t *testing.T) {
	for _, c := range []struct {
		part, path  string
		work        exercise.PartWork
		points, max int
	}{
		{"failover", "failover/replica orders-0 {a}",
			exercise.PartWork{Answers: map[string]string{"replica orders-0 {a}": "OfflineReplica"}}, 0, 6},
		{"forecast", "forecast/sequence", exercise.PartWork{Answers: map[string]string{"isr": "1,3"}}, 1, 1},
		// The constraint no longer waits for the withdrawn goal.
		{"restore", "restore/preferred", exercise.PartWork{Commands: []string{"broker start 2"}}, 1, 1},
		{"restore", "restore/preferred", exercise.PartWork{}, 0, 1}, // but it is no gift for doing nothing
		{"page", "page/fixed", exercise.PartWork{Answers: map[string]string{"cause": "imbalance"}}, 1, 1},
		{"page", "", exercise.PartWork{Answers: map[string]string{"cause": "imbalance"}}, 0, 0},
	} {
		original := sample(t, c.part)
		points := original.Points()
		c.work.Hash = original.Hash(original.Parts[0])
		e, err := original.Withdraw(c.path)
		require.NoError(t, err)
		report := gradeAttempts(t, e, "Ada", 1, c.work)
		assert.Equal(t, []int{c.points, c.max, c.max}, []int{report.Points, report.MaxPoints, e.Points()}, c.path)
		assert.Empty(t, report.Parts[0].History.Ungraded)
		assert.Equal(t, points, original.Points())
		assert.NoError(t, e.Verify(1))
	}
	_, err := sample(t, "page").Withdraw("page/caus")
	assert.ErrorContains(t, err, `want one of ["cause" "fixed"]`)
}

func TestWithdrawingFromOneCaseKeepsTheMaximum(t *testing.T) {
	e := sample(t, "page")
	e.Parts[0].Cases[1].Goals[0].ID = "balanced"
	e, err := e.Withdraw("page/balanced")
	require.NoError(t, err)
	for student, want := range map[string]int{"Ada": 1, "Edsger": 0} { // only Ada has that case
		report := gradeAttempts(t, e, student, 1)
		assert.Equal(t, []int{want, 2}, []int{report.Points, report.MaxPoints}, student)
	}
}
