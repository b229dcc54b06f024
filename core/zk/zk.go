// Package zk defines the ZooKeeper data model (requests, results, Stats and watch events) and the
// two interfaces built on it.
//
// Session is the client API that the Kafka code calls. Store is the server that the simulation
// drives. Package zkmem implements Store in memory, package controllerscope/headless/ensemble
// supplies one on a real ensemble, and package sim provides Sessions on top of any Store.
package zk

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// SessionID identifies a ZooKeeper session. Zero means no session.
type SessionID int64

// Kind is a request type.
type Kind uint8

// Request types.
const (
	Create Kind = iota + 1
	Delete
	Exists
	Get
	Set
	Children
	Check // inside Multi only
	Multi
	Sync
	GetACL
	SetACL
	AddAuth // adds a credential that lasts as long as the connection
)

var kindNames = [...]string{"", "create", "delete", "exists", "get", "set", "children", "check", "multi", "sync",
	"getACL", "setACL", "addAuth"}

func (k Kind) String() string { return kindNames[k] }

// Kinds returns all request types.
func Kinds() []Kind {
	return []Kind{Create, Delete, Exists, Get, Set, Children, Check, Multi, Sync, GetACL, SetACL, AddAuth}
}

// IsWrite reports whether requests of this kind are logged as transactions and consume a zxid.
func (k Kind) IsWrite() bool {
	return k == Create || k == Delete || k == Set || k == Multi || k == SetACL
}

// Mode mirrors ZooKeeper's CreateMode.
type Mode int32

// Create modes. The values are the flags used on the wire.
const (
	Persistent           Mode = 0
	Ephemeral            Mode = 1
	PersistentSequential Mode = 2
	EphemeralSequential  Mode = 3
	Container            Mode = 4
	TTL                  Mode = 5
	TTLSequential        Mode = 6
)

// AnyVersion disables the version check of a request.
const AnyVersion int32 = -1

// Op is a request. Nil Data represents null, which ZooKeeper distinguishes from empty data.
type Op struct {
	Kind    Kind
	Path    string
	Data    []byte
	Version int32 // Set, Delete, Check: expected Version; SetACL: expected Aversion
	Mode    Mode  // Create
	TTL     int64 // Create with a TTL mode, in ms
	ACL     []ACL // Create, SetACL; nil means OPEN_ACL_UNSAFE, and an empty list is invalid
	Watch   bool  // Exists, Get, Children
	Ops     []Op  // Multi
	Auth    Auth  // AddAuth
	// Caller names the part of the client's process that makes the request. It is traced, but not sent.
	Caller string
}

// PrimaryPath returns the path that best describes the request. For a multi this is the path of the
// last operation, because the first is usually the controller epoch check.
func (op Op) PrimaryPath() string {
	if op.Kind == Multi && len(op.Ops) > 0 {
		return op.Ops[len(op.Ops)-1].Path
	}
	return op.Path
}

// IsSystemPath reports whether path is /zookeeper or below it. ZooKeeper reserves that subtree.
func IsSystemPath(path string) bool {
	return path == "/zookeeper" || strings.HasPrefix(path, "/zookeeper/")
}

// Outcome is the result of one operation of a multi.
type Outcome struct {
	Kind Kind
	Path string
	Code Code
}

// String returns a text such as "create /controller OK".
func (o Outcome) String() string { return o.Kind.String() + " " + o.Path + " " + o.Code.Error() }

// ParseOutcome is the inverse of Outcome.String.
func ParseOutcome(text string) (Outcome, error) {
	name, rest, _ := strings.Cut(text, " ")
	kind, space := slices.Index(kindNames[:], name), strings.LastIndexByte(rest, ' ')
	if code, ok := parseCode(rest[space+1:]); ok && kind > 0 && space >= 0 {
		return Outcome{Kind(kind), rest[:space], code}, nil
	}
	return Outcome{}, fmt.Errorf("invalid outcome %q (want OPERATION PATH CODE)", text)
}

// Outcomes pairs each operation of a multi with its result.
func (op Op) Outcomes(r Result) []Outcome {
	out := make([]Outcome, len(op.Ops))
	for i, o := range op.Ops {
		out[i] = Outcome{Kind: o.Kind, Path: o.Path}
		if i < len(r.Results) {
			out[i].Code = r.Results[i].Err
		}
	}
	return out
}

// Auth is a credential. Data is "user:password" for the digest scheme and unused for ip.
type Auth struct {
	Scheme string
	Data   []byte
}

// ACL is one entry of an access control list.
type ACL struct {
	Perms      int32
	Scheme, ID string
}

// Stat is a znode's metadata. Times are Unix milliseconds on the server's clock.
type Stat struct {
	Czxid, Mzxid, Pzxid         int64
	Ctime, Mtime                int64
	Version, Cversion, Aversion int32
	EphemeralOwner              SessionID
	DataLength, NumChildren     int32
}

// Result is the response to an Op. If a Multi fails, Err is the code of the operation that failed
// and Results holds a code for every operation.
type Result struct {
	Err      Code
	Path     string   // Create: the path, including any sequence number
	Data     []byte   // Get
	Stat     Stat     // Exists, Get, Set, Children, GetACL, SetACL; Create in some stores
	Children []string // Children, in the server's order
	Results  []Result // Multi; nil if it failed as a whole (MarshallingError)
	ACL      []ACL    // GetACL
	Zxid     int64    // a write's zxid, even if it failed; for a read, the last zxid applied
}

// Code mirrors KeeperException.Code. Every value other than OK is an error.
type Code int32

// Result codes.
const (
	OK                      Code = 0
	RuntimeInconsistency    Code = -2
	ConnectionLoss          Code = -4
	MarshallingError        Code = -5
	Unimplemented           Code = -6
	BadArguments            Code = -8
	NoNode                  Code = -101
	NoAuth                  Code = -102
	BadVersion              Code = -103
	NoChildrenForEphemerals Code = -108
	NodeExists              Code = -110
	NotEmpty                Code = -111
	SessionExpired          Code = -112
	InvalidACL              Code = -114
	AuthFailed              Code = -115
	SessionMoved            Code = -118
	AuthRequired            Code = -124
	// Closed means that the client has closed the session. Servers never send it.
	Closed Code = -1000
)

var codeNames = map[Code]string{
	OK:                      "OK",
	RuntimeInconsistency:    "RUNTIMEINCONSISTENCY",
	ConnectionLoss:          "CONNECTIONLOSS",
	MarshallingError:        "MARSHALLINGERROR",
	Unimplemented:           "UNIMPLEMENTED",
	BadArguments:            "BADARGUMENTS",
	NoNode:                  "NONODE",
	NoAuth:                  "NOAUTH",
	BadVersion:              "BADVERSION",
	NoChildrenForEphemerals: "NOCHILDRENFOREPHEMERALS",
	NodeExists:              "NODEEXISTS",
	NotEmpty:                "NOTEMPTY",
	SessionExpired:          "SESSIONEXPIRED",
	InvalidACL:              "INVALIDACL",
	AuthFailed:              "AUTHFAILED",
	SessionMoved:            "SESSIONMOVED",
	AuthRequired:            "SESSIONCLOSEDREQUIRESASLAUTH",
	Closed:                  "CLOSED",
}

// Error returns the code's name as it appears in Kafka's logs.
func (c Code) Error() string {
	if n, ok := codeNames[c]; ok {
		return n
	}
	return "ZK_" + strconv.Itoa(int(c))
}

// parseCode is the inverse of Code.Error.
func parseCode(text string) (Code, bool) {
	for code, name := range codeNames { // names are unique, so order is irrelevant
		if name == text {
			return code, true
		}
	}
	digits, ok := strings.CutPrefix(text, "ZK_")
	n, err := strconv.ParseInt(digits, 10, 32)
	return Code(n), ok && err == nil
}

// Codes returns the codes that have a name, in numeric order.
func Codes() []Code { return slices.Sorted(maps.Keys(codeNames)) }

// EventType is the type of a watch event.
type EventType uint8

// Watch event types.
const (
	NodeCreated EventType = iota + 1
	NodeDeleted
	NodeDataChanged
	NodeChildrenChanged
)

var eventNames = [...]string{"", "NodeCreated", "NodeDeleted", "NodeDataChanged", "NodeChildrenChanged"}

func (t EventType) String() string { return eventNames[t] }

// Event is a watch event.
type Event struct {
	Type EventType
	Path string
}

// WatchKind distinguishes data watches from child watches.
type WatchKind uint8

// Watch kinds.
const (
	DataWatch  WatchKind = iota + 1 // set by Get and Exists
	ChildWatch                      // set by Children
)

func (k WatchKind) String() string { return [...]string{"", "data", "child"}[k] }

// State is a client's connection state.
type State uint8

// Connection states.
const (
	Connecting State = iota
	Connected
	Disconnected
	Expired // terminal; the owner must open a new session
	ClosedState
)

func (s State) String() string {
	return [...]string{"Connecting", "Connected", "Disconnected", "Expired", "Closed"}[s]
}
