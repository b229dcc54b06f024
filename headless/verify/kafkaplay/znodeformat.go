package kafkaplay

import (
	"regexp"
	"strings"
)

// This file checks that the simulation formats znode data exactly as real Kafka does.

// A znodeFormat describes the exact bytes that Kafka writes to one kind of znode. Recordings store
// parsed JSON, so key order and whitespace are checked against these patterns instead.
type znodeFormat struct{ path, data *regexp.Regexp }

// znodeFormats covers the znodes that brokers write. In a pattern, ~S is a JSON string, ~B a list
// of broker IDs, ~M a map of strings, and ~R a map from partition to replicas.
var znodeFormats = func() []znodeFormat {
	// A reassignment plan can put any JSON value into a replica list. Values are compared
	// elsewhere.
	const replicas = `\[(?:[^\s"]|"(?:[^"\\]|\\.)*")*\]`
	words := strings.NewReplacer("~S", `"(?:[^"\\]|\\.)*"`, "~B", `\[(?:\d+(?:,\d+)*)?\]`,
		"~M", `\{(?:"[^"]*":"[^"]*"(?:,"[^"]*":"[^"]*")*)?\}`, "~R", `\{(?:"\d+":`+replicas+`,?)*\}`)
	out := []znodeFormat{}
	for _, f := range [][2]string{
		{`/admin/reassign_partitions`, `\{"version":1,"partitions":\[` +
			`(?:\{"topic":(?:~S|null),"partition":-?\d+,"replicas":(?:null|` + replicas + `)\},?)*\]\}`},
		{`/brokers/ids/\d+`,
			`\{(?:"features":\{\},)?"listener_security_protocol_map":~M,"endpoints":\[~S(?:,~S)*\],(?:"rack":~S,)?` +
				`"jmx_port":-1,(?:"features":\{\},)?"port":\d+,"host":~S,"version":[45],"timestamp":"\d+"\}`},
		{`/brokers/topics/[^/]+`,
			`\{"partitions":~R,(?:"topic_id":~S,)?"adding_replicas":~R,"removing_replicas":~R,"version":3\}`},
		{`/brokers/topics/[^/]+/partitions/\d+/state`,
			`\{"controller_epoch":\d+,"leader":-?\d+,"version":1,"leader_epoch":\d+,"isr":~B\}`},
		{`/cluster/id`, `\{"version":"1","id":~S\}`},
		{`/config/changes/config_change_\d+`, `\{"version":2,"entity_path":~S\}`},
		{`/config/(?:brokers|clients|ips|topics|users)/.+`, `\{"version":1,"config":~M\}`},
		{`/controller`, `\{"version":1,"brokerid":\d+,"timestamp":"\d+"\}`},
		{`/controller_epoch`, `\d+`},
		{`/feature`, `\{"features":\{\},"version":1,"status":[01]\}`},
		{`/isr_change_notification/isr_change_\d+`,
			`\{"version":1,"partitions":\[(?:\{"topic":~S,"partition":\d+\},?)*\]\}`},
		{`/latest_producer_id_block`, `\{"version":1,"broker":\d+,"block_start":"\d+","block_end":"\d+"\}`},
		{`/log_dir_event_notification/log_dir_event_\d+`, `\{"version":1,"broker":\d+,"event":1\}`},
	} {
		out = append(out,
			znodeFormat{regexp.MustCompile(`^` + f[0] + `$`), regexp.MustCompile(`^` + words.Replace(f[1]) + `$`)})
	}
	return out
}()

// znodeBytes checks the format of a znode's data, unless the operator wrote it.
func (c *comparison) znodeBytes(path string, data []byte) {
	if len(data) == 0 || c.observer.lastWriter[path] == "operator" {
		return
	}
	for _, f := range znodeFormats {
		if f.path.MatchString(path) && !f.data.Match(data) {
			c.fail("znodes.raw "+path, f.data.String(), string(data))
		}
	}
}
