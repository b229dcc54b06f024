package cli

import (
	"os"
	"path/filepath"

	"controllerscope/core/input"
	"controllerscope/core/locale"
)

// This file reads the files that commands are given.

// readText returns the text of a file. Its errors name the file.
func readText(kind input.Kind, name string) (string, error) {
	file, err := os.Open(name)
	if err != nil {
		return "", input.OpenError(err)
	}
	defer file.Close()
	return readOpened(kind, name, file)
}

func readOpened(kind input.Kind, name string, file *os.File) (string, error) {
	text, err := kind.Read(file)
	if err != nil {
		return "", locale.At(name, err)
	}
	return string(text), nil
}

// readScript reads a script file, or standard input if file is "-".
func readScript(file string) (string, error) {
	if file == "-" {
		return readOpened(input.Script, scriptName(file), os.Stdin)
	}
	return readText(input.Script, file)
}

// scriptSource returns the source that readScript reads.
func scriptSource(file string) source {
	if file == "-" {
		return standardInput
	}
	return source{"-f", file}
}

// readToolFile reads a file that an option of one of Kafka's tools names.
func readToolFile(name string) ([]byte, error) {
	text, err := readText(input.ToolFile, name)
	return []byte(text), err
}

// scriptName returns the name of a script file for use in error messages.
func scriptName(file string) string {
	if file == "-" {
		return "standard input"
	}
	return filepath.Base(file)
}
