package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/input"
)

// This file reads the traces and scripts that several commands accept.

// readTrace reads a trace file, which may be compressed with gzip. If the trace was recorded by
// this version of the simulator, its setup and script must parse too, because it can be rerun from
// them.
func readTrace(file string) (*trace.Trace, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if data, err = input.Decompress(data); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	t, err := trace.Read(file, data)
	if err != nil || t.Version != scenario.Version {
		return t, err
	}
	var setup string // stays empty for a live cluster, whose setup is an object
	_ = json.Unmarshal(t.Setup, &setup)
	if _, err = scenario.Parse(file+": setup", setup); err == nil {
		_, err = scenario.Parse(file+": script", t.Script)
	}
	return t, err
}

// readScript reads a script file, or standard input if file is "-".
func readScript(file string) (string, error) {
	if file == "-" {
		data, err := io.ReadAll(os.Stdin)
		return string(data), err
	}
	data, err := os.ReadFile(file)
	return string(data), err
}

// scriptName returns the name of a script file for use in error messages.
func scriptName(file string) string {
	if file == "-" {
		return "standard input"
	}
	return filepath.Base(file)
}
