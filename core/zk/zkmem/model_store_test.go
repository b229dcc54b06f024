package zkmem

import (
	"slices"

	"controllerscope/core/zk"
)

// This file has the two zk.Store adapters that let tests compare the ZooKeeper emulator with the
// naive implementation in model_test.go. One wraps the model; the other sorts results.

// modelStore adapts the naive ZooKeeper model of model_test.go to zk.Store. It derives the effects
// of a request by comparing the model's state before and after.
type modelStore struct{ *model }

// effects runs action on behalf of a session and returns the changes.
func (s modelStore) effects(now int64, id zk.SessionID, action func()) (effects zk.Effects) {
	zxid, before := s.zxid, slices.Clone(s.watches)
	s.now, s.id, s.touched, s.fired = now, id, nil, nil
	action()
	effects.Fired = s.fired
	if s.zxid != zxid {
		effects.Zxid = s.zxid
	}
	for i, path := range s.touched {
		if !slices.Contains(s.touched[:i], path) {
			n, exists := s.nodes[path]
			effects.Nodes = append(effects.Nodes, zk.Node{Path: path, Deleted: !exists, Data: n.data, Stat: n.stat()})
		}
	}
	effects.Added = without(s.watches, before)
	effects.Dropped = without(before, s.watches)
	slices.SortFunc(effects.Dropped, compareWatches)
	for _, f := range effects.Fired {
		for _, kind := range f.Kinds {
			effects.Dropped = without(effects.Dropped,
				[]zk.SessionWatch{{Session: f.Session, Path: f.Event.Path, Kind: kind}})
		}
	}
	return effects
}

// without returns the elements of list that are not in other.
func without(list, other []zk.SessionWatch) (rest []zk.SessionWatch) {
	for _, w := range list {
		if !slices.Contains(other, w) {
			rest = append(rest, w)
		}
	}
	return rest
}

func (s modelStore) Open(now int64, ms int32) (id zk.SessionID, negotiated int32, effects zk.Effects, err error) {
	effects = s.effects(now, 0, func() { id, negotiated = s.open(ms) })
	return id, negotiated, effects, nil
}

func (s modelStore) Apply(now int64, id zk.SessionID, op zk.Op) (r zk.Result, effects zk.Effects, err error) {
	effects = s.effects(now, id, func() { r = s.request(op) })
	r.Zxid = s.zxid
	for i := range r.Results {
		if r.Err == zk.OK {
			r.Results[i].Zxid = s.zxid
		}
	}
	return r, effects, nil
}

func (s modelStore) Close(now int64, id zk.SessionID) (effects zk.Effects, err error) {
	if _, alive := s.owned[id]; alive {
		effects = s.effects(now, id, s.close)
	}
	return effects, nil
}

func (s modelStore) Expire(now int64, id zk.SessionID) (zk.Effects, error) { return s.Close(now, id) }

func (s modelStore) Cut(id zk.SessionID) error {
	if _, alive := s.owned[id]; alive {
		s.effects(0, id, s.cut)
	}
	return nil
}

func (s modelStore) Heal(
	now int64, id zk.SessionID, seen int64, watches []zk.Watch,
) (ok bool, effects zk.Effects, err error) {
	if _, ok = s.owned[id]; ok {
		effects = s.effects(now, id, func() { s.heal(seen, watches) })
	}
	return ok, effects, nil
}

func (s modelStore) Shutdown() error { return nil }

// sortingStore sorts Effects.Dropped. Clients cannot observe that order, so the model does not
// reproduce it.
type sortingStore struct{ *Store }

func (s sortingStore) Apply(now int64, id zk.SessionID, op zk.Op) (zk.Result, zk.Effects, error) {
	r, effects, err := s.Store.Apply(now, id, op)
	slices.SortFunc(effects.Dropped, compareWatches)
	return r, effects, err
}

func (s sortingStore) Close(now int64, id zk.SessionID) (zk.Effects, error) {
	effects, err := s.Store.Close(now, id)
	slices.SortFunc(effects.Dropped, compareWatches)
	return effects, err
}

func (s sortingStore) Expire(now int64, id zk.SessionID) (zk.Effects, error) { return s.Close(now, id) }
