package redact

// This file chooses the placeholder for each secret that a command's grammar has parsed, and finds its repeats.

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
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
	credentials  map[string]bool   // the secrets whose repeats matter; see [Redactor.Config]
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

// Config returns the placeholder for the value of a config that [Redactor.Hides]. A key that Kafka does not define is
// usually a typo or a plugin's setting, whose value, such as "delete", may appear elsewhere with its usual meaning. So
// repeats matter only if the key names a credential or the value looks like one.
func (r *Redactor) Config(key, value string) string {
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

// Hides reports whether the value of a config is a secret, and otherwise takes note of it.
func (r *Redactor) Hides(key, value string) bool {
	if !dynconfig.IsSensitive(key) {
		put(&r.visible, value, true)
	}
	return isHiddenConfig(key, value)
}

// isHiddenConfig reports whether the value of a config is a secret. A number is one only under the name of a password
// or the like, because a misspelled config must be rejected for its key.
func isHiddenConfig(key, value string) bool {
	if !dynconfig.IsSensitive(key) || constant.MatchString(value) {
		return false
	}
	return !number.MatchString(value) || credentialWord.MatchString(key)
}

// Literal returns the text that an expression has to compare with stored configs, once their secrets are replaced.
// There is none if it is searched for, and overlaps a secret.
func (r *Redactor) Literal(text string, isSearch bool) (replaced string, ok bool) {
	if name := r.placeholders[text]; name != "" && !r.visible[text] {
		return name, true
	}
	ok = true
	for secret, name := range r.placeholders { // order is irrelevant
		if !r.visible[secret] { // as after a misspelled key has been corrected
			text = strings.ReplaceAll(text, zkdata.Quote(secret), zkdata.Quote(name))
			ok = ok && !(isSearch && text != "" && (strings.Contains(secret, text) || repeats(text, secret)))
		}
	}
	return text, ok
}

// HideRepeats returns a function that replaces, wherever a text repeats them, the credentials that r has replaced and
// the words of the suspect lines that look generated. It keeps those that are also names, such as a topic's, because
// names are printed anyway and must stay consistent.
func (r *Redactor) HideRepeats(suspectLines []string, names map[string]bool) func(text string) string {
	secrets := slices.Collect(maps.Keys(r.credentials))
	for _, word := range alphanumeric.FindAllString(strings.Join(suspectLines, "\n"), -1) {
		if looksGenerated(word) {
			secrets = append(secrets, word)
		}
	}
	slices.SortFunc(secrets, func(a, b string) int {
		return cmp.Or(len(b)-len(a), cmp.Compare(a, b)) // the longest first, since it may contain another
	})
	secrets = slices.DeleteFunc(slices.Compact(secrets), func(secret string) bool { return names[secret] })
	return func(text string) string {
		for _, secret := range secrets {
			text = strings.Join(splitAtRepeats(text, secret), Placeholder)
			// An error shortens a long line or value, and so may have only one end of a secret.
			for n := len(secret) - 1; n >= shortSecret && strings.Contains(text, "…"); n-- {
				text = strings.ReplaceAll(text, secret[:n]+"…", Placeholder+"…")
				text = strings.ReplaceAll(text, "…"+secret[len(secret)-n:], "…"+Placeholder)
			}
		}
		return text
	}
}

// repeats reports whether text has a secret in it.
func repeats(text, secret string) bool { return len(splitAtRepeats(text, secret)) > 1 }

// splitAtRepeats returns the text around each repeat of a secret. A short one has to be a whole word, or any text
// would have it.
func splitAtRepeats(text, secret string) (parts []string) {
	isWord := func(i int) bool { return i >= 0 && i < len(text) && strings.IndexByte(wordBytes, text[i]) >= 0 }
	copied := 0
	for from := 0; strings.Contains(text[from:], secret); {
		start := from + strings.Index(text[from:], secret)
		from = start + 1
		if end := start + len(secret); len(secret) >= shortSecret || !isWord(start-1) && !isWord(end) {
			parts, copied, from = append(parts, text[copied:start]), end, end
		}
	}
	return append(parts, text[copied:])
}

const (
	shortSecret = 8 // bytes; anything shorter may occur by chance
	wordBytes   = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_"
)
