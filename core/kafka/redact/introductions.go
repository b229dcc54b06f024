package redact

// This file decides whether a word such as "token" introduces a value, as in "token=abc" or "the token is abc".
//
// No rule can tell every password from every word. So whatever stands where a value would be counts as one, unless it
// is recognizably something else: a sentence, a flag, a quantity or a description. A wrong guess then costs a question
// instead of a secret.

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
	// flag matches a value that only turns something on or off.
	flag = regexp.MustCompile(`^["']?(?:true|false|null|none)\b`)
	// quantity matches a number or a list of them, as in "token.ttl=60".
	quantity = regexp.MustCompile(`^["'[]*-?\d{1,7}\b`)
	// description matches the words that comments use about a token, as in "the token is stale" or "token ring".
	description = regexp.MustCompile(`(?i)^(?:` + functionWord + `|[a-z]{2,}(?:ed|ing)|(?:in)?valid|stale|fresh|` +
		`(?:old|new|high|low|small|great)(?:er|est)?|larger|bigger|current|unique|monotonic|wrong|correct|equal|` +
		`same|gone|lost|empty|zero|off|on|optional|enough|here|epoch|c?zxid|version|` +
		`ring|bucket|demo|example|test|check|auth|authentication)$`)
	// nearbyWords matches the next few words, as in " for alice is X".
	nearbyWords  = regexp.MustCompile(`^(?:[^[:alnum:]]{1,8}[[:alnum:]]+){1,4}`)
	alphanumeric = regexp.MustCompile(`[[:alnum:]]+`)
)

// phrase is a way to introduce a value, other than by assigning it.
type phrase struct {
	before *regexp.Regexp // matches the text up to the word
	after  *regexp.Regexp // matches the text from the word on; its group, if any, is a value that may be a description
}

func newPhrase(before, after string) phrase {
	return phrase{regexp.MustCompile(`(?i)(?:` + before + `)$`), regexp.MustCompile(`(?i)^(?:` + after + `)`)}
}

// lastWord matches a word that ends a clause, as a value in a sentence does.
const lastWord = `([a-z][^\s,;]*?)(?:[,;.]?\s*$|[,;.]\s|\s+(?:and|for|until|now)\b)`

// phrases lists those ways.
var phrases = []phrase{
	// --token X
	newPhrase(`\s--?[\w-]*`, `\s+[^\s-]`),
	// <token>X</token>
	newPhrase(`<[\w.-]*`, `>`),
	// {"name":"token","value":"X"}
	newPhrase(``, `\W+value\W*[=:]`),
	// the token "X"
	newPhrase(``, `(?:\s+is)?\s+["'“]\w`),
	// credentials alice:X, or credentials alice / X
	newPhrase(``, `\w*\s+\w+(?::|/| / )[^\s\d]`),
	// echo X > token.txt, or echo X > secrets/db.txt
	newPhrase(`(?:^|[\s"'])>>?\s*[\w./~-]*`, `[\w./-]*(?:\s|$)`),
	// create /token X, or create /app token X, in any command
	newPhrase(`^[^#]*/(?:\S*|\S+\s+)`, `(?:/\S*)?\s+["']?[\w{]`),
	// the token is X, token for alice: X, or token (staging) - X
	newPhrase(``, `(?:\s+(?:for|of)\s+[^\s:]+|\s*\([^)]*\))?(?:\s+(?:is|are|was|-)\s+|:\s+|\s*[是为]\s*)`+lastWord),
	// token X, at the start of a comment or of a line in a properties file, or use token X
	newPhrase(`^\W*(?:(?:my|api|admin|access|auth|client)\s)?[\w.-]*|\b(?:use|using|with)\s[\w.-]*`, `\s+`+lastWord),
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
	if match == nil || len(match) > 1 && description.MatchString(match[1]) {
		return false
	}
	const context = 256 // bytes; searching all of a long line for each of its words would take quadratic time
	return p.before.MatchString(before[max(0, len(before)-context):])
}

// assignedValue returns the rest of a line from the value of the key that precedes it. A sentence or a flag is not a
// value. An empty text is one, because YAML continues on the next line.
func assignedValue(afterKey string) (value string, found bool) {
	separator := assignment.FindString(afterKey)
	value = afterKey[len(separator):]
	isSpaced := strings.HasSuffix(separator, " ") || strings.HasSuffix(separator, "：")
	isSentence := isSpaced && sentence.MatchString(value)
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

const digits = "0123456789"
