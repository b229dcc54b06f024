package api

import (
	"encoding/json"
	"errors"

	"controllerscope/core/dump"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// This file implements the API methods that recognize a file ("identify"), run a script file or a
// trace file ("open"), and check or write a script file ("check", "export").

var errNotRepeatable = locale.NewMessage("browser.notRepeatable")

func (*API) export(inputs scenario.Inputs) (any, error) { return runFile{inputs.File()}, nil }

func (*API) identify(request identifyRequest) (any, error) {
	return identifyResponse{kindOf(request.Sample)}, nil
}

// kindOf recognizes a file by its content, since its name can be anything.
func kindOf(sample string) string {
	_, err := dump.Parse("", sample)
	other, ok := errors.AsType[*dump.FileError](err)
	if !ok {
		return "diagnosis"
	}
	isUnknown := other.Kind == dump.Unknown
	commands, invalid := countCommands(sample)
	switch {
	case other.Kind == dump.Trace, isUnknown && trace.IsJSON(sample):
		return "trace"
	// A script may contain a properties file, and a tool's output may follow the command that printed it.
	case commands > invalid, isUnknown && commands > 0:
		return "script"
	case isUnknown:
		return "unknown"
	}
	return "diagnosis"
}

// countCommands counts the commands and the invalid lines of a text. It gives up after many of the latter, because
// describing an error is slow.
func countCommands(text string) (commands, invalid int) {
	for line, err := range scenario.Commands().Lines("", text) {
		if err != nil {
			invalid++
			if invalid == script.MaxErrors {
				break
			}
		} else if line.Command != "" {
			commands++
		}
	}
	return commands, invalid
}

func (a *API) open(file runFile) (any, error) {
	if trace.IsJSON(file.Text) {
		return a.openTrace(file.Text)
	}
	inputs, err := readScriptFile(file)
	if err != nil {
		return nil, err
	}
	inputs, lines, err := inputs.Redacted(&a.secrets)
	if err != nil {
		return nil, err
	}
	loaded, err := a.loadInputs(inputs, false)
	return openResponse{loadResponse: loaded, RedactedLines: lines}, err
}

func (*API) check(file runFile) (any, error) {
	inputs, err := readScriptFile(file)
	if err == nil {
		_, _, err = inputs.Parse()
	}
	return struct{}{}, err
}

// readScriptFile returns the inputs of a script file, if a browser can hold their run.
func readScriptFile(file runFile) (scenario.Inputs, error) {
	inputs, err := scenario.ReadFile("script", file.Text)
	if err == nil {
		err = checkInputs(inputs)
	}
	return inputs, err
}

// openTrace runs the setup, script and seed of a trace again, since only an open run can be continued.
func (a *API) openTrace(text string) (any, error) {
	recorded, err := trace.Read("trace", []byte(text))
	if err != nil {
		return nil, err
	}
	inputs := scenario.Inputs{Name: "script", Script: recorded.Script, Seed: uint64(recorded.Seed)}
	if json.Unmarshal(recorded.Setup, &inputs.Setup) != nil {
		return nil, errNotRepeatable
	}
	if err := checkInputs(inputs); err != nil {
		return nil, err
	}
	run, err := a.start(inputs)
	if err != nil {
		return nil, err
	}
	defer closeRun(run)
	if run.Doc().Hash() != recorded.Initial.Hash() {
		return nil, errNotRepeatable
	}
	loaded, err := a.loadInputs(inputs, false)
	if err != nil {
		return nil, err
	}
	return openResponse{loadResponse: loaded, Differs: a.current.Hash() != recorded.Hash()}, nil
}
