package redact

// This file decides which lines of a script to ask about, once its parsed secrets have been replaced.

import (
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/zkdata"
)

var (
	configKey = regexp.MustCompile(`"([\w-]+\.[\w.-]+)\\?"\s*:`)
	// name matches a word with the number of a partition, and whatever would make it a key.
	name = regexp.MustCompile(`([\w.-]+?)(?:-\d+)?(?:(\\?["']?\s*[=:：])|[^\w.-]|$)`)
)

// Suspects returns a function that reports whether a line of a script, whose parsed secrets r has replaced, may hold
// another or repeat one of those. It also returns the word or key that suggests a secret, which is empty for a repeat.
// The names of the script's topics do not count. The argument next is the following line if that may continue this one,
// as a comment may.
func (r *Redactor) Suspects(script string, topics map[string]bool) func(line, next string) (string, bool) {
	var secrets []string
	for secret := range r.credentials { // order is irrelevant
		if strings.Contains(script, r.placeholders[secret]) {
			secrets = append(secrets, secret)
		}
	}
	hasRepeat := func(line string) bool {
		return slices.ContainsFunc(secrets, func(secret string) bool { return repeats(line, secret) })
	}
	// withoutTopic drops a topic's name, as in "secrets-0", but keeps a key of the same name, as in "secrets=x".
	withoutTopic := func(word string) string {
		if match := name.FindStringSubmatch(word); topics[match[1]] && match[2] == "" {
			return word[len(match[1]):]
		}
		return word
	}
	return func(line, next string) (word string, isSuspect bool) {
		if !mayBeSuspect(line) && !hasRepeat(line) && hiddenConfigKey(line) == "" {
			return "", false // most lines end here, which saves the slower steps
		}
		line = name.ReplaceAllStringFunc(withoutHarmless(line), withoutTopic)
		if word := findSuspectWord(line).word; word != "" {
			return word, true
		}
		if label := everydayWord.FindString(line); label != "" && hasRandomWord(next) {
			return label, true
		}
		if key := hiddenConfigKey(line); key != "" {
			return key, true
		}
		return "", hasRepeat(line)
	}
}

// hiddenConfigKey returns a key whose value Kafka hides, if the line has one in the JSON of a config znode. That
// includes every plugin's config, whose name need not look like a secret's.
func hiddenConfigKey(line string) string {
	if !strings.Contains(line, zkdata.ConfigPath+"/") {
		return ""
	}
	for _, match := range configKey.FindAllStringSubmatch(line, -1) {
		if dynconfig.IsSensitive(match[1]) {
			return match[1]
		}
	}
	return ""
}
