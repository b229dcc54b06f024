package tools

// This file keeps passwords out of command lines, both those that are yet to run and those that appear in traces and
// error messages. It knows which arguments are configs; package redact knows which values are secret.

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka/redact"
)

const hidden = "[hidden]"

// RedactedArgs returns the arguments, separated by spaces, without any passwords.
func (c Command) RedactedArgs() string {
	if IsZooKeeperShell(c.Name) {
		return c.redactedShellArgs()
	}
	// Brokers accept the configs of plugins, whose secrets can have any name.
	strict := slices.ContainsFunc(c.Args, func(arg string) bool { return strings.Contains(arg, "broker") })
	args := c.Redacted(new(redact.Redactor)).Args
	// An unquoted secret can span several arguments, so each option is redacted as a whole.
	parts := strings.Split(strings.Join(args, "\x00"), "\x00--")
	for i, part := range parts {
		parts[i] = hideSecrets(strings.ReplaceAll(part, "\x00", " "), strict)
		if i > 0 && !strings.HasSuffix(parts[i], hidden) {
			parts[i] = strings.TrimPrefix(redact.Text("--"+parts[i]), "--")
		}
	}
	return strings.Join(parts, " --")
}

// ArgsWithoutValues is like RedactedArgs for a command that may have a secret anywhere. It keeps only what is done,
// to which znode, topic or other entity, and numbers such as that of --partitions.
func (c Command) ArgsWithoutValues() string {
	if IsZooKeeperShell(c.Name) {
		var commands []string
		for _, command := range c.ShellCommands() {
			if _, isKnown := shellVerbs[command[0]]; isKnown {
				commands = append(commands, strings.TrimSpace(command[0]+" "+command.Path()))
			}
		}
		return strings.TrimSpace(strings.Join(commands, "; ") + " " + redact.Placeholder)
	}
	types := definitions[c.Name].options
	parsed, err := parseOptions(types, c.Args)
	if err != nil {
		return redact.Placeholder
	}
	var words []string
	for _, given := range parsed {
		words = append(words, "--"+given.name)
		switch {
		case types[given.name] == flagOption:
		case given.isNameOrCount(types):
			words = append(words, given.value)
		default:
			words = append(words, redact.Placeholder)
		}
	}
	return strings.Join(words, " ")
}

func (o option) isNameOrCount(types optionTypes) bool {
	names := slices.Concat(entityFlags, []string{"entity-type", "entity-name", "election-type"})
	return slices.Contains(names, o.name) || types[o.name] == intOption && digits.MatchString(o.value)
}

var (
	digits    = regexp.MustCompile(`^\d+$`)
	valueWord = regexp.MustCompile(`[\pL\pN]+`)
	jsonKey   = regexp.MustCompile(`[{,]\s*"\w+"\s*:`)
	// connectionOptions say how to reach a cluster. The tools ignore their values, because Host connects them.
	connectionOptions = []string{
		"bootstrap-server", "zookeeper", "command-config", "admin.config", "zk-tls-config-file",
	}
)

// MayQuoteValue reports whether a line that one of Kafka's tools has printed may have a value that ArgsWithoutValues
// hides, or something from a file that such a value names. The tools take values apart, so one word is enough.
func (c Command) MayQuoteValue(line string) bool {
	types := definitions[c.Name].options
	parsed, err := parseOptions(types, c.Args)
	if err != nil {
		return true
	}
	words := func(text string) []string { return valueWord.FindAllString(strings.ToLower(text), -1) }
	printed := words(line)
	isPrinted := func(word string) bool { return slices.Contains(printed, word) }
	return slices.ContainsFunc(parsed, func(given option) bool {
		if types[given.name] == flagOption || given.isNameOrCount(types) {
			return false
		}
		if given.value != "" && strings.Contains(line, given.value) {
			return true
		}
		text := jsonKey.ReplaceAllString(given.value+" "+c.Files[path.Clean(given.value)], " ")
		return !slices.Contains(connectionOptions, given.name) && slices.ContainsFunc(words(text), isPrinted)
	})
}

// hideSecrets hides everything after the first secret key, because the end of a malformed value cannot
// be found. If strict is set, every unknown dotted key counts as secret.
func hideSecrets(text string, strict bool) string {
	if start, found := redact.SecretSetting(text, strict); found {
		return text[:start] + hidden
	}
	return text
}

// Redacted returns the command with placeholders for the configs that Kafka hides, and for the login of addauth. It
// keeps whether the command is well formed.
func (c Command) Redacted(r *redact.Redactor) Command {
	if !IsZooKeeperShell(c.Name) {
		c.Args = redactConfigs(r, definitions[c.Name].options, c.Args)
		return c
	}
	hideLogins := func(text string) string {
		return login.ReplaceAllStringFunc(text, func(line string) string {
			match := login.FindStringSubmatch(line)
			return match[1] + r.Secret(match[2]) + match[3]
		})
	}
	if connection, command := c.shellArgs(); len(command) > 2 && command[0] == "addauth" {
		c.Args = slices.Concat(connection, strings.SplitN(hideLogins(strings.Join(command, " ")), " ", 3))
	}
	c.Typed, c.Files = hideLogins(c.Typed), map[string]string{Stdin: hideLogins(c.Files[Stdin])}
	return c
}

// login matches addauth up to its user, the password, and any closing quote.
var login = regexp.MustCompile(`(?m)^([ \t]*addauth[ \t]+\S+[ \t]+["']?(?:[^\s:]+:)?)(.*?)(["']?[ \t]*)$`)

// redactConfigs redacts the options that take a list of configs, such as "a=1,b=[x,y]".
func redactConfigs(r *redact.Redactor, types optionTypes, args []string) []string {
	args = slices.Clone(args)
	// A secret that lacks its quotes or brackets spans several arguments or entries.
	option, key, inSecret := "", "", false
	for i, list := range args {
		name, rest, _ := strings.Cut(strings.TrimLeft(list, "-"), "=")
		if _, known := types[name]; strings.HasPrefix(list, "--") || known && strings.HasPrefix(list, "-") {
			option, inSecret, list = name, false, rest
		} else if inSecret {
			list = strings.TrimLeft(list, "-") // the dash makes it an unknown option
		}
		if !slices.Contains([]string{"add-config", "delete-config", "config"}, option) {
			continue
		}
		entries := splitOutsideBrackets(list, ',')
		for j, entry := range entries {
			parts := splitOutsideBrackets(entry, '=')
			if len(parts) == 1 && inSecret {
				parts[0] = r.HiddenValue(key, entry)
			} else if len(parts) > 1 {
				key = strings.TrimSpace(parts[0])
				value := withoutBrackets.Replace(parts[1])
				r.NoteConfig(key, value)
				inSecret = key != "" && redact.IsHiddenConfig(key, value)
			}
			for k := 1; k < len(parts) && inSecret; k++ { // a further = makes the entry malformed, so each one stays
				parts[k] = r.HiddenValue(key, withoutBrackets.Replace(parts[k]))
			}
			entries[j] = strings.Join(parts, "=")
		}
		args[i] = strings.TrimSuffix(args[i], list) + strings.Join(entries, ",")
	}
	return args
}
