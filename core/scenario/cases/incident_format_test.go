// This file formats znode writes, requests and responses in the notation that the incident files in
// testdata use for their expectations.

package cases

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

func asStrings(v any) (out []string) {
	for _, x := range v.([]any) {
		out = append(out, x.(string))
	}
	return out
}

// asStringMap converts a YAML mapping, formatting its values with formatValue.
func asStringMap(v any) map[string]string {
	out := map[string]string{}
	switch m := v.(type) {
	case map[string]any:
		for k, x := range m {
			out[k] = formatValue(x)
		}
	case yaml.MapSlice:
		for _, item := range m {
			out[fmt.Sprint(item.Key)] = formatValue(item.Value)
		}
	}
	return out
}

func formatValue(v any) string {
	list, ok := v.([]any)
	if !ok {
		return fmt.Sprint(v)
	}
	words := make([]string, len(list))
	for i, x := range list {
		words[i] = fmt.Sprint(x)
	}
	return "[" + strings.Join(words, ", ") + "]"
}

// groupBy groups lines by key and preserves their order within each group.
func groupBy(lines []string, key func(string) string) map[string][]string {
	out := map[string][]string{}
	for _, l := range lines {
		out[key(l)] = append(out[key(l)], l)
	}
	return out
}

// writtenPath extracts the path from a line such as "set /a -> version 1: ...".
func writtenPath(line string) string { return strings.TrimSuffix(strings.Fields(line)[1], ":") }

// recipient extracts "4 (epoch 1) to 1" from a line such as "LeaderAndIsr from 4 (epoch 1) to 1:
// ...".
func recipient(line string) string {
	_, rest, _ := strings.Cut(line, " from ")
	channel, _, _ := strings.Cut(rest, ": ")
	channel, _, _ = strings.Cut(channel, ", live brokers")
	return channel
}

// expandRecipients splits a request "to 1,2" into one line per broker.
func expandRecipients(t require.TestingT, lines []string) (out []string) {
	for _, l := range lines {
		before, after, found := strings.Cut(l, " to ")
		require.True(t, found, l)
		end := strings.IndexAny(after, ": ")
		if comma := strings.Index(after, ", "); comma >= 0 && comma < end {
			end = comma
		}
		for _, id := range strings.Split(after[:end], ",") {
			out = append(out, before+" to "+id+after[end:])
		}
	}
	return out
}

// formatWrites returns the brokers' successful znode writes in step, which start at index from of
// tr.
func formatWrites(step []*trace.Event, tr *trace.Trace, from int) (out []string) {
	cursor, version := trace.NewCursor(tr), state.Znode(state.Any).Version()
	for i, e := range step {
		if request, ok := e.Data.(events.ZkRequest); !ok || request.Call().Client == "admin" {
			continue
		}
		cursor.Seek(from + i)
		for _, d := range e.Diff {
			if !version.Matches(d.Path) || !isCheckedPath(version.Keys(d.Path)[0]) {
				continue
			}
			path := version.Keys(d.Path)[0]
			content := formatZnode(path, state.Znode(path).Data().Get(cursor.Doc()))
			switch {
			case d.After == nil:
				out = append(out, "delete "+path)
			case d.Before == nil && content == "":
				out = append(out, "create "+path+" (no data)")
			case d.Before == nil:
				out = append(out, "create "+path+": "+content)
			default:
				out = append(out, fmt.Sprintf("set %s -> version %v: %s", path, d.After, content))
			}
		}
	}
	return out
}

func isCheckedPath(path string) bool {
	for _, root := range []string{"/brokers/topics", "/config", "/admin", "/controller", "/controller_epoch"} {
		if path == root || strings.HasPrefix(path, root+"/") {
			return true
		}
	}
	return false
}

func formatZnode(path, data string) string {
	switch {
	case path == zkdata.ControllerPath:
		id, _, _ := zkdata.DecodeController([]byte(data))
		return fmt.Sprintf("brokerid=%d (ephemeral)", id)
	case strings.HasSuffix(path, "/state"):
		l, _, _ := zkdata.DecodeTopicPartitionState(kafka.TopicPartition{}, []byte(data), 0)
		return fmt.Sprintf("%s controller_epoch=%d", formatLeaderAndIsr(l.LeaderAndIsr), l.ControllerEpoch)
	case path == zkdata.ReassignPartitionsPath:
		entries, _ := zkdata.DecodePartitionReassignment([]byte(data))
		var parts []string
		for _, e := range entries {
			parts = append(parts, e.TopicPartition.String()+" -> "+formatBrokers(e.Replicas))
		}
		return strings.Join(parts, "; ")
	case strings.HasPrefix(path, zkdata.TopicsPath+"/") && data != "":
		topic, _ := zkdata.DecodeTopic("t", []byte(data))
		var parts []string
		for _, p := range slices.Sorted(maps.Keys(topic.Partitions)) {
			parts = append(parts,
				fmt.Sprintf("%d:%s", p, formatAssignment(topic.Partitions[p])))
		}
		return strings.Join(parts, "; ")
	}
	return data
}

func formatAssignment(a kafka.ReplicaAssignment) string {
	out := formatBrokers(a.Replicas)
	if len(a.Adding) > 0 {
		out += " adding " + formatBrokers(a.Adding)
	}
	if len(a.Removing) > 0 {
		out += " removing " + formatBrokers(a.Removing)
	}
	return out
}

// formatRequests returns the control requests that controllers sent in the events of a step.
func formatRequests(step []*trace.Event) (out []string) {
	anyRequest := state.Request(state.Any, state.Any)
	for _, e := range step {
		queued, ok := e.Data.(events.RequestQueued)
		if !ok {
			continue
		}
		var epoch any
		var body state.Record
		for _, d := range e.Diff {
			switch {
			case d.After == nil:
			case anyRequest.ControllerEpoch().Matches(d.Path):
				epoch = d.After
			case anyRequest.Body().Matches(d.Path):
				body = d.After.(state.Record)
			}
		}
		out = append(out, fmt.Sprintf("%v from %s (epoch %v) to %v%s", queued.API, e.Process(),
			epoch, queued.Broker, formatBody(body)))
	}
	return out
}

func formatBody(body state.Record) string {
	live := ""
	if brokers := body.Get("liveBrokers"); brokers != nil {
		live = ", live brokers " + formatValue(brokers)
	}
	var parts []string
	for _, x := range body.Get("partitions").([]any) {
		parts = append(parts, formatPartition(x.(state.Record), live != ""))
	}
	slices.Sort(parts)
	if len(parts) == 0 {
		parts = []string{"no partitions"}
	}
	return live + ": " + strings.Join(parts, "; ")
}

func formatPartition(p state.Record, metadata bool) string {
	out := fmt.Sprintf("%v", p.Get("partition"))
	if del := p.Get("delete"); del != nil {
		return fmt.Sprintf("%s leader_epoch=%v delete=%s", out, p.Get("leaderEpoch"),
			map[any]string{true: "yes", false: "no"}[del])
	}
	out += fmt.Sprintf(" leader=%v leader_epoch=%v isr=%s", p.Get("leader"), p.Get("leaderEpoch"),
		formatValue(p.Get("isr")))
	if metadata {
		if offline := formatValue(p.Get("offline")); offline != "[]" {
			out += " offline=" + offline
		}
		return out
	}
	out += fmt.Sprintf(" zk_version=%v replicas=%s", p.Get("zkVersion"), formatValue(p.Get("replicas")))
	for _, list := range []string{"adding", "removing"} {
		if text := formatValue(p.Get(list)); text != "[]" {
			out += " " + list + "=" + text
		}
	}
	if p.Get("isNew") == true {
		out += " isNew"
	}
	return out
}

func (a *call) formatResponse() string {
	switch r := a.outcome.Response.(type) {
	case request.AlterIsrResponse:
		if r.Error != kafka.NONE {
			return r.Error.Error()
		}
		p := r.Partitions[0]
		if p.Error != kafka.NONE {
			return p.TopicPartition.String() + ": " + p.Error.Error()
		}
		return fmt.Sprintf("%s: %s version=%d", p.TopicPartition, formatLeaderAndIsr(p.LeaderAndIsr), p.ZkVersion)
	case request.PartitionResponse:
		var parts []string
		for _, p := range r.Partitions {
			parts = append(parts, p.TopicPartition.String()+": "+p.Error.Error())
		}
		return strings.Join(parts, "; ")
	}
	return fmt.Sprint(a.outcome.Response, a.outcome.Error)
}
