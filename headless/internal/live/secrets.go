package live

// This file keeps the values of a command that may hold a secret out of the events that the recorder passes
// on. A script can be refused before it starts, but a command that is typed or piped in has to run.
//
// The assembler keeps the values, so that "expect" and "until" can compare them.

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
	znodes    map[string]bool     // the znodes that have had such data
	arguments map[string]string   // what replaces the arguments of their tools
	harmless  map[string]bool     // the errors of those tools that quote no hidden value
	inTool    bool                // whether the last tool to start was one of those
	rewriter  *trace.Rewriter
}

// HideSuspectValues keeps the values of the commands that may hold a secret out of the saved trace, the
// subscription, the follower and the errors of conditions. It calls onFirst for the first such command. It may be
// called once, in Config.Record.
func (r *Recorder) HideSuspectValues(props map[string]string, onFirst func(*script.Line)) {
	r.secrets = &secretFilter{
		onFirst: onFirst, checker: scenario.NewSuspectChecker(props), rewriter: trace.NewRewriter(),
		words: map[string]bool{}, names: map[string]bool{},
		paths: map[string][]string{}, znodes: map[string]bool{},
		arguments: map[string]string{}, harmless: map[string]bool{},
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
	for _, arg := range line.Args {
		// These are names, unless a password has been typed into them.
		if (arg.Kind == script.Key || arg.Kind == script.HostPort) && redact.GeneratedWords(arg.Text) != nil {
			f.addValue(arg.Text)
		}
	}
	if scenario.SendsOp(line.Command) {
		if op := scenario.BuildOp(line); len(op.Data) > 0 {
			f.addData(op.Path, string(op.Data))
		}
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

// checkError must be called before a tool's error is traced, or the error of a suspect tool is hidden. The command
// must have the files that the tool has read.
func (f *secretFilter) checkError(command tools.Command, printed events.ToolPrinted) {
	if f == nil {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if _, isSuspect := f.arguments[command.RedactedArgs()]; isSuspect {
		recorded := redact.EventData(printed).(events.ToolPrinted)
		f.harmless[recorded.Line] = !command.MayQuoteValue(printed.Line)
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
		if f.isSuspectData(diff.Path, diff.After) {
			f.znodes[znodeData.Keys(diff.Path)[0]] = true
		}
		return f.hideValue(diff.Path, diff.After)
	}
	filtered := make([]*trace.Event, len(burst))
	for i, event := range burst {
		filtered[i] = f.rewriter.Rewrite(event, hideValue)
		filtered[i].Data = events.MapText(f.hideQuotes(event), f.hideWords)
	}
	return filtered
}

// hide returns a redacted value of the state document as apply would pass it on.
func (f *secretFilter) hide(path state.Path, value any) any {
	if f == nil {
		return value
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.hideValue(path, value)
}

func (f *secretFilter) hideValue(path state.Path, value any) any {
	if f.isSuspectData(path, value) {
		return redact.Placeholder
	}
	return redact.MapText(value, f.hideWords)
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

func (f *secretFilter) isSuspectData(path state.Path, value any) bool {
	data, _ := value.(string)
	if data == "" || !znodeData.Matches(path) {
		return false
	}
	// The znode may have a chroot before the path that was typed, and a sequence number after it.
	znode := znodeData.Keys(path)[0]
	return slices.ContainsFunc(f.paths[data], func(typed string) bool { return strings.Contains(znode, typed) })
}

// hideQuotes hides the arguments of a suspect tool, and the errors that may quote those or a suspect notification.
func (f *secretFilter) hideQuotes(traced *trace.Event) events.Event {
	switch event := traced.Data.(type) {
	case events.RunTool:
		var arguments string
		if arguments, f.inTool = f.arguments[event.Arguments]; f.inTool {
			event.Arguments = arguments
		}
		return event
	case events.ToolPrinted:
		if f.inTool && !f.harmless[event.Line] {
			event.Line = redact.Placeholder
		}
		return event
	case events.NotificationFailed:
		if f.znodes[traced.Entity] {
			event.Error = redact.Placeholder
		}
		return event
	}
	return traced.Data
}
