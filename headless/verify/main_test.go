//go:build slow

package main

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// This file contains the helpers that the command tests share, and the test of invalid input.

var update = flag.Bool("update", false, "rewrite the results that the Fidelity page publishes")

const (
	repositoryRoot = "../.."
	recordingsDir  = "kafkaplay/testdata"
)

// verify runs a command line in this process.
func verify(args ...string) (code int, stdout, stderr string) {
	var out, errOut strings.Builder
	code = execute(args, &out, &errOut)
	return code, out.String(), errOut.String()
}

// mustVerify runs a command line that has to succeed and returns its standard output.
func mustVerify(t *testing.T, args ...string) string {
	t.Helper()
	code, stdout, stderr := verify(args...)
	require.Equal(t, exitOK, code, "%v: %s", args, stderr)
	return stdout
}

// tempFile writes a file in a new temporary directory and returns its path.
func tempFile(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	return path
}

// runScript runs a script that has to succeed, as "controllerscope run -f" does.
func runScript(t *testing.T, script string, seed uint64) *trace.Trace {
	t.Helper()
	run, err := scenario.Start(scenario.Inputs{Script: script, Seed: seed},
		scenario.Options{Store: newEmulator(), Record: true})
	require.NoError(t, err)
	defer run.Close()
	require.NoError(t, run.Finish())
	return run.Trace()
}

func TestInvalidInput(t *testing.T) {
	t.Parallel()
	script := tempFile(t, "script.txt", "cluster brokers=0\n")
	for want, args := range map[string][]string{
		`unknown command "fuz"`:           {"fuz"},
		"received 1":                      {"diff", script},
		"script.txt: ":                    {"diff", script, script},
		"must be at least 1":              {"fuzz", "--runs", "0"},
		"must not exceed":                 {"fuzz", "--seed", "9223372036854775807"},
		"--skew requires --config":        {"fuzz", "--skew"},
		"cannot be used with --config":    {"fuzz", "--config", "--switch", "guard.broker-epoch off"},
		`invalid --switch ""`:             {"fuzz", "--switch", ""},
		`invalid --switch "guard.x off"`:  {"fuzz", "--switch", "guard.x off"},
		"want guard.NAME on|off":          {"fuzz", "--switch", "broker start 0"},
		"want a recording or a directory": {"replay", "missing.json"},
		"no recordings":                   {"replay", t.TempDir()},
		`invalid --only "colors"`:         {"replay", script, "--only", "colors"},
	} {
		code, out, stderr := verify(args...)
		assert.Equal(t, exitError, code, args)
		assert.Empty(t, out, args)
		assert.Contains(t, stderr, want)
	}
}
