package main

// This file generates the data of the Code view: the highlighted Go functions, and the lines in them
// that make each of the decisions in text/decisions.yaml.

import (
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/alecthomas/chroma/v2"
	"github.com/alecthomas/chroma/v2/lexers"
	"github.com/goccy/go-yaml"

	"controllerscope/core/kafka/events"
	"controllerscope/site/build/codejson"
	"controllerscope/site/render"
)

const decisionsFile = "site/text/decisions.yaml"

// decisionEntry is the schema of an entry in decisionsFile.
type decisionEntry struct {
	Event   string
	When    map[string]string
	Routine bool
	Code    []struct {
		In   string
		Mark []string
	}
}

// addCode adds the data of the Code view, and the Go names of the name index.
func addCode(assets *render.Assets, repository fs.FS) error {
	s, err := readSources(repository)
	if err != nil {
		return err
	}
	assets.GoFunctions = map[string][]string{}
	for _, method := range s.eventMethods {
		assets.GoFunctions[method] = nil // the index lists it even if nothing mirrors it
	}
	for _, d := range slices.Concat(s.types, s.functions) {
		for _, name := range d.mirrors {
			assets.GoFunctions[name] = append(assets.GoFunctions[name], d.name)
		}
	}
	decisions, err := fs.ReadFile(repository, decisionsFile)
	if err != nil {
		return err
	}
	code, err := s.describe(decisions)
	if err != nil {
		return err
	}
	var data strings.Builder
	encoder := json.NewEncoder(&data)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(code); err != nil {
		return err
	}
	assets.Code = assets.Files.AddHashed("code.json", []byte(data.String()))
	return nil
}

// describe returns the functions that make decisions, those that a lesson step can cite, and the fixes.
func (s *sources) describe(decisionsYAML []byte) (codejson.Code, error) {
	code := codejson.Code{Functions: map[string]codejson.Function{}, Events: map[string]codejson.KafkaLink{}}
	var entries []decisionEntry
	if err := yaml.UnmarshalWithOptions(decisionsYAML, &entries, yaml.Strict()); err != nil {
		return code, fmt.Errorf("%s: %w", decisionsFile, err)
	}
	shown := map[string]bool{}
	for _, entry := range entries {
		decision, err := s.resolve(entry)
		if err != nil {
			return code, fmt.Errorf("%s: %s: %w", decisionsFile, entry.Event, err)
		}
		code.Decisions = append(code.Decisions, decision)
		for _, listing := range decision.Listings {
			shown[listing.Function] = true
		}
	}
	for _, f := range s.functions {
		switches, err := s.switchesIn(f)
		if err != nil {
			return code, err
		}
		if !shown[f.name] && f.mirrors == nil && !f.isFix() {
			continue
		}
		lines, err := highlight(f.text)
		if err != nil {
			return code, fmt.Errorf("highlight %s: %w", f.name, err)
		}
		function := codejson.Function{
			File: f.file, Line: f.line, HTML: lines, Tracing: f.linesOf(tracingStatement.MatchString),
			Switches: switches, IsFix: f.isFix(),
		}
		for _, name := range f.mirrors {
			function.Mirrors = append(function.Mirrors, kafkaLink(name))
		}
		code.Functions[f.name] = function
	}
	for event, method := range s.eventMethods {
		code.Events[event] = kafkaLink(method)
	}
	return code, nil
}

func kafkaLink(name string) codejson.KafkaLink {
	return codejson.KafkaLink{Name: name, URL: render.KafkaURL(name)}
}

// tracingStatement matches the statements that only record the trace, which Kafka does not have.
var tracingStatement = regexp.MustCompile(
	`^(?:\w+\.(?:trace\w*[.(]|stage\w+\()|if \w+\.(?:trace\.Enabled|env\.Tracing)\(\))`)

// resolve checks an entry against the code and finds its marked lines.
func (s *sources) resolve(entry decisionEntry) (codejson.Decision, error) {
	decision := codejson.Decision{Event: entry.Event, When: entry.When, Routine: entry.Routine}
	args := events.Type(entry.Event)
	if args == nil {
		return decision, errors.New("no such event")
	}
	for name, value := range entry.When {
		if arg := args.Member(name); arg == nil || arg.Values != nil && !slices.Contains(arg.Values, value) {
			return decision, fmt.Errorf("no argument %s can be %s", name, value)
		}
	}
	for _, part := range entry.Code {
		f, err := s.function(part.In)
		if err != nil {
			return decision, err
		}
		listing := codejson.Listing{Function: f.name}
		for _, start := range part.Mark {
			lines := f.linesOf(func(text string) bool { return strings.HasPrefix(text, start) })
			if lines == nil {
				return decision, fmt.Errorf("no statement in %s starts with %q", f.name, start)
			}
			listing.Marked = append(listing.Marked, lines...)
		}
		decision.Listings = append(decision.Listings, listing)
	}
	return decision, nil
}

// highlight returns the HTML of each line of Go code. Only the tokens that code.css colors get an element.
func highlight(code string) ([]string, error) {
	tokens, err := chroma.Tokenise(chroma.Coalesce(lexers.Go), nil, code)
	if err != nil {
		return nil, err
	}
	var lines []string
	for _, tokens := range chroma.SplitTokensIntoLines(tokens) {
		var line strings.Builder
		for _, token := range tokens {
			text := html.EscapeString(strings.TrimSuffix(token.Value, "\n"))
			if class := tokenClass(token.Type); class != "" && text != "" {
				text = fmt.Sprintf("<span class=%s>%s</span>", class, text)
			}
			line.WriteString(text)
		}
		lines = append(lines, line.String())
	}
	return lines, nil
}

func tokenClass(t chroma.TokenType) string {
	switch {
	case t.InCategory(chroma.Comment):
		return "comment"
	case t.InCategory(chroma.Literal), t == chroma.KeywordConstant:
		return "literal"
	case t.InCategory(chroma.Keyword):
		return "keyword"
	case t == chroma.NameFunction, t == chroma.NameBuiltin:
		return "function"
	}
	return ""
}
