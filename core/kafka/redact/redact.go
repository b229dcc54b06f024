// Package redact removes secrets from dumps, logs, live traces and scripts.
//
// The functions are for output, and fail safe. Where Kafka stores secrets (configs and delegation tokens), they keep
// only values known to be harmless, so plugin configs and malformed data cannot leak. Everywhere else, they cut text
// where it looks like a credential. Znode names and config keys are always kept.
//
// A [Redactor] is for a script, which has to keep its meaning. It replaces only the values that a command's grammar has
// parsed as secrets, and points out the lines that may have others.
//
// No function modifies its argument: brokers and protocol traffic keep the real values.
package redact

import (
	"regexp"
	"strings"

	"controllerscope/core/kafka/dynconfig"
)

// Placeholder replaces a secret in output.
const Placeholder = "(redacted)"

// password matches the words for a password.
const password = `(?:pass[._-]?(?:word|phrase|code)|passwd|pwd|(?:_|store|key)pass)`

// qualifiedPassword matches the end of a variable such as KAFKA_PASSWORD_ADMIN, but not of those for Kafka's
// password.encoder configs, which go on with several words, the first of them starting with E.
const qualifiedPassword = `PASS_?(?:WORD|PHRASE)S?_(?:[A-Z\d]+|[A-DF-Z\d]\w*)`

// secretSuffix matches the end of a key whose value is a credential, in a property or an environment
// variable. The key may be plural or numbered.
const secretSuffix = `(?:` + password + `|(?-i:` + qualifiedPassword + `)|` +
	`\bpass|secret|token|hmac|credential|jaas[._-]?config|scram[_-]sha[_-]\d+|user[._]info|` +
	`(?:stored|server|secret|master|private|keystore|api|access|encryption|signing|shared)[._-]?key)` +
	`s?(?:_?\d+|\[\d+\])?`

var (
	secretKey = regexp.MustCompile(`(?i)` + secretSuffix + `$`)

	// secretStart matches text that introduces a credential. A key that follows a slash is a znode
	// or host name, as in "/brokers/topics/password: no data".
	secretStart = regexp.MustCompile(`(?i)` + strings.Join([]string{
		`(?:^|[^\w./-])[\w.-]*` + secretSuffix + `(?:\\*["']\s*:|\s*[=＝：]|:\s|\s->)`,
		// These are ordinary text after words such as "token", but not after a word for a password.
		`(?:^|[^\w./-])[\w.-]*` + password + `s?:`,
		`(?:` + password + `s?|` + qualifiedPassword + `)=`,
		`(?-i:PASS_?(?:WORD|PHRASE)S?)\s`,
		// A request or JSON with the name and the value in separate fields.
		`(?:name|key)\W+[\w.-]*` + secretSuffix + `\b[^(){}]{1,40}?value\\*"?\s*[=:]`,
		`\bsalt=|encryptedPassword:`, // ScramCredentialUtils, PasswordEncoder
		`"config\\*"\s*:`,            // a config znode quoted in an error
		`PRIVATE KEY(?: BLOCK)?-----`,
		`\b(?:` + password + `|secret)s?\s+(?:is\s+|are\s+)?["']`,
		`(?:^|\s)--?[\w-]*` + password + `s?\s`,                     // a command's option
		`--(?:add-|delete-)?config[ =]\S*` + secretSuffix + `[\s:]`, // a config that lacks its equals sign
		`\bBearer\s|\bAuthorization\\*["']?\s*[:=]|\b(?-i:eyJ)`,     // HTTP credentials, a JSON web token
		`LoginModule\s+(?:required|requisite|sufficient|optional)\s|\buser_\w+=`,
		`Value not specified for key\s|module control flag\s`, // JaasConfig quotes the rest of an unquoted password
	}, "|"))

	digestHash = regexp.MustCompile(`:([A-Za-z0-9+/]{27}=)`) // a digest ACL is user:base64(SHA-1)
	// ConfigException has the value before the key.
	invalidSecret = regexp.MustCompile(`(?is)Invalid value (.*) for configuration [\w.-]*` + secretSuffix + `\b`)
	digestLogin   = regexp.MustCompile(`\b(?:digest[: ]|auth:)[\w.-]+:([^\s:,"'(]+)`) // in addauth or an ACL
	// A password may have a slash, unless what precedes that could be a port.
	urlPassword = regexp.MustCompile(`://[^\s/:@"[]*:([^\s/"]+|\d*[^\s/"\d,][^\s",@]*)@`)
	// Without a scheme, only the port or protocol after it tells a login from a name such as User:alice@EXAMPLE.COM.
	addressPassword = regexp.MustCompile(`(?:^|[\s=,"'])[\w.-]+:([^\s/",][^\s",]*)@(?:[\w.-]+:\d|tcp\()`)
)

// Text redacts free text, such as an error that quotes a znode. The end of a value cannot be
// found reliably, so everything after the first secret key is dropped.
func Text(text string) string {
	if !strings.ContainsAny(text, "=: ＝：") {
		return text
	}
	text = hideGroup(invalidSecret, text)
	if match := secretStart.FindStringIndex(text); match != nil {
		text = text[:match[1]] + Placeholder
	}
	for _, pattern := range []*regexp.Regexp{digestHash, digestLogin, urlPassword, addressPassword} {
		text = hideGroup(pattern, text)
	}
	return text
}

// hideGroup replaces the first group of each match.
func hideGroup(pattern *regexp.Regexp, text string) string {
	var b strings.Builder
	copied := 0
	for _, match := range pattern.FindAllStringSubmatchIndex(text, -1) {
		b.WriteString(text[copied:match[2]] + Placeholder)
		copied = match[3]
	}
	return b.String() + text[copied:]
}

// Properties redacts the entries of a server.properties file.
func Properties(properties map[string]string) map[string]string {
	out := make(map[string]string, len(properties))
	for key, value := range properties {
		out[key] = configValue(key, value)
	}
	return out
}

func configValue(key, value string) string {
	if dynconfig.IsSensitive(key) {
		return Placeholder
	}
	return Text(value)
}
