package main

// This file reads values from a trace and formats them for the static pages.

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// absentValue is displayed for a value that does not exist.
const absentValue = "∅"

// eval evaluates a script expression at the cursor's position in a trace.
func eval(expr *script.Expr, c *trace.Cursor) any {
	before := trace.PriorState{Doc: c.Doc(), Event: c.Event()}
	return expr.Eval(&script.Scope{Now: c.Doc(), Before: before, Event: c.Event()})
}

// formatValue formats a value from the state document, such as "isr [1,0] · leader 1".
func formatValue(v any) string {
	switch x := v.(type) {
	case nil:
		return absentValue
	case string:
		return abbreviateTags(x)
	case []any:
		parts := make([]string, len(x))
		for i, v := range x {
			parts[i] = formatValue(v)
		}
		return "[" + strings.Join(parts, ",") + "]"
	case map[string]any:
		var parts []string
		for _, k := range slices.Sorted(maps.Keys(x)) {
			parts = append(parts, k+" "+formatValue(x[k]))
		}
		return strings.Join(parts, " · ")
	case env.Record:
		parts := make([]string, len(x))
		for i, f := range x {
			parts[i] = f.Name + " " + formatValue(f.Value)
		}
		return strings.Join(parts, " · ")
	}
	return fmt.Sprint(v)
}

var (
	zxidTag        = regexp.MustCompile(`zxid:0x([0-9a-f]+)`)
	sessionTag     = regexp.MustCompile(`session:0x[0-9a-f]*([0-9a-f]{4})\b`)
	timeTag        = regexp.MustCompile(`time:(\d+)`)
	correlationTag = regexp.MustCompile(`corr:(\d+)`)
)

// abbreviateTags shortens tagged values the way the front end does: "zxid:0x7a" becomes "0x7A", a
// session ID its last four digits, and a timestamp the time of day.
func abbreviateTags(s string) string {
	s = zxidTag.ReplaceAllStringFunc(s, func(match string) string {
		return "0x" + strings.ToUpper(match[len("zxid:0x"):])
	})
	s = sessionTag.ReplaceAllString(s, "…$1")
	s = timeTag.ReplaceAllStringFunc(s, func(match string) string {
		ms, err := strconv.ParseInt(match[len("time:"):], 10, 64)
		if err != nil {
			return match
		}
		return time.UnixMilli(ms).UTC().Format("15:04:05")
	})
	return correlationTag.ReplaceAllString(s, "$1")
}
