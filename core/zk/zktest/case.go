// Package zktest is a conformance suite for ZooKeeper implementations. It reads cases recorded from
// a real server through go-zookeeper/zk v1.0.4, replays them on any zk.Store, and generates random
// histories for differential testing. Package zkplay runs the same cases through the real client
// library.
//
// # Case file format
//
//	{"format":"zkcases/1","about":…,"cases":[{"name":…,"about":…,"tags":[…],"steps":[
//	  {"session":"A","op":"open"},
//	  {"session":"A","op":"create","args":{"path":"~/a","data":"x"},"expect":{"error":null,"path":"~/a"}}]}]}
//
// A leading "~" in a path denotes the case's base znode, which is created before the first step.
// Zxids are relative to its creation. Each field of "expect" must equal the same field of the
// step's result. The opSpecs table lists the operations with their arguments and result fields.
package zktest

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// Format identifies the version of the case file format.
const Format = "zkcases/1"

//go:embed testdata/zookeeper-cases.json
var recordedJSON []byte

//go:embed testdata/regression-cases.json
var regressionJSON []byte

// Recorded returns the cases recorded from ZooKeeper 3.8.0.
func Recorded() *File { return mustRead("zookeeper-cases.json", recordedJSON) }

// Regressions returns the cases that reproduce past differences between the emulator and a real
// server. See testdata/README.md.
func Regressions() *File { return mustRead("regression-cases.json", regressionJSON) }

func mustRead(name string, data []byte) *File {
	f, err := Read(name, data)
	if err != nil {
		panic(err) // the embedded files are checked by this package's test
	}
	return f
}

// File is a case file.
type File struct {
	Format string `json:"format"`
	About  string `json:"about,omitempty"`
	Cases  []Case `json:"cases"`
}

// Case is a self-contained sequence of steps.
type Case struct {
	Name  string   `json:"name"`
	About string   `json:"about,omitempty"`
	Tags  []string `json:"tags,omitempty"`
	Steps []Step   `json:"steps"`

	// Err is set if the case is malformed or uses an unsupported feature. Such a case fails
	// without being played.
	Err error `json:"-"`
}

// Step is a client call or a harness action, such as cutting the connection, on one session.
type Step struct {
	Session string         `json:"session"`
	Op      string         `json:"op"`
	Args    Args           `json:"args,omitzero"`
	Async   string         `json:"async,omitempty"`
	Expect  map[string]any `json:"expect,omitempty"` // decoded JSON values
}

// Args is the union of all operations' arguments. See opSpecs for which apply to each.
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
	NoBarrier bool       `json:"no_barrier,omitempty"`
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

// maxData limits the size of repeated data, in bytes. It is far above jute.maxbuffer.
const maxData = 16 << 20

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
	if repeat.Count < 0 || repeat.Count > maxData/max(1, len(repeat.Repeat)) {
		return fmt.Errorf("cannot make %d copies of %q (the limit is %d bytes)", repeat.Count, repeat.Repeat, maxData)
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

// opSpec lists an operation's argument names and result fields, separated by spaces.
type opSpec struct {
	args, fields string
	harness      bool // a harness action rather than a client call
}

// opSpecs defines every operation of zkcases/1.
var opSpecs = map[string]opSpec{
	"open":             {"timeout_ms", "events", true},
	"close":            {"", "events", true},
	"create":           {"path data flags acl no_acl", "error path", false},
	"create_container": {"path data flags acl no_acl ttl_ms", "error path", false},
	"create_ttl":       {"path data flags acl no_acl ttl_ms", "error path", false},
	"delete":           {"path version", "error", false},
	"set":              {"path data version", "error stat", false},
	"get":              {"path", "error data stat", false},
	"get_w":            {"path watch", "error data stat", false},
	"exists":           {"path", "error exists stat", false},
	"exists_w":         {"path watch", "error exists stat", false},
	"children":         {"path", "error children count stat", false},
	"children_w":       {"path watch", "error children count stat", false},
	"get_acl":          {"path", "error acl stat", false},
	"set_acl":          {"path acl no_acl version", "error stat", false},
	"add_auth":         {"scheme auth", "error", false},
	"sync":             {"path", "error path", false},
	"multi":            {"ops", "error results", false},
	"state":            {"", "state", true},
	"fill":             {"path count", "error", false},
	"events":           {"no_barrier", "events", true},
	"watch":            {"watch no_barrier", "event closed", true},
	"cut":              {"", "", true},
	"stall":            {"", "", true},
	"heal":             {"", "", true},
	"await":            {"handle", "error path data stat exists children count acl results", true},
	"await_gone":       {"path", "", true},
}

// subOpFields lists the fields of each operation allowed in a multi.
var subOpFields = map[string]string{
	"create": "op path data flags acl no_acl",
	"set":    "op path data version",
	"delete": "op path version",
	"check":  "op path version",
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
