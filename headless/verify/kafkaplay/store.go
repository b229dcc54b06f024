package kafkaplay

import (
	"slices"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// This file logs the simulation's ZooKeeper traffic for comparison with real Kafka's, and predicts
// the response to a request without applying it.

// A loggingStore wraps the ZooKeeper emulator and logs all requests and notifications in server
// order. It is the counterpart of the recorder's ZooKeeper proxy.
type loggingStore struct {
	*zkmem.Store
	log         []exchange
	peekSession zk.SessionID // used for reads that are not logged
}

// An exchange is a request with its response, or a watch notification.
type exchange struct {
	session    zk.SessionID
	connect    string // "new" or "resume": a connect request
	close      bool   // a closeSession request
	setWatches bool   // a setWatches request
	watches    []zk.Watch
	op         zk.Op
	result     zk.Result
	wrote      bool // a write that succeeded
	event      *zk.Event
	zxid       int64
}

func newLoggingStore() (*loggingStore, error) {
	s := &loggingStore{Store: zkmem.New(zkmem.Options{})}
	id, _, _, err := s.Store.Open(0, 30000)
	s.peekSession = id
	return s, err
}

func (s *loggingStore) Open(now int64, timeoutMS int32) (zk.SessionID, int32, zk.Effects, error) {
	id, ms, effects, err := s.Store.Open(now, timeoutMS)
	s.log = append(s.log, exchange{session: id, connect: "new"})
	s.logEvents(effects)
	return id, ms, effects, err
}

// Apply logs a request after the notifications that it triggers, because ZooKeeper sends those
// before the response.
func (s *loggingStore) Apply(now int64, id zk.SessionID, op zk.Op) (zk.Result, zk.Effects, error) {
	r, effects, err := s.Store.Apply(now, id, op)
	s.logEvents(effects)
	s.log = append(s.log, exchange{
		session: id,
		op:      op,
		result:  r,
		wrote:   op.Kind.IsWrite() && r.Err == zk.OK,
		zxid:    effects.Zxid,
	})
	return r, effects, err
}

func (s *loggingStore) Close(now int64, id zk.SessionID) (zk.Effects, error) {
	effects, err := s.Store.Close(now, id)
	s.logEvents(effects)
	s.log = append(s.log, exchange{session: id, close: true})
	return effects, err
}

func (s *loggingStore) Expire(now int64, id zk.SessionID) (zk.Effects, error) {
	effects, err := s.Store.Expire(now, id)
	s.logEvents(effects, id)
	return effects, err
}

// logEvents logs watch notifications, other than those for the sessions in except.
func (s *loggingStore) logEvents(effects zk.Effects, except ...zk.SessionID) {
	for _, f := range effects.Fired {
		if !slices.Contains(except, f.Session) {
			s.log = append(s.log, exchange{session: f.Session, event: &f.Event})
		}
	}
}

// peek performs a read without logging it or setting a watch.
func (s *loggingStore) peek(op zk.Op) zk.Result {
	op.Watch = false
	r, _, err := s.Store.Apply(0, s.peekSession, op)
	if err != nil {
		return zk.Result{Err: zk.RuntimeInconsistency}
	}
	return r
}

// predictCode returns the result code that op would get, without applying it. Within a multi, it
// assumes that operations on a znode created by the same multi succeed, and ignores other effects.
func (s *loggingStore) predictCode(op zk.Op) zk.Code {
	switch op.Kind {
	case zk.Multi:
		created := map[string]bool{}
		for _, o := range op.Ops {
			if created[o.Path] {
				continue
			}
			if code := s.predictCode(o); code != zk.OK {
				return code
			}
			created[o.Path] = o.Kind == zk.Create
		}
		return zk.OK
	case zk.Create:
		if op.Mode == zk.PersistentSequential || op.Mode == zk.EphemeralSequential {
			return s.peek(zk.Op{Kind: zk.Exists, Path: parent(op.Path)}).Err
		}
		if s.peek(zk.Op{Kind: zk.Exists, Path: op.Path}).Err == zk.OK {
			return zk.NodeExists
		}
		return s.peek(zk.Op{Kind: zk.Exists, Path: parent(op.Path)}).Err
	case zk.Set, zk.Check, zk.Delete:
		r := s.peek(zk.Op{Kind: zk.Exists, Path: op.Path})
		if r.Err == zk.OK && op.Version != zk.AnyVersion && op.Version != r.Stat.Version {
			return zk.BadVersion
		}
		if r.Err == zk.OK && op.Kind == zk.Delete && r.Stat.NumChildren > 0 {
			return zk.NotEmpty
		}
		return r.Err
	}
	return s.peek(op).Err
}

func parent(path string) string {
	for i := len(path) - 1; i > 0; i-- {
		if path[i] == '/' {
			return path[:i]
		}
	}
	return "/"
}

type znode struct {
	data []byte
	stat zk.Stat
}

// snapshot returns all znodes by path, except for the root and /zookeeper.
func (s *loggingStore) snapshot() map[string]znode {
	out := map[string]znode{}
	s.Walk(func(path string, data []byte, stat zk.Stat) {
		if path != "/" && !zk.IsSystemPath(path) {
			out[path] = znode{data, stat}
		}
	})
	return out
}

// Heal logs the connect and setWatches requests of a client that resumes its session.
func (s *loggingStore) Heal(now int64, id zk.SessionID, relZxid int64, watches []zk.Watch) (bool, zk.Effects, error) {
	ok, effects, err := s.Store.Heal(now, id, relZxid, watches)
	if ok {
		s.log = append(s.log, exchange{session: id, connect: "resume"},
			exchange{session: id, watches: slices.Clone(watches), setWatches: true})
	}
	s.logEvents(effects)
	return ok, effects, err
}
