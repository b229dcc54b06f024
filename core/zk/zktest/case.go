// Package zktest is a conformance suite for ZooKeeper implementations. It reads cases recorded from
// a real server through go-zookeeper/zk v1.0.4, replays them on any zk.Store, and generates random
// histories for differential testing.
//
// # Case file format
//
//	{"about":…,"cases":[{"name":…,"about":…,"tags":[…],"steps":[
//	  {"session":"A","op":"open"},
//	  {"session":"A","op":"create","args":{"path":"~/a","data":"x"},"expect":{"error":null,"path":"~/a"}}]}]}
//
// A leading "~" in a path denotes the case's base znode, which is created before the first step.
// Zxids are relative to its creation. Each field of "expect" must equal the same field of the
// step's result. [Player.Do] lists the operations that control a session, and callKinds the client
// calls.
package zktest

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
)

//go:embed testdata/zookeeper-cases.json
var recordedJSON []byte

//go:embed testdata/regression-cases.json
var regressionJSON []byte

// Cases returns the cases recorded from ZooKeeper 3.8.0. See testdata/README.md.
func Cases() []Case {
	recorded, recordedErr := Read(recordedJSON)
	regressions, regressionErr := Read(regressionJSON)
	if err := errors.Join(recordedErr, regressionErr); err != nil {
		panic(err) // the embedded files are checked by this package's test
	}
	return append(recorded, regressions...)
}

// Read parses a case file.
func Read(data []byte) ([]Case, error) {
	var file struct {
		About string `json:"about"`
		Cases []Case `json:"cases"`
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&file); err != nil {
		return nil, fmt.Errorf("read cases: %w", err)
	}
	return file.Cases, nil
}

// Case is a self-contained sequence of steps.
type Case struct {
	Name  string   `json:"name"`
	About string   `json:"about,omitempty"`
	Tags  []string `json:"tags,omitempty"`
	Steps []Step   `json:"steps"`
}

// Step is a client call or a harness action, such as cutting the connection, on one session.
type Step struct {
	Session string         `json:"session"`
	Op      string         `json:"op"`
	Args    Args           `json:"args,omitzero"`
	Async   string         `json:"async,omitempty"`
	Expect  map[string]any `json:"expect,omitempty"` // decoded JSON values
}

// Args is the union of all operations' arguments.
type Args struct {
	Path      string     `json:"path,omitempty"`
	Data      *Data      `json:"data,omitempty"`    // nil means null
	Version   *int32     `json:"version,omitempty"` // nil means any version
	Flags     int32      `json:"flags,omitempty"`
	ACL       []ACLEntry `json:"acl,omitempty"` // empty means OPEN_ACL_UNSAFE
	NoACL     bool       `json:"no_acl,omitempty"`
	TTLMS     float64    `json:"ttl_ms,omitempty"`
	Watch     string     `json:"watch,omitempty"`
	Scheme    string     `json:"scheme,omitempty"`
	Auth      string     `json:"auth,omitempty"`
	Count     int        `json:"count,omitempty"`
	TimeoutMS int32      `json:"timeout_ms,omitempty"` // 0 means 10000
	Handle    string     `json:"handle,omitempty"`
	Ops       []SubOp    `json:"ops,omitempty"`
}

// SubOp is one operation of a multi: create, set, delete or check.
type SubOp struct {
	Op      string     `json:"op"`
	Path    string     `json:"path,omitempty"`
	Data    *Data      `json:"data,omitempty"`
	Flags   int32      `json:"flags,omitempty"`
	Version *int32     `json:"version,omitempty"`
	ACL     []ACLEntry `json:"acl,omitempty"`
	NoACL   bool       `json:"no_acl,omitempty"`
}

// ACLEntry is one entry of an ACL. If Password is set, the ID sent is ID:base64(sha1(ID:Password)).
type ACLEntry struct {
	Perms    int32  `json:"perms"`
	Scheme   string `json:"scheme"`
	ID       string `json:"id"`
	Password string `json:"password,omitempty"`
}

// Data is znode data. Its JSON form is a string or {"repeat":"x","count":n}.
type Data string

// UnmarshalJSON implements json.Unmarshaler.
func (d *Data) UnmarshalJSON(raw []byte) error {
	var text string
	if json.Unmarshal(raw, &text) == nil {
		*d = Data(text)
		return nil
	}
	var repeat struct {
		Repeat string `json:"repeat"`
		Count  int    `json:"count"`
	}
	if err := json.Unmarshal(raw, &repeat); err != nil {
		return fmt.Errorf(`data %s is neither a string nor {"repeat":"x","count":n}`, raw)
	}
	*d = Data(strings.Repeat(repeat.Repeat, repeat.Count))
	return nil
}

// Bytes returns the data, or nil if d is nil.
func (d *Data) Bytes() []byte {
	if d == nil {
		return nil
	}
	return []byte(*d)
}

// version returns *v, or -1 (any version) if v is nil.
func version(v *int32) int32 {
	if v == nil {
		return -1
	}
	return *v
}

// Shrink minimizes a failing case. It removes ever shorter runs of steps while fails returns true,
// until no single step or pair of steps can be removed. The fails function must return false for a
// case that cannot run.
func Shrink(c Case, fails func(*Case) bool) Case {
	for size := max(1, len(c.Steps)/2); size > 0; {
		dropped := false
		for from := 0; from+size <= len(c.Steps); {
			if smaller := c.without(from, from+size); len(smaller.Steps) > 0 && fails(&smaller) {
				c, dropped = smaller, true
				continue
			}
			from += size
		}
		if !dropped || size > 1 {
			size /= 2
		}
	}
	for second := 1; second < len(c.Steps); second++ {
		for first := range second { // for example, a close and the following open
			smaller := c.without(second, second+1)
			if smaller = smaller.without(first, first+1); len(smaller.Steps) > 0 && fails(&smaller) {
				return Shrink(smaller, fails)
			}
		}
	}
	return c
}

// without returns a copy of c without Steps[from:to].
func (c Case) without(from, to int) Case {
	c.Steps = slices.Delete(slices.Clone(c.Steps), from, to)
	return c
}
