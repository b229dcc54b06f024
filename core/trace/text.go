package trace

import (
	"fmt"
	"regexp"
	"strings"

	"controllerscope/core/kafka/events"
)

// This file formats trace events and their state changes for a terminal.

// Text formats one of the trace's events for a terminal, with an indented line per changed leaf:
//
//	#3 350 ms 0.controller#2 ControllerElected /controller controller=0 epoch=1 <- zk#4
//	    context[0].epoch: none -> 1
func (t *Trace) Text(event *Event) string {
	var b strings.Builder
	fmt.Fprintf(&b, "#%d %d ms %s %s", event.Index, event.TimeMS, event.ID, event.Name())
	if event.Entity != "" {
		b.WriteString(" " + event.Entity)
	}
	for _, arg := range events.Args(event.Data) {
		b.WriteString(" " + arg.Name + "=" + ValueText(arg.Value))
	}
	if len(event.Causes) > 0 {
		b.WriteString(" <- " + strings.Join(t.causeIDs(event), ", "))
	}
	for _, name := range event.Violations {
		b.WriteString(" VIOLATED " + name)
	}
	for _, diff := range event.Diff {
		b.WriteString("\n    " + diff.Text())
	}
	return b.String()
}

// Text formats the diff, as in "context[0].epoch: none -> 1".
func (d Diff) Text() string {
	return PathText(d.Path) + ": " + ValueText(d.Before) + " -> " + ValueText(d.After)
}

// ValueText formats a document value as JSON, or as "none" if it is nil.
func ValueText(value any) string {
	if value == nil {
		return "none"
	}
	return string(marshal(encodeValue(value)))
}

var (
	identifierPattern = regexp.MustCompile(`^[A-Za-z][\w-]*$`)
	segmentEscaper    = strings.NewReplacer(`]`, `\]`, `\`, `\\`)
)

// PathText formats a path in the syntax of script expressions, as in "zk[/controller].data".
// Segments that are not identifiers go in brackets, with "]" and "\" escaped by a backslash.
func PathText(path []string) string {
	var b strings.Builder
	for i, segment := range path {
		switch {
		case !identifierPattern.MatchString(segment):
			b.WriteString("[" + segmentEscaper.Replace(segment) + "]")
		case i > 0:
			b.WriteString("." + segment)
		default:
			b.WriteString(segment)
		}
	}
	return b.String()
}
