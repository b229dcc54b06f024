package redact

// This file finds the secrets in what people type: settings, files, comments and invalid commands.

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"controllerscope/core/kafka/dynconfig"
)

var (
	assignedKey    = regexp.MustCompile(`([\w.-]+)\s*[=＝]`)
	credentialWord = regexp.MustCompile(`(?i)passw|secret|jaas|scram|token|key|credential|certificate`)
	// secretArgument matches a ZooKeeper command up to an argument that is secret as a whole, or an expression up
	// to the value that it compares a password with.
	secretArgument = regexp.MustCompile(`\b(set|create)\b.*?/(config|delegation_token)/\S+\s|\baddauth\s|` +
		secretSuffix + `\]\s*!?=`)
	// missingEquals matches a password's config that is followed by its value without an equals sign.
	missingEquals = regexp.MustCompile(`\.` + password + `\s`)
	// property matches the key and separator of an entry in a properties file.
	property = regexp.MustCompile(`^[ \t]*([\w.-]+)([ \t]*[=:]|[ \t])`)
	// logicalLine matches a line along with those that a backslash joins to it.
	logicalLine  = regexp.MustCompile(`(?:.*\\\n)*.*\n?`)
	continuation = regexp.MustCompile(`\\\n[ \t]*`)
)

func namesCredential(key string) bool {
	return credentialWord.MatchString(key) || secretKey.MatchString(key)
}

// isSecretSetting reports whether a key that need not be a config's has a secret value. If plugins is set, that
// includes every dotted key that Kafka does not define.
func isSecretSetting(key string, plugins bool) bool {
	return dynconfig.IsSensitive(key) && (namesCredential(key) || plugins && strings.Contains(key, "."))
}

// SecretSetting returns the offset of the first secret value among the key=value pairs in text. If plugins is
// set, the value of every dotted key that Kafka does not define is secret.
func SecretSetting(text string, plugins bool) (start int, found bool) {
	for _, match := range assignedKey.FindAllStringSubmatchIndex(text, -1) {
		if isSecretSetting(text[match[2]:match[3]], plugins) {
			return match[1], true
		}
	}
	return 0, false
}

// Setting redacts the value of a key that need not be a config's, such as a command's own option.
func (r *Redactor) Setting(key, value string) string {
	if isSecretSetting(key, true) {
		return r.Config(key, value)
	}
	return r.Text(value)
}

// Field redacts the value of a member of the JSON in a znode that is not a config.
func (r *Redactor) Field(key, value string) string {
	if secretKey.MatchString(key) {
		return r.Secret(value)
	}
	return r.Text(value)
}

// Fragment redacts a part of some other text. Without its key, a secret is known only if r has seen it before.
func (r *Redactor) Fragment(text string) string {
	if r.placeholders[strings.TrimSpace(text)] != "" {
		return r.Secret(text)
	}
	return r.Text(text)
}

// File redacts the contents of a file, which is usually JSON or Java properties.
func (r *Redactor) File(text string) string {
	if json.Valid([]byte(text)) {
		return string(r.Znode("", []byte(text)))
	}
	var b strings.Builder
	for _, at := range logicalLine.FindAllStringIndex(text, -1) {
		line := text[at[0]:at[1]]
		if match := property.FindStringSubmatch(line); match != nil &&
			(strings.HasSuffix(match[2], "=") || isSecretSetting(match[1], true)) {
			value := continuation.ReplaceAllString(line[len(match[0]):], "")
			if redacted := r.Config(match[1], value); redacted != value {
				line = match[0] + redacted
			}
		} else if strings.HasPrefix(strings.TrimSpace(line), "#") {
			line = r.Prose(line)
		} else if secretStart.MatchString(line) { // the secret may go on for many lines, as a private key does
			return b.String() + r.Text(text[at[0]:])
		} else {
			line = r.Text(line)
		}
		b.WriteString(line)
	}
	return b.String()
}

// Prose redacts a line that may quote a command, such as a comment.
func (r *Redactor) Prose(line string) string {
	start := firstSecret(line, true)
	return r.Text(line[:start] + r.Secret(line[start:]))
}

// searchedRunes is how much of a line Mask searches for secrets. It hides the rest unseen.
const searchedRunes = 32 << 10

// Mask replaces everything from the first possible secret in an invalid command with one asterisk per rune, so
// that an error can still point at a column. The argument plugins is as for SecretSetting.
func Mask(line string, plugins bool) string {
	// The search takes a second per megabyte, and a binary file that was given by mistake can be one long line.
	head := fmt.Sprintf("%.*s", searchedRunes, line)
	start := firstSecret(head, plugins)
	if i := strings.Index(Text(head), Placeholder); i >= 0 {
		start = min(start, i)
	}
	if match := missingEquals.FindStringIndex(head); match != nil {
		start = min(start, match[1])
	}
	return line[:start] + strings.Repeat("*", utf8.RuneCountInString(line[start:]))
}

// firstSecret returns the offset at which a secret may start in a command that has not been parsed, or its length.
func firstSecret(line string, plugins bool) int {
	start, found := SecretSetting(line, plugins)
	if !found {
		start = len(line)
	}
	for _, pattern := range []*regexp.Regexp{secretStart, secretArgument} {
		if match := pattern.FindStringIndex(line); match != nil {
			start = min(start, match[1])
		}
	}
	return start
}
