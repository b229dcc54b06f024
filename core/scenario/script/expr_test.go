package script

import (
	"strings"
	"testing"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests cover the parsing and evaluation of script expressions, using made-up cluster state.

// doc returns a document from pairs of a path and a value.
func doc(pairs ...any) *trace.Document {
	d := trace.NewDocument()
	for i := 0; i < len(pairs); i += 2 {
		d.Set(pairs[i+1], pairs[i].([]string)...)
	}
	return d
}

func at(words ...string) []string { return words }

func testScope() *Scope {
	return &Scope{
		Now: doc(
			at("zk", "/controller", "data"), `{"version":1,"brokerid":2,"timestamp":"1669"}`,
			at("zk", "/app", "data"), `{"ratio":0.5,"list":[{"a":[1,2]}]}`,
			at("zk", "/controller", "version"), int64(0),
			at("zk", "/a]b\\c", "data"), "odd",
			at("zk", "/brokers/topics/orders", "data"), `{"partitions":{"0":[1,2,0],"1":[2,0,1]}}`,
			at("zk", "/bad", "data"), "{not JSON",
			at("zxid"), "zxid:0x10",
			at("context", "0", "epoch"), int64(2),
			at("context", "0", "liveBrokerEpochs", "0"), "zxid:0x9",
			at("context", "0", "liveBrokerEpochs", "2"), "zxid:0xa",
			at("context", "0", "allTopics", "orders"), true,
			at("context", "0", "partitionLeadershipInfo", "orders-0"),
			state.NewRecord(state.NewField("leader", 1), state.NewField("isr", []int{1, 2})),
			at("broker", "2", "replica", "orders-1", "role"), "leader",
			at("broker", "2", "up"), false,
			at("broker", "2", "exitReason"), "",
			at("config", "0", "topics", "orders"),
			state.Encode(state.Properties{"retention.ms": "1000", "preallocate": "true"}),
			at("batch", "0", "KafkaController", "request", "LeaderAndIsr", "1"), []any{"orders-0", "orders-1"},
			at("metric", "0", "OfflinePartitionsCount"), int64(0),
		),
		Before: doc(at("context", "0", "epoch"), int64(1), at("zk", "/old", "data"), "x"),
		Event: &trace.Event{
			Data: events.BrokersChanged{
				Bounced: []kafka.BrokerID{2}, CachedEpochs: map[string]string{"2": "zxid:0xa"},
			},
			Thread:     "0.controller",
			ID:         "zk#12",
			Index:      7,
			Entity:     "/controller",
			Violations: []string{"one-controller"},
			TimeMS:     350,
			IDs:        env.IDs{Zxid: "zxid:0x10"},
		},
	}
}

func TestEval(t *testing.T) {
	m := testScope()
	for _, c := range []struct {
		text string
		want bool
	}{
		// values and paths
		{"context[0].epoch = 2", true},
		{"context.0.epoch = 2", true},
		{"context[0][epoch] = 2", true},
		{"after.context[0].epoch = 2", true},
		{"context[0].epoch = 3", false},
		{"context[0].epoch != 3", true},
		{"context[0].epoch != 2", false},
		{"context[1].epoch = none", true},
		{"context[0].epoch = none", false},
		{"context[1].epoch != none", false},
		{"context[0].epoch != none", true},
		{"context[1].epoch != 2", true},
		{"broker[2].replica[orders-1].role = leader", true},
		{"broker[2].replica[orders-1].role = follower", false},
		{`broker[2].replica[orders-1].role = "leader"`, true},
		{"broker[2].replica[orders-1].role = 'leader'", true},
		{"broker[2].up = false", true},
		{"broker[2].up = true", false},
		{`broker[2].exitReason = ""`, true},
		{`zk[/a\]b\\c].data = odd`, true},
		// selecting within values
		{"zk[/controller].data.brokerid = 2", true},
		{"zk[/controller].data.brokerid = 1", false},
		{"zk[/controller].data.timestamp > 1668", true},
		{"zk[/app].data.ratio < 0.6", true},
		{"zk[/app].data.ratio = 0.5", true},
		{"zk[/app].data.list.0.a.1 = 2", true},
		{"zk[/app].data.list[0].a[2] = none", true},
		{"zk[/app].data.list.x = none", true},
		{"zk[/app].data.list.-1 = none", true},
		{"zk[/app].data.nothing.more = none", true},
		{"zk[/bad].data.x = none", true},
		{"zk[/nowhere].data.x = none", true},
		{"zk[/brokers/topics/orders].data.partitions.0 = [1,2,0]", true},
		{"zk[/brokers/topics/orders].data.partitions.0 = [1,2]", false},
		{"context[0].partitionLeadershipInfo[orders-0].leader = 1", true},
		{"context[0].partitionLeadershipInfo[orders-0].isr = [1,2]", true},
		{"context[0].partitionLeadershipInfo[orders-0].isr = [2,1]", false},
		// numbers
		{"context[0].epoch < 10", true},
		{"context[0].epoch <= 2", true},
		{"context[0].epoch > 2", false},
		{"context[0].epoch >= 2", true},
		{"context[0].epoch < 2.5", true},
		{"context[0].liveBrokerEpochs[2] > context[0].liveBrokerEpochs[0]", true},
		{"zxid > context[0].liveBrokerEpochs[2]", true},
		{"zxid = zxid:0x10", true},
		{"zxid > zxid:0x9", true},
		{"zxid > -1", true},
		{"zxid = 16", true},
		{"zxid:0x9 < zxid", true},
		{"config[0].topics.orders[retention.ms] = 1000", true},
		{"config[0].topics.orders[retention.ms] < 200", false},
		{"context[1].epoch < 5", false},
		{"context[1].epoch >= 0", false},
		{"zk[/app].data.list < 5", false},
		{"config[0].topics.orders.preallocate = true", true},
		{"config[0].topics.orders.preallocate = false", false},
		{"broker[2].replica[orders-1].role < zz", true},
		{"broker[2].replica[orders-1].role > zz", false},
		// in, contains
		{"2 in context[0].liveBrokerEpochs", true},
		{"1 in context[0].liveBrokerEpochs", false},
		{"orders in context[0].allTopics", true},
		{"context[0].liveBrokerEpochs contains 0", true},
		{"context[0].epoch in [1,2]", true},
		{"context[0].epoch in [1,3]", false},
		{"context[1].epoch in [none]", true},
		{"batch[0].KafkaController.request.LeaderAndIsr[1] contains orders-1", true},
		{"orders-2 in batch[0].KafkaController.request.LeaderAndIsr[1]", false},
		{"zk[/controller].data contains brokerid", true},
		{"zk[/bad].data contains JSON", true},
		{"zk[/bad].data contains json", false},
		{"leader in context[0].partitionLeadershipInfo[orders-0]", true},
		{"2 in context[0].partitionLeadershipInfo[orders-0].isr", true},
		{"1 in context[1].liveBrokerEpochs", false},
		{"zk[/controller].data.brokerid contains 2", false},
		{"[1] in [[1],[2]]", true},
		{"context[9].epoch in zxid", false},
		// and, or, not, truth
		{"context[0].epoch", true},
		{"context[1].epoch", false},
		{"zk[/controller]", true},
		{"zk[/nowhere]", false},
		{"zk[/controller] = none", false},
		{"zk[/nowhere] = none", true},
		{"zk[/controller] != none", true},
		{"broker[2].up", false},
		{"broker[2].exitReason", false},
		{"zk[/controller].version", false},
		{"not broker[2].up", true},
		{"not not broker[2].up", false},
		{"not context[0].epoch = 3", true},
		{"true or false and false", true},
		{"(true or false) and false", false},
		{"false and false or true", true},
		{"not true or true", true},
		{"not (true or true)", false},
		{"none", false},
		{"0", false},
		{"0.0", false},
		{`"x"`, true},
		{`""`, false},
		{"[]", true},
		// functions
		{"count(context[0].liveBrokerEpochs) = 2", true},
		{"count(context[1].liveBrokerEpochs) = 0", true},
		{"count(zk) = 5", true},
		{"count(zk[/brokers/topics/orders].data.partitions) = 2", true},
		{"count(zk[/brokers/topics/orders].data) = 1", true},
		{"count(context[0].partitionLeadershipInfo[orders-0]) = 2", true},
		{"count(batch[0].KafkaController.request.LeaderAndIsr[1]) = 2", true},
		{"count(zxid) = 0", true},
		{"count(event.args.bounced) = 1", true},
		{"count(before.zk) = 1", true},
		{"exists(zk[/controller])", true},
		{"exists(zk[/controller].data)", true},
		{"exists(zk[/x])", false},
		{"exists(broker[2].up)", true},
		// event
		{"event.name = BrokersChanged", true},
		{"event.name = ZkSetData", false},
		{"event.name != ZkSetData", true},
		{"event.name in [ZkSetData, BrokersChanged]", true},
		{"event.entity = controller", false},
		{"event.entity in zk", true},
		{"event.thread = 0.controller", true},
		{"event.id = zk#12", true},
		{"event.index >= 7", true},
		{"event.entity = /controller", true},
		{"event.args.bounced", true},
		{"event.args.bounced = [2]", true},
		{"event.args.bounced contains 2", true},
		{"event.args.bounced.0 = 2", true},
		{"event.args.cachedEpochs.2 = 10", true},
		{"event.args.isr", false},
		{"event.ids.zxid = zxid", false},
		{"event.ids.zxid = after.zxid", true},
		{"event.args.bounced.0 = context[0].epoch", true},
		{"event.violations contains one-controller", true},
		{"event.timeMs < 351", true},
		// before
		{"before.context[0].epoch = 1", true},
		{"before.context[0].epoch < context[0].epoch", true},
		{"before.zk[/controller]", false},
		{"before.zk[/old].data = x", true},
	} {
		e, err := ParseExpr(c.text)
		if assert.NoError(t, err, c.text) {
			assert.Equal(t, c.want, e.True(m), c.text)
			again, err := ParseExpr(e.String())
			require.NoError(t, err, e.String())
			assert.Equal(t, e.String(), again.String())
			assert.Equal(t, c.want, again.True(m), e.String())
		}
	}
}

func TestEvalWithoutEventOrPreviousState(t *testing.T) {
	m := &Scope{Now: doc()}
	for _, text := range []string{"event.name", "writes[t-0]", "before.context[0].epoch", "exists(event.args.isr)",
		"count(before.zk) > 0", "before.zk"} {
		e, err := ParseExpr(text)
		require.NoError(t, err)
		assert.False(t, e.True(m), text)
	}
}

func TestEvalValue(t *testing.T) {
	for text, want := range map[string]any{
		"context[0].epoch": int64(2), "zk[/app].data.ratio": 0.5, "zk[/x]": nil,
		"count(context[0].liveBrokerEpochs)":           int64(2),
		"zk[/brokers/topics/orders].data.partitions.1": []any{int64(2), int64(0), int64(1)},
		"context[0].epoch = 2":                         true,
		"[1,a,none,[true]]":                            []any{int64(1), "a", nil, []any{true}},
	} {
		e, err := ParseExpr(text)
		require.NoError(t, err)
		assert.Equal(t, want, e.Eval(testScope()), text)
	}
	e, err := ParseExpr("context[0].liveBrokerEpochs")
	require.NoError(t, err)
	sub := e.Eval(testScope()).(Subtree)
	assert.Equal(t, []string{"0", "2"}, sub.Names())
	assert.True(t, sub.Has("2"))
	assert.False(t, sub.Has("1"))
}

func TestJSONCacheIsInvalidated(t *testing.T) {
	e, err := ParseExpr("zk[/a].data.x = 1")
	require.NoError(t, err)
	for _, c := range []struct {
		data any
		want bool
	}{{`{"x":1}`, true},
		{`{"x":2}`, false},
		{"broken", false}, {nil, false},
		{`{"x":1}`, true}} {
		m := &Scope{Now: doc(at("zk", "/a", "data"), c.data)}
		assert.Equal(t, c.want, e.True(m), c.data)
	}
}

func TestExprErrors(t *testing.T) {
	notAPath := func(word string) string {
		return `unknown name "` + word + `"; expected a path such as zk[/controller].data.brokerid, ` +
			"broker[0].up or event.name, or a string in quotes"
	}
	operand := "expected a path, a value, 'not' or '('"
	for _, c := range []struct {
		in         string
		col, width int
		want       string
	}{
		{"", 1, 1, operand},
		{"context[0].epoch =", 19, 1, operand},
		{"context[0].epoch = and", 20, 3, operand},
		{"context[0].epoch 2", 18, 1,
			"expected an operator (= != < <= > >= in contains), 'and', 'or' or the end of the expression"},
		{"1 = 1 = 1", 7, 1, "expected 'and' or 'or'; comparisons cannot be chained"},
		{"cache[0].epoch = 2", 1, 5, notAPath("cache")},
		{"zk[/a].data = é and leader = 1", 21, 6, notAPath("leader")},
		{"zk[/a].data = foo[1]", 15, 3, notAPath("foo")},
		{"partition[t-0].leader = 1", 1, 9, `unknown name "partition"; did you mean ` +
			"broker[BROKER].replica[PARTITION].leader, broker[BROKER].metadata.partition[PARTITION].leader or " +
			"context[BROKER].partitionLeadershipInfo[PARTITION].leader?"},
		{"replica[t-0].hw = 1", 1, 7, `unknown name "replica"; did you mean broker[BROKER].replica[PARTITION].hw?`},
		{"idle", 1, 4, notAPath("idle")},
		{"zk[/a", 3, 3, "unterminated bracket; expected ]"},
		{"zk[] = 1", 3, 2, "expected a name between the brackets"},
		{"zk[/a]data = 1", 7, 1, "expected . or [ after the bracket"},
		{"zk..a = 1", 1, 5, "expected a name on both sides of each dot"},
		{"zk.a. = 1", 1, 5, "expected a name on both sides of each dot"},
		{"zk.[a] = 1", 1, 6, "expected a name on both sides of each dot"},
		{"event.color = red", 7, 5, `unknown field "color"; ` +
			"expected name, args, entity, thread, timeMs, index, id, ids, causes or violations"},
		{"event.args = 1", 14, 1, "cannot compare event.args (an object) with 1"},
		{"event", 1, 5, "expected more after event, such as event.name"},
		{"before.event.name = x", 8, 5, `unknown field "event"; expected ` + locale.Or(roots).Text("en")},
		{"before", 1, 6, "expected more after before, such as before.zk[/controller]"},
		{"size(zk) = 1", 1, 4, `unknown function "size"; expected count or exists`},
		{"count(5) = 1", 7, 1, notAPath("5")},
		{"count() = 1", 7, 1, "expected a path"},
		{"count(zk = 1", 10, 1, "expected )"},
		{"(zxid", 6, 1, "expected )"},
		{"zxid)", 5, 1, "expected an operator (= != < <= > >= in contains), 'and', 'or' or the end of the expression"},
		{"zxid = \"a", 8, 2, "unterminated string; expected \" before the end of the line"},
		{"zxid in [1,", 12, 1, "expected a value or ]"},
		{"zxid in [1 2]", 12, 1, "expected , or ]"},
		{"zxid in [1,]", 12, 1, "expected a value"},
		{"zxid ! 1", 6, 1, "expected a path, a value or an operator"},
		{"zxid == 1", 6, 2, `expected "=" instead of "=="`},
		{"zxid = {1}", 8, 1, "expected a path, a value or an operator"},
		{"zxid # c", 6, 3, "a comment is not allowed in this expression"},
		{strings.Repeat("(", 101) + "1", 101, 1, "expected at most 100 levels of nesting"},
		{strings.Repeat("not ", 101) + "1", 401, 3, "expected at most 100 levels of nesting"},
		{"1 in " + strings.Repeat("[", 101), 106, 1, "expected at most 100 levels of nesting"},
	} {
		_, err := ParseExpr(c.in)
		if assert.Error(t, err, c.in) {
			e := err.(*Error)
			assert.Equal(t, c.want, e.MessageText("en"), c.in)
			assert.Regexp(t, `\p{Han}`, e.MessageText("zh"), c.in)
			assert.Equal(t, []int{c.col, c.width}, []int{e.Col, e.Width}, c.in)
		}
	}
}

func TestErrorUnderline(t *testing.T) {
	_, err := ParseExpr("zk[/a].data\t= é and leader = 1")
	require.Error(t, err)
	lines := strings.Split(err.Error(), "\n")
	assert.Equal(t, "    zk[/a].data = é and leader = 1", lines[1])
	assert.Equal(t, "                        ^^^^^^", lines[2])
}

func TestParsePath(t *testing.T) {
	for in, want := range map[string][]string{
		"zk[/controller].data.brokerid": {"zk", "/controller", "data", "brokerid"},
		" context[0][epoch] ":           {"context", "0", "epoch"},
		`zk[/x\]y]`:                     {"zk", "/x]y"},
		"zxid":                          {"zxid"},
	} {
		got, err := ParsePath(in)
		assert.NoError(t, err, in)
		assert.Equal(t, want, got)
	}
	for in, want := range map[string]string{
		"": "1:1: expected a path", "zk..b": "1:1: expected a name on both sides",
		"zxid x":   "1:6: expected an operator",
		"zxid = 1": "1:1: expected a state document path", "zk[b": "1:3: unterminated bracket",
		"writes[t-0]": "1:1: no single event sets writes",
		"before.zxid": "1:1: expected a state document path", "5": "1:1: expected a state document path",
	} {
		_, err := ParsePath(in)
		if assert.Error(t, err, in) {
			assert.Contains(t, err.Error(), want)
		}
	}
}
