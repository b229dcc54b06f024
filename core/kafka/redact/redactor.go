package redact

// This file chooses the placeholder for each secret that a command's grammar has parsed.

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/zkdata"
)

// Redactor replaces values that are going to be executed, and so must keep their effect. It matters whether two secrets
// are equal: a broker can decrypt its passwords only with the right password.encoder.old.secret, and setting the
// same value twice changes nothing. Each distinct secret therefore becomes (redacted-1), (redacted-2) and so on.
// Unlike a hash, the number is of no help in guessing the secret.
//
// A placeholder is not replaced again. The zero value is ready to use.
type Redactor struct {
	placeholders map[string]string // by secret
	credentials  map[string]bool   // the secrets whose repeats matter; see [Redactor.HiddenValue]
	visible      map[string]bool   // the values of the configs that Kafka shows
	last         int               // the highest number in use
}

const anyPlaceholder = `\(redacted(?:-(\d{1,9}))?\)`

var (
	placeholder = regexp.MustCompile(anyPlaceholder)
	constant    = regexp.MustCompile(`^\s*(?:true|false|null|none)\s*$`)
	number      = regexp.MustCompile(`^\s*-?[\d.]+\s*$`)
)

// Reserve keeps r from giving a new secret one of the placeholders in text.
func (r *Redactor) Reserve(text string) {
	for _, match := range placeholder.FindAllStringSubmatch(text, -1) {
		number, _ := strconv.Atoi(match[1]) // 0 if there is none
		r.last = max(r.last, number)
	}
}

// Secret returns the placeholder for a credential. It keeps the space around it, which Kafka trims.
func (r *Redactor) Secret(text string) string { return r.replace(text, true) }

// Config returns the value of a config, or its placeholder if it is hidden. It also calls [Redactor.NoteConfig].
func (r *Redactor) Config(key, value string) string {
	r.NoteConfig(key, value)
	if !IsHiddenConfig(key, value) {
		return value
	}
	return r.HiddenValue(key, value)
}

// NoteConfig remembers the value of a config if Kafka shows it, for [Redactor.Literal].
func (r *Redactor) NoteConfig(key, value string) {
	if !dynconfig.IsSensitive(key) {
		put(&r.visible, value, true)
	}
}

// HiddenValue returns the placeholder for the value of a hidden config, or for a part of it. A key that Kafka does not
// define is usually a typo or a plugin's setting, whose value, such as "delete", may appear elsewhere with its usual
// meaning. So repeats matter only if the key names a credential or the value looks like one.
func (r *Redactor) HiddenValue(key, value string) string {
	isGenerated := !strings.ContainsAny(value, ".:/") && looksGenerated(value) // and not a class, host or file
	return r.replace(value, namesCredential(key) || isGenerated)
}

func (r *Redactor) replace(text string, isCredential bool) string {
	secret := strings.TrimSpace(text)
	if secret == "" || placeholder.FindString(secret) == secret {
		return text
	}
	if r.placeholders[secret] == "" {
		r.last++
		put(&r.placeholders, secret, fmt.Sprintf("(redacted-%d)", r.last))
	}
	if isCredential {
		put(&r.credentials, secret, true)
	}
	return strings.Replace(text, secret, r.placeholders[secret], 1)
}

func put[V any](m *map[string]V, key string, value V) {
	if *m == nil {
		*m = map[string]V{}
	}
	(*m)[key] = value
}

// IsHiddenConfig reports whether the value of a config is a secret. A number is one only under the name of a password
// or the like, because a misspelled config must be rejected for its key.
func IsHiddenConfig(key, value string) bool {
	if !dynconfig.IsSensitive(key) || constant.MatchString(value) {
		return false
	}
	return !number.MatchString(value) || credentialWord.MatchString(key)
}

// Literal returns what a literal in an expression has to become, so that comparing it with stored configs has the
// same result once their secrets are replaced. For example, "hush" becomes "(redacted-1)".
//
// That is impossible if the expression searches for the literal, as "contains" does, and the literal is a part of a
// secret or has one in it. Then ok is false.
func (r *Redactor) Literal(text string, isSearch bool) (replaced string, ok bool) {
	if name := r.placeholders[text]; name != "" && !r.visible[text] {
		return name, true
	}
	ok = true
	for secret, name := range r.placeholders { // order is irrelevant
		// A config that Kafka shows has this value too, as when a misspelled key has been corrected. The
		// expression is then probably about that one.
		if r.visible[secret] {
			continue
		}
		text = strings.ReplaceAll(text, zkdata.Quote(secret), zkdata.Quote(name)) // as in '"key":"hush"'
		overlaps := text != "" && (strings.Contains(secret, text) || repeats(text, secret))
		if isSearch && overlaps {
			ok = false
		}
	}
	return text, ok
}
