package redact

// This file chooses the placeholder for each secret of a script.

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"controllerscope/core/kafka/zkdata"
)

// Redactor redacts text that is going to be executed, and so must keep its effect. It matters whether two secrets
// are equal: a broker can decrypt its passwords only with the right password.encoder.old.secret, and setting the
// same value twice changes nothing. Each distinct secret therefore becomes (redacted-1), (redacted-2) and so on.
// Unlike a hash, the number is of no help in guessing the secret.
//
// Redacting text a second time leaves it unchanged. The zero value is ready to use.
type Redactor struct {
	placeholders map[string]string // by secret
	originals    map[string]string // by placeholder, and by the JSON value that consists of one
	last         int               // the highest number in use
}

const anyPlaceholder = `\(redacted(?:-\d{1,9})?\)`

var (
	placeholder = regexp.MustCompile(anyPlaceholder)
	replacement = regexp.MustCompile(strings.ReplaceAll(`\["P"\]|"P"|P`, "P", anyPlaceholder))
	word        = regexp.MustCompile(`(\S+)`)
)

// Reserve keeps r from giving a new secret one of the placeholders in text.
func (r *Redactor) Reserve(text string) {
	for _, match := range placeholder.FindAllString(text, -1) {
		digits := strings.TrimPrefix(strings.TrimSuffix(match, ")"), "(redacted-")
		number, _ := strconv.Atoi(digits) // 0 if there is none
		r.last = max(r.last, number)
	}
}

// Secret returns the placeholder for a secret. It keeps the space around it, which Kafka trims.
func (r *Redactor) Secret(text string) string {
	trimmed := strings.TrimSpace(text)
	if trimmed == "" || placeholder.FindString(trimmed) == trimmed {
		return text
	}
	if r.placeholders == nil {
		r.placeholders, r.originals = map[string]string{}, map[string]string{}
	}
	secret := r.reveal(trimmed) // a part of it may have been replaced already
	if r.placeholders[secret] == "" {
		r.last++
		name := fmt.Sprintf("(redacted-%d)", r.last)
		r.placeholders[secret], r.originals[name], r.originals[`"`+name+`"`] = name, secret, zkdata.Quote(secret)
	}
	return strings.Replace(text, trimmed, r.placeholders[secret], 1)
}

// Known replaces text, or else each word of it, if that is a secret which r has replaced elsewhere.
func (r *Redactor) Known(text string) string {
	known := func(text string) string { return cmp.Or(r.placeholders[text], text) }
	return replaceGroup(word, known(text), known)
}

// HasSecrets reports whether r has replaced anything.
func (r *Redactor) HasSecrets() bool { return r != nil && r.placeholders != nil }

// Reveal returns a trace value as it would be without r's placeholders. The result must not reach any output.
func (r *Redactor) Reveal(value any) any { return mapStrings(value, r.reveal) }

func (r *Redactor) reveal(text string) string {
	return replacement.ReplaceAllStringFunc(text, func(match string) string {
		if _, found := r.originals[match]; !found && match[0] == '[' {
			return "[" + r.reveal(match[1:len(match)-1]) + "]"
		}
		return cmp.Or(r.originals[match], match)
	})
}
