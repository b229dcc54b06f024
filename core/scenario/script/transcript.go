// This file recognizes the other lines of a pasted tutorial: commands typed at the ZooKeeper shell's
// prompt, the output that follows them, and programs that a script command replaces.

package script

import (
	"cmp"
	"regexp"
	"strings"

	"controllerscope/core/kafka/tools"
	"controllerscope/core/locale"
)

var (
	zkPrompt = regexp.MustCompile(`^[\t\pZ]*\[(zk|zkshell):\pZ[^\]]*\]`)
	// zkCommand matches a command without a prompt, which Kafka's zookeeper-shell.sh does not show.
	// It needs a path or nothing, so that "create topic t" is still reported as an unknown command.
	zkCommand = regexp.MustCompile(`^addauth(\s|$)|` +
		`^(ls2?|get|stat|set|create|delete|deleteall|rmr|sync|[gs]etAcl)(\s+-\w+(\s+-?\d+)?)*(\s+["']?/|$)`)
	// zkExtension matches the forms of "zk COMMAND" that only the shell implements.
	zkExtension = regexp.MustCompile(`^zk\s+((deleteall|rmr)\s|(ls|get|stat|set|create|delete)\s+-)`)
	// zkLine separates a command from a final & and a comment.
	zkLine    = regexp.MustCompile(`^((?:\s*(?:"[^"]*"|'[^']*'|[^#\s]\S*))*?)(\s+&)?(?:\s*$|(?:^|\s+)(#.*))`)
	afterData = regexp.MustCompile(`^\n\s*(cZxid|\[zk)`)
	zkOutput  = regexp.MustCompile(`^\s*(Connecting to |Welcome to ZooKeeper|JLine support|WATCHER::|WatchedEvent |` +
		`Created /|Node (does not|already|not) |version No |Sync is |The command '|'.*' has been deprecated|` +
		`(org\.apache\.zookeeper\.)?Keeper|\d{4}-\d\d-\d\d |\{|\[[^\]]*\](cZxid.*)?\s*$|(null|-?\d+|/[^\s]*)\s*$|` +
		`([cmp]Zxid|[cm]time|cversion|(data|acl)Version|ephemeralOwner|dataLength|numChildren) = )`)
)

// parseTyped parses text if it is a command of the ZooKeeper shell, and reports whether it is.
func (g Grammar) parseTyped(text string, line *Line) bool {
	command := g.shellCommand(tools.ZooKeeperShell)
	prompt := zkPrompt.FindString(text)
	text = strings.TrimSpace(withPlainSpaces(text[len(prompt):]))
	switch {
	case command == nil:
		return false
	case prompt != "" || zkCommand.MatchString(text):
	case zkExtension.MatchString(text):
		text = strings.TrimSpace(text[len("zk"):])
	case text != "quit" || g.Complete("quit", nil) != nil: // a live cluster has its own
		return false
	}
	parts := zkLine.FindStringSubmatch(text)
	line.Comment = parts[3]
	if parts[1] != "" {
		line.Command, line.command = command.Name, command
		line.Shell = &Shell{Typed: parts[1], Background: parts[2] != ""}
	}
	return true
}

var quotedOrSpace = regexp.MustCompile(`"[^"]*"|'[^']*'|[` + spaces[2:] + `]`)

// withPlainSpaces converts the spaces that the ZooKeeper shell does not know. A full-width one in quotes is data.
func withPlainSpaces(text string) string {
	if text = strings.ReplaceAll(text, "\u00a0", " "); !strings.ContainsAny(text, spaces[2:]) {
		return text
	}
	return quotedOrSpace.ReplaceAllStringFunc(text, func(match string) string {
		return cmp.Or(strings.Trim(match, spaces), " ")
	})
}

// formatTyped returns a command of the ZooKeeper shell, with a prompt if it needs one.
func formatTyped(text string) string {
	if zkCommand.MatchString(text) {
		return text
	}
	return "[zk: localhost:2181] " + text
}

// skipOutput returns the end of the output that was pasted along with a command of the ZooKeeper
// shell, which ends at the given offset. If isGet is set, the output may start with any one line.
func (g Grammar) skipOutput(source string, end int, isGet bool) int {
	for l := (shellLexer{source, end}); l.skip("\n"); {
		text := withPlainSpaces(l.restOfLine())
		_, isProgram := g.findProgram(text)
		// Data can be told from a misspelled command only by the Stat or prompt that follows it.
		isData := isGet && afterData.MatchString(l.rest()) && g.isUnknown(text)
		isGet = false
		switch {
		case strings.TrimSpace(text) == "":
		case isProgram || zkPrompt.MatchString(text) || !isData && !zkOutput.MatchString(text):
			return end
		default:
			end = l.pos
		}
	}
	return end
}

// isUnknown reports whether no command starts with the first word of text.
func (g Grammar) isUnknown(text string) bool {
	_, _, err := g.parseFirst("", 1, text)
	syntax, _ := err.(*Error)
	return syntax != nil && syntax.UnknownCommand != ""
}

var (
	useProduce = locale.NewMessage("script.insteadOfProducer")
	noConsumer = locale.NewMessage("script.insteadOfConsumer")
)

// replacements says what to do in place of the programs that tutorials use and scripts cannot run.
var replacements = map[string]*locale.Message{
	"kafka-console-producer":    useProduce,
	"kafka-verifiable-producer": useProduce,
	"kafka-producer-perf-test":  locale.NewMessage("script.insteadOfPerfTest"),
	"kafka-console-consumer":    noConsumer,
	"kafka-verifiable-consumer": noConsumer,
	"kafka-consumer-perf-test":  noConsumer,
	"kafka-consumer-groups":     noConsumer,
	"kafka-server-start":        locale.NewMessage("script.insteadOfServerStart"),
	"kafka-server-stop":         locale.NewMessage("script.insteadOfServerStop"),
	"zookeeper-server-start":    locale.NewMessage("script.insteadOfZooKeeperStart"),
	"zookeeper-server-stop":     locale.NewMessage("script.insteadOfZooKeeperStop"),
	"zkServer":                  locale.NewMessage("script.insteadOfZkServer"),
}

var programName = regexp.MustCompile(`[\w-]+`)

// findReplacement returns an error that names our equivalent of a program in an invalid command,
// or nil. It also finds one after a pipe or an unknown launcher.
func findReplacement(text string) *Error {
	for _, at := range programName.FindAllStringIndex(text, -1) {
		if name := text[at[0]:at[1]]; replacements[name] != nil {
			return (&shellLexer{source: text}).errorAt(at[0],
				locale.NewMessage("script.unsupportedProgram", "program", name, "advice", replacements[name]))
		}
	}
	return nil
}
