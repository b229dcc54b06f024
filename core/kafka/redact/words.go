package redact

// This file finds the word that makes a line look as if it had a secret. It is a heuristic for asking before a script
// is shared and for masking errors, so it does not have to find where a value ends.
//
// Some words, such as "password", count wherever they are. Others are everyday words in a course on distributed
// systems ("the epoch is a fencing token"), and count only where they introduce a value.

import (
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka/dynconfig"
)

// everyday matches the words that name a secret only if a value follows.
const everyday = `(?:secret|token|hmac|credential|digest|scram[_-]sha[_-]\d+|` +
	`(?:api|access|account|encryption|shared|stored|keystore).?key)s?`

// loginForm stands for the login in an address, whose own text must not be quoted.
const loginForm = "user:password@"

var (
	alwaysSuspect = regexp.MustCompile(`(?i)(pass.?(?:w(?:or)?d?|phrase|code)|(?:store|key)pass|pwd|jaas|addauth|` +
		`loginmodule|\bbearer|密码|private.?key|user.info)|\b(user_)\S+\s*=|\b(?-i:(eyJ))[\w-]{8}`)
	addressLogin = regexp.MustCompile(`:[^\s:@]+@`)

	// everydayName matches a name that contains an everyday word, such as "token_id".
	everydayName = regexp.MustCompile(`(?i)(` + everyday + `)[\w.-]*`)
	// keyEnding matches the end of a key whose value is a credential. It includes every key that [Text] knows.
	keyEnding = regexp.MustCompile(`(?i)(` + secretSuffix + `|pass(?:out|in)?|\bpw|\bauth(?:orization)?)\b`)

	// assignment matches what separates a key from its value in properties, JSON, YAML and expressions.
	assignment = regexp.MustCompile(`^[]\\"']*\s*(?:[!=]?[=＝]|[:：])\s*`)
	// prose matches the start of a sentence, as in "Token: a number that only grows".
	prose = regexp.MustCompile(`^(?:[A-Z]*[a-z]+,? +(?:[A-Z]*[a-z]+|[A-Z]+)(?:[\s,.;]|$)|\p{Han})`)
	// flag matches a value that only turns something on or off.
	flag = regexp.MustCompile(`^["']?(?:true|false|null|none)\b`)
	// quantity matches a number or a list of them, as in "token.ttl=60".
	quantity = regexp.MustCompile(`^["'[]*-?\d{1,7}\b`)
	// nearbyWords matches the next few words, as in " for alice is X".
	nearbyWords  = regexp.MustCompile(`^(?:[^[:alnum:]]{1,8}[[:alnum:]]+){1,4}`)
	alphanumeric = regexp.MustCompile(`[[:alnum:]]+`)

	// introductions match the other ways in which an everyday word, their first group, introduces a value.
	introductions = compileAll(
		`\s--?[\w-]*(`+everyday+`)\s+[^\s-]`,                     // --token X
		`<[\w.-]*(`+everyday+`)>`,                                // <token>X
		`(`+everyday+`)\W+value\W*[=:]`,                          // name=token value=X
		`(`+everyday+`)(?:\s+is)?\s+["']\w`,                      // token "X"
		`(digest|credential)\w*\s+\w+[:/][^\s\d]`,                // digest alice:X
		`>\s*\S*(secrets?|token|credentials?)(?:\.\w+)?(?:\s|$)`, // echo X > token.txt
		`\b(secret):|(口令)\s*[:：=]`,                               // secret: X for staging
		// "My API key is X", but not "the token is stale".
		`(secret|credential|(?:api|access|auth|my).(?:key|token))s?\s+(?:is|are)\s+[^\s\d]\S*$`,
		// "create /token X" and "create /app token X". The caller may have removed the command's name.
		`(?:^\s*(?:\w+\s+)?|\b(?:create|set)\s.*)/(?:\S*|\S+\s+)(`+everyday+`)(?:/\S*)?\s+["']?[\w{]`,
	)

	// harmless matches what only looks like a secret.
	harmless = regexp.MustCompile(`(?i)` + strings.Join([]string{
		// A placeholder, with its key.
		`(?:[\w.-]+[]\\"']*(?:\s*!?[=:]| in)\s*[\\"'[]*|addauth\s+\S+\s+["']?(?:[^\s:]+:)?)?` + anyPlaceholder,
		`tokens?\W{1,5}(?:\d+|0x[[:xdigit:]]+)(?:$|[^\w.:+/=-]|\.(?:\s|$))`, // a number is a fencing token
		`\b(?:first|second|third|\d(?:st|nd|rd|th)|next|last|final|another|each|should|must) pass:\s`,
		`\b(?:by|com)pass\b`,
	}, "|"))
	// setting matches a dotted key, and its value if that is a number.
	setting = regexp.MustCompile(`([\w-]+\.[\w.-]+)\s*=\s*(?:\d+\b)?`)

	// Every suspect line contains one of these, which are far faster to rule out than the patterns.
	suspectParts = strings.Fields("pass pw secret token hmac credential jaas scram digest auth module user bearer " +
		"密码 口令 @ key eyj")
)

// compileAll compiles patterns that ignore case.
func compileAll(patterns ...string) (compiled []*regexp.Regexp) {
	for _, pattern := range patterns {
		compiled = append(compiled, regexp.MustCompile(`(?i)`+pattern))
	}
	return compiled
}

// SuspectWord returns the word that makes a line look as if it had a secret, or "" if there is none.
func SuspectWord(line string) string {
	if !mayBeSuspect(line) {
		return ""
	}
	word, _ := findSuspectWord(withoutHarmless(line))
	return word
}

func mayBeSuspect(line string) bool {
	lower := strings.ToLower(line)
	return slices.ContainsFunc(suspectParts, func(part string) bool { return strings.Contains(lower, part) })
}

// withoutHarmless blanks out the harmless text and the keys of the configs that Kafka shows. It keeps the offsets.
func withoutHarmless(line string) string {
	blank := func(text string) string { return strings.Repeat(" ", len(text)) }
	line = harmless.ReplaceAllStringFunc(line, blank)
	return setting.ReplaceAllStringFunc(line, func(text string) string {
		if dynconfig.IsSensitive(setting.FindStringSubmatch(text)[1]) {
			return text
		}
		return blank(text)
	})
}

// findSuspectWord returns the suspect word that ends earliest in a line, or "", and the byte offset of that end. For a
// login, it returns loginForm. The line must have been through withoutHarmless.
func findSuspectWord(line string) (word string, end int) {
	consider := func(found string, foundEnd int) {
		if word == "" || foundEnd < end {
			word, end = found, foundEnd
		}
	}
	for _, pattern := range slices.Concat([]*regexp.Regexp{alwaysSuspect}, introductions) {
		if match := pattern.FindStringSubmatchIndex(line); match != nil {
			from, to := firstGroup(match)
			consider(line[from:to], to)
		}
	}
	if match := addressLogin.FindStringIndex(line); match != nil {
		consider(loginForm, match[1])
	}
	for _, match := range keyEnding.FindAllStringIndex(line, -1) {
		if _, found := assignedValue(line[match[1]:]); found {
			consider(line[match[0]:match[1]], match[1])
		}
	}
	for _, match := range everydayName.FindAllStringSubmatchIndex(line, -1) {
		rest := line[match[1]:]
		value, isKey := assignedValue(rest)
		if isKey && !quantity.MatchString(value) || hasPasswordNearby(rest) {
			consider(line[match[2]:match[3]], match[3])
		}
	}
	return word, end
}

// firstGroup returns the offsets of the first group that took part in a match.
func firstGroup(match []int) (from, to int) {
	i := 2 + slices.IndexFunc(match[2:], func(offset int) bool { return offset >= 0 })
	return match[i], match[i+1]
}

// assignedValue returns the rest of a line from the value of the key that precedes it. A sentence or a flag is no
// value. An empty one is, because YAML continues on the next line.
func assignedValue(afterKey string) (value string, found bool) {
	separator := assignment.FindString(afterKey)
	value = afterKey[len(separator):]
	isSpaced := strings.HasSuffix(separator, " ") || strings.HasSuffix(separator, "：")
	isSentence := isSpaced && prose.MatchString(value)
	return value, separator != "" && !isSentence && !flag.MatchString(value)
}

// hasPasswordNearby reports whether one of the first four words of a text is long and has a digit, as a password or a
// PIN does. A text that continues a path, as in /etc/kafka/secrets/…, has none.
func hasPasswordNearby(text string) bool {
	isPasswordLike := func(word string) bool {
		return len(word) >= shortSecret && strings.ContainsAny(word, digits) && !strings.HasPrefix(word, "0x")
	}
	words := alphanumeric.FindAllString(nearbyWords.FindString(text), -1)
	return !strings.HasPrefix(text, "/") && slices.ContainsFunc(words, isPasswordLike)
}

// looksGenerated reports whether a word mixes digits with letters of both cases, as few names and settings do.
func looksGenerated(word string) bool {
	hasBothCases := word != strings.ToLower(word) && word != strings.ToUpper(word)
	return len(word) >= shortSecret && hasBothCases && strings.ContainsAny(word, digits)
}

// namesCredential reports whether a config's key says that its value is a secret.
func namesCredential(key string) bool {
	return credentialWord.MatchString(key) || SuspectWord(key+"=value") != ""
}

const digits = "0123456789"
