package redact

// This file decides whether a word such as "token" introduces a value, as in "token=abc" or "the token is abc".
//
// No rule can tell every password from every word. So whatever stands where a value would be counts as one, unless it
// is recognizably something else: a sentence, a boolean, a quantity or a description. A false positive only prompts the
// user, but a false negative leaks a secret.

import (
	"regexp"
	"slices"
	"strings"
)

// functionWord matches the words that show a text to be a sentence. A passphrase or a login is unlikely to have one.
const functionWord = `(?:an?|the|this|that|these|those|each|every|any|all|no|not|none|nothing|never|only|just|` +
	`we|you|it|they|there|what|which|who|how|why|when|is|are|must|can|cannot|will|should)`

var (
	restOfName = regexp.MustCompile(`^[\w.-]*`)
	// assignment matches what separates a key from its value in properties, JSON, YAML and expressions.
	assignment = regexp.MustCompile(`^[]\\"']*\s*(?:[!=]?[=＝]|[:：]|->)\s*`)
	// sentence matches the start of one, as in "Token: a number that only grows" or "pass: kill the controller".
	sentence = regexp.MustCompile(`(?i)^(?:(?:[a-z]+,? +)?` + functionWord + ` +\w|\p{Han})`)
	// connective matches a word that continues a sentence, as in "stale since failover".
	connective = regexp.MustCompile(`(?i) (?:against|since|until|while|whenever|across|between|through|during) `)
	// booleanOrNull matches a value that only turns something on or off.
	booleanOrNull = regexp.MustCompile(`^["']?(?:true|false|null|none)\b`)
	// quantity matches a number or a list of them, as in "token.ttl=60".
	quantity = regexp.MustCompile(`^["'[]*-?\d{1,7}\b`)
	// nearbyWords matches the next few words, as in " for alice is X".
	nearbyWords  = regexp.MustCompile(`^(?:[^[:alnum:]]{1,8}[[:alnum:]]+){1,4}`)
	alphanumeric = regexp.MustCompile(`[[:alnum:]]+`)
)

// description matches the words that comments use about a token, as in "the token is stale" or "token ring".
const description = functionWord + `|[a-z]{2,}(?:ed|ing|ly)|` +
	`and|or|but|so|as|if|then|than|because|in|on|off|of|to|for|from|with|without|by|at|per|into|after|before|like|` +
	`was|were|be|has|have|had|do|did|may|would|could|also|always|still|now|here|again|too|one|its|our|your|my|` +
	`sent|held|kept|set|read|written|given|taken|shown|known|lost|gone|` +
	`(?:in)?valid|stale|fresh|(?:old|new|high|low|small|great)(?:er|est)?|larger|bigger|current|unique|monotonic|` +
	`wrong|correct|equal|same|empty|zero|optional|enough|` +
	`epoch|c?zxid|version|value|number|id|name|type|holder|owner|order|expiry|lifetime|mismatch|` +
	`ring|bucket|demo|example|test|lab|check|auth|authentication|scheme|acl|topic|znode|file|config`

var (
	isDescription = regexp.MustCompile(`(?i)^(?:` + description + `)$`).MatchString
	// isDescriptionOrVerb also accepts a word such as "grows", which can directly follow "the token".
	isDescriptionOrVerb = regexp.MustCompile(`(?i)^(?:` + description + `|[a-z]*[^\Wisu]s|.*sses)$`).MatchString
)

// isProse reports whether several words are a part of a sentence instead of a passphrase. A description as the first
// word is not enough, because a passphrase may start with one, as "correct horse battery" does.
func isProse(text string) bool {
	return sentence.MatchString(text) || connective.MatchString(text) ||
		slices.ContainsFunc(strings.Fields(text)[1:], isDescriptionOrVerb)
}

// phrase is a way to introduce a value, other than by assigning it.
type phrase struct {
	before *regexp.Regexp // matches the text before the word
	after  *regexp.Regexp // matches the text after the word
	// isOrdinary, if set, receives the first capture group of after. It reports whether that is ordinary text
	// instead of a value.
	isOrdinary func(string) bool
}

func newPhrase(before, after string, isOrdinary func(string) bool) phrase {
	return phrase{
		before:     regexp.MustCompile(`(?i)(?:` + before + `)$`),
		after:      regexp.MustCompile(`(?i)^(?:` + after + `)`),
		isOrdinary: isOrdinary,
	}
}

// nextWord matches a word without the punctuation after it.
const nextWord = `([a-z][^\s,;:)'"，。]*?)\.?(?:[\s,;:)'"，。]|$)`

// qualifier matches text such as " for the lab" or " (staging)", if there is any.
const qualifier = `(?:\s+(?:for|of)(?:\s+[^\s:]+){1,3}?|\s*\([^)]*\))?`

// option is the phrase "--token X".
var option = newPhrase(`\s--?[\w-]*`, `\s+[^\s-]`, nil)

// phrases lists the ways to introduce a value, each with an example in which X is the value.
var phrases = []phrase{
	option,
	// <token>X</token>
	newPhrase(`<[\w.-]*`, `>`, nil),
	// {"name":"token","value":"X"}
	newPhrase(``, `\W+value\W*[=:]`, nil),
	// the token "X"
	newPhrase(``, `(?:\s+is)?\s+["'“]\w`, nil),
	// credentials alice:X, or credentials alice / X
	newPhrase(``, `\w*\s+\w+(?::|/| / )[^\s\d]`, nil),
	// echo X > token.txt, or echo X > secrets/db.txt
	newPhrase(`(?:^|[\s"'])>>?\s*[\w./~-]*`, `[\w./-]*(?:\s|$)`, nil),
	// create /token X, or create /app token X, in any command
	newPhrase(`^[^#]*/(?:\S*|\S+\s+)`, `(?:/\S*)?\s+["']?[\w{]`, nil),
	// the token is X, the token for the lab is X, or token (staging) - X
	newPhrase(``, qualifier+`(?:\s+(?:is|are|was|-)\s+|:\s+|\s*[是为]\s*)`+nextWord, isDescription),
	// the secret is X Y Z
	newPhrase(``, qualifier+`\s+(?:is|was)\s+((?:[a-z]+ +){2,}[a-z]+)\s*(?:[.,;(]|$)`, isProse),
	// "the token for the lab:", with X on the next line
	newPhrase(``, qualifier+`[:：]\s*$`, nil),
	// log in with token X
	newPhrase(``, `\s+`+nextWord, isDescriptionOrVerb),
}

// introducesValue reports whether an everyday word introduces a value, given the text before and after it.
func introducesValue(before, after string) bool {
	afterName := after[len(restOfName.FindString(after)):] // the word may be a part of a name, as in "token_id"
	if value, found := assignedValue(afterName); found && !quantity.MatchString(value) {
		return true
	}
	return hasPasswordNearby(afterName) ||
		slices.ContainsFunc(phrases, func(p phrase) bool { return p.matches(before, after) })
}

func (p phrase) matches(before, after string) bool {
	match := p.after.FindStringSubmatch(after)
	if match == nil || p.isOrdinary != nil && p.isOrdinary(match[1]) {
		return false
	}
	const context = 256 // bytes; searching all of a long line for each of its words would take quadratic time
	return p.before.MatchString(before[max(0, len(before)-context):])
}

// assignedValue returns the rest of a line from the value of the key that precedes it. A sentence or a boolean is not a
// value. An empty text is one, because YAML continues on the next line.
func assignedValue(afterKey string) (value string, found bool) {
	separator := assignment.FindString(afterKey)
	value = afterKey[len(separator):]
	isSpaced := strings.HasSuffix(separator, " ") || strings.HasSuffix(separator, "：")
	isSentence := isSpaced && sentence.MatchString(value)
	return value, separator != "" && !isSentence && !booleanOrNull.MatchString(value)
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

// hasRandomWord reports whether a line has a word that looks generated, or a long hexadecimal one such as a hash.
func hasRandomWord(line string) bool {
	return slices.ContainsFunc(alphanumeric.FindAllString(line, -1), func(word string) bool {
		return looksGenerated(word) || longHex.MatchString(word)
	})
}

var longHex = regexp.MustCompile(`^[[:xdigit:]]{20,}$`)

const digits = "0123456789"
