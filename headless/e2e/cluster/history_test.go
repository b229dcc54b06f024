//go:build slow

package cluster

// This file rebuilds the history of a cluster from ZooKeeper's transaction logs, and checks it. It shares no
// code with Controllerscope, so that a mistake there cannot hide itself.

import (
	"bufio"
	"bytes"
	encoding "encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"controllerscope/headless/testkit/zkensemble"
)

// The types of transactions, from ZooDefs.OpCode.
const (
	opCloseSession = -11
	opError        = -1
	opCreate       = 1
	opDelete       = 2
	opSetData      = 5
	opMulti        = 14
	opCreate2      = 15
)

// record is the unread part of a value in Jute, ZooKeeper's encoding.
type record struct{ *bytes.Buffer }

func (r record) int() int    { return int(int32(encoding.BigEndian.Uint32(r.Next(4)))) }
func (r record) long() int64 { return int64(encoding.BigEndian.Uint64(r.Next(8))) }

func (r record) buffer() record { return record{bytes.NewBuffer(r.Next(max(0, r.int())))} }

type transaction struct {
	zxid, session int64
	time          time.Time
	writes        []write
}

type write struct {
	op         int
	path, data string
	ephemeral  bool
}

// readWrites decodes the body of a transaction. Nothing in a multi is applied if one part has failed.
func readWrites(op int, r record) (writes []write) {
	w := write{op: op}
	switch op {
	case opMulti:
		for range r.int() {
			writes = append(writes, readWrites(r.int(), r.buffer())...)
		}
		if slices.Contains(writes, write{op: opError}) {
			return nil
		}
		return writes
	case opCreate, opCreate2:
		w.path, w.data = r.buffer().String(), r.buffer().String()
		for range r.int() { // the ACL
			_, _, _ = r.int(), r.buffer(), r.buffer()
		}
		w.op, w.ephemeral = opCreate, r.Next(1)[0] != 0
	case opSetData:
		w.path, w.data = r.buffer().String(), r.buffer().String()
	case opDelete:
		w.path = r.buffer().String()
	}
	return []write{w}
}

// readLog returns the complete entries of a file in the format of FileTxnLog, which may still be growing.
func readLog(name string) (transactions []transaction) {
	file, err := os.Open(name)
	if err != nil {
		return nil // the server has just truncated its log
	}
	defer file.Close()
	in := bufio.NewReader(file)
	_, _ = in.Discard(16) // the file's header
	for {
		var entry struct {
			Checksum int64
			Length   int32
		}
		if encoding.Read(in, encoding.BigEndian, &entry) != nil {
			return transactions
		}
		body := make([]byte, entry.Length+1)
		if _, err := io.ReadFull(in, body); err != nil || body[entry.Length] != 'B' { // the end of an entry
			return transactions
		}
		r := record{bytes.NewBuffer(body)}
		session, _, zxid, timeMS := r.long(), r.int(), r.long(), r.long()
		transactions = append(transactions, transaction{zxid, session, time.UnixMilli(timeMS), readWrites(r.int(), r)})
	}
}

// readCommitted returns the transactions of three servers in order. It leaves out those at the end of a
// ZooKeeper leader's term that only one server has logged.
func readCommitted(servers *zkensemble.Ensemble) (committed []transaction) {
	all, lastShared := map[int64]transaction{}, map[int64]int64{} // by zxid, and by its epoch
	for i := range servers.Addresses() {
		files, _ := filepath.Glob(filepath.Join(servers.DataDir(i), "version-2", "log.*"))
		own := map[int64]transaction{}
		for _, file := range files {
			for _, t := range readLog(file) {
				own[t.zxid] = t
				if all[t.zxid].zxid != 0 {
					lastShared[t.zxid>>32] = max(lastShared[t.zxid>>32], t.zxid)
				}
			}
		}
		maps.Copy(all, own)
	}
	for _, zxid := range slices.Sorted(maps.Keys(all)) {
		if zxid <= lastShared[zxid>>32] {
			committed = append(committed, all[zxid])
		}
	}
	return committed
}

// tree holds the znodes, by their paths within the chroot.
type tree map[string]znode

type znode struct {
	data      string
	creator   int64 // a session
	ephemeral bool
}

// version is the tree after a transaction.
type version struct {
	transaction
	tree tree
}

// readHistory returns every version of a chroot, starting with an empty one.
func readHistory(servers *zkensemble.Ensemble, chroot string) []version {
	history := []version{{tree: tree{}}}
	for _, t := range readCommitted(servers) {
		next := maps.Clone(history[len(history)-1].tree)
		for i, w := range t.writes {
			path := strings.TrimPrefix(w.path, chroot)
			switch t.writes[i].path = path; w.op {
			case opCreate:
				next[path] = znode{w.data, t.session, w.ephemeral}
			case opSetData:
				next[path] = znode{w.data, next[path].creator, next[path].ephemeral}
			case opDelete:
				delete(next, path)
			case opCloseSession:
				maps.DeleteFunc(next, func(_ string, z znode) bool { return z.ephemeral && z.creator == t.session })
			}
		}
		history = append(history, version{t, next})
	}
	return history
}

func (t tree) has(path string) bool {
	_, ok := t[path]
	return ok
}

// decode reports whether a znode exists and holds JSON.
func (t tree) decode(path string, into any) bool {
	return json.Unmarshal([]byte(t[path].data), into) == nil
}

func (t tree) children(parent string) (names []string) {
	for path := range t {
		if name, ok := strings.CutPrefix(path, parent+"/"); ok && !strings.Contains(name, "/") {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func (t tree) isRegistered(broker int) bool { return t.has(fmt.Sprint("/brokers/ids/", broker)) }

// controller returns the broker in /controller, or -1.
func (t tree) controller() int {
	holder := struct{ BrokerID int }{-1}
	t.decode("/controller", &holder)
	return holder.BrokerID
}

func (t tree) epoch() (epoch int) {
	t.decode("/controller_epoch", &epoch)
	return epoch
}

// partition is what the znodes say about a partition. Its leader is -1 if it has no state.
type partition struct {
	Leader          int
	ISR             []int
	LeaderEpoch     int `json:"leader_epoch"`
	ControllerEpoch int `json:"controller_epoch"`

	hasState, isMoving bool
	replicas           []int
}

func (p partition) hasStrayISR() bool {
	return slices.ContainsFunc(p.ISR, func(broker int) bool { return !slices.Contains(p.replicas, broker) })
}

type assignment struct {
	Partitions map[string][]int
	Adding     map[string][]int `json:"adding_replicas"`
	Removing   map[string][]int `json:"removing_replicas"`
}

// partition takes a name such as "t3-0".
func (t tree) partition(name string) partition {
	topic, number, _ := strings.Cut(name, "-")
	var a assignment
	t.decode("/brokers/topics/"+topic, &a)
	p := partition{Leader: -1, replicas: a.Partitions[number]}
	p.isMoving = len(a.Adding[number])+len(a.Removing[number]) > 0
	p.hasState = t.decode("/brokers/topics/"+topic+"/partitions/"+number+"/state", &p)
	return p
}

func (t tree) partitions() (names []string) {
	for _, topic := range t.children("/brokers/topics") {
		var a assignment
		t.decode("/brokers/topics/"+topic, &a)
		for number := range len(a.Partitions) {
			names = append(names, topic+"-"+strconv.Itoa(number))
		}
	}
	return names
}

var statePath = regexp.MustCompile(`^/brokers/topics/(\w+)/partitions/(\d+)/state$`)

// checkSafety describes the transactions that break the rules for epochs, fencing or clean elections, and
// counts the partition states that it has checked.
func checkSafety(history []version) (violations []string, states int) {
	var elected int64 // the session that has last raised the epoch, which outlasts a deletion of /controller
	for i, v := range history[1:] {
		before := history[i].tree
		check := func(holds bool, format string, args ...any) {
			if !holds {
				violations = append(violations, fmt.Sprintf("zxid %#x: ", v.zxid)+fmt.Sprintf(format, args...))
			}
		}
		wins, raise := !before.has("/controller") && v.tree.has("/controller"), v.tree.epoch()-before.epoch()
		check(wins && raise == 1 || !wins && raise == 0, "the epoch rises by %d (election: %t)", raise, wins)
		if wins {
			elected = v.session
		}
		for _, w := range v.writes {
			match := statePath.FindStringSubmatch(w.path)
			if match == nil {
				continue
			}
			states++
			name := match[1] + "-" + match[2]
			old, p := before.partition(name), v.tree.partition(name)
			check(v.session == elected, "session %#x writes %s, but is not the controller's", v.session, name)
			if p.hasState {
				check(p.ControllerEpoch == v.tree.epoch(), "%s gets controller epoch %d", name, p.ControllerEpoch)
				check(p.Leader < 0 || slices.Contains(p.ISR, p.Leader), "%s has a leader outside its ISR", name)
			}
			if p.hasState && old.hasState {
				isNew := p.Leader != old.Leader
				check(p.LeaderEpoch > old.LeaderEpoch || p.LeaderEpoch == old.LeaderEpoch && !isNew,
					"the leader epoch of %s goes from %d to %d", name, old.LeaderEpoch, p.LeaderEpoch)
				check(!isNew || p.Leader < 0 || slices.Contains(old.ISR, p.Leader), "%s has an unclean election", name)
			}
		}
	}
	return violations, states
}
