//go:build unix

package recorder

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
)

// This file writes a recording of real Kafka as compressed JSON, with one request per line so that
// diffs are readable.

// writeRecording writes a recording to a file as gzip-compressed JSON.
func writeRecording(file string, recording object) error {
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, err := io.WriteString(w, formatRecording(recording))
	if err := errors.Join(err, w.Close()); err != nil {
		return err
	}
	return os.WriteFile(file, compressed.Bytes(), 0o644)
}

// An object is a JSON object in a recording.
type object = map[string]any

// formatRecording returns JSON with sorted keys and one request, transition or znode per line, so
// that recordings can be compared with zdiff.
func formatRecording(recording object) string {
	var fields []string
	for _, key := range slices.Sorted(maps.Keys(recording)) {
		value := encode(recording[key])
		if key == "steps" {
			value = formatList(recording[key].([]any), " ", formatStep)
		}
		fields = append(fields, encode(key)+": "+value)
	}
	return "{\n " + strings.Join(fields, ",\n ") + "\n}\n"
}

func formatStep(v any) string {
	step := v.(object)
	fields := []string{`"do": ` + encode(step["do"])}
	for _, key := range slices.Sorted(maps.Keys(step)) {
		switch list, isList := step[key].([]any); {
		case isList:
			fields = append(fields, encode(key)+": "+formatList(list, "   ", encode))
		case key == "znodes":
			fields = append(fields, encode(key)+": "+formatZnodes(step[key].(object)))
		case key != "do":
			fields = append(fields, encode(key)+": "+encode(step[key]))
		}
	}
	return "{" + strings.Join(fields, ",\n   ") + "}"
}

func formatZnodes(diff object) string {
	set := diff["set"].(object)
	var lines []string
	for _, path := range slices.Sorted(maps.Keys(set)) {
		lines = append(lines, "\n     "+encode(path)+": "+encode(set[path]))
	}
	return fmt.Sprintf(`{"deleted": %s, "set": {%s}}`, encode(diff["deleted"]), strings.Join(lines, ","))
}

func formatList(list []any, indent string, format func(any) string) string {
	if len(list) == 0 {
		return "[]"
	}
	var lines []string
	for _, item := range list {
		lines = append(lines, indent+" "+format(item))
	}
	return "[\n" + strings.Join(lines, ",\n") + "\n" + indent + "]"
}

// encode returns v as compact JSON without HTML escaping.
func encode(v any) string {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		panic(err)
	}
	return strings.TrimSpace(b.String())
}
