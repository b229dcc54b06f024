//go:build unix

package recorder

import (
	"net"
	"regexp"
	"slices"
	"strings"
	"time"
)

// This file implements the proxy that records a real broker's ZooKeeper traffic. It also tracks
// sessions, drops responses on demand and guesses which broker thread sent each request.

// A zkProxy captures the traffic between one broker and ZooKeeper. It forwards all bytes unchanged,
// but delays some of them to make recordings repeatable.
type zkProxy struct {
	tcpProxy
	capture  *capture
	firewall *firewall
	broker   int

	// The remaining fields are guarded by capture.mu.
	sessions   []session // oldest first
	newProcess bool      // the current process has not opened a session yet
	dropPaths  []string  // the response to the next write of each path will be dropped
}

type session struct {
	id       int64
	password []byte
}

const (
	// batchWindow is how long a broker must have stopped sending before it gets a response. This
	// way pipelined requests are recorded as one batch, however fast ZooKeeper responds.
	batchWindow = 2 * time.Millisecond
	// maxBatchWindows limits the delay of one response.
	maxBatchWindows = 15
	// electionHeadStart is the advantage of the broker that should win a controller election.
	electionHeadStart = 250 * time.Millisecond
)

// sessionOrNewest returns the broker's session with the given ID, or else its newest one.
func (p *zkProxy) sessionOrNewest(id int64) (s session, ok bool) {
	p.capture.mu.Lock()
	defer p.capture.mu.Unlock()
	for _, s = range p.sessions {
		if s.id == id {
			break
		}
	}
	return s, len(p.sessions) > 0
}

// consumeDrop reports whether the response to a request should be dropped, and if so removes its
// path from dropPaths.
func (p *zkProxy) consumeDrop(fields object) bool {
	switch fields["op"] {
	case "multi":
		return slices.ContainsFunc(fields["ops"].([]any), func(op any) bool { return p.consumeDrop(op.(object)) })
	case "create", "set", "delete":
		if i := slices.Index(p.dropPaths, fields["path"].(string)); i >= 0 {
			p.dropPaths = slices.Delete(p.dropPaths, i, i+1)
			return true
		}
	}
	return false
}

// A zkConnection is the state of one proxied connection. It is guarded by capture.mu.
type zkConnection struct {
	*zkProxy
	connect     *zkEntry // the ConnectRequest, once it has arrived
	connected   bool     // the ConnectResponse has arrived
	starting    bool     // the process has not tried to register yet
	lastRequest time.Time
	inFlight    map[int32]*zkEntry // by xid
	pending     map[string]int     // number of requests in flight, by thread
	batch       map[string]int     // current batch number, by thread
}

func (p *zkProxy) serve(client, server net.Conn) {
	c := &zkConnection{
		zkProxy:  p,
		inFlight: map[int32]*zkEntry{},
		pending:  map[string]int{},
		batch:    map[string]int{},
	}
	go forward(server, client, c.onRequest)
	forward(client, server, c.onResponse)
}

func (c *zkConnection) add(thread string, fields object) *zkEntry {
	fields["by"] = c.broker
	if thread != controllerThread {
		fields["lane"] = thread
	}
	entry := &zkEntry{threadKey: threadKey{c.broker, thread}, fields: fields}
	c.capture.entries = append(c.capture.entries, entry)
	c.capture.lastActivity = time.Now()
	return entry
}

func (c *zkConnection) onRequest(body []byte) bool {
	c.firewall.pass(c.broker, zooKeeperPeer)
	c.capture.mu.Lock()
	defer c.capture.mu.Unlock()
	r := &juteReader{data: body}
	if c.connect == nil {
		r.take(4 + 8 + 4) // protocolVersion, lastZxidSeen, timeOut
		// A process opens its first session during startup. Later ones follow an expiry.
		thread, kind := controllerThread, "new"
		if r.int64() != 0 {
			kind = "resume"
		} else if c.newProcess {
			thread, c.starting, c.newProcess = "startup", true, false
		}
		c.connect = c.add(thread, object{"op": "connect", "session": kind})
		return true
	}
	xid, op := r.int32(), r.int32()
	if op == opPing {
		return true
	}
	fields := decodeZKRequest(op, r)
	thread := threadOf(fields["op"].(string), fields, c.starting)
	c.starting = c.starting && !isRegistration(fields)
	c.lastRequest = time.Now()
	entry := c.add(thread, fields)
	entry.op = op
	if xid > 0 {
		if c.pending[thread] == 0 {
			c.capture.batches[entry.threadKey]++
			c.batch[thread] = c.capture.batches[entry.threadKey]
		}
		c.pending[thread]++
		c.inFlight[xid] = entry
		fields["batch"] = c.batch[thread]
	}
	return true
}

// onResponse captures a message from ZooKeeper. It returns false to drop it and disconnect.
func (c *zkConnection) onResponse(body []byte) bool {
	c.firewall.pass(c.broker, zooKeeperPeer)
	c.capture.mu.Lock()
	defer c.capture.mu.Unlock()
	for i := 0; i < maxBatchWindows && time.Since(c.lastRequest) < batchWindow; i++ {
		c.sleepUnlocked(batchWindow - time.Since(c.lastRequest))
	}
	if !c.connected {
		c.onConnected(decodeConnectResponse(body))
		return true
	}
	r := &juteReader{data: body}
	xid, zxid, code := r.int32(), r.int64(), r.int32()
	if xid == notificationXid {
		c.onNotification(r)
	} else if entry := c.inFlight[xid]; entry != nil {
		delete(c.inFlight, xid)
		c.pending[entry.thread]--
		c.capture.addZKResponse(entry, zxid, code, r)
		if c.consumeDrop(entry.fields) {
			entry.fields["reply"] = "lost"
			return false
		}
	}
	return true
}

func (c *zkConnection) onConnected(s session) {
	c.connected, c.capture.lastActivity = true, time.Now()
	if s.id == 0 {
		c.connect.fields["err"] = "SESSIONEXPIRED"
		return
	}
	c.connect.fields["err"] = "OK"
	if _, known := c.capture.sessions[s.id]; !known {
		c.sessions = append(c.sessions, s)
		c.capture.sessions[s.id] = c.broker
	}
}

func (c *zkConnection) onNotification(r *juteReader) {
	event := eventNames[r.int32()]
	r.int32() // keeper state
	path := r.string()
	if event == "NodeDeleted" && path == "/controller" && c.capture.shouldLoseElection(c.broker) {
		c.sleepUnlocked(electionHeadStart)
	}
	fields := object{"event": event, "path": path}
	thread := threadOf("event", fields, false)
	if n := c.pending[thread]; n > 0 {
		fields["pending"] = n
	}
	c.add(thread, fields)
}

func (c *zkConnection) sleepUnlocked(d time.Duration) {
	c.capture.mu.Unlock()
	time.Sleep(d)
	c.capture.mu.Lock()
}

// isRegistration reports whether a request is the multi that KafkaZkClient.registerBroker sends.
func isRegistration(m object) bool {
	if m["op"] != "multi" {
		return false
	}
	ops := m["ops"].([]any)
	if len(ops) == 0 {
		return false
	}
	p, _ := ops[0].(object)["path"].(string)
	return brokerPath.MatchString(p)
}

const controllerThread = "main"

var (
	configTypePattern  = regexp.MustCompile(`^/config/(topics|clients|users|users/[^/]+/clients|ips|brokers)$`)
	topicPathPattern   = regexp.MustCompile(`^/brokers/topics/[^/]+$`)
	deleteTopicPattern = regexp.MustCompile(`^/admin/delete_topics/[^/]+$`)
)

// threadOf guesses which of a broker's threads sent a request. They share one session, so it relies
// on the path, the operation and the watch flag: the controller event thread sets a watch wherever
// it has a handler, and wraps its writes in a multi. kafkaplay's threadOf must use the same rules.
func threadOf(op string, m object, starting bool) string {
	path, _ := m["path"].(string)
	watch := m["watch"] == true
	switch {
	case strings.HasPrefix(path, "/feature"):
		return "feature"
	case starting:
		return "startup"
	case path == "/latest_producer_id_block", path == "/brokers/topics/__consumer_offsets",
		path == "/brokers/topics/__transaction_state",
		op == "children" && configTypePattern.MatchString(path):
		return "startup"
	case op == "event" && strings.HasPrefix(path, "/config/"),
		op == "children" && strings.HasPrefix(path, "/config/changes"),
		op == "get" && strings.HasPrefix(path, "/config/"),
		op == "delete" && strings.HasPrefix(path, "/config/changes/"):
		return "config"
	case (op == "create" || op == "set" || op == "exists") && strings.HasPrefix(path, "/config"),
		(op == "create" || op == "set" || op == "exists") && topicPathPattern.MatchString(path),
		op == "get" && topicPathPattern.MatchString(path) && !watch,
		op == "create" && deleteTopicPattern.MatchString(path),
		op == "children" && path == "/brokers/ids" && !watch:
		return "api"
	}
	return controllerThread
}
