package redact

// This file hides the possible secrets of a command that cannot be parsed.

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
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
	// secretZnode matches a ZooKeeper command up to the data of a znode in which Kafka keeps secrets.
	secretZnode = regexp.MustCompile(`\b(set|create)\b.*?/(config/(users|brokers)|delegation_token)/\S+[\s\pZ]`)
	// firstValue matches the word at the start of a text. A quote or bracket that is never closed takes the rest.
	firstValue = regexp.MustCompile(`^\s*(?:"[^"]*"?|'[^']*'?|\[[^]]*]?|\S)*`)
	// nextSetting matches where the next setting, option or comment starts, or else the end of the text.
	nextSetting = regexp.MustCompile(`\s+(?:[\w.-]+[=＝]|--\w|#\s)|$`)
)

// SecretSetting returns the offset of the first value that may be secret among the key=value pairs in text. If
// plugins is set, that includes the value of every dotted key that Kafka does not define.
func SecretSetting(text string, plugins bool) (start int, found bool) {
	for _, match := range assignedKey.FindAllStringSubmatchIndex(text, -1) {
		if mayHaveSecretValue(text[match[2]:match[3]], plugins) {
			return match[1], true
		}
	}
	return 0, false
}

// mayHaveSecretValue reports whether a key names a credential or, if plugins is set, may be a plugin's config.
func mayHaveSecretValue(key string, plugins bool) bool {
	isCredential := credentialWord.MatchString(key) || secretKey.MatchString(key)
	mayBePlugin := plugins && strings.Contains(key, ".")
	return dynconfig.IsSensitive(key) && (isCredential || mayBePlugin)
}

// searchedRunes is how much of a line Mask searches for secrets. It hides the rest without searching it.
const searchedRunes = 32 << 10

// Mask hides the possible secrets of an invalid command with one asterisk per rune, so that an error can still point
// at a column. The argument plugins is as for SecretSetting.
//
// Masking starts at firstPossibleSecret, so a line without one is returned unchanged. From there on:
//
//   - If the line has a suspect word or a hidden config, all the rest is hidden, because the end of a malformed value
//     cannot be found.
//   - In any other line, only the opaqueValues are hidden, so that ordinary words stay readable.
func Mask(line string, plugins bool) string {
	// The search takes a second per megabyte, and a binary file that was given by mistake can be one long line.
	head := fmt.Sprintf("%.*s", searchedRunes, line)
	start := firstPossibleSecret(head, plugins)
	if SuspectWord(head) != "" || hiddenConfigKey(head) != "" {
		return line[:start] + asterisks(line[start:])
	}
	isHidden := make([]bool, len(head))
	for _, span := range opaqueValues(head, plugins) {
		for i := max(start, span[0]); i < span[1]; i++ {
			isHidden[i] = true
		}
	}
	var masked strings.Builder
	for i, c := range line {
		if i >= len(head) || isHidden[i] {
			c = '*'
		}
		masked.WriteRune(c)
	}
	return masked.String()
}

// firstPossibleSecret returns the offset of the first text in a line that may be a secret, or else the line's length.
func firstPossibleSecret(line string, plugins bool) int {
	start, found := SecretSetting(line, plugins)
	if !found {
		start = len(line)
	}
	if match := secretArgument.FindStringIndex(line); match != nil {
		start = min(start, match[1])
	}
	if match := secretText.FindStringIndex(line); match != nil {
		start = min(start, match[0])
	}
	// Text has found a secret where its result first differs from the line.
	redacted := Text(line)
	for i := range min(start, len(redacted)) {
		if redacted[i] != line[i] {
			return i
		}
	}
	return start
}

// opaqueValues returns the spans of a line that may be secrets although no word says so: the values of hidden
// configs, the data of znodes in which Kafka keeps secrets, lines of a private key, and words that look generated.
func opaqueValues(line string, plugins bool) (spans [][]int) {
	for _, match := range assignedKey.FindAllStringSubmatchIndex(line, -1) {
		key, start := line[match[2]:match[3]], match[1]
		if !plugins || !mayHaveSecretValue(key, plugins) {
			continue
		}
		if value := leadingValue(key, line[start:]); IsHiddenConfig(key, value) {
			spans = append(spans, []int{start, start + len(value)})
		}
	}
	if match := secretZnode.FindStringIndex(line); match != nil {
		spans = append(spans, []int{match[1], len(line)})
	}
	for _, match := range alphanumeric.FindAllStringIndex(line, -1) {
		if looksGenerated(line[match[0]:match[1]]) {
			spans = append(spans, match)
		}
	}
	return append(spans, secretText.FindAllStringIndex(line, -1)...)
}

// leadingValue returns the value of a key, given the text after its equals sign. A secret may have spaces and lack its
// quotes, so the value extends to the next setting. It is only the first word if it is unlikely to be a secret: a
// number, or the value of a misspelled Kafka config such as cleanup.polcy.
func leadingValue(key, text string) string {
	first := firstValue.FindString(text)
	isMisspelled := dynconfig.IsInKafkasNamespace(key) && !namesCredential(key)
	if isMisspelled || !IsHiddenConfig(key, first) {
		return first
	}
	return text[:len(first)+nextSetting.FindStringIndex(text[len(first):])[0]]
}

// MaskAfterSuspect replaces what follows a line's first suspect word with asterisks, except for the first keep runes.
// An error needs the line only as far as the word that it is about.
func MaskAfterSuspect(line string, keep int) string {
	found := findSuspectWord(withoutHarmless(line[:min(len(line), searchedRunes)]))
	if found.word == "" {
		return line
	}
	runes := []rune(line)
	// Keep the rest of the key that the word is a part of, and the space or equals sign after it.
	start := utf8.RuneCountInString(line[:found.end])
	for start < len(runes) && !unicode.IsSpace(runes[start]) && runes[start] != '=' {
		start++
	}
	start = min(max(start+1, keep), len(runes))
	return string(runes[:start]) + strings.Repeat("*", len(runes)-start)
}

func asterisks(text string) string { return strings.Repeat("*", utf8.RuneCountInString(text)) }
