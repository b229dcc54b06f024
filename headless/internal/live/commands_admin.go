package live

// This file implements the commands that send admin requests, access znodes and run Kafka's tools.

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/zk"
)

func adminEvent(entity string, data events.Event) env.TraceEvent {
	return env.TraceEvent{Data: data, Thread: operatorName, Entity: entity}
}

func (in *invocation) sendRequest() error {
	return in.operate(func(o *operator) error {
		call, _, err := scenario.BuildRequest(o, in.line)
		if err != nil {
			return err
		}
		switch produce, ok := call.Request.(request.Produce); {
		case ok && call.To == kafka.NoBroker:
			return because(ErrRequestFailed, locale.NewMessage("live.noLeader", "partition", call.Entity))
		case ok && produce.Acks == kafka.AcksNone:
			return locale.NewMessage("live.acksZero")
		}
		sent := events.SendAdminRequest{
			API: call.Request.Kind(), Resource: call.Entity, Cancels: request.Cancels(call.Request),
		}
		o.cursor.causes = in.record(adminEvent(call.Entity, sent))
		traceResult := func(result error) {
			o.Trace(adminEvent(call.Entity, events.AdminResponseReceived{Resource: call.Entity, Error: result.Error()}))
		}
		response, err := o.RoundTrip(call.To, call.Request)
		if err != nil {
			traceResult(err)
			return because(ErrRequestFailed, err)
		}
		failures := request.Failures(response)
		if len(failures) == 0 {
			traceResult(kafka.NONE)
			return nil
		}
		traceResult(failures[0].Code)
		return because(ErrRequestFailed, errors.New(describeFailures(failures)))
	})
}

func describeFailures(failures []request.Failure) string {
	var lines []string
	for _, f := range failures {
		parts := []string{f.Subject, f.Code.Error(), redact.Text(f.Message)}
		lines = append(lines, strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), ": "))
	}
	return strings.Join(lines, "\n")
}

func (in *invocation) sendOp() error {
	op := scenario.BuildOp(in.line)
	return in.operate(func(o *operator) error {
		o.cursor.causes = in.record(adminEvent(op.Path, events.SendZkRequest{Op: op.Kind, Path: op.Path}))
		client, err := o.tracedClient()
		if err != nil {
			return err
		}
		results, err := client.RetryRequestsUntilConnected([]zk.Op{op})
		client.Close()
		switch {
		case err != nil:
			return because(ErrRequestFailed, err)
		case results[0].Err != zk.OK:
			return because(ErrRequestFailed, fmt.Errorf("%s: %v", op.Path, results[0].Err))
		case op.Kind == zk.Create:
			o.print("Created " + results[0].Path)
		}
		for _, line := range tools.FormatRead(op, results[0]) {
			o.print(line)
		}
		return nil
	})
}

// runTool runs a tool to completion against this cluster, whatever address its options name.
func (in *invocation) runTool() error {
	in.cluster.mu.Lock()
	command, err := in.cluster.files.ToolCommand(in.line)
	in.cluster.mu.Unlock()
	if err != nil {
		return err
	}
	clean := redact.Text
	if tools.IsZooKeeperShell(command.Name) {
		// The shell redacts znodes value by value, whereas Text would hide all of a config.
		clean = func(line string) string { return line }
		if commands := command.ShellCommands(); commands == nil || command.Typed == "quit" {
			in.cluster.inShell.Store(commands == nil)
		}
	}
	in.awaitIdle(settleTimeout)
	return in.operate(func(o *operator) error {
		started := events.RunTool{Tool: command.Name, Arguments: command.RedactedArgs()}
		o.cursor.causes = in.record(adminEvent(command.Name, started))
		var lastLine string
		ok := command.Run(tools.Host{
			Env:       o,
			Client:    tools.Client{Transport: o},
			ZooKeeper: o.tracedClient,
			ReadFile:  keepFiles(in.ReadFile, command.Files),
			Print: func(line string) {
				o.print(clean(line))
				if strings.TrimSpace(line) != "" {
					lastLine = line
				}
			},
		})
		// The output is left out of the trace, which others may watch, except for an error.
		if !ok && !tools.IsZooKeeperShell(command.Name) {
			printed := events.ToolPrinted{Tool: command.Name, Line: clean(lastLine)}
			if recorder := in.cluster.Recorder; recorder != nil {
				recorder.secrets.checkError(command, printed)
			}
			o.Trace(adminEvent(command.Name, printed))
		}
		o.Trace(adminEvent(command.Name, events.ToolExited{Tool: command.Name, OK: ok}))
		if !ok {
			return ErrRequestFailed
		}
		return nil
	})
}

// keepFiles returns a function like read, which may be nil, that also adds what it reads to files.
func keepFiles(read func(string) ([]byte, error), files map[string]string) func(string) ([]byte, error) {
	if read == nil {
		return nil
	}
	return func(name string) ([]byte, error) {
		data, err := read(name)
		if err == nil {
			files[path.Clean(name)] = string(data)
		}
		return data, err
	}
}

// onFiles returns a handler for a command that defines a file, which exists only in memory.
func onFiles(method func(scenario.Files, *script.Line) error) handler {
	return func(in *invocation) error {
		in.cluster.mu.Lock()
		defer in.cluster.mu.Unlock()
		return method(in.cluster.files, in.line)
	}
}

func (in *invocation) echo() error {
	if in.line.Shell.Output == "" {
		in.printf("%s", strings.Join(in.line.Shell.Args, " "))
	}
	return onFiles(scenario.Files.Echo)(in)
}
