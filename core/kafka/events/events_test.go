package events_test

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

func TestArgsFollowTheDeclaration(t *testing.T) {
	e := events.EventFailed{
		ControllerEvent: events.ControllerEvent{Event: "BrokerChange", ID: "e7"},
		Failure:         events.Failure{Error: "boom"},
	}
	want := state.Record{
		{Name: "event", Value: "BrokerChange"}, {Name: "id", Value: "e7"}, {Name: "error", Value: "boom"},
	}
	assert.Equal(t, "EventFailed", events.Name(e))
	assert.Equal(t, want, events.Args(e))

	decoded, err := events.Decode("EventFailed", want)
	require.NoError(t, err)
	assert.Equal(t, e, decoded)
}

func TestDecodeErrors(t *testing.T) {
	for want, arg := range map[string]state.Field{
		`BrokersChanged has no argument "ded"`:                      {Name: "ded", Value: []any{}},
		"BrokersChanged: argument dead: want a list":                {Name: "dead", Value: int64(1)},
		"BrokersChanged: argument dead: element 1: want an integer": {Name: "dead", Value: []any{int64(1), "2"}},
	} {
		_, err := events.Decode("BrokersChanged", state.Record{arg})
		assert.EqualError(t, err, want)
	}
	_, err := events.Decode("brokers.changed", nil)
	assert.EqualError(t, err, `unknown event "brokers.changed"`)
}

// Two embedded structs with a field of the same name would hide it, and {entity} in a sentence must
// be the event's subject.
func TestArgumentNamesAreUnambiguous(t *testing.T) {
	for _, name := range events.Names() {
		seen := map[string]bool{"entity": true}
		for _, member := range events.Type(name).Members {
			assert.False(t, seen[member.Name], "%s.%s", name, member.Name)
			seen[member.Name] = true
		}
	}
}

func TestCloneSharesNothing(t *testing.T) {
	dead, epochs := []kafka.BrokerID{1}, map[string]string{"1": "zxid:0x2"}
	cloned := events.Clone(events.BrokersChanged{Dead: dead, CachedEpochs: epochs})
	dead[0], epochs["1"] = 2, "changed"
	assert.Equal(t,
		events.BrokersChanged{Dead: []kafka.BrokerID{1}, CachedEpochs: map[string]string{"1": "zxid:0x2"}}, cloned)
}

func TestMapTextReachesNestedText(t *testing.T) {
	op := zk.Op{Kind: zk.Multi, Ops: []zk.Op{{Kind: zk.Create, Path: "/a"}}}
	original := events.NewZkRequest("c", op, zk.Result{})
	mapped := events.MapText(original, strings.ToUpper).(events.ZkMulti)
	assert.Equal(t, events.ZkCall{Client: "C", Path: "/A"}, mapped.ZkCall)
	assert.Equal(t, []zk.Outcome{{Kind: zk.Create, Path: "/A"}}, mapped.Ops)
	assert.Equal(t, "/a", original.(events.ZkMulti).Ops[0].Path)

	assert.Equal(t, events.ClientRead{Value: []any{"X"}},
		events.MapText(events.ClientRead{Value: []any{"x"}}, strings.ToUpper))
	enum := events.UseClient{Action: events.ClientOpen}
	assert.Equal(t, enum, events.MapText(enum, strings.ToUpper))
}

func TestClient(t *testing.T) {
	name, ok := events.Client(events.ZkGetData{ZkCall: events.ZkCall{Client: "admin"}})
	assert.True(t, ok)
	assert.Equal(t, "admin", name)
	_, ok = events.Client(events.KillBroker{})
	assert.False(t, ok)
}

func TestEveryEventIsConstructed(t *testing.T) {
	repository, literal := os.DirFS("../../.."), regexp.MustCompile(`\b([A-Z]\w+)\{`)
	constructed := map[string]bool{}
	for _, dir := range []string{"core/kafka", "core/sim", "headless"} {
		require.NoError(t, fs.WalkDir(repository, dir, func(name string, _ fs.DirEntry, err error) error {
			isSource := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
			if err != nil || !isSource || strings.HasSuffix(name, "_gen.go") {
				return err
			}
			text, err := fs.ReadFile(repository, name)
			for _, match := range literal.FindAllSubmatch(text, -1) {
				constructed[string(match[1])] = true
			}
			return err
		}))
	}
	for _, name := range events.Names() {
		assert.True(t, constructed[name], "nothing emits %s", name)
	}
}
