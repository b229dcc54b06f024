package tools

// This file says what a recorded command line asks to change, so that it can be named as a cause.

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Action is a kind of change that a tool can ask for.
type Action string

// The actions. The comments name the Subject, if there is one.
const (
	CreateTopic        Action = "createTopic"        // the topic
	DeleteTopic        Action = "deleteTopic"        // likewise
	AddPartitions      Action = "addPartitions"      // likewise
	AlterConfig        Action = "alterConfig"        // the entity, as in topics/orders
	Reassign           Action = "reassign"           // the partitions are in a file
	CancelReassignment Action = "cancelReassignment" // likewise
	RemoveThrottles    Action = "removeThrottles"    // which is all that --verify changes
	ElectPreferred     Action = "electPreferred"
	ElectUnclean       Action = "electUnclean"
	EditZnodes         Action = "editZnodes" // the first few writes, without their data
)

// Change is what a tool is asked to change.
type Change struct {
	Action  Action
	Subject string
}

// ChangeOf returns what a tool is asked to change by the result of [Command.RedactedArgs]. It is zero if the tool only
// reads, or the arguments are invalid.
func ChangeOf(tool, arguments string) Change {
	if IsZooKeeperShell(tool) {
		return shellChange(arguments)
	}
	o, _ := parseOptions(definitions[tool].options, strings.Fields(arguments))
	switch topic := o.value("topic"); {
	case o.has("create"):
		return Change{CreateTopic, topic}
	case o.has("delete"):
		return Change{DeleteTopic, topic}
	case o.has("alter") && o.has("partitions", "replica-assignment"):
		return Change{AddPartitions, topic}
	case o.has("alter"):
		return Change{AlterConfig, selectEntity(o).path()}
	case o.has("execute"):
		return Change{Action: Reassign}
	case o.has("cancel"):
		return Change{Action: CancelReassignment}
	case o.has("verify") && !o.has("preserve-throttles"):
		return Change{Action: RemoveThrottles}
	case strings.EqualFold(o.value("election-type"), "unclean"):
		return Change{Action: ElectUnclean}
	case o.has("election-type"):
		return Change{Action: ElectPreferred}
	}
	return Change{}
}

// Topic returns the topic that the command names, or "".
func (c Command) Topic() string {
	o, _ := parseOptions(definitions[c.Name].options, c.Args)
	if topic, ok := strings.CutPrefix(selectEntity(o).path(), "topics/"); ok {
		return topic
	}
	return ""
}

// path names the selected entity as its znode under /config does.
func (s entitySelector) path() string {
	var parts []string
	for i, name := range s.names[:min(len(s.names), len(s.types))] {
		parts = append(parts, s.types[i], cmp.Or(name, "<default>"))
	}
	return strings.Join(parts, "/")
}

var shellEdit = regexp.MustCompile(`(?:^|\s)(set|create|delete|deleteall|rmr)(?: -\w+(?: -?\d+)?)* (/[^\s;]*)`)

func shellChange(arguments string) Change {
	const maxEdits = 3
	var edits []string
	for _, match := range shellEdit.FindAllStringSubmatch(arguments, -1) {
		edits = append(edits, match[1]+" "+match[2])
	}
	if edits = slices.Compact(edits); len(edits) == 0 {
		return Change{}
	} else if len(edits) > maxEdits {
		edits = append(edits[:maxEdits], "…")
	}
	return Change{EditZnodes, strings.Join(edits, "; ")}
}
