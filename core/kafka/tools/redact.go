package tools

// This file keeps passwords out of command lines, both those that are yet to run and those that appear in traces and
// error messages. It knows which arguments are configs; package redact knows which values are secret.

import (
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
	}
	return strings.Join(parts, " --")
}

// hideSecrets hides everything after the first secret key, because the end of a malformed value cannot
// be found. If strict is set, every unknown dotted key counts as secret.
func hideSecrets(text string, strict bool) string {
	if start, found := redact.SecretSetting(text, strict); found {
		return text[:start] + hidden
	}
	return text
}

// Redacted returns the command with placeholders for the secrets in its arguments and standard input. It keeps
// whether the command is well formed, and drops the other files.
func (c Command) Redacted(r *redact.Redactor) Command {
	input, syntax := c.Files[Stdin], redact.Data
	if IsZooKeeperShell(c.Name) {
		_, command := c.shellArgs()
		lines := slices.Collect(strings.Lines(input))
		for i, line := range lines {
			lines[i] = redactShellLine(r, line)
		}
		input, syntax, c.Typed = strings.Join(lines, ""), redact.SyntaxOf(command.Path()), redactShellLine(r, c.Typed)
	} else {
		c.Args, input = redactConfigs(r, definitions[c.Name].options, c.Args), r.Text(input, redact.File)
	}
	// A key and its value may be separate arguments. No value goes on past a form feed.
	args := strings.Join(c.Args, "\f")
	if redacted := redactArgs(r, c.Name, args, syntax); redacted != args {
		c.Args = strings.Split(redacted, "\f")
	}
	c.Files = map[string]string{Stdin: input}
	return c
}

// entityName matches an option of kafka-configs and the name that it takes, in arguments joined by form feeds.
var entityName = regexp.MustCompile(`(?:^|\f)--(?:user|client|entity-name)[\f=]\w[\w.:@-]*(?:\f|$)`)

// redactArgs redacts arguments that are joined by form feeds. An entity's name becomes a znode name, so it is kept
// even if it resembles a login, as svc:app@corp does.
func redactArgs(r *redact.Redactor, tool, args string, syntax redact.Syntax) string {
	var b strings.Builder
	for tool == "kafka-configs" {
		name := entityName.FindStringIndex(args)
		if name == nil {
			break
		}
		b.WriteString(r.Text(args[:name[0]], syntax) + args[name[0]:name[1]])
		args = args[name[1]:]
	}
	return b.String() + r.Text(args, syntax)
}

func redactShellLine(r *redact.Redactor, line string) string {
	return r.Text(line, redact.SyntaxOf(splitShellLine(line).Path()))
}

// redactConfigs redacts the options that take a list of configs, such as "a=1,b=[x,y]".
func redactConfigs(r *redact.Redactor, types optionTypes, args []string) []string {
	args = slices.Clone(args)
	option, inSecret := "", false // a secret that lacks its quotes or brackets spans several arguments or entries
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
				parts[0] = r.Secret(entry)
			} else if len(parts) > 1 {
				key := strings.TrimSpace(parts[0])
				inSecret = key != "" && redact.IsSecret(key, withoutBrackets.Replace(parts[1]), redact.Configs)
			}
			for k := 1; k < len(parts) && inSecret; k++ { // a further = makes the entry malformed, so each one stays
				parts[k] = r.Secret(withoutBrackets.Replace(parts[k]))
			}
			entries[j] = strings.Join(parts, "=")
		}
		args[i] = strings.TrimSuffix(args[i], list) + strings.Join(entries, ",")
	}
	return args
}
