package live

// This file implements the ZooKeeper client against which the recorder checks what the brokers saw. The peerMonitor
// has another. Each has a session of its own, only reads, and runs on its user's goroutine, not on a broker's.

import (
	"context"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/live/livetrace"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

const (
	// reconnectWait is how long a survey waits for a connection that has just been lost. It covers the
	// move to another server, and the election of a ZooKeeper leader.
	reconnectWait = 5 * time.Second
	// pulseInterval is how often the observer checks that its process has not been suspended.
	pulseInterval = 500 * time.Millisecond
)

// observer surveys ZooKeeper. It watches every znode that it reads, so it notices the changes that no broker
// here does, and rereads only those. Only close may be called concurrently with other methods.
type observer struct {
	address   zkreal.Address
	connector *zkreal.Connector
	changed   func(since time.Time) // called when another survey may have a different result
	closed    chan struct{}
	failed    bool // the last survey got no answer, so the next does not wait for a connection
	tooLarge  bool // a survey has found more than maxTracedPartitions, so none reads the topics again

	mu      sync.Mutex // the session releases it while it waits for a response; see zkreal.LiveOptions
	session zk.Session
	watched map[string]*livetrace.Call // by path, the reads whose watch has yet to fire
}

func newObserver(address zkreal.Address, changed func(since time.Time)) *observer {
	o := &observer{
		address: address, changed: changed, closed: make(chan struct{}), watched: map[string]*livetrace.Call{},
	}
	address.OnRejection = nil // the brokers report it
	o.connector = zkreal.NewConnector(zkreal.LiveOptions{Address: address, Lock: o.mu.Lock, Unlock: o.mu.Unlock})
	o.connect()
	go o.noticeSuspensions()
	return o
}

// noticeSuspensions reports the times in which the process did not run, as after SIGSTOP. The notifications
// that it then receives do not say how old they are.
func (o *observer) noticeSuspensions() {
	for {
		before := time.Now()
		select {
		case <-o.closed:
			return
		case <-time.After(pulseInterval):
		}
		if time.Since(before) > 2*pulseInterval {
			o.changed(before)
		}
	}
}

// connect opens a session if there is none, and reports whether it is connected.
func (o *observer) connect() bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.session == nil || o.session.State() == zk.Expired && !o.isClosed() {
		o.session = o.connector.Open(o, zk.Options{TimeoutMS: sessionTimeoutMS})
	}
	return o.session.State() == zk.Connected
}

// survey returns the Reads and Topics of a livetrace.Survey. They are at least as recent as anything that a
// broker saw before the call. Unless o.changed is called in the meantime, they all held at the same moment,
// because ZooKeeper delivers a notification before any response that is newer.
func (o *observer) survey() (reads, topics []*livetrace.Call) {
	o.connect()
	reads, topics = o.read()
	if reads == nil && !o.failed && o.awaitConnection() {
		reads, topics = o.read()
	}
	o.failed = reads == nil
	return reads, topics
}

func (o *observer) awaitConnection() bool {
	ctx, cancel := context.WithTimeout(context.Background(), reconnectWait)
	defer cancel()
	return poll(ctx, o.connect) == nil
}

// read returns nil if ZooKeeper does not answer.
func (o *observer) read() (reads, topics []*livetrace.Call) {
	o.mu.Lock()
	defer o.mu.Unlock()
	// Without the sync, this session's server might be behind a broker's.
	synced := o.session.Do(zk.Op{Kind: zk.Sync, Path: "/"})[0]
	if synced.Err != zk.OK {
		return nil, nil
	}
	// Each round trip reads one level of the tree.
	ops := []zk.Op{
		{Kind: zk.Children, Path: zkdata.BrokerIDsPath},
		{Kind: zk.Get, Path: zkdata.ControllerPath},
		{Kind: zk.Get, Path: zkdata.ControllerEpochPath},
		{Kind: zk.Children, Path: zkdata.DeleteTopicsPath},
		{Kind: zk.Children, Path: zkdata.TopicsPath},
	}
	for len(ops) > 0 {
		if o.tooLarge {
			ops = slices.DeleteFunc(ops, isAboutTopics)
		}
		level, ok := o.readWatched(ops)
		if !ok {
			return nil, nil
		}
		ops = nil
		listed := 0
		for _, read := range level {
			read.Result.Zxid = max(read.Result.Zxid, synced.Zxid)
			ops = append(ops, readsBelow(read)...)
			if !isAboutTopics(read.Op) {
				reads = append(reads, read)
				continue
			}
			topics = append(topics, read)
			if read.Op.Path != zkdata.DeleteTopicsPath {
				listed += len(read.Result.Children)
			}
		}
		o.tooLarge = o.tooLarge || listed > maxTracedPartitions
	}
	if o.tooLarge {
		return reads, nil
	}
	return reads, topics
}

// registration is a broker's znode under /brokers/ids.
type registration struct {
	broker kafka.Broker
	owner  zk.SessionID // 0 unless the znode is ephemeral
}

// registrationID identifies one version of a registration. It changes when a broker registers again, even if
// ZooKeeper sends a single notification for the old znode's deletion and the new one's creation.
type registrationID struct {
	path  string
	mzxid int64
}

// registrations returns the registrations that it can read and decode. It fails if it cannot list them.
func (o *observer) registrations() (found map[registrationID]registration, ok bool) {
	o.connect()
	o.mu.Lock()
	defer o.mu.Unlock()
	list, ok := o.readWatched([]zk.Op{{Kind: zk.Children, Path: zkdata.BrokerIDsPath}})
	if !ok {
		return nil, false
	}
	// One znode's ACL must not hide the others. After a lost connection, StateChanged prompts another call.
	reads, _ := o.readWatched(readsBelow(list[0]))
	found = map[registrationID]registration{}
	for _, read := range reads {
		id, _ := strconv.Atoi(path.Base(read.Op.Path)) // readsBelow has checked it
		if info, err := zkdata.DecodeBroker(kafka.BrokerID(id), read.Result.Data); err == nil {
			stat := read.Result.Stat
			found[registrationID{read.Op.Path, stat.Mzxid}] = registration{info.Broker, stat.EphemeralOwner}
		}
	}
	return found, true
}

func isAboutTopics(op zk.Op) bool {
	return op.Path == zkdata.DeleteTopicsPath || strings.HasPrefix(op.Path, zkdata.TopicsPath)
}

// readsBelow returns the reads for the brokers, topics or partitions in a list.
func readsBelow(list *livetrace.Call) (ops []zk.Op) {
	for _, name := range slices.Sorted(slices.Values(list.Result.Children)) {
		switch child := list.Op.Path + "/" + name; list.Op.Path {
		case zkdata.BrokerIDsPath:
			if isBrokerName(name) {
				ops = append(ops, zk.Op{Kind: zk.Get, Path: child})
			}
		case zkdata.TopicsPath:
			partitions := zkdata.TopicPartitionsPath(name)
			ops = append(ops, zk.Op{Kind: zk.Get, Path: child}, zk.Op{Kind: zk.Children, Path: partitions})
		case zkdata.DeleteTopicsPath:
		default:
			ops = append(ops, zk.Op{Kind: zk.Get, Path: child + "/state"})
		}
	}
	return ops
}

// readWatched answers reads from o.watched, and sends the others with a watch. It reports whether ZooKeeper
// has answered them all.
func (o *observer) readWatched(ops []zk.Op) (reads []*livetrace.Call, ok bool) {
	var sent []*livetrace.Call
	var batch, missing []zk.Op
	for _, op := range ops {
		op.Watch = true
		if o.watched[op.Path] == nil {
			o.watched[op.Path] = &livetrace.Call{Op: op} // now, because the watch can fire before Do returns
			sent, batch = append(sent, o.watched[op.Path]), append(batch, op)
		}
		reads = append(reads, o.watched[op.Path])
	}
	ok = true
	for i, result := range o.session.Do(batch...) {
		sent[i].Result, ok = result, ok && (result.Err == zk.OK || result.Err == zk.NoNode)
		if result.Err == zk.NoNode { // only exists can watch a missing znode
			missing = append(missing, zk.Op{Kind: zk.Exists, Path: batch[i].Path, Watch: true})
		}
	}
	for i, result := range o.session.Do(missing...) {
		if result.Err != zk.NoNode {
			o.WatchEvent(zk.Event{Type: zk.NodeCreated, Path: missing[i].Path})
		}
	}
	if !ok {
		clear(o.watched)
	}
	return reads, ok
}

// openSessions returns the sessions that each responding server lists as open.
func (o *observer) openSessions() (lists [][]int64) {
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, server := range o.address.Servers {
		all.Go(func() {
			if ids, err := o.address.Security.OpenSessions(server, serverTimeout); err == nil {
				mu.Lock()
				defer mu.Unlock()
				lists = append(lists, ids)
			}
		})
	}
	all.Wait()
	return lists
}

func (o *observer) close() {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.isClosed() {
		close(o.closed)
		o.session.Close()
	}
}

func (o *observer) isClosed() bool {
	select {
	case <-o.closed:
		return true
	default:
		return false
	}
}

// The following methods implement zk.Owner.

func (o *observer) WatchEvent(event zk.Event) {
	delete(o.watched, event.Path)
	o.changed(time.Now())
}

func (o *observer) StateChanged(zk.State) {
	clear(o.watched)
	o.changed(time.Now())
}

func (o *observer) Interested(string, zk.WatchKind) bool { return false }
