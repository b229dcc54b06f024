package modelcheck

// This file caches the behavior of the ZooKeeper emulator. Each distinct tree keeps the request that first
// led to it, so an emulator in that state can be rebuilt by replaying requests.

import (
	"encoding/binary"
	"regexp"
	"slices"
	"strconv"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

const decisionPath = "/decision"

// initialZnodes spare a program from creating persistent znodes, which would only multiply the states.
var initialZnodes = []zk.Op{
	{Kind: zk.Create, Path: "/controller_epoch", Data: []byte("0")},
	{Kind: zk.Create, Path: decisionPath},
	{Kind: zk.Create, Path: "/election"},
}

// request is a move as ZooKeeper sees it.
type request struct {
	tree, operation id
	kind            MoveKind // Run, Crash, Expire or Delete
	broker          uint8
}

// outcome is the effect of a request.
type outcome struct {
	tree id
	// reply is the response to a call, or the event that tells a broker of its new session.
	reply         id
	notifications []notification
	// stored is the epoch of the decision that the request has written, or noEpoch.
	stored int64
}

type notification struct {
	broker int
	event  id
}

// tree is a state of ZooKeeper: its znodes, sessions and watches.
type tree struct {
	origin     request // unused in the first tree
	deletions  []id    // the operations that an operator can run
	decision   int64   // the epoch of the decision in decisionPath, or noEpoch
	spare      *server // an emulator in this state, or nil
	keepsSpare bool
}

// server is an emulator. Time stands still in it, and its methods fail only after Shutdown.
type server struct {
	*zkmem.Store
	operator zk.SessionID
	sessions []zk.SessionID // by broker; 0 after a crash
	expiries [maxBrokers]int
	creates  []int64 // the zxids of the transactions that have created a znode
}

func newServer(brokers int) *server {
	s := &server{Store: zkmem.New(zkmem.Options{})}
	s.operator = s.open()
	for _, op := range initialZnodes {
		_, _, _ = s.Apply(0, s.operator, op)
	}
	for range brokers {
		s.sessions = append(s.sessions, s.open())
	}
	return s
}

func (s *server) open() zk.SessionID {
	session, _, _, _ := s.Open(0, 18_000)
	return session
}

type zooKeeper struct {
	code       *handlers
	brokers    int
	trees      table[string, *tree]
	outcomes   map[uint64]*outcome
	bytes      int // of the keys of all trees
	executions int // of requests
}

func newZooKeeper(code *handlers, brokers int) *zooKeeper {
	z := &zooKeeper{code: code, brokers: brokers, outcomes: map[uint64]*outcome{}}
	z.intern(newServer(brokers), request{})
	return z
}

// apply returns the outcome of a request, and runs the emulator only if the request is new.
func (z *zooKeeper) apply(r request) *outcome {
	key := uint64(r.tree)<<32 | uint64(r.operation)<<16 | uint64(r.kind)<<8 | uint64(r.broker) // quick to hash
	if known := z.outcomes[key]; known != nil {
		return known
	}
	s := z.trees.values[r.tree].spare
	z.trees.values[r.tree].spare = nil
	if s == nil {
		s = z.rebuild(r.tree)
	}
	result, effects := z.execute(s, r)
	o := &outcome{tree: z.intern(s, r), stored: noEpoch}
	switch r.kind {
	case Run:
		shuffle(result.Children, r.broker)
		o.reply = z.internResponse(z.response(s, result))
	case Expire:
		o.reply = z.sessionEvent(s, int(r.broker))
	}
	for _, fired := range effects.Fired {
		if broker := slices.Index(s.sessions, fired.Session); broker >= 0 {
			e := event{handler: onWatch, kind: fired.Event.Type.String(), path: fired.Event.Path}
			o.notifications = append(o.notifications, notification{broker, z.code.events.intern(e, e)})
		}
	}
	for _, node := range effects.Nodes {
		if node.Path == decisionPath {
			o.stored = z.trees.values[o.tree].decision
		}
	}
	z.outcomes[key] = o
	return o
}

// shuffle puts the children of a znode in the order in which a broker gets them. ZooKeeper promises no order.
// Trying every order in every call would multiply the states. Instead, each broker has an order of its own,
// and the search lets each of them play every role.
func shuffle(children []string, broker uint8) {
	slices.Sort(children)
	switch {
	case broker == 1:
		slices.Reverse(children)
	case broker == 2 && len(children) > 1:
		children[0], children[1] = children[1], children[0]
	}
}

// rebuild returns a new emulator in the state of a tree.
func (z *zooKeeper) rebuild(t id) *server {
	if t == 0 {
		return newServer(z.brokers)
	}
	origin := z.trees.values[t].origin
	s := z.rebuild(origin.tree)
	z.execute(s, origin)
	return s
}

func (z *zooKeeper) execute(s *server, r request) (result zk.Result, effects zk.Effects) {
	z.executions++
	session := &s.sessions[r.broker]
	switch r.kind {
	case Run:
		result, effects, _ = s.Apply(0, *session, z.code.operations.values[r.operation])
		isNew := func(node zk.Node) bool { return node.Stat.Czxid == effects.Zxid }
		if z.code.kept.czxids && slices.ContainsFunc(effects.Nodes, isNew) {
			s.creates = append(s.creates, effects.Zxid)
		}
	case Delete:
		result, effects, _ = s.Apply(0, s.operator, z.code.operations.values[r.operation])
	case Crash:
		effects, _ = s.Expire(0, *session)
		*session = 0
	case Expire:
		effects, _ = s.Expire(0, *session)
		*session = s.open()
		if z.code.kept.sessions {
			s.expiries[r.broker]++
		}
	}
	return result, effects
}

// sessionName replaces a session ID, which depends on the order of all expiries, with a number that depends
// only on those of its own broker.
func (s *server) sessionName(session zk.SessionID) int {
	if session == 0 {
		return 0
	}
	broker := slices.Index(s.sessions, session)
	return 100*(broker+1) + s.expiries[broker]
}

// czxid keeps the order of creation but not the gaps, which even failed writes widen. It starts at 9, which
// exposes code that compares numbers as strings.
func (s *server) czxid(stat zk.Stat) int { return slices.Index(s.creates, stat.Czxid) + 9 }

func (z *zooKeeper) sessionEvent(s *server, broker int) id {
	e := event{handler: onSession, session: s.sessionName(s.sessions[broker])}
	return z.code.events.intern(e, e)
}

// Only the trees within this many bytes get a spare, which takes about 30 times as much memory as a key.
const maxSpareBytes = 1 << 20

// intern returns the tree that an emulator holds, and may keep the emulator as its spare.
func (z *zooKeeper) intern(s *server, origin request) id {
	key := z.key(s)
	index, found := z.trees.ids[key]
	if !found {
		data, _, _ := s.Node(decisionPath)
		z.bytes += len(key)
		t := &tree{origin: origin, keepsSpare: z.bytes < maxSpareBytes, decision: epochOfDecision(data)}
		for _, op := range s.deletions() {
			t.deletions = append(t.deletions, z.code.operations.intern(describe(op), op))
		}
		index = z.trees.intern(key, t)
	}
	if t := z.trees.values[index]; t.keepsSpare {
		t.spare = s
	}
	return index
}

// deletions returns an operation for each ephemeral znode, and one for all znodes of each broker that has
// several. The latter looks like a crash to the other brokers, so a controller cannot do without fencing by
// holding more znodes than there are faults.
func (s *server) deletions() (ops []zk.Op) {
	owned := map[zk.SessionID][]zk.Op{}
	s.Walk(func(path string, _ []byte, stat zk.Stat) {
		if owner := stat.EphemeralOwner; owner != 0 {
			op := zk.Op{Kind: zk.Delete, Path: path, Version: zk.AnyVersion}
			ops, owned[owner] = append(ops, op), append(owned[owner], op)
		}
	})
	for _, session := range s.sessions {
		if all := owned[session]; len(all) > 1 {
			ops = append(ops, zk.Op{Kind: zk.Multi, Ops: all, Version: zk.AnyVersion})
		}
	}
	return ops
}

// key encodes everything in an emulator that can affect what the program sees.
func (z *zooKeeper) key(s *server) string {
	key := make([]byte, 0, 256)
	add := func(text string, numbers ...int) {
		key = append(binary.AppendUvarint(key, uint64(len(text))), text...)
		for _, n := range numbers {
			key = binary.AppendVarint(key, int64(n))
		}
	}
	for _, session := range s.sessions {
		watches := s.WatchesOf(session)
		add("", s.sessionName(session), len(watches))
		for _, watch := range watches {
			add(watch.Path, int(watch.Kind))
		}
	}
	add("", len(s.creates))
	s.Walk(func(path string, data []byte, stat zk.Stat) {
		if !z.code.kept.sequences {
			stat.Cversion = 0
		}
		add(path)
		add(string(data), int(stat.Version), int(stat.Cversion), s.sessionName(stat.EphemeralOwner), s.czxid(stat))
	})
	return string(key)
}

func (z *zooKeeper) response(s *server, result zk.Result) response {
	if result.Err != zk.OK {
		return response{code: result.Err}
	}
	r := response{
		data: string(result.Data), path: result.Path, version: int(result.Stat.Version), czxid: s.czxid(result.Stat),
		children: result.Children,
	}
	if z.code.kept.sessions {
		r.owner = s.sessionName(result.Stat.EphemeralOwner)
	}
	for _, part := range result.Results {
		r.results = append(r.results, z.response(s, part))
	}
	return r
}

func (z *zooKeeper) internResponse(r response) id { return z.code.responses.intern(r.key(), &r) }

// A program may store a decision together with data of its own.
var decisionPattern = regexp.MustCompile(`decision-(\d+)`)

func decisionOf(epoch int64) string { return "decision-" + strconv.FormatInt(epoch, 10) }

// epochOfDecision returns the epoch of the last decision in some data, or noEpoch.
func epochOfDecision(data []byte) int64 {
	epoch := int64(noEpoch)
	for _, match := range decisionPattern.FindAllSubmatch(data, -1) {
		epoch, _ = strconv.ParseInt(string(match[1]), 10, 64) // the largest int64 if it overflows
	}
	return epoch
}
