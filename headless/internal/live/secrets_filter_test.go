package live

// These tests check what becomes of the values of a command that may hold a secret. They need no brokers.

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// filterRig is a recorder with a filter, and everything that it has passed on.
type filterRig struct {
	noFollower
	t        *testing.T
	recorder *Recorder
	saved    bytes.Buffer
	followed []*trace.Event
	notes    int
}

func newFilterRig(t *testing.T) *filterRig {
	rig := &filterRig{t: t}
	var err error
	rig.recorder, err = NewRecorder(&rig.saved, nil)
	require.NoError(t, err)
	rig.recorder.SetFollower(rig)
	rig.recorder.HideSuspectValues(nil, func(*script.Line) { rig.notes++ })
	return rig
}

func (r *filterRig) Append(events []*trace.Event) { r.followed = append(r.followed, events...) }

// enter shows a command to the filter without running it.
func (r *filterRig) enter(text string) *script.Line {
	lines, err := Parse("", 1, text)
	require.NoError(r.t, err)
	r.recorder.secrets.check(lines[0])
	return lines[0]
}

// record returns an event as the follower receives it, which must be how it is saved.
func (r *filterRig) record(event env.TraceEvent) *trace.Event {
	r.recorder.record(&cursor{thread: operatorName}, event)
	r.recorder.Flush()
	last := r.followed[len(r.followed)-1]
	assert.Contains(r.t, r.saved.String(), string(last.AppendJSON(nil)))
	return last
}

func (r *filterRig) change(change state.Change) *trace.Event {
	return r.record(env.TraceEvent{Data: events.SendZkRequest{}, Changes: state.Changes{change}})
}

func (r *filterRig) write(znode, data string) *trace.Event {
	return r.change(state.Znode(znode).Data().Set(data))
}

func (r *filterRig) evaluate(expression string) (holds bool, values string) {
	in := &invocation{cluster: &Cluster{}, line: r.enter("expect " + expression)}
	in.cluster.Recorder = r.recorder
	holds, explanation, err := in.evaluate()
	require.NoError(r.t, err)
	return holds, strings.TrimSpace(explanation.String())
}

func TestFilterHidesZnodeData(t *testing.T) {
	const notification = "/config/changes/config_change_0000000007"
	for _, c := range []struct{ command, znode, data, want string }{
		{"zk create /api_key hush", "/api_key", "hush", "(redacted)"},
		{"zk set /api_key hush", "/chroot/api_key", "hush", "(redacted)"},
		{"zk create-seq /api_key hush", "/api_key0000000001", "hush", "(redacted)"},
		{"zookeeper-shell localhost:2181 create /api_key hush", "/api_key", "hush", "(redacted)"},
		{`config notify {"pw":"hush"}`, notification, `{"pw":"hush"}`, "(redacted)"},
		{`config notify {"version":2}`, notification, `{"version":2}`, `{"version":2}`},
		{"zk create /plain hush", "/plain", "hush", "hush"},
		{"zk create /api_key yes", "/answer", "yes", "yes"},
	} {
		rig := newFilterRig(t)
		rig.enter(c.command)
		assert.Equal(t, c.want, rig.write(c.znode, c.data).Diff[0].After, c.command)
	}
}

func TestFilterHidesAGeneratedWordEverywhere(t *testing.T) {
	for command, want := range map[string]string{
		"zk create /api_key Xk29fjQp":                       "see (redacted)",
		`config notify {"pw":"Xk29fjQp"}`:                   "see (redacted)",
		"config set topics/t cleanup.policy=pw:Xk29fjQp":    "see (redacted)",
		"config delete brokers/0 ssl.key.password Xk29fjQp": "see (redacted)",
		"broker set-listener 0 password-Xk29fjQp:9092":      "see (redacted)",
		"echo password Xk29fjQp":                            "see (redacted)",
		"cat > f <<EOF\npassword=Xk29fjQp\nEOF":             "see (redacted)",
		"zk create /plain Xk29fjQp":                         "see Xk29fjQp",
	} {
		rig := newFilterRig(t)
		rig.enter(command)
		assert.Equal(t, want, rig.write("/copy", "see Xk29fjQp").Diff[0].After, command)
		printed := rig.record(env.TraceEvent{Data: events.ToolPrinted{Line: "see Xk29fjQp"}})
		assert.Equal(t, events.ToolPrinted{Line: want}, printed.Data, command)
	}
}

func TestFilterKeepsAName(t *testing.T) {
	rig := newFilterRig(t)
	rig.enter("zk create /login password for OrdersV2Eu1")
	created := events.SendZkRequest{Path: "/OrdersV2Eu1"}
	assert.Equal(t, created, rig.record(adminEvent("/OrdersV2Eu1", created)).Data)
}

func TestFilterNotesOnlyTheFirstValue(t *testing.T) {
	rig := newFilterRig(t)
	for _, command := range []string{"zk get /password", "config delete brokers/0 ssl.key.password", "help password"} {
		rig.enter(command)
		assert.Zero(t, rig.notes, command)
	}
	rig.enter("zk create /password a")
	rig.enter("zk set /password b")
	assert.Equal(t, 1, rig.notes)
}

func TestFilterHidesTheErrorOfASuspectNotification(t *testing.T) {
	rig := newFilterRig(t)
	for _, c := range []struct{ znode, data, want string }{
		{"/config/changes/config_change_0000000000", `{"pw":"hush"}`, "(redacted)"},
		{"/config/changes/config_change_0000000001", `{"a":"b"}`, `no version: {"a":"b"}`},
	} {
		rig.enter("config notify " + c.data)
		rig.write(c.znode, c.data)
		failed := rig.record(adminEvent(c.znode, events.NotificationFailed{Error: "no version: " + c.data}))
		assert.Equal(t, events.NotificationFailed{Error: c.want}, failed.Data)
	}
}

func TestFilterKeepsAToolErrorThatQuotesNoValue(t *testing.T) {
	const (
		connection = " --bootstrap-server 127.0.0.1:9092 --command-config /etc/kafka/client-jaas.properties "
		create     = "kafka-topics" + connection + "--create --topic t --replication-factor 5 "
		alter      = "kafka-configs" + connection + "--alter --topic t "
		execute    = "kafka-reassign-partitions" + connection + "--execute --reassignment-json-file plan.json"
		tooFew     = "org.apache.kafka.common.errors: Replication factor: 5 larger than available brokers: 1."
	)
	disk := map[string]string{
		"./a.properties": "retention.ms=hush", "plan.json": `{"partitions":[{"topic":"hush","partition":0}]}`,
	}
	for _, c := range []struct {
		command, line string
		isKept        bool
	}{
		{create, tooFew, true},
		{create, "Topic 't' already exists.", true},
		{create + "--config cleanup.policy=hush", tooFew, true},
		{execute, "There is an existing partition assignment.", true},
		{create, "Cannot read /etc/kafka/client-jaas.properties", false},
		{create + "--config cleanup.policy=compact,hush", "Invalid value hush", false},
		{create + "--config retention.ms=#!?", "Invalid value #!? for configuration retention.ms", false},
		{create + "--partitions hush", "Cannot parse argument 'hush'", false},
		{create + "--hush", "hush is not a recognized option", false},
		{alter + "--add-config-file ./a.properties", "Invalid value hush", false},
		{execute, "Topic hush not found.", false},
	} {
		rig := newFilterRig(t)
		command := scenario.Files{}.Command(rig.enter(c.command))
		read := keepFiles(func(name string) ([]byte, error) { return []byte(disk[name]), nil }, command.Files)
		_, err := read(command.Args[len(command.Args)-1])
		require.NoError(t, err)

		started := rig.record(adminEvent(command.Name, events.RunTool{Arguments: command.RedactedArgs()}))
		assert.NotRegexp(t, "jaas|hush", started.Data.(events.RunTool).Arguments)
		printed := events.ToolPrinted{Line: c.line}
		rig.recorder.secrets.checkError(command, printed)
		if !c.isKept {
			c.line = redact.Placeholder
		}
		assert.Equal(t, events.ToolPrinted{Line: c.line}, rig.record(adminEvent(command.Name, printed)).Data, c.command)
	}
}

func TestConditionsSeeRealValues(t *testing.T) {
	rig := newFilterRig(t)
	check := func(expression, wantValues string) {
		t.Helper()
		holds, values := rig.evaluate(expression)
		assert.True(t, holds, expression)
		assert.Equal(t, wantValues, values)
	}
	for _, data := range []string{"token=34", "token=35"} { // which are the same once redacted
		rig.write("/fence", data)
		check(`zk[/fence].data = "`+data+`"`, "zk[/fence].data is token=(redacted)")
	}
	rig.write("/fence", "open")
	check("zk[/fence].data = open", "zk[/fence].data is open")

	rig.write("/db", `{"password":"hush"}`)
	check("zk[/db].data.password = hush", "zk[/db].data.password is (redacted)")
	rig.change(state.Znode("/db").Unset())
	check("not exists(zk[/db].data)", "zk[/db].data is none")

	rig.change(state.Config("0", "brokers", "0").Set(state.Properties{"ssl.key.password": "hush"}))
	check("config[0][brokers][0][ssl.key.password] = hush", "config[0][brokers][0][ssl.key.password] is (redacted)")

	rig.enter(`zk create /api_key {"a":"hush"}`)
	rig.write("/api_key", `{"a":"hush"}`)
	check("zk[/api_key].data.a = hush", "zk[/api_key].data.a is (redacted)")

	assert.NotRegexp(t, "hush|token=3", rig.saved.String())
}
