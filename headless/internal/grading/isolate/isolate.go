// Package isolate runs students' code in child processes, so that code that exhausts memory or time
// costs only its own points. Starlark has no access to files or the network, so a process needs no
// further sandbox.
package isolate

import (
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

// response is what a child prints, after an empty line for each report of progress. Failure is a bug in
// the exercise.
type response struct {
	Outcome exercise.Outcome
	Failure string
}

// Test is an exercise.Tester that starts the running binary for the suite, within the limits of that package.
func Test(suite exercise.Suite) (exercise.Outcome, error) {
	return test(suite, exercise.StallLimitMS*time.Millisecond, exercise.TimeLimitMS*time.Millisecond)
}

func test(suite exercise.Suite, stallLimit, timeLimit time.Duration) (exercise.Outcome, error) {
	binary, err := os.Executable()
	if err != nil {
		return exercise.Outcome{}, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeLimit)
	defer cancel()
	output := &watchedOutput{stall: time.AfterFunc(stallLimit, cancel), limit: stallLimit}
	defer output.stall.Stop()
	var stderr strings.Builder
	child := exec.CommandContext(ctx, binary, Command)
	child.Args[0], child.Stdout, child.Stderr = "controllerscope", output, &stderr
	stdin, err := child.StdinPipe() // it stays open for as long as this process waits
	if err == nil {
		err = child.Start()
	}
	if err != nil {
		return exercise.Outcome{}, err
	}
	_ = json.NewEncoder(stdin).Encode(suite) // Wait reports a child that has died
	err = child.Wait()
	if exit, crashed := errors.AsType[*exec.ExitError](err); crashed {
		return exercise.Outcome{Error: explainExit(exit, stderr.String(), ctx.Err() != nil)}, nil
	}
	var result response
	if err == nil {
		err = json.Unmarshal(output.data, &result)
	}
	if err == nil && result.Failure != "" {
		err = errors.New(result.Failure)
	}
	return result.Outcome, err
}

// watchedOutput collects what a child prints, and restarts a timer at each write.
type watchedOutput struct {
	data  []byte
	stall *time.Timer
	limit time.Duration
}

func (w *watchedOutput) Write(data []byte) (int, error) {
	w.stall.Reset(w.limit)
	w.data = append(w.data, data...)
	return len(data), nil
}

// exitOutOfMemory is the exit code of a child that has exceeded exercise.MemoryLimit.
const exitOutOfMemory = 42

func explainExit(exit *exec.ExitError, message string, timedOut bool) *program.Error {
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

// Serve reads a suite, runs it and writes the outcome. It exits the process if that takes too much memory,
// or if the input ends, because the parent has died.
func Serve(in io.Reader, out io.Writer) error {
	var suite exercise.Suite
	if err := json.NewDecoder(in).Decode(&suite); err != nil {
		return fmt.Errorf("read suite: %w", err)
	}
	go func() {
		_, _ = io.Copy(io.Discard, in)
		os.Exit(1)
	}()
	suite.Progress = func(int) { fmt.Fprintln(out) }
	debug.SetMaxStack(exercise.MemoryLimit / 8)
	debug.SetMemoryLimit(exercise.SoftMemoryLimit)
	debug.SetGCPercent(400) // the heap is small and short-lived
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
// before its pages are touched.
func watch(heap []metrics.Sample) {
	for ; ; time.Sleep(5 * time.Millisecond) {
		metrics.Read(heap)
		if heap[0].Value.Uint64() > exercise.MemoryLimit {
			os.Exit(exitOutOfMemory)
		}
	}
}
