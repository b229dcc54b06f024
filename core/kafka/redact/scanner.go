package redact

// This file finds the secrets in text that is going to run. A secret is a whole value whose end is known, so the
// text around it keeps its meaning.

import (
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/zkdata"
)

// Syntax says what is known about a text.
type Syntax int

const (
	Data    Syntax = iota // nothing, as of a znode's data, an argument or a comment
	Configs               // its keys are Kafka's configs, and Kafka hides the value of one that it does not define
	File                  // a line may be a Java property, whose value ends with the line
)

// SyntaxOf returns the syntax of a znode's data. The path may start with the chroot that tutorials use.
func SyntaxOf(path string) Syntax {
	if configZnodePath.MatchString(path) {
		return Configs
	}
	return Data
}

const (
	wordPart = `(?:[^\s"'\\]|["']\w|\\[^\s"'])` // anything but a space or a closing quote
	aclLogin = `:[^\s:"']+:([^\s:"']*[^\s:"'\\])`
	// notLogin matches what only resembles user:password@host: a principal, a mail address, or a lock's owner such
	// as pid:42@host.
	notLogin = `(?:User|sasl|mailto|(?i:e-?mail)):[^\s,]*|[\w.-]+:[\d:]+@[\w.-]+(?:[^\w.:/(-]|$)`
)

var (
	configZnodePath = regexp.MustCompile(`^(?:/kafka)?/config/(?:` + strings.Join(zkdata.ConfigTypes(), "|") + `)/`)

	// logins match the secrets that have a syntax of their own. Looking for the hint first is far faster.
	logins = []struct {
		hint    string
		pattern *regexp.Regexp
	}{
		{"=:", digestHash},
		{"digest", regexp.MustCompile(`\bdigest(?:` + aclLogin + `|[\s\pZ]+["']?[^\s:]+:(` + wordPart + `+))`)},
		{"auth:", regexp.MustCompile(`\bauth` + aclLogin)},
		{"@", urlPassword},
		{"@", regexp.MustCompile(`(?:^|[\s"'=,])(?:` + notLogin + `|[\w.-]+:([^\s/"'\\,]+)@\w)`)},
		{"-pass", passwordOption}, {"storepass", passwordOption}, {"keypass", passwordOption},
		{` is "`, regexp.MustCompile(`(?i)` + password + ` is "([^"\n]+)"`)},
		{"LoginModule", regexp.MustCompile(`\buser_[\w-]+="([^"\n]*)`)},
		{"Bearer ", regexp.MustCompile(`(?:^|[=:"']\s*)Bearer ([\w.~+/=-]+)`)},
		{"Basic ", regexp.MustCompile(`\bAuthorization\W+Basic ([\w+/=]+)`)},
		{"eyJ", regexp.MustCompile(`\b(eyJ[\w-]+\.[\w-]+\.[\w-]*)`)}, // a JSON web token
	}
	passwordOption = regexp.MustCompile(`(?i)(?:^|\s)--?[\w-]*` + password +
		`s?(?:\f([^\f=-][^\f]*)|\s+(?:"([^"\n]+)"|'([^'\n]+)'|([^\s"'=-]` + wordPart + `*)))`)
	// If a sentence or a command follows the BEGIN line, a comment only mentions it.
	privateKey = regexp.MustCompile(`BEGIN [A-Z ]*PRIVATE KEY(?: BLOCK)?-----` +
		`(?:[\s#]*[a-z]+ [\w/-]|((?:[\w\s+/=\\#:,()>.…]|-\w)+)-----END|((?:(?:[\s\\#]|\\n)*[\w+/=]{16,})+))`)
	keyLine = regexp.MustCompile(`\\[nr]|` + anyPlaceholder + `|([\w+/=]+)`)

	// A value without quotes ends at a space, a closing quote or the next key, before any punctuation.
	value = regexp.MustCompile(`^(?:\\"((?:[^\\\n]|\\[^"])*)|"((?:[^"\\\n\f]|\\.)*)|'([^'\n\f]*)|“([^”\n\f]*)|` +
		`(\S+?)(?:[,;&][\w.-]+=|[,;\])}]*(?:[\s，。；]|\\?["'](?:\W|$)|$)))`)
	property     = regexp.MustCompile(`(?m)^[ \t]*([\w.-]+)([ \t]*[=:]|[ \t])((?:.*\\\n)*.*)`)
	continuation = regexp.MustCompile(`\\\n[ \t]*`)
	// afterName matches the text after a colon that shows the word before it to be a name, not a key: a host's
	// port, a listener's address or protocol, or a user's permissions.
	afterName = regexp.MustCompile(`^(?::|//|\d{1,5}/|` +
		`(?:\d{1,5}|(?i:(?:SASL_)?(?:PLAINTEXT|SSL))|[cdrwa]{1,5})[.:]?(?:[^\w.:+/=-]|$))`)

	passwordKey = regexp.MustCompile(`(?i)` + password + `s?$`)
	tokenKey    = regexp.MustCompile(`(?i)tokens?[\d_]*$`)
	passAsWord  = regexp.MustCompile(`(?i)(?:^|[ -])pass(?:es)?\d*$`)
	sentence    = regexp.MustCompile(`^\pL+ \pL`)
	number      = regexp.MustCompile(`^\s*(?:-?[\d.]+|0x[[:xdigit:]]+)\s*$`)
	notToken    = regexp.MustCompile(`^[^A-Za-z]*(?:$|\d[\pZ|]|\p{Han})`) // a number within text, or Chinese prose
	nextItem    = regexp.MustCompile(`^(?:[\w.]+[=:][\w"']|-)`)
	constant    = regexp.MustCompile(`^\s*(?:true|false|null|none|\[hidden\]?)\s*$`)
)

// hasCredentialWord rules out most text far faster than secretKey does.
func hasCredentialWord(text string) bool {
	text = strings.ToLower(text)
	return slices.ContainsFunc([]string{
		"pass", "pwd", "secret", "token", "hmac", "credential", "jaas", "scram", "info", "key", "certificate",
	}, func(word string) bool { return strings.Contains(text, word) })
}

func namesCredential(key string) bool {
	return hasCredentialWord(key) &&
		(secretKey.MatchString(key) && !passAsWord.MatchString(key) || dynconfig.IsPassword(key))
}

// A pair is a key in some text, with the quote or bracket that closes it, and the separator before its value.
type pair struct {
	key, closer, separator string
	value                  int // an offset in the text
}

// nextPair returns the first pair in text, whose key may be empty. It looks back from the separator.
func nextPair(text string) (p pair, found bool) {
	at := strings.IndexFunc(text, func(c rune) bool { return c == '=' || c == ':' || c == '＝' || c == '：' })
	if at < 0 {
		return p, false
	}
	const blank = " \t\f\u00a0\u3000"
	_, width := utf8.DecodeRuneInString(text[at:])
	p.value = len(text) - len(strings.TrimLeft(strings.TrimLeft(text[at+width:], "="), blank))
	closed := strings.TrimRight(text[:at], blank+"!")
	open := strings.TrimRight(closed, `\"']`)
	start := len(strings.TrimRightFunc(open, func(c rune) bool {
		return c < utf8.RuneSelf && (unicode.IsLetter(c) || unicode.IsDigit(c) || strings.ContainsRune("_./-", c))
	}))
	p.key, p.closer, p.separator = open[start:], closed[len(open):], text[len(closed):p.value]
	return p, true
}

// mayHoldSecret reports whether text has a key that names a credential, or the hint of a login.
func mayHoldSecret(text string) bool {
	hasWord := hasCredentialWord(text)
	for _, login := range logins {
		if strings.Contains(text, login.hint) {
			return true
		}
	}
	for p, found := nextPair(text); found && hasWord; p, found = nextPair(text) {
		if text = text[p.value:]; namesCredential(p.key) {
			return true
		}
	}
	return false
}

// IsSecret reports whether the value of a key is a secret. A number is one only under the name of a password or
// the like: a fencing token is not secret, and a misspelled config must be rejected for its key.
func IsSecret(key, value string, syntax Syntax) bool {
	isConfig := syntax == Configs && key != "" && key != "version" && key != "config" // those frame a config znode
	isHidden := isConfig && dynconfig.IsSensitive(key)
	if !isHidden && !namesCredential(key) || constant.MatchString(value) {
		return false
	}
	if tokenKey.MatchString(key) {
		return !number.MatchString(value) && !notToken.MatchString(value)
	}
	return !number.MatchString(value) || namesCredential(key) || credentialWord.MatchString(key)
}

// Value redacts the value of a key, where the caller has parsed both.
func (r *Redactor) Value(key, value string, syntax Syntax) string {
	if IsSecret(key, value, syntax) {
		return r.Secret(value)
	}
	return r.Text(value, Data)
}

// PrivateKeys replaces the lines of each private key, up to its END line. It takes a whole script, because those
// lines may be comments or invalid commands.
func (r *Redactor) PrivateKeys(text string) string {
	return replaceGroup(privateKey, text, func(body string) string { return replaceGroup(keyLine, body, r.Secret) })
}

// Text replaces the logins in text, and the values of the keys that name a credential.
func (r *Redactor) Text(text string, syntax Syntax) string {
	trimmed := strings.TrimSpace(text)
	isJSON := strings.IndexAny(trimmed, `{["`) == 0
	if (syntax == Data || syntax == File && isJSON) && !mayHoldSecret(text) {
		return text
	}
	if isJSON && json.Valid([]byte(text)) {
		return strings.Replace(text, trimmed, string(r.member("", []byte(trimmed), syntax, 0)), 1)
	}
	if syntax == File && hasCredentialWord(text) {
		text = property.ReplaceAllStringFunc(text, r.property)
	}
	for _, login := range logins {
		if strings.Contains(text, login.hint) {
			text = replaceGroup(login.pattern, text, r.Secret)
		}
	}
	var b strings.Builder
	untried := len(text) // JSON is decoded only in this much of the end, past any error, which keeps the scan linear
	replaceJSON := func(key string, at int) bool {
		if at < 0 || len(text)-at > untried {
			return false
		}
		var raw json.RawMessage
		err := json.NewDecoder(strings.NewReader(text[at:])).Decode(&raw)
		if rest, found := strings.CutPrefix(text[at:], string(raw)); err == nil && found {
			b.WriteString(text[:at] + string(r.member(key, raw, syntax, 0)))
			text = rest
			return true
		} else if invalid, ok := errors.AsType[*json.SyntaxError](err); ok {
			untried = len(text) - at - int(invalid.Offset)
		} else if err != nil {
			untried = 0
		}
		return false
	}
	for p, found := nextPair(text); found; p, found = nextPair(text) {
		object := strings.LastIndexByte(text[:p.value], '{')
		if replaceJSON("", object) || p.closer == `"` && replaceJSON(p.key, p.value) {
			continue
		}
		from, to := p.secret(text[p.value:], syntax)
		secret := text[p.value+from : p.value+to]
		name := r.Secret(secret)
		if name != secret && text[p.value] == '"' { // its escapes stay as typed, and may make the JSON invalid
			r.originals[`"`+name+`"`] = `"` + secret + `"`
		}
		b.WriteString(text[:p.value+from] + name)
		text = text[p.value+to:]
	}
	return b.String() + text
}

// secret returns the range of the pair's value, which starts rest, or zeros if it is not a secret.
func (p pair) secret(rest string, syntax Syntax) (from, to int) {
	isQuoted := strings.ContainsAny(p.closer, `"'`) && !strings.HasSuffix(p.closer, "]")
	if !isQuoted {
		syntax = Data
	}
	switch {
	case syntax != Configs && !namesCredential(p.key), strings.HasPrefix(rest, "(redacted"):
		return 0, 0
	case strings.Contains(p.key, "/") && (p.separator != "=" || p.key[0] == '/' && p.key[1] != '/'):
		return 0, 0 // a znode, as in "/app/token: no data"
	case (p.separator == "= " || p.separator == "=\f") && nextItem.MatchString(rest):
		return 0, 0 // an empty value, as in "password= user=a"
	case isQuoted || passwordKey.MatchString(p.key):
		// It is certainly a key, whatever follows it.
	case p.separator == ":":
		if afterName.MatchString(rest) {
			return 0, 0 // a host, a listener or a user, as in "TOKEN:SSL"
		}
	case strings.Contains(p.separator, ":") && !strings.ContainsAny(p.key, "._") && sentence.MatchString(rest):
		return 0, 0 // prose, as in "the token: a number"
	}
	if from, to = firstGroup(value.FindStringSubmatchIndex(rest)); to > 0 && IsSecret(p.key, rest[from:to], syntax) {
		return from, to
	}
	return 0, 0
}

// property redacts a line of a file if it is certain to be a property: its key is dotted, or assigns a password.
func (r *Redactor) property(line string) string {
	match := property.FindStringSubmatch(line)
	key, value := match[1], continuation.ReplaceAllString(match[3], "")
	isProperty := strings.Contains(key, ".") || passwordKey.MatchString(key) && strings.TrimSpace(match[2]) != ""
	if !isProperty || !IsSecret(key, value, File) {
		return line
	}
	return strings.TrimSuffix(line, match[3]) + r.Secret(value)
}

// member redacts a JSON value. It keeps the shape of a secret array or object, and replaces what is in it.
func (r *Redactor) member(key string, raw []byte, syntax Syntax, depth int) []byte {
	text := string(raw)
	switch {
	case syntax != Configs && !namesCredential(key) && !mayHoldSecret(text):
		return raw
	case isContainer(raw) && depth <= maxDepth:
		return rewrite(raw, func(childKey string, child []byte) []byte {
			if childKey == "" || namesCredential(key) || key == "listener_security_protocol_map" {
				childKey = key // TOKEN is a valid name for a listener
			}
			return r.member(childKey, child, syntax, depth+1)
		})
	case raw[0] == '"':
		_ = json.Unmarshal(raw, &text) // cannot fail on a string
		if redacted := r.Value(key, text, syntax); redacted != text {
			return []byte(zkdata.Quote(redacted))
		}
	case isContainer(raw) || IsSecret(key, text, syntax):
		replaced := `"` + r.Secret(text) + `"`
		if syntax == Configs { // Kafka rejects a config that is not a string
			replaced = "[" + replaced + "]"
		}
		r.originals[replaced] = text
		return []byte(replaced)
	}
	return raw
}
