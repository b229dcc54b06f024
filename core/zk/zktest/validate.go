package zktest

import (
	"maps"
	"slices"
	"strings"
)

// This file validates the steps of a ZooKeeper test case: they may refer only to sessions, watches
// and calls from earlier steps, and expect only known result fields.

// scope holds the names defined by earlier steps.
type scope struct {
	sessions map[string]bool
	watches  map[[2]string]bool // session, name
	handles  map[[2]string]bool // session, name
}

// checkStep validates a step's session, watch name, async handle and expectations.
func (r *reader) checkStep(s *Step, known scope) error {
	switch {
	case s.Session == "":
		return r.errorf("", `the step has no "session"`)
	case s.Op == "open":
		known.sessions[s.Session] = true
	case !known.sessions[s.Session]:
		allowed := strings.Join(slices.Sorted(maps.Keys(known.sessions)), ", ")
		if allowed == "" {
			allowed = "none yet"
		}
		return r.errorf(allowed, "session %q does not exist: its first step must be open", s.Session)
	}
	if err := r.checkNames(s, known); err != nil {
		return err
	}
	return r.checkExpect(s.Expect)
}

// checkNames records the watch names and async handles that s defines, and checks those it uses.
func (r *reader) checkNames(s *Step, known scope) error {
	name := [2]string{s.Session, s.Args.Watch}
	switch {
	case s.Op == "watch" && !known.watches[name]:
		return r.errorf(namesOf(known.watches, s.Session), "watch %q was not set by session %s",
			s.Args.Watch, s.Session)
	case s.Args.Watch != "":
		known.watches[name] = true
	}
	if s.Async != "" {
		if opSpecs[s.Op].harness {
			return r.errorf("", "%s is not a client call and cannot be async", s.Op)
		}
		known.handles[[2]string{s.Session, s.Async}] = true
	}
	if handle := [2]string{s.Session, s.Args.Handle}; s.Op == "await" && !known.handles[handle] {
		return r.errorf(namesOf(known.handles, s.Session), "handle %q was not started by session %s",
			s.Args.Handle, s.Session)
	}
	return nil
}

func namesOf(m map[[2]string]bool, session string) string {
	var out []string
	for key := range m {
		if key[0] == session {
			out = append(out, key[1])
		}
	}
	if out == nil {
		return "none yet"
	}
	slices.Sort(out)
	return strings.Join(out, ", ")
}

// statFields lists the Stat fields that a case can expect.
const statFields = "czxid mzxid pzxid version cversion aversion ephemeralOwner dataLength numChildren"

// checkExpect rejects unknown fields in structured expectations.
func (r *reader) checkExpect(expect map[string]any) error {
	for _, field := range slices.Sorted(maps.Keys(expect)) {
		switch v := expect[field].(type) {
		case string:
			if field == "stat" && v != "zero" {
				return r.errorf(`null, "zero", an object`, "invalid expected stat %q", v)
			}
		case map[string]any:
			if err := r.checkKeys(field, v); err != nil {
				return err
			}
		case []any:
			for _, item := range v {
				if m, isObject := item.(map[string]any); isObject {
					if err := r.checkKeys(field, m); err != nil {
						return err
					}
				}
			}
		}
	}
	return nil
}

func (r *reader) checkKeys(field string, m map[string]any) error {
	allowed := map[string]string{"stat": statFields, "event": "type state path err", "events": "type state path err",
		"data": "len", "acl": "perms scheme id", "results": "error path stat"}[field]
	for _, key := range slices.Sorted(maps.Keys(m)) {
		if !hasWord(allowed, key) {
			return r.errorf(formatWords(allowed), "expected %s has no field %q", field, key)
		}
	}
	return nil
}
