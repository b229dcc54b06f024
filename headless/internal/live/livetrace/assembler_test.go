package livetrace

// These tests replay the orders in which real brokers can observe the same changes.

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/availability"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/incident"
	"controllerscope/core/explain/narration"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

type observed = []*Observation

var ownSession = env.IDs{Session: state.TagSession(1)}

func call(kind zk.Kind, path string, result zk.Result) *Observation {
	op := zk.Op{Kind: kind, Path: path}
	if kind == zk.Create {
		op.Mode, result.Path = zk.Ephemeral, path
	}
	return &Observation{
		TraceEvent: env.TraceEvent{Data: events.NewZkRequest("0", op, result), IDs: ownSession},
		Call:       &Call{Op: op, Result: result},
	}
}

func fire(kind zk.EventType, path string) *Observation {
	return &Observation{
		TraceEvent:   env.TraceEvent{Data: events.WatchFired{Type: kind, Path: path}},
		Notification: &Notification{Event: zk.Event{Type: kind, Path: path}, Received: time.Unix(1, 0), WatchZxid: 5},
	}
}

// withController returns an assembler whose only session has created /controller at zxid 1.
func withController() *Assembler {
	a := New()
	a.Assemble(observed{{TraceEvent: env.TraceEvent{Data: events.SessionOpened{Client: "0"}, Changes: state.Changes{
		state.Session(ownSession.Session).Client().Set("0"),
		state.Session(ownSession.Session).State().Set(state.SessionConnected),
		state.Session(ownSession.Session).TimeoutMS().Set(18_000),
	}}}, call(zk.Create, "/controller", zk.Result{Zxid: 1})}, nil, nil)
	return a
}

func TestExplanations(t *testing.T) {
	deleted := func() *Observation { return fire(zk.NodeDeleted, "/controller") }
	disconnected := func() *Observation {
		return &Observation{TraceEvent: env.TraceEvent{Data: events.SessionDisconnected{}, IDs: ownSession}}
	}
	paused := func() *Observation {
		return &Observation{TraceEvent: env.TraceEvent{Data: events.PauseBroker{Broker: 0}}}
	}
	bounce := func() observed {
		return observed{
			{TraceEvent: env.TraceEvent{Data: events.KillBroker{Broker: 0}}},
			{TraceEvent: env.TraceEvent{Data: events.ProcessExited{Broker: 0}}},
			{TraceEvent: env.TraceEvent{Data: events.StartBroker{Broker: 0}}},
		}
	}
	overtaken := func(s *Survey) *Survey {
		s.Overtaken = true
		return s
	}
	// The owner of /controller has session 1.
	finds := func(owner zk.SessionID, openSessions ...[]int64) *Survey {
		registration := call(zk.Get, "/brokers/ids/0", zk.Result{Zxid: 9, Stat: zk.Stat{EphemeralOwner: owner}})
		return &Survey{Reads: []*Call{registration.Call}, OpenSessions: func() [][]int64 { return openSessions }}
	}
	noController := []*Call{call(zk.Get, "/controller", zk.Result{Zxid: 9, Err: zk.NoNode}).Call}
	for name, c := range map[string]struct {
		burst      observed
		unanswered []zk.Op
		survey     *Survey
		want       []events.Event
	}{
		"a late notification does not delete the successor": {
			burst: observed{
				deleted(), deleted(), sentLater(call(zk.Create, "/controller", zk.Result{Zxid: 7})), deleted(),
			},
			want: []events.Event{
				events.RemoteDelete{}, events.WatchFired{}, events.WatchFired{},
				events.ZkCreate{}, events.WatchFired{},
			},
		},
		"a notification overtakes the response": {
			burst: observed{deleted(), call(zk.Delete, "/controller", zk.Result{Zxid: 6})},
			want:  []events.Event{events.ZkDelete{}, events.WatchFired{}},
		},
		"the response is outstanding": {
			burst: observed{deleted()}, unanswered: []zk.Op{{Kind: zk.Delete, Path: "/controller"}},
			want: []events.Event{events.WatchFired{}},
		},
		"the response is lost": {
			burst: observed{deleted(), call(zk.Delete, "/controller", zk.Result{Err: zk.ConnectionLoss})},
			want:  []events.Event{events.WatchFired{}, events.ZkDelete{}},
		},
		"an outstanding create does not explain a deletion": {
			burst: observed{deleted()}, unanswered: []zk.Op{{Kind: zk.Create, Path: "/controller"}},
			want: []events.Event{events.RemoteDelete{}, events.WatchFired{}},
		},
		"the owner is disconnected, and only a lagging server lists its session": {
			burst: observed{deleted(), disconnected()}, survey: finds(2, []int64{1, 2}, []int64{2}),
			want: []events.Event{events.SessionExpired{}, events.WatchFired{}, events.SessionDisconnected{}},
		},
		"the owner is disconnected, but still registered": {
			burst: observed{deleted(), disconnected()}, survey: finds(1),
			want: []events.Event{events.RemoteDelete{}, events.WatchFired{}, events.SessionDisconnected{}},
		},
		"the owner is disconnected, and ZooKeeper cannot be read": {
			burst: observed{deleted(), disconnected()}, survey: &Survey{},
			want: []events.Event{
				events.RemoteEphemeralDeleted{}, events.WatchFired{}, events.SessionDisconnected{},
				events.RemoteStateChecked{},
			},
		},
		"the owner is silent, and the servers list its session": {
			burst: observed{paused(), at(17_000, deleted())}, survey: finds(2, []int64{1, 2}),
			want: []events.Event{events.PauseBroker{}, events.RemoteDelete{}, events.WatchFired{}},
		},
		"the owner is silent, and no server lists the sessions": {
			burst: observed{paused(), at(17_000, deleted())}, survey: finds(2),
			want: []events.Event{events.PauseBroker{}, events.RemoteEphemeralDeleted{}, events.WatchFired{}},
		},
		"a killed broker's session ends before it starts again": {
			burst: bounce(), survey: overtaken(finds(2)),
			want: []events.Event{
				events.KillBroker{}, events.ProcessExited{}, events.SessionExpired{}, events.StartBroker{},
			},
		},
		"a kill has failed to end the session": {
			burst: bounce(), survey: overtaken(finds(1)),
			want: []events.Event{events.KillBroker{}, events.ProcessExited{}, events.StartBroker{}},
		},
		"only the survey sees a deletion": {
			survey: &Survey{Reads: noController}, want: []events.Event{events.RemoteDelete{}},
		},
		"the brokers have overtaken the survey": {survey: &Survey{Reads: noController, Overtaken: true}},
		"a broker in another process wins": {
			burst: observed{deleted(), call(zk.Get, "/controller", zk.Result{
				Zxid: 7, Data: zkdata.EncodeController(9, 0), Stat: zk.Stat{Czxid: 7, Mzxid: 7, EphemeralOwner: 2},
			})},
			want: []events.Event{
				events.RemoteDelete{}, events.WatchFired{}, events.RemoteEphemeralCreated{}, events.ZkGetData{},
			},
		},
		"a new child is handled and deleted at once": {
			burst: observed{
				fire(zk.NodeChildrenChanged, "/a"),
				call(zk.Children, "/a", zk.Result{Zxid: 6, Children: []string{"b"}}),
				sentLater(call(zk.Delete, "/a/b", zk.Result{Zxid: 7})),
			},
			want: []events.Event{
				events.RemoteCreate{}, events.WatchFired{}, events.ZkGetChildren{}, events.ZkDelete{},
			},
		},
	} {
		var want, got []string
		for _, event := range c.want {
			want = append(want, events.Name(event))
		}
		for _, event := range withController().Assemble(c.burst, c.unanswered, c.survey) {
			if checked, ok := event.Data.(events.RemoteStateChecked); !ok || !checked.OK { // that explains nothing
				got = append(got, event.Name())
			}
		}
		assert.Equal(t, want, got, name)
	}
}

func at(timeMS int64, o *Observation) *Observation {
	o.TimeMS = timeMS
	return o
}

func sentLater(o *Observation) *Observation {
	o.Call.Sent = time.Unix(2, 0)
	return o
}

func TestDeletedZnodeIsForgottenOnceNoReadCanReviveIt(t *testing.T) {
	a := withController()
	idle := func(unanswered ...zk.Op) {
		for range 2 * compactInterval {
			a.Assemble(observed{{TraceEvent: env.TraceEvent{Data: events.TimerFired{}}}}, unanswered, nil)
		}
	}
	a.Assemble(observed{call(zk.Delete, "/controller", zk.Result{Zxid: 2})}, nil, nil)
	idle(zk.Op{Kind: zk.Get, Path: "/controller"})
	a.Assemble(observed{call(zk.Get, "/controller", zk.Result{Zxid: 1})}, nil, nil)
	assert.False(t, state.Znodes.Exists(a.doc))

	idle()
	assert.Empty(t, a.tree.seen)
	assert.Empty(t, a.tree.children)
	_, remembered := a.recorder.LastWriter(state.Znode("/controller").Path...)
	assert.False(t, remembered)
}

// surveyOf returns a survey in which broker 1, of another process, is registered and t-0 has a leader.
func surveyOf(leader int, sinceMS, timeMS int64) *Survey {
	read := func(znode, data string, stat zk.Stat) *Call {
		return call(zk.Get, znode, zk.Result{Zxid: timeMS, Data: []byte(data), Stat: stat}).Call
	}
	return &Survey{
		SinceMS: sinceMS, TimeMS: timeMS,
		Reads: []*Call{read("/brokers/ids/1", "{}", zk.Stat{Czxid: 2, Mzxid: 2, EphemeralOwner: 2})},
		Topics: []*Call{
			read("/brokers/topics/t", `{"partitions":{"0":[1]}}`, zk.Stat{Czxid: 3, Mzxid: 3}),
			read("/brokers/topics/t/partitions/0/state",
				fmt.Sprintf(`{"controller_epoch":1,"leader":%d,"version":1,"leader_epoch":0,"isr":[1]}`, leader),
				zk.Stat{Czxid: 4, Mzxid: timeMS}),
		},
	}
}

func TestOutageIsMeasuredOnlyBetweenSnapshots(t *testing.T) {
	overtaken := surveyOf(-1, 2000, 2000)
	overtaken.Overtaken = true
	for name, c := range map[string]struct {
		surveys []*Survey
		wantMS  []int64
	}{
		"watched throughout":   {[]*Survey{surveyOf(-1, 2000, 2000), surveyOf(1, 9000, 9000)}, []int64{7000}},
		"suspended at its end": {[]*Survey{surveyOf(-1, 2000, 2000), surveyOf(1, 2500, 9000)}, nil},
		"overtaken":            {[]*Survey{overtaken, surveyOf(1, 3500, 3500)}, nil},
	} {
		a := New()
		assembled := a.Header(trace.Trace{})
		for _, survey := range append([]*Survey{surveyOf(1, 10, 10)}, c.surveys...) {
			assembled.Events = append(assembled.Events, a.Assemble(nil, nil, survey)...)
		}
		var gotMS []int64
		for _, i := range incident.Find(assembled) {
			gotMS = append(gotMS, i.DurationMS())
		}
		assert.Equal(t, c.wantMS, gotMS, name)
	}
}

func TestOutageKnowsWhetherItsStartWasSeen(t *testing.T) {
	up := func(timeMS int64) *Survey { return surveyOf(1, timeMS, timeMS) }
	down := func(timeMS int64) *Survey { return surveyOf(-1, timeMS, timeMS) }
	unreadable := &Survey{SinceMS: 1000, TimeMS: 1000}
	for name, c := range map[string]struct {
		surveys    []*Survey
		wantUnseen bool
	}{
		"watched throughout":  {[]*Survey{up(10), down(5000)}, false},
		"begins after a gap":  {[]*Survey{up(10), unreadable, up(3000), down(5000)}, false},
		"begins in a gap":     {[]*Survey{up(10), unreadable, down(5000)}, true},
		"begins in a suspend": {[]*Survey{up(10), surveyOf(-1, 1000, 5000)}, true},
		"precedes the trace":  {[]*Survey{down(5000)}, true},
		"follows an unseen":   {[]*Survey{down(10), up(3000), down(5000)}, false},
	} {
		a := New()
		assembled := a.Header(trace.Trace{})
		for _, survey := range append(c.surveys, up(9000)) {
			assembled.Events = append(assembled.Events, a.Assemble(nil, nil, survey)...)
		}
		incidents := incident.Find(assembled)
		if assert.NotEmpty(t, incidents, name) {
			last := incidents[len(incidents)-1]
			assert.EqualValues(t, 4000, last.DurationMS(), name)
			assert.Equal(t, c.wantUnseen, last.StartUnseen, name)
		}
		status := availability.Measure(assembled).At("t-0", len(assembled.Events)-1)
		assert.Equal(t, c.wantUnseen, status.StartUnseen, name)
	}
}

func TestOutageWithUnseenStartLastsAtLeast(t *testing.T) {
	for language, want := range map[string]struct{ continuing, drawn, finished string }{
		"en": {
			"t-0 has had no working leader for at least 4 s", "unavailable for at least 4 s",
			"t-0 had no working leader for at least 7 s",
		},
		"zh": {"t-0 已有至少 4 秒没有可用的 Leader", "已至少 4 秒不可用", "t-0 有至少 7 秒没有可用的 Leader"},
	} {
		text, err := locale.Load(language)
		require.NoError(t, err)
		a := New()
		assembled := a.Header(trace.Trace{})
		narrate := func(surveys ...*Survey) string {
			for _, survey := range surveys {
				assembled.Events = append(assembled.Events, a.Assemble(nil, nil, survey)...)
			}
			return fmt.Sprint(narration.Narrate(assembled, -1, text))
		}
		unreadable := &Survey{SinceMS: 1000, TimeMS: 1000}
		told := narrate(surveyOf(1, 10, 10), unreadable, surveyOf(-1, 5000, 5000), surveyOf(-1, 9000, 9000))
		assert.Contains(t, told, want.continuing)
		last := len(assembled.Events) - 1
		scene := diagram.NewBuilder(assembled, text).Scene(last, last, diagram.Show{Writes: []string{"t-0"}})
		assert.Contains(t, fmt.Sprint(scene.Still().Writes), want.drawn)
		assert.Contains(t, narrate(surveyOf(1, 12_000, 12_000)), want.finished)
	}
}

func TestSurveyBlamesAClientOnlyIfNoControllerCanHaveSetTheLeader(t *testing.T) {
	const znode = "/brokers/topics/t/partitions/0/state"
	finds := func(leader int, zxid int64) *Survey {
		data := fmt.Appendf(nil, `{"controller_epoch":1,"leader":%d,"version":1,"leader_epoch":0,"isr":[1,2]}`, leader)
		read := call(zk.Get, znode, zk.Result{Zxid: zxid, Data: data, Stat: zk.Stat{Czxid: 2, Mzxid: zxid, Version: 1}})
		return &Survey{Reads: []*Call{}, Topics: []*Call{read.Call}}
	}
	only := func(data events.Event) observed {
		return observed{{TraceEvent: env.TraceEvent{Data: data, IDs: ownSession}}}
	}
	resign := func() *Observation { return call(zk.Delete, "/controller", zk.Result{Zxid: 3}) }
	for name, c := range map[string]struct {
		earlier    observed // a burst without a survey
		burst      observed
		unanswered []zk.Op
		leader     int
		isEdit     bool
	}{
		"the controller has not written":  {leader: 2, isEdit: true},
		"the leader may have written":     {leader: 1},
		"the response is outstanding":     {leader: 2, unanswered: []zk.Op{{Kind: zk.Set, Path: znode}}},
		"the controller has crashed":      {leader: 2, burst: only(events.ProcessExited{Broker: 0})},
		"the controller is disconnected":  {leader: 2, burst: only(events.SessionDisconnected{})},
		"the controller may be elsewhere": {leader: 2, burst: observed{resign()}},
		"an earlier response was lost": {
			leader: 2, earlier: observed{call(zk.Set, znode, zk.Result{Err: zk.ConnectionLoss})},
		},
		"the write precedes the controller": {
			leader: 2, burst: observed{resign(), call(zk.Create, "/controller", zk.Result{Zxid: 6})},
		},
	} {
		a := withController()
		a.Assemble(nil, []zk.Op{{Kind: zk.Create, Path: znode}}, finds(1, 2)) // the survey settles this write
		a.Assemble(c.earlier, nil, nil)
		assembled := a.Assemble(c.burst, c.unanswered, finds(c.leader, 5))
		last := assembled[len(assembled)-1]
		require.True(t, last.Changes(state.Znode(znode).Node), name)
		assert.Equal(t, c.isEdit, events.Is[events.RemoteSetData](last.Data), name)
	}
}
