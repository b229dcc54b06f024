package redact

// This file finds the word that makes a line look as if it had a secret. It is a heuristic for asking before a script
// is shared and for masking errors, so it does not have to find where a value ends.
//
// A login in an address, as in "user:password@host", always counts. Apart from that, there are three kinds of words:
//
//   - Some, such as "password", count wherever they are.
//   - The end of a key, such as "pass" in "dbPass", counts if a value is assigned to that key. A short word for a
//     password, such as "pass" or "pw", also counts as an option with a value, or in a line with a random word.
//   - An everyday word, such as "token", is common in a course on distributed systems ("the epoch is a fencing token").
//     It counts only where it introduces a value, which introductions.go decides, or if the line also has a word
//     that looks random, such as "Xk29fjQp".

import (
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka/dynconfig"
)

// loginForm stands for the login in an address, whose own text must not be quoted.
const loginForm = "user:password@"

var (
	// alwaysSuspect has the word in the first group that matches.
	alwaysSuspect = regexp.MustCompile(`(?i)` + strings.Join([]string{
		`(pass.?(?:w(?:or)?d?|phrase|code)|(?:store|key)pass|pwd|密码)`,
		`(jaas|addauth|loginmodule|\bbearer|private.?key|user.info)`,
		`\b(user_)\S+\s*=`,      // a user of a JAAS config
		`\b(?-i:(eyJ))[\w-]{8}`, // a JSON web token
		// The HTTP header, but not a heading such as "Authorization: ACLs".
		`\b(authorization)(?:\\*["']\s*:|\s*=|\s*:\s*(?:(?:basic|digest|token|negotiate|ntlm|api.?key)\s+\S|\S*\d))`,
	}, "|"))
	addressLogin = regexp.MustCompile(`:[^\s:@]+@`)
	// keyEnding includes secretSuffix, so that a line is asked about if [Text] would cut it at a key.
	keyEnding = regexp.MustCompile(`(?i)(?:` + secretSuffix + `|pass(?:out|in)?|\bpw|\bauth)\b|口令`)
	// shortPassword is not among the everyday words, because any word can follow it, as in "pass leadership on".
	shortPassword = regexp.MustCompile(`(?i)(?:pass(?:out|in)?|pw)\b|口令`)
	everydayWord  = regexp.MustCompile(`(?i)(?:secret|token|hmac|credential|digest|scram[_-]sha[_-]\d+|` +
		`(?:api|access|account|encryption|shared|stored|keystore).?key)s?`)

	// harmless matches what only looks like a secret.
	harmless = regexp.MustCompile(`(?i)` + strings.Join([]string{
		// A placeholder, with its key.
		`(?:[\w.-]+[]\\"']*(?:\s*!?[=:]| in)\s*[\\"'[]*|addauth\s+\S+\s+["']?(?:[^\s:]+:)?)?` + anyPlaceholder,
		`tokens?\W{1,5}(?:\d+|0x[[:xdigit:]]+)(?:$|[^\w.:+/=-]|\.(?:\s|$))`, // a number is a fencing token
		`token\s*[!=]?=\s*\w+\[`, // an expression compares it with another part of the state
		`api.?key\W{1,3}\d\d?\b`, // the type of a Kafka request
		`fencing tokens?(?:\s+is|\s*[:=])?\s+[a-z_]+\b`,
		`\b(?:first|second|third|\d(?:st|nd|rd|th)|next|last|final|another|each|should|must) pass:\s`,
		`\b(?:by|com)pass\b`,
	}, "|"))
	// setting matches a dotted key, and its value if that is a number.
	setting = regexp.MustCompile(`([\w-]+\.[\w.-]+)\s*=\s*(?:\d+\b)?`)

	// Every suspect line contains one of these, which are far faster to rule out than the patterns.
	suspectParts = strings.Fields("pass pw secret token hmac credential jaas scram digest auth module user bearer " +
		"密码 口令 @ key eyj")
)

// SuspectWord returns the word that makes a line look as if it had a secret, or "" if there is none.
func SuspectWord(line string) string { return findSuspectWord(withoutHarmless(line)).word }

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

// finding is a suspect word in a line. The zero value means that there is none.
type finding struct {
	word string // or loginForm
	end  int    // the byte offset at which it ends
}

// findSuspectWord returns the suspect word that ends first in a line, which must have been through withoutHarmless.
func findSuspectWord(line string) (first finding) {
	if !mayBeSuspect(line) {
		return finding{}
	}
	isKey := func(_, after string) bool {
		_, found := assignedValue(after)
		return found
	}
	// A word that looks random is probably the value, however far it is from the everyday word.
	isRandom := hasRandomWord(line)
	hasValue := func(before, after string) bool { return isRandom || introducesValue(before, after) }
	hasPassword := func(before, after string) bool { return isRandom || option.matches(before, after) }
	for _, found := range []finding{
		findAlwaysSuspect(line),
		findLogin(line),
		findInContext(line, keyEnding, isKey),
		findInContext(line, shortPassword, hasPassword),
		findInContext(line, everydayWord, hasValue),
	} {
		if found.word != "" && (first.word == "" || found.end < first.end) {
			first = found
		}
	}
	return first
}

func findAlwaysSuspect(line string) finding {
	match := alwaysSuspect.FindStringSubmatchIndex(line)
	for i := 2; i < len(match); i += 2 {
		if start, end := match[i], match[i+1]; start >= 0 {
			return finding{line[start:end], end}
		}
	}
	return finding{}
}

func findLogin(line string) finding {
	if match := addressLogin.FindStringIndex(line); match != nil {
		return finding{loginForm, match[1]}
	}
	return finding{}
}

// findInContext returns the first match of a word that counts, given the text before and after it.
func findInContext(line string, word *regexp.Regexp, counts func(before, after string) bool) finding {
	for _, match := range word.FindAllStringIndex(line, -1) {
		start, end := match[0], match[1]
		if counts(line[:start], line[end:]) {
			return finding{line[start:end], end}
		}
	}
	return finding{}
}

// weakCredentialWord matches the words that name a credential in a plugin's key, but are too common to ask about.
var weakCredentialWord = regexp.MustCompile(`(?i)licen[cs]e|\b(?:lic|auth|pin|salt|cred|cert)s?\b`)

// namesCredential reports whether a config's key says that its value is a secret.
func namesCredential(key string) bool {
	return credentialWord.MatchString(key) || weakCredentialWord.MatchString(key) || SuspectWord(key+"=value") != ""
}
