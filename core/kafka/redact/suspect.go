package redact

// This file guesses which lines of a script may still hold a secret. It only leads to a question, so it needs no end of
// a value, and a wrong guess does no harm.

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/zkdata"
)

var (
	suspectWord = regexp.MustCompile(`(?i)pass.?(w|phrase|code)|pass(out|in)?\W*[=:]|(store|key)pass|pwd|secret|` +
		`token|hmac|credential|jaas|scram-sha|digest|\bauth\W*[=:]|addauth|loginmodule|\buser_\S+\s*=|bearer|密码|` +
		`:[^\s:@]+@|(private|api|access|account|encryption|shared|stored|keystore).?key|user.info`)
	// Every match of suspectWord contains one of these, which are far faster to rule out.
	suspectParts = strings.Fields("pass pwd secret token hmac credential jaas scram digest auth module user bearer " +
		"密码 @ key")
	configKey = regexp.MustCompile(`"([\w-]+\.[\w.-]+)\\?"\s*:`)

	// harmless matches a placeholder with its key, and a number under "token", such as a fencing token.
	harmless = regexp.MustCompile(`(?i)(?:[\w.-]+[]\\"']*(?:\s*!?[=:]| in)\s*[\\"'[]*|` +
		`addauth\s+\S+\s+["']?(?:[^\s:]+:)?)?` + anyPlaceholder +
		`|tokens?\W{1,5}(?:\d+|0x[[:xdigit:]]+)(?:$|[^\w.:+/=-]|\.(?:\s|$))`)
	// name matches a word with the number of a partition, and whatever would make it a key.
	name = regexp.MustCompile(`([\w.-]+?)(?:-\d+)?(?:(\\?["']?\s*[=:：])|[^\w.-]|$)`)
)

// Suspects returns a function that reports whether a line of a script, whose parsed secrets r has replaced, may hold
// another or repeat one of those. The names of the script's topics do not count.
func (r *Redactor) Suspects(script string, topics map[string]bool) func(line string) bool {
	var secrets []string
	for secret, name := range r.placeholders { // order is irrelevant
		if strings.Contains(script, name) {
			secrets = append(secrets, secret)
		}
	}
	isSuspect := func(line string) bool {
		lower := strings.ToLower(line)
		return slices.ContainsFunc(secrets, func(secret string) bool { return repeats(line, secret) }) ||
			writesHiddenConfig(line) ||
			slices.ContainsFunc(suspectParts, func(part string) bool { return strings.Contains(lower, part) }) &&
				suspectWord.MatchString(line)
	}
	withoutTopic := func(word string) string {
		if match := name.FindStringSubmatch(word); topics[match[1]] && match[2] == "" {
			return word[len(match[1]):]
		}
		return word
	}
	return func(line string) bool {
		return isSuspect(line) &&
			isSuspect(name.ReplaceAllStringFunc(harmless.ReplaceAllString(line, " "), withoutTopic))
	}
}

// MaskAfterSuspect replaces what follows a line's first suspect word with asterisks, except for the first keep runes.
// An error needs the line only as far as the word that it is about.
func MaskAfterSuspect(line string, keep int) string {
	match := suspectWord.FindStringIndex(line[:min(len(line), searchedRunes)])
	if match == nil {
		return line
	}
	runes, start := []rune(line), len([]rune(line[:match[1]]))
	for start < len(runes) && !unicode.IsSpace(runes[start]) && runes[start] != '=' {
		start++
	}
	start = min(max(start+1, keep), len(runes))
	return string(runes[:start]) + strings.Repeat("*", len(runes)-start)
}

// writesHiddenConfig reports whether a line has the JSON of a config znode with a key whose value Kafka hides. That
// includes every plugin's config, whose name need not look like a secret's.
func writesHiddenConfig(line string) bool {
	return strings.Contains(line, zkdata.ConfigPath+"/") &&
		slices.ContainsFunc(configKey.FindAllStringSubmatch(line, -1), func(match []string) bool {
			return dynconfig.IsSensitive(match[1])
		})
}
