package zkreal

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/zk"
)

// This file compares a real server's behavior with that of the emulator (the mirror).

// reconcile compares the server's response with the mirror's and merges them. The result has the
// server's zxids, session IDs and child order, and the mirror's timestamps.
func (s *Store) reconcile(request string, op zk.Op, actual, mirrored zk.Result) (zk.Result, error) {
	out, err := s.serverResult(mirrored)
	if err != nil {
		return out, err
	}
	if err := s.compareResults(request, op, actual, out); err != nil {
		return out, err
	}
	out.Children = actual.Children
	if op.Path == "/" && actual.Children != nil {
		out.Children = append(actual.Children, "zookeeper")
	}
	return out, nil
}

// compareResults returns a *Difference for the first mismatch. mirrored must already be translated.
// The Stat of a create is skipped because the library does not return it.
func (s *Store) compareResults(request string, op zk.Op, actual, mirrored zk.Result) error {
	names, others := sorted(actual.Children), sorted(mirrored.Children)
	if op.Path == "/" {
		others = slices.DeleteFunc(others, func(n string) bool { return n == "zookeeper" })
	}
	switch {
	case actual.Err != mirrored.Err:
		return &Difference{request, op.Path, "error", actual.Err.Error(), mirrored.Err.Error()}
	case actual.Path != mirrored.Path:
		return &Difference{request, op.Path, "path", actual.Path, mirrored.Path}
	case !bytes.Equal(actual.Data, mirrored.Data) || (actual.Data == nil) != (mirrored.Data == nil):
		return &Difference{request, op.Path, "data", formatData(actual.Data), formatData(mirrored.Data)}
	case !slices.Equal(actual.ACL, mirrored.ACL):
		return &Difference{request, op.Path, "acl", fmt.Sprint(actual.ACL), fmt.Sprint(mirrored.ACL)}
	case !slices.Equal(names, others):
		return &Difference{request, op.Path, "children", formatList(names), formatList(others)}
	case len(actual.Results) != len(mirrored.Results):
		return &Difference{request, op.Path, "number of results", strconv.Itoa(len(actual.Results)),
			strconv.Itoa(len(mirrored.Results))}
	}
	for i, one := range mirrored.Results {
		where := fmt.Sprintf("%s, operation %d (%s %s)", request, i+1, op.Ops[i].Kind, op.Ops[i].Path)
		if err := s.compareResults(where, op.Ops[i], actual.Results[i], one); err != nil {
			return err
		}
	}
	if op.Kind == zk.Create || actual.Stat == (zk.Stat{}) && mirrored.Stat == (zk.Stat{}) {
		return nil
	}
	return s.compareStats(request, op.Path, actual.Stat, mirrored.Stat)
}

// compareStats compares every field except the timestamps.
func (s *Store) compareStats(request, path string, actual, mirrored zk.Stat) error {
	s.normalizeRootStat(path, &actual)
	for _, f := range []struct {
		name             string
		actual, mirrored int64
		hex              bool
	}{
		{"czxid", actual.Czxid, mirrored.Czxid, true}, {"mzxid", actual.Mzxid, mirrored.Mzxid, true},
		{"pzxid", actual.Pzxid, mirrored.Pzxid, true},
		{"version", int64(actual.Version), int64(mirrored.Version), false},
		{"cversion", int64(actual.Cversion), int64(mirrored.Cversion), false},
		{"aversion", int64(actual.Aversion), int64(mirrored.Aversion), false},
		{"ephemeralOwner", int64(actual.EphemeralOwner), int64(mirrored.EphemeralOwner), true},
		{"dataLength", int64(actual.DataLength), int64(mirrored.DataLength), false},
		{"numChildren", int64(actual.NumChildren), int64(mirrored.NumChildren), false},
	} {
		if f.actual == f.mirrored {
			continue
		}
		d := &Difference{request, path, "stat." + f.name, fmt.Sprint(f.actual), fmt.Sprint(f.mirrored)}
		if f.hex {
			d.Server, d.Mirror = hex(f.actual), hex(f.mirrored)
		}
		return d
	}
	return nil
}

// normalizeRootStat makes the run root look like the root of a new server, which has zxid 0 and the
// built-in child /zookeeper. It ignores other paths.
func (s *Store) normalizeRootStat(path string, st *zk.Stat) {
	if path != "/" {
		return
	}
	for _, z := range []*int64{&st.Czxid, &st.Mzxid, &st.Pzxid} {
		if *z <= s.startZxid {
			*z = 0
		}
	}
	st.Cversion--
	st.NumChildren++
}

// compareEvents compares the notifications a session received with those the mirror sent it.
func compareEvents(request string, sess *session, got []zk.Event, fired []zk.Notification, ordered bool) error {
	var want []zk.Event
	for _, f := range fired {
		if f.Session == sess.mirror && !zk.IsSystemPath(f.Event.Path) {
			want = append(want, f.Event)
		}
	}
	a, b := formatEvents(got), formatEvents(want)
	if !ordered {
		slices.Sort(a)
		slices.Sort(b)
	}
	if slices.Equal(a, b) {
		return nil
	}
	all := slices.Concat(got, want)
	unmatched := slices.IndexFunc(all, func(e zk.Event) bool {
		return slices.Contains(got, e) != slices.Contains(want, e)
	})
	field := fmt.Sprintf("events of session 0x%x", sess.id)
	return &Difference{request, all[max(0, unmatched)].Path, field, formatList(a), formatList(b)}
}

func formatEvents(events []zk.Event) []string {
	out := make([]string, len(events))
	for i, e := range events {
		out[i] = e.Type.String() + " " + e.Path
	}
	return out
}

func formatList(list []string) string {
	if len(list) == 0 {
		return "none"
	}
	return strings.Join(list, ", ")
}

func sorted(names []string) []string {
	out := slices.Clone(names)
	slices.Sort(out)
	return out
}

// formatData quotes and truncates znode data for an error message.
func formatData(data []byte) string {
	if data == nil {
		return "null"
	}
	if len(data) > 200 {
		return fmt.Sprintf("%q and %d more bytes", data[:200], len(data)-200)
	}
	return strconv.Quote(string(data))
}

func hex(n int64) string { return "0x" + strconv.FormatUint(uint64(n), 16) }
