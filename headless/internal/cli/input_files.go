package cli

import (
	"io"
	"os"
	"path/filepath"
)

// This file reads the scripts that several commands accept.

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
