package api

import (
	"fmt"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file implements the read-only API methods: listing what the user can do at a trace event
// ("actions") or to a message ("intercept"), splitting a script ("split"), finding its secrets ("redact",
// "suspect") and deriving values from a state ("summarize").

func (a *API) actions(request actionsRequest) (any, error) {
	run, err := a.runAt(request.At)
	if err != nil {
		return nil, err
	}
	response := actionsResponse{
		PendingActions: orEmpty(run.PendingActions()),
		Menu:           run.Menu(),
	}
	if request.Prefix != nil {
		response.Completions = orEmpty(run.Complete(*request.Prefix))
	}
	if request.FaultLevel != "" {
		response.Fault = new(fuzz.RandomFault(run, request.FaultLevel))
	}
	if request.Line != "" {
		response.Lines = run.WithoutSteadyWrites(request.Line)
	}
	if request.Syntax {
		response.Syntax = describeCommands(run, a.language)
	}
	return response, nil
}

func (a *API) intercept(request interceptRequest) (any, error) {
	if a.current == nil {
		return nil, errNoRun
	}
	return a.current.MessageMenu(request.Event, request.Kind), nil
}

func describeCommands(run *scenario.Run, language string) []commandSyntax {
	commands := []commandSyntax{}
	for _, form := range run.CommandForms(language) {
		parameters := []commandParameter{}
		for _, param := range form.Params {
			parameters = append(parameters, commandParameter{
				Name:        param.Name,
				Label:       param.Label,
				Keyword:     param.Keyword,
				Optional:    param.Optional,
				Suggestions: orEmpty(param.Values),
			})
		}
		commands = append(commands, commandSyntax{
			Name:       form.Name,
			Usage:      form.Usage,
			Summary:    form.Help,
			Dotted:     form.Dotted,
			Parameters: parameters,
		})
	}
	return commands
}

func (*API) split(request splitRequest) (any, error) {
	return orEmpty(scenario.Commands().Split(request.Script)), nil
}

func (a *API) redact(file runFile) (any, error) {
	inputs, lines, err := scenario.Inputs{Name: "script", Script: file.Text}.Redacted(&a.secrets)
	return redactResponse{inputs.Script, lines}, err
}

func (a *API) suspect(file runFile) (any, error) {
	lines := []string{}
	for _, line := range (scenario.Inputs{Script: file.Text}).SuspectLines(&a.secrets) {
		lines = append(lines, line.Text)
	}
	return lines, nil
}

func (*API) summarize(request summarizeRequest) (any, error) {
	doc, err := trace.UnpackDocument(request.State)
	if err != nil {
		return nil, fmt.Errorf("invalid state: %w", err)
	}
	return view.Summarize(doc), nil
}
