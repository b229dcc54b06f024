package script

// This file hides possible secrets in a syntax error: in the line that it shows, and in the words that its message
// repeats from that line.

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"controllerscope/core/kafka/redact"
	"controllerscope/core/locale"
)

// maskSecrets hides possible secrets in the error's line and message, in place, and returns the error. The argument is
// nil if the line's command was not recognized.
func (e *Error) maskSecrets(command *Command) *Error {
	typed := e.Source
	// In an expression, "event.name = X" is a comparison, not the config of a plugin.
	mayHavePlugins := command == nil || !takesExpression(command)
	e.Source = redact.Mask(typed, mayHavePlugins)
	if command == nil { // its arguments could be anything, and the error is about its name
		e.Source = redact.MaskAfterSuspect(e.Source, e.Col-1+e.Width)
	}
	if e.Source == typed {
		return e
	}
	mask := func(word string) string { return maskAsInLine(word, typed, e.Source) }
	e.message = e.message.MapInput(mask)
	if e.UnknownCommand != "" {
		underlined := []rune(typed)[e.Col-1:][:e.Width]
		e.UnknownCommand = mask(string(underlined))
	}
	return e
}

func takesExpression(command *Command) bool {
	return slices.ContainsFunc(command.Params, func(p Param) bool { return p.Kinds[0] == Expression })
}

// maskAsInLine returns a word of the typed line as it appears in the masked line, which has a rune for each typed one.
// A word that the line does not have is returned as it is.
func maskAsInLine(word, typed, masked string) string {
	before, _, found := strings.Cut(typed, word)
	if !found {
		return word
	}
	start := utf8.RuneCountInString(before)
	return string([]rune(masked)[start : start+utf8.RuneCountInString(word)])
}

// bareWord is a word that a message repeats without the escapes and quotation marks of [locale.Quoted].
type bareWord string

func (w bareWord) Text(string) string { return string(w) }

func (w bareWord) Map(replace func(string) string) locale.Input { return bareWord(replace(string(w))) }

// code is a part of an expression that a message repeats. Only its string literals can be secrets.
type code string

var stringLiteral = regexp.MustCompile(`"[^"]*"|'[^']*'`)

func (c code) Text(string) string { return string(c) }

func (c code) Map(replace func(string) string) locale.Input {
	return code(stringLiteral.ReplaceAllStringFunc(string(c), func(literal string) string {
		quote, content := literal[:1], literal[1:len(literal)-1]
		return quote + replace(content) + quote
	}))
}
