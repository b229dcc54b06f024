package zkreal

// This file translates the emulator's zxids and session IDs to those of the real server.

import (
	"fmt"
	"slices"

	"controllerscope/core/zk"
)

// serverZxid translates a zxid of the emulator (the mirror) to the real server's.
func (s *Store) serverZxid(mirror int64) (int64, error) {
	actual, ok := s.zxids.toServer(mirror)
	if !ok {
		return 0, fmt.Errorf("emulator zxid %d has no matching server transaction", mirror)
	}
	return actual, nil
}

// serverSessionID translates a mirror session ID. Unknown IDs, including 0, are unchanged.
func (s *Store) serverSessionID(mirror zk.SessionID) zk.SessionID {
	if sess := s.byMirror[mirror]; sess != nil {
		return sess.id
	}
	return mirror
}

// serverStat translates the zxids and owner in a mirror Stat. Timestamps remain simulated.
func (s *Store) serverStat(st zk.Stat) (zk.Stat, error) {
	for _, z := range []*int64{&st.Czxid, &st.Mzxid, &st.Pzxid} {
		actual, err := s.serverZxid(*z)
		if err != nil {
			return st, err
		}
		*z = actual
	}
	st.EphemeralOwner = s.serverSessionID(st.EphemeralOwner)
	return st, nil
}

// serverEffects returns a translated copy of the mirror's effects.
func (s *Store) serverEffects(mirrored zk.Effects) (zk.Effects, error) {
	out := zk.Effects{Nodes: slices.Clone(mirrored.Nodes), Fired: slices.Clone(mirrored.Fired),
		Added: slices.Clone(mirrored.Added), Dropped: slices.Clone(mirrored.Dropped)}
	var err error
	if out.Zxid, err = s.serverZxid(mirrored.Zxid); err != nil {
		return out, err
	}
	for i := range out.Nodes {
		if out.Nodes[i].Stat, err = s.serverStat(out.Nodes[i].Stat); err != nil {
			return out, err
		}
	}
	for i := range out.Fired {
		out.Fired[i].Session = s.serverSessionID(out.Fired[i].Session)
	}
	for _, list := range [][]zk.SessionWatch{out.Added, out.Dropped} {
		for i := range list {
			list[i].Session = s.serverSessionID(list[i].Session)
		}
	}
	return out, nil
}

// serverResult returns a translated copy of a mirror response.
func (s *Store) serverResult(mirrored zk.Result) (zk.Result, error) {
	var err error
	if mirrored.Zxid, err = s.serverZxid(mirrored.Zxid); err != nil {
		return mirrored, err
	}
	if mirrored.Stat, err = s.serverStat(mirrored.Stat); err != nil {
		return mirrored, err
	}
	mirrored.Results = slices.Clone(mirrored.Results)
	for i := range mirrored.Results {
		if mirrored.Results[i], err = s.serverResult(mirrored.Results[i]); err != nil {
			return mirrored, err
		}
	}
	return mirrored, nil
}
