package redact

// This file finds where a secret may start in a command that cannot be parsed.

import (
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"controllerscope/core/kafka/dynconfig"
)

var (
	assignedKey    = regexp.MustCompile(`([\w.-]+)\s*[=＝]`)
	credentialWord = regexp.MustCompile(`(?i)passw|secret|jaas|scram|token|key|credential|certificate`)
	// secretArgument matches a ZooKeeper command up to an argument that is secret as a whole, an expression up to
	// the value that it compares a password with, or a password's config that lacks its equals sign.
	secretArgument = regexp.MustCompile(`\b(set|create)\b.*?/(config|delegation_token)/\S+[\s\pZ]|\baddauth[\s\pZ]|` +
		secretSuffix + `\]\s*!?=|\.` + password + `[\s\pZ]`)
	// secretText matches the password of a login, and a line of a private key.
	secretText = regexp.MustCompile(`:[^\s:@]+@|^[A-Za-z\d+/]+=+$|^[A-Za-z\d+/]{32,}$`)
)

// SecretSetting returns the offset of the first value that may be secret among the key=value pairs in text. If
// plugins is set, that includes the value of every dotted key that Kafka does not define.
func SecretSetting(text string, plugins bool) (start int, found bool) {
	for _, match := range assignedKey.FindAllStringSubmatchIndex(text, -1) {
		key := text[match[2]:match[3]]
		if dynconfig.IsSensitive(key) &&
			(credentialWord.MatchString(key) || secretKey.MatchString(key) || plugins && strings.Contains(key, ".")) {
			return match[1], true
		}
	}
	return 0, false
}

// searchedRunes is how much of a line Mask searches for secrets. It hides the rest unseen.
const searchedRunes = 32 << 10

// Mask replaces everything from the first possible secret in an invalid command with one asterisk per rune, so
// that an error can still point at a column. The argument plugins is as for SecretSetting.
func Mask(line string, plugins bool) string {
	// The search takes a second per megabyte, and a binary file that was given by mistake can be one long line.
	head := fmt.Sprintf("%.*s", searchedRunes, line)
	start, found := SecretSetting(head, plugins)
	if !found {
		start = len(head)
	}
	if match := secretArgument.FindStringIndex(head); match != nil {
		start = min(start, match[1])
	}
	if match := secretText.FindStringIndex(head); match != nil {
		start = min(start, match[0])
	}
	redacted := Text(head)
	for i := range min(start, len(redacted)) {
		if redacted[i] != head[i] {
			start = i
			break
		}
	}
	return line[:start] + strings.Repeat("*", utf8.RuneCountInString(line[start:]))
}
