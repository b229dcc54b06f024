package jute

import "controllerscope/core/zk"

// This file encodes the protocol records for handshakes, headers, watches, Stats and ACLs.

// Reserved xids. Ordinary requests use the xid as a sequence number.
const (
	XidNotification int32 = -1 // a watch event
	XidPing         int32 = -2
	XidAuth         int32 = -4 // used by the Java client; go-zookeeper uses an ordinary xid
	XidSetWatches   int32 = -8
)

// PasswordLength is the length of a session's password in bytes.
const PasswordLength = 16

// ConnectRequest is a client's first packet. It resumes a session, or opens one if SessionID is 0.
type ConnectRequest struct {
	ProtocolVersion int32
	LastZxidSeen    int64
	TimeoutMS       int32
	SessionID       zk.SessionID
	Password        []byte
	// HasReadOnly reports whether the optional ReadOnly byte is present. go-zookeeper and clients
	// older than ZooKeeper 3.4 omit it, and then so does the response.
	HasReadOnly, ReadOnly bool
}

// Append appends the encoding of r to b.
func (r ConnectRequest) Append(b []byte) []byte {
	b = AppendInt(b, r.ProtocolVersion)
	b = AppendLong(b, r.LastZxidSeen)
	b = AppendInt(b, r.TimeoutMS)
	b = AppendLong(b, int64(r.SessionID))
	b = AppendBuffer(b, r.Password)
	if r.HasReadOnly {
		b = AppendBool(b, r.ReadOnly)
	}
	return b
}

// DecodeConnectRequest reads a connection's first packet.
func DecodeConnectRequest(b []byte) (ConnectRequest, error) {
	d := NewDecoder(b)
	r := ConnectRequest{ProtocolVersion: d.Int(), LastZxidSeen: d.Long(), TimeoutMS: d.Int(),
		SessionID: zk.SessionID(d.Long()), Password: d.Buffer()}
	if d.Err() == nil && d.Remaining() > 0 {
		r.HasReadOnly, r.ReadOnly = true, d.Bool()
	}
	return r, d.Err()
}

// ConnectResponse is a server's first packet. SessionID and TimeoutMS are 0 if the session has
// expired or the password was wrong.
type ConnectResponse struct {
	ProtocolVersion       int32
	TimeoutMS             int32
	SessionID             zk.SessionID
	Password              []byte
	HasReadOnly, ReadOnly bool
}

// Append appends the encoding of r to b.
func (r ConnectResponse) Append(b []byte) []byte {
	b = AppendInt(b, r.ProtocolVersion)
	b = AppendInt(b, r.TimeoutMS)
	b = AppendLong(b, int64(r.SessionID))
	b = AppendBuffer(b, r.Password)
	if r.HasReadOnly {
		b = AppendBool(b, r.ReadOnly)
	}
	return b
}

// DecodeConnectResponse reads a server's first packet.
func DecodeConnectResponse(b []byte) (ConnectResponse, error) {
	d := NewDecoder(b)
	r := ConnectResponse{ProtocolVersion: d.Int(), TimeoutMS: d.Int(), SessionID: zk.SessionID(d.Long()),
		Password: d.Buffer()}
	if d.Err() == nil && d.Remaining() > 0 {
		r.HasReadOnly, r.ReadOnly = true, d.Bool()
	}
	return r, d.Err()
}

// ReplyHeader starts every server packet after the ConnectResponse.
type ReplyHeader struct {
	Xid  int32
	Zxid int64
	Err  zk.Code
}

// Append appends the encoding of h to b.
func (h ReplyHeader) Append(b []byte) []byte {
	return AppendInt(AppendLong(AppendInt(b, h.Xid), h.Zxid), int32(h.Err))
}

// ReplyHeader reads a reply header.
func (d *Decoder) ReplyHeader() ReplyHeader {
	return ReplyHeader{Xid: d.Int(), Zxid: d.Long(), Err: zk.Code(d.Int())}
}

// stateSyncConnected is the KeeperState that a server writes into every watch event.
const stateSyncConnected = 3

// AppendEvent appends a watch notification, including its reply header.
func AppendEvent(b []byte, e zk.Event) []byte {
	b = ReplyHeader{Xid: XidNotification, Zxid: -1}.Append(b)
	b = AppendInt(b, int32(e.Type))
	b = AppendInt(b, stateSyncConnected)
	return AppendString(b, e.Path)
}

// Event reads the WatcherEvent that follows a header with XidNotification.
func (d *Decoder) Event() zk.Event {
	t := d.Int()
	d.Int()
	e := zk.Event{Type: zk.EventType(t), Path: d.String()}
	if d.err == nil && (t < int32(zk.NodeCreated) || t > int32(zk.NodeChildrenChanged)) {
		d.fail("invalid watch event type %d (want 1 to 4)", t)
	}
	return e
}

// AppendStat appends the 68-byte encoding of s.
func AppendStat(b []byte, s zk.Stat) []byte {
	b = AppendLong(AppendLong(AppendLong(AppendLong(b, s.Czxid), s.Mzxid), s.Ctime), s.Mtime)
	b = AppendInt(AppendInt(AppendInt(b, s.Version), s.Cversion), s.Aversion)
	b = AppendLong(b, int64(s.EphemeralOwner))
	return AppendLong(AppendInt(AppendInt(b, s.DataLength), s.NumChildren), s.Pzxid)
}

// Stat reads a znode's metadata.
func (d *Decoder) Stat() zk.Stat {
	return zk.Stat{Czxid: d.Long(), Mzxid: d.Long(), Ctime: d.Long(), Mtime: d.Long(),
		Version: d.Int(), Cversion: d.Int(), Aversion: d.Int(), EphemeralOwner: zk.SessionID(d.Long()),
		DataLength: d.Int(), NumChildren: d.Int(), Pzxid: d.Long()}
}

// openACL grants all permissions to everyone (ZooDefs.Ids.OPEN_ACL_UNSAFE).
var openACL = []zk.ACL{{Perms: 31, Scheme: "world", ID: "anyone"}}

// AppendACL appends an access control list. A nil list grants all permissions to world:anyone.
func AppendACL(b []byte, acl []zk.ACL) []byte {
	if acl == nil {
		acl = openACL
	}
	b = AppendInt(b, int32(len(acl)))
	for _, a := range acl {
		b = AppendString(AppendString(AppendInt(b, a.Perms), a.Scheme), a.ID)
	}
	return b
}

// ACL reads an access control list. Null becomes an empty list, which a server also rejects; a nil
// result would be mistaken for the open ACL.
func (d *Decoder) ACL() []zk.ACL {
	n, _ := d.vector(12, "a vector of ACL entries")
	acl := []zk.ACL{}
	for range n {
		acl = append(acl, zk.ACL{Perms: d.Int(), Scheme: d.String(), ID: d.String()})
	}
	return acl
}

// SetWatches restores a client's watches after a reconnect. The server immediately triggers those
// whose znodes changed after RelativeZxid.
type SetWatches struct {
	RelativeZxid       int64
	Data, Exist, Child []string
	// Persistent and Recursive are present only in OpSetWatches2.
	Persistent, Recursive []string
}

// Watches returns the data, exist and child watches in the form that zk.Store.Heal takes.
func (w SetWatches) Watches() []zk.Watch {
	out := make([]zk.Watch, 0, len(w.Data)+len(w.Exist)+len(w.Child))
	for _, p := range w.Data {
		out = append(out, zk.Watch{Path: p, Kind: zk.DataWatch})
	}
	for _, p := range w.Exist {
		out = append(out, zk.Watch{Path: p, Kind: zk.DataWatch, Exists: true})
	}
	for _, p := range w.Child {
		out = append(out, zk.Watch{Path: p, Kind: zk.ChildWatch})
	}
	return out
}
