package controller

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
)

// This file connects controllers under test to an in-memory ZooKeeper and logs their requests.

// session is a testBroker's ZooKeeper session. It applies requests to the in-memory store
// synchronously and logs them.
type session struct {
	broker *testBroker
	id     zk.SessionID
	owner  zk.Owner
	state  zk.State
}

func (p *testBroker) Open(owner zk.Owner, o zk.Options) zk.Session {
	id, _, effects, err := p.cluster.store.Open(p.cluster.now, o.TimeoutMS)
	require.NoError(p.cluster.t, err)
	s := &session{broker: p, id: id, owner: owner, state: zk.Connecting}
	p.session = s
	p.cluster.owners[id] = owner
	p.cluster.fireWatches(effects)
	p.cluster.pending = append(p.cluster.pending, func() {
		s.state = zk.Connected
		owner.StateChanged(zk.Connected)
	})
	return s
}

func (s *session) ID() zk.SessionID { return s.id }

func (s *session) State() zk.State { return s.state }

func (s *session) Do(ops ...zk.Op) []zk.Result {
	cluster := s.broker.cluster
	if cluster.beforeZk != nil {
		cluster.beforeZk(s.broker, ops)
	}
	out := make([]zk.Result, len(ops))
	for i, op := range ops {
		if s.state == zk.Expired {
			out[i].Err = zk.SessionExpired
			continue
		}
		if cluster.stubZk != nil {
			if r, ok := cluster.stubZk(op); ok {
				out[i] = r
				cluster.zkRequests = append(cluster.zkRequests, s.broker.id.String()+": "+opText(op, r))
				continue
			}
		}
		r, effects, err := cluster.store.Apply(cluster.now, s.id, op)
		require.NoError(cluster.t, err)
		out[i] = r
		cluster.zkRequestCount++
		if !cluster.tracingOff {
			cluster.zkRequests = append(cluster.zkRequests, s.broker.id.String()+": "+opText(op, r))
		}
		cluster.fireWatches(effects)
	}
	return out
}

func (s *session) Close() { s.broker.cluster.endSession(s, false) }

// opText formats an operation and its error, if any, for the request log.
func opText(op zk.Op, r zk.Result) string {
	if op.Kind == zk.Multi {
		var parts []string
		for i, o := range op.Ops {
			var sub zk.Result
			if i < len(r.Results) {
				sub = r.Results[i]
			}
			parts = append(parts, opText(o, sub))
		}
		return "multi(" + strings.Join(parts, ", ") + ")"
	}
	text := op.Kind.String() + " " + op.Path
	if op.Watch {
		text += " watch"
	}
	if op.Kind == zk.Set || op.Kind == zk.Create && op.Data != nil {
		var state struct {
			Leader *int  `json:"leader"`
			Epoch  int   `json:"leader_epoch"`
			ISR    []int `json:"isr"`
		}
		if json.Unmarshal(op.Data, &state) == nil && state.Leader != nil {
			text += fmt.Sprintf(" %d/%v/%d", *state.Leader, state.ISR, state.Epoch)
		}
	}
	if r.Err != zk.OK {
		text += " " + r.Err.Error()
	}
	return text
}

// fireWatches notifies the sessions whose watches were triggered.
func (cluster *testCluster) fireWatches(effects zk.Effects) {
	for _, f := range effects.Fired {
		if o := cluster.owners[f.Session]; o != nil {
			o.WatchEvent(f.Event)
		}
	}
}

// endSession closes or expires a session.
func (cluster *testCluster) endSession(s *session, expire bool) {
	effects, err := cluster.store.Expire(cluster.now, s.id)
	require.NoError(cluster.t, err)
	delete(cluster.owners, s.id)
	s.state = zk.ClosedState
	if expire {
		s.state = zk.Expired
	}
	cluster.fireWatches(effects)
	if expire {
		s.owner.StateChanged(zk.Expired)
	}
}

// isStateWrite reports whether op is a fenced write to a partition state znode.
func isStateWrite(op zk.Op) bool {
	return op.Kind == zk.Multi && len(op.Ops) == 2 && op.Ops[1].Kind == zk.Set &&
		strings.HasSuffix(op.Ops[1].Path, "/state")
}
