package live

// This file keeps the values of a command that may hold a secret out of the events that are saved or passed to a
// subscriber. A script can be refused before it starts, but a command that is typed or piped in has to run.
//
// The recorder's own state document keeps the values, so that "expect" and "until" can compare them.

import (
	"slices"
	"strings"
	"sync"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// secretFilter is safe for concurrent use. A nil filter hides nothing.
//
// A value such as "1" may be anywhere in a trace by chance, so it is hidden only where its command has put it. Only a
// word that looks generated is hidden everywhere.
type secretFilter struct {
	onFirst func(*script.Line)

	mu        sync.Mutex
	checker   *scenario.SuspectChecker
	isActive  bool                // whether a suspect command has had a value
	words     map[string]bool     // the words in those values that look generated
	names     map[string]bool     // such words in the names of znodes and topics, which stay
	paths     map[string][]string // by data, the znodes that suspect commands write it to
	arguments map[string]string   // what replaces the arguments of their tools
	inTool    bool                // whether the last tool to start was one of those
	rewriter  *trace.Rewriter
}

// HideSuspectValues keeps the values of the commands that may hold a secret out of the saved trace and the
// subscription, and calls onFirst for the first such command. It may be called once, in Config.Record.
func (r *Recorder) HideSuspectValues(props map[string]string, onFirst func(*script.Line)) {
	r.secrets = &secretFilter{
		onFirst: onFirst, checker: scenario.NewSuspectChecker(props), rewriter: trace.NewRewriter(),
		words: map[string]bool{}, names: map[string]bool{},
		paths: map[string][]string{}, arguments: map[string]string{},
	}
}

// check must be called before each command runs.
func (f *secretFilter) check(line *script.Line) {
	if f != nil && f.addIfSuspect(line) {
		f.onFirst(line) // without the lock, because it may block on its output
	}
}

// addIfSuspect notes the values of a suspect command, and reports whether they are the first.
func (f *secretFilter) addIfSuspect(line *script.Line) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.checker.IsSuspect(line) {
		return false
	}
	wasActive := f.isActive
	for _, option := range line.Options {
		f.addValue(option.Value)
	}
	if data, found := line.Arg("DATA"); found {
		f.addData(line.Text("PATH"), data.Text)
	}
	if line.Shell != nil {
		f.addTool(scenario.Files{}.Command(line))
	}
	return f.isActive && !wasActive
}

func (f *secretFilter) addValue(value string) {
	f.isActive = true
	for _, word := range redact.GeneratedWords(value) {
		f.words[word] = true
	}
}

func (f *secretFilter) addData(path, data string) {
	recorded := string(redact.Znode(path, []byte(data)))
	f.paths[recorded] = append(f.paths[recorded], path)
	f.addValue(data)
}

// addTool also takes echo and cat, whose files a tool may quote.
func (f *secretFilter) addTool(command tools.Command) {
	f.arguments[command.RedactedArgs()] = command.ArgsWithoutValues()
	if !tools.IsZooKeeperShell(command.Name) {
		f.addValue(strings.Join(command.Args, " ") + " " + command.Files[tools.Stdin])
		return
	}
	for _, words := range command.ShellCommands() {
		for _, word := range words {
			if word != words.Path() {
				f.addData(words.Path(), word)
			}
		}
	}
}

// apply returns the next events without the values.
func (f *secretFilter) apply(burst []*trace.Event) []*trace.Event {
	if f == nil {
		return burst
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, event := range burst {
		for _, word := range redact.GeneratedWords(event.Entity) {
			f.names[word] = true
		}
	}
	if !f.isActive {
		return burst
	}
	hideValue := func(diff trace.Diff) any {
		if f.isSuspectData(diff) {
			return redact.Placeholder
		}
		return redact.MapText(diff.After, f.hideWords)
	}
	filtered := make([]*trace.Event, len(burst))
	for i, event := range burst {
		filtered[i] = f.rewriter.Rewrite(event, hideValue)
		filtered[i].Data = events.MapText(f.hideTool(event.Data), f.hideWords)
	}
	return filtered
}

func (f *secretFilter) hideWords(text string) string {
	for _, word := range redact.GeneratedWords(text) {
		if f.words[word] && !f.names[word] {
			text = strings.ReplaceAll(text, word, redact.Placeholder)
		}
	}
	return text
}

var znodeData = state.Znode(state.Any).Data()

func (f *secretFilter) isSuspectData(diff trace.Diff) bool {
	data, _ := diff.After.(string)
	if data == "" || !znodeData.Matches(diff.Path) {
		return false
	}
	// The znode may have a chroot before the path that was typed, and a sequence number after it.
	znode := znodeData.Keys(diff.Path)[0]
	return slices.ContainsFunc(f.paths[data], func(path string) bool { return strings.Contains(znode, path) })
}

// hideTool hides the arguments of a suspect tool, and its error, which may quote them.
func (f *secretFilter) hideTool(data events.Event) events.Event {
	switch event := data.(type) {
	case events.RunTool:
		var arguments string
		if arguments, f.inTool = f.arguments[event.Arguments]; f.inTool {
			event.Arguments = arguments
		}
		return event
	case events.ToolPrinted:
		if f.inTool {
			event.Line = redact.Placeholder
		}
		return event
	}
	return data
}
