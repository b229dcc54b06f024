// Package isolate runs students' code in child processes, so that code that exhausts memory or time
// costs only its own points. Starlark has no access to files or the network, so a process needs no
// further sandbox.
package isolate

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strings"
	"time"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/program"
)

// Command is the argument with which the running binary must call [Serve].
const Command = "run-code"

// The tests of a correct function take about 30 MB and a fraction of a second. A search that reaches the
// limits of package modelcheck takes about 450 MB and 15 seconds.
const (
	// TimeLimit is generous, because a busy machine must not cost points.
	TimeLimit   = 60 * time.Second
	memoryLimit = 768 << 20 // bytes
)

// response is what a child prints. Failure is a bug in the exercise.
type response struct {
	Outcome exercise.Outcome
	Failure string
}

// Tester returns a tester that starts the running binary for each suite, and kills it after timeLimit.
func Tester(timeLimit time.Duration) exercise.Tester {
	return func(suite exercise.Suite) (exercise.Outcome, error) {
		binary, err := os.Executable()
		if err != nil {
			return exercise.Outcome{}, err
		}
		request, _ := json.Marshal(suite) // plain data cannot fail
		ctx, cancel := context.WithTimeout(context.Background(), timeLimit)
		defer cancel()
		child := exec.CommandContext(ctx, binary, Command)
		child.Args[0], child.Stdin = "controllerscope", bytes.NewReader(request)
		output, err := child.Output()
		if exit, crashed := errors.AsType[*exec.ExitError](err); crashed {
			return exercise.Outcome{Error: explainExit(exit, ctx.Err() != nil)}, nil
		}
		var result response
		if err == nil {
			err = json.Unmarshal(output, &result)
		}
		if err == nil && result.Failure != "" {
			err = errors.New(result.Failure)
		}
		return result.Outcome, err
	}
}

// exitOutOfMemory is the exit code of a child that has exceeded memoryLimit.
const exitOutOfMemory = 42

func explainExit(exit *exec.ExitError, timedOut bool) *program.Error {
	message := string(exit.Stderr)
	switch {
	case timedOut:
		return &program.Error{Kind: exercise.OutOfTime}
	case exit.ExitCode() == exitOutOfMemory,
		strings.Contains(message, "out of memory"), strings.Contains(message, "stack overflow"): // from the runtime
		return &program.Error{Kind: exercise.OutOfMemory}
	}
	message, _, _ = strings.Cut(message, "\n")
	return &program.Error{Kind: exercise.Crashed, Detail: strings.TrimSpace(exit.String() + " " + message)}
}

// Serve reads a suite, runs it and writes the outcome. It exits the process if that exceeds a limit.
func Serve(in io.Reader, out io.Writer) error {
	var suite exercise.Suite
	if err := json.NewDecoder(in).Decode(&suite); err != nil {
		return fmt.Errorf("read suite: %w", err)
	}
	debug.SetMaxStack(memoryLimit / 8)
	debug.SetMemoryLimit(memoryLimit / 2) // so that garbage does not count
	debug.SetGCPercent(400)               // the heap is small and short-lived
	// During a huge allocation, the garbage collector's workers spin and anything that allocates has to
	// wait for them. So the watchdog needs spare threads, and its first read, which allocates, comes now.
	runtime.GOMAXPROCS(8)
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(heap)
	go watch(heap)
	var result response
	var err error
	if result.Outcome, err = suite.Run(); err != nil {
		result.Failure = err.Error()
	}
	return json.NewEncoder(out).Encode(result)
}

// watch enforces the memory limit. Polling works on every platform, and the heap counts an allocation
// before its pages are touched. It also ends a process whose parent has died.
func watch(heap []metrics.Sample) {
	for start := time.Now(); time.Since(start) < 2*TimeLimit; time.Sleep(5 * time.Millisecond) {
		if metrics.Read(heap); heap[0].Value.Uint64() > memoryLimit {
			os.Exit(exitOutOfMemory)
		}
	}
	os.Exit(1)
}
