//go:build unix

package recorder

import (
	"encoding/binary"
	"fmt"
	"time"

	"github.com/go-zookeeper/zk"
)

// This file decodes the part of ZooKeeper's wire protocol (zookeeper.jute) that Kafka uses.

// Operation codes from ZooDefs.OpCode.
const (
	opCloseSession    = -11
	opError           = -1
	opCreate          = 1
	opDelete          = 2
	opExists          = 3
	opGetData         = 4
	opSetData         = 5
	opGetACL          = 6
	opGetChildren     = 8
	opSync            = 9
	opPing            = 11
	opGetChildren2    = 12
	opCheck           = 13
	opMulti           = 14
	opCreate2         = 15
	opCreateContainer = 19
	opSetWatches      = 101
)

const notificationXid = -1

var zkErrorNames = map[int32]string{
	0:    "OK",
	-1:   "SYSTEMERROR",
	-2:   "RUNTIMEINCONSISTENCY",
	-3:   "DATAINCONSISTENCY",
	-4:   "CONNECTIONLOSS",
	-5:   "MARSHALLINGERROR",
	-6:   "UNIMPLEMENTED",
	-7:   "OPERATIONTIMEOUT",
	-8:   "BADARGUMENTS",
	-100: "APIERROR",
	-101: "NONODE",
	-102: "NOAUTH",
	-103: "BADVERSION",
	-108: "NOCHILDRENFOREPHEMERALS",
	-110: "NODEEXISTS",
	-111: "NOTEMPTY",
	-112: "SESSIONEXPIRED",
	-113: "INVALIDCALLBACK",
	-114: "INVALIDACL",
	-115: "AUTHFAILED",
	-118: "SESSIONMOVED",
	-119: "NOTREADONLY",
}

var createModeNames = map[int32]string{
	0: "",
	1: "ephemeral",
	2: "persistent_sequential",
	3: "ephemeral_sequential",
	4: "container",
	5: "ttl",
}
var eventNames = map[int32]string{1: "NodeCreated", 2: "NodeDeleted", 3: "NodeDataChanged", 4: "NodeChildrenChanged"}

func zkErrorName(c int32) string {
	if s, ok := zkErrorNames[c]; ok {
		return s
	}
	return fmt.Sprint(c)
}

// decodeConnectResponse returns the granted session. Its ID is 0 if the session has expired.
func decodeConnectResponse(body []byte) session {
	r := &juteReader{data: body}
	r.take(4 + 4) // protocolVersion, timeOut
	return session{id: r.int64(), password: r.buffer()}
}

// decodeZKRequest converts a request body to its recorded form.
func decodeZKRequest(op int32, r *juteReader) object {
	read := func(name string) object {
		fields := object{"op": name, "path": r.string()}
		if r.bool() {
			fields["watch"] = true
		}
		return fields
	}
	switch op {
	case opCreate, opCreate2, opCreateContainer:
		fields := object{"op": "create", "path": r.string(), "data": nullableData(r.buffer())}
		if acls := r.acls(); len(acls) != 1 || acls[0].perms != zk.PermAll || acls[0].id != "anyone" {
			fields["acl"] = fmt.Sprint(acls)
		}
		if mode := createModeNames[r.int32()]; mode != "" {
			fields["mode"] = mode
		}
		return fields
	case opDelete:
		return object{"op": "delete", "path": r.string(), "version": r.int32()}
	case opCheck:
		return object{"op": "check", "path": r.string(), "version": r.int32()}
	case opSetData:
		return object{"op": "set", "path": r.string(), "data": nullableData(r.buffer()), "version": r.int32()}
	case opExists:
		return read("exists")
	case opGetData:
		return read("get")
	case opGetChildren, opGetChildren2:
		return read("children")
	case opSync:
		return object{"op": "sync", "path": r.string()}
	case opGetACL:
		return object{"op": "getACL", "path": r.string()}
	case opCloseSession:
		return object{"op": "closeSession"}
	case opSetWatches:
		r.int64() // relativeZxid
		return object{
			"op":             "setWatches",
			"data_watches":   r.strings(),
			"exists_watches": r.strings(),
			"child_watches":  r.strings(),
		}
	case opMulti:
		var ops []any
		for op, ok := r.multiHeader(); ok; op, ok = r.multiHeader() {
			ops = append(ops, decodeZKRequest(op, r))
		}
		return object{"op": "multi", "ops": ops}
	}
	return object{"op": fmt.Sprint("op", op)}
}

// addZKResponse adds the response to a captured request. The caller must hold mu.
func (c *capture) addZKResponse(entry *zkEntry, zxid int64, code int32, r *juteReader) {
	c.lastActivity = time.Now()
	addResult := func(op int32, fields object) {
		switch op {
		case opCreate, opCreate2, opCreateContainer:
			path := fields["path"].(string)
			if created := r.string(); created != path {
				fields["created"] = created
			}
			if op != opCreate {
				r.statVersion()
			}
			c.trackRegistration(path, zxid)
			entry.zxid = zxid
		case opDelete:
			entry.zxid = zxid
		case opSetData:
			fields["new_version"] = r.statVersion()
			entry.zxid = zxid
		case opExists:
			fields["found"] = r.statVersion()
		case opGetData:
			r.buffer()
			fields["found"] = r.statVersion()
		case opGetChildren, opGetChildren2:
			fields["children"] = r.strings()
		}
	}
	entry.fields["err"] = zkErrorName(code)
	if entry.op != opMulti {
		if code == 0 {
			addResult(entry.op, entry.fields)
		}
		return
	}
	for _, item := range entry.fields["ops"].([]any) {
		op, ok := r.multiHeader()
		if !ok {
			break
		}
		fields := item.(object)
		if op != opError {
			fields["err"] = "OK"
			addResult(op, fields)
			continue
		}
		// In a failed multi every result is an error result, with code OK before the failing one.
		fields["err"] = zkErrorName(r.int32())
		if code == 0 && fields["err"] != "OK" {
			entry.fields["err"] = "failed"
		}
	}
}

// A juteReader decodes jute primitives. Reading past the end sets truncated and yields zeros.
type juteReader struct {
	data      []byte
	truncated bool
}

func (r *juteReader) take(n int) []byte {
	if n < 0 || len(r.data) < n {
		r.truncated = true
		r.data = nil
		return make([]byte, max(0, min(n, 8)))
	}
	x := r.data[:n]
	r.data = r.data[n:]
	return x
}
func (r *juteReader) int32() int32 { return int32(binary.BigEndian.Uint32(r.take(4))) }
func (r *juteReader) int64() int64 { return int64(binary.BigEndian.Uint64(r.take(8))) }
func (r *juteReader) bool() bool   { return r.take(1)[0] != 0 }

// buffer reads a length-prefixed byte string. It distinguishes null (nil) from empty.
func (r *juteReader) buffer() []byte {
	n := r.int32()
	if n < 0 || r.truncated {
		return nil
	}
	return append([]byte{}, r.take(int(n))...)
}

func (r *juteReader) string() string { return string(r.buffer()) }

func (r *juteReader) strings() []string {
	n := r.int32()
	out := []string{}
	for i := int32(0); i < n && !r.truncated; i++ {
		out = append(out, r.string())
	}
	return out
}

type acl struct {
	perms      int32
	scheme, id string
}

func (r *juteReader) acls() []acl {
	n := r.int32()
	var out []acl
	for i := int32(0); i < n && !r.truncated; i++ {
		out = append(out, acl{r.int32(), r.string(), r.string()})
	}
	return out
}

// statVersion reads a Stat and returns its data version.
func (r *juteReader) statVersion() int32 {
	r.take(4 * 8) // czxid, mzxid, ctime, mtime
	version := r.int32()
	r.take(4 + 4 + 8 + 4 + 4 + 8) // cversion through pzxid
	return version
}

// multiHeader reads a MultiHeader. It returns false after the last operation.
func (r *juteReader) multiHeader() (op int32, ok bool) {
	op, done, _ := r.int32(), r.bool(), r.int32()
	return op, !done && !r.truncated
}

func appendInt32(b []byte, v int32) []byte { return binary.BigEndian.AppendUint32(b, uint32(v)) }
func appendInt64(b []byte, v int64) []byte { return binary.BigEndian.AppendUint64(b, uint64(v)) }
func appendBuffer(b, v []byte) []byte      { return append(appendInt32(b, int32(len(v))), v...) }
