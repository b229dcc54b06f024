package isolate

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/program"
)

func TestMain(m *testing.M) {
	if !slices.Contains(os.Args, Command) {
		m.Run()
	} else if err := Serve(os.Stdin, os.Stdout); err != nil {
		panic(err)
	}
}

func suite(body string) exercise.Suite {
	return exercise.Suite{
		Function: "choose_leader",
		Code:     "def choose_leader(replicas, isr, live):\n " + body,
	}
}

func TestSameOutcomeAsInProcess(t *testing.T) {
	for _, body := range []string{"return live[0] if live else None", "print(isr)", "return 7"} {
		want, err := suite(body).Run()
		require.NoError(t, err)
		got, err := Test(suite(body))
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
}

func TestMemoryBombs(t *testing.T) {
	for _, body := range []string{
		"return [0] * ((1 << 30) - 1)", // 16 GB at once
		"s = 'x'\n while True:\n  s += s",
		"return ['x' * (1 << 20) for i in range(5000)]",
		"return list(range(1 << 30))",
	} {
		outcome, err := Test(suite(body))
		require.NoError(t, err)
		require.Equal(t, &program.Error{Kind: exercise.OutOfMemory}, outcome.Error, body)
	}
}

// A built-in function counts as one step, however long it takes.
func TestTimeLimits(t *testing.T) {
	const short = 200 * time.Millisecond
	for _, limits := range [][2]time.Duration{{short, time.Hour}, {time.Hour, short}} {
		outcome, err := test(suite("while all(range(1, 1 << 30)): pass"), limits[0], limits[1])
		require.NoError(t, err)
		require.Equal(t, &program.Error{Kind: exercise.OutOfTime}, outcome.Error)
	}
}

func TestProgressPostponesTheStallLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var stalled atomic.Bool
		output := &watchedOutput{stall: time.AfterFunc(time.Minute, func() { stalled.Store(true) }), limit: time.Minute}
		for range 5 {
			time.Sleep(59 * time.Second)
			fmt.Fprintln(output)
		}
		require.False(t, stalled.Load())
		time.Sleep(61 * time.Second)
		require.True(t, stalled.Load())
	})
}

func TestChildReportsProgress(t *testing.T) {
	child := exec.Command(os.Args[0], Command)
	stdin, err := child.StdinPipe()
	require.NoError(t, err)
	require.NoError(t, json.NewEncoder(stdin).Encode(exercise.Suite{Stage: 1, Code: "def on_session(me): pass"}))
	output, err := child.Output()
	require.NoError(t, err)
	require.Regexp(t, `^\n+\{`, string(output))
}

func TestBugInExerciseIsNotTheStudents(t *testing.T) {
	broken := suite("return 0")
	broken.Function = "choose_follower"
	_, err := Test(broken)
	require.ErrorContains(t, err, "unknown function")
}
