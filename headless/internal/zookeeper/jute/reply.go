package jute

// This file encodes and decodes a ZooKeeper server's responses.

import "controllerscope/core/zk"

// AppendReply appends a ZooKeeper server's response to r. zxid is the server's latest transaction.
// A failed request has no body, unless it is a multi with per-operation results.
func AppendReply(b []byte, r Request, zxid int64, res zk.Result) []byte {
	if r.Code == OpMulti && res.Results != nil {
		// The header reports success even if an operation failed; errors are in the results.
		b = ReplyHeader{Xid: r.Xid, Zxid: zxid}.Append(b)
		return appendMultiResults(b, r, res)
	}
	b = ReplyHeader{Xid: r.Xid, Zxid: zxid, Err: res.Err}.Append(b)
	if res.Err != zk.OK {
		return b
	}
	switch r.Code {
	case OpCreate, OpSync:
		return AppendString(b, res.Path)
	case OpCreate2, OpCreateContainer, OpCreateTTL:
		return AppendStat(AppendString(b, res.Path), res.Stat)
	case OpExists, OpSetData, OpSetACL:
		return AppendStat(b, res.Stat)
	case OpGetData:
		return AppendStat(AppendBuffer(b, res.Data), res.Stat)
	case OpGetChildren:
		return AppendStrings(b, res.Children)
	case OpGetChildren2:
		return AppendStat(AppendStrings(b, res.Children), res.Stat)
	case OpGetACL:
		return AppendStat(AppendACL(b, res.ACL), res.Stat)
	case OpMulti:
		return appendMultiHeader(b, -1, true, -1)
	}
	return b
}

// resultCode returns the opcode that labels a result in a multi. Every create variant that returns
// a Stat is labeled create2, as in OpResult.CreateResult.
func resultCode(code OpCode, op zk.Op) OpCode {
	switch code {
	case OpCreate, OpCreate2, OpCreateContainer, OpCreateTTL:
		if code != OpCreate || op.Mode == zk.Container || op.Mode == zk.TTL || op.Mode == zk.TTLSequential {
			return OpCreate2
		}
	}
	return code
}

// appendMultiResults appends the result of each operation. If the multi failed, all are encoded as
// error results, with code OK for those before the failing operation.
func appendMultiResults(b []byte, r Request, res zk.Result) []byte {
	for i, item := range res.Results {
		if res.Err != zk.OK {
			b = AppendInt(appendMultiHeader(b, OpError, false, int32(item.Err)), int32(item.Err))
			continue
		}
		code := resultCode(r.Codes[i], r.Op.Ops[i])
		b = appendMultiHeader(b, code, false, 0)
		switch code {
		case OpCreate:
			b = AppendString(b, item.Path)
		case OpCreate2:
			b = AppendStat(AppendString(b, item.Path), item.Stat)
		case OpSetData:
			b = AppendStat(b, item.Stat)
		}
	}
	return appendMultiHeader(b, -1, true, -1)
}

// DecodeReply decodes the response to r. The caller must have matched the two by xid.
func DecodeReply(r Request, b []byte) (ReplyHeader, zk.Result, error) {
	d := NewDecoder(b)
	h := d.ReplyHeader()
	res := zk.Result{Err: h.Err, Zxid: h.Zxid}
	if h.Err != zk.OK || d.Err() != nil {
		return h, res, d.Err()
	}
	switch r.Code {
	case OpCreate, OpSync:
		res.Path = d.String()
	case OpCreate2, OpCreateContainer, OpCreateTTL:
		res.Path, res.Stat = d.String(), d.Stat()
	case OpExists, OpSetData, OpSetACL:
		res.Stat = d.Stat()
	case OpGetData:
		res.Data, res.Stat = d.Buffer(), d.Stat()
	case OpGetChildren:
		res.Children = d.Strings()
	case OpGetChildren2:
		res.Children, res.Stat = d.Strings(), d.Stat()
	case OpGetACL:
		res.ACL, res.Stat = d.ACL(), d.Stat()
	case OpMulti:
		d.multiResults(&res)
	}
	return h, res, d.Err()
}

// multiResults reads the results of a multi and sets res.Err to the first error among them.
func (d *Decoder) multiResults(res *zk.Result) {
	res.Results = []zk.Result{}
	for {
		code, done, err := OpCode(d.Int()), d.Bool(), zk.Code(d.Int())
		if done || d.err != nil {
			return
		}
		item := zk.Result{Zxid: res.Zxid}
		switch code {
		case OpError:
			item.Err = zk.Code(d.Int())
		case OpCreate:
			item.Path = d.String()
		case OpCreate2:
			item.Path, item.Stat = d.String(), d.Stat()
		case OpSetData:
			item.Stat = d.Stat()
		case OpDelete, OpCheck:
		default:
			d.fail("byte %d: invalid opcode %d (error %d) in multi response", d.offset, code, err)
			return
		}
		if res.Err == zk.OK {
			res.Err = item.Err
		}
		res.Results = append(res.Results, item)
	}
}
