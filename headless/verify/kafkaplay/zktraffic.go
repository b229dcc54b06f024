package kafkaplay

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/zk"
)

// This file converts the ZooKeeper traffic of real Kafka brokers (from a recording) and of
// simulated ones to a common form, grouped by thread, so that the two can be compared.

// A threadKey identifies one thread of one ZooKeeper client. Recordings call a thread a "lane".
type threadKey struct{ client, thread string }

// An entry is a ZooKeeper request with its response, or a watch notification.
type entry struct {
	key       string // see keyOf
	fields    object // everything that is compared
	event     bool
	connect   bool
	position  int  // for a notification, the number of responses that the thread got before it
	batch     int  // shared by recorded requests that were in flight together
	writeRank int  // 1-based position among the step's recorded writes in zxid order, or 0
	matched   bool // the simulation has reproduced this recorded entry
}

// lastRank is greater than any entry.writeRank.
const lastRank = 1 << 30

// batchLength returns how many entries at the start of a nonempty list belong to one batch.
func batchLength(list []*entry) int {
	n := 1
	for list[0].batch > 0 && n < len(list) && list[n].batch == list[0].batch {
		n++
	}
	return n
}

// traffic holds the entries of one step, in order for each thread.
type traffic map[threadKey][]*entry

func (t traffic) add(k threadKey, e *entry) { t[k] = append(t[k], e) }

// requestCount returns the number of a thread's requests, not counting connects.
func (t traffic) requestCount(k threadKey) int {
	n := 0
	for _, e := range t[k] {
		if !e.event && !e.connect {
			n++
		}
	}
	return n
}

// sortedThreads returns the threads that appear in a or b.
func sortedThreads(a, b traffic) []threadKey {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.SortFunc(keys, func(a, b threadKey) int {
		return cmp.Or(cmp.Compare(a.client, b.client), cmp.Compare(a.thread, b.thread))
	})
	return slices.Compact(keys)
}

// controllerThread is the controller event thread.
const controllerThread = "main"

// readVersionField is the recorded field that holds the znode version returned by exists or get.
const readVersionField = "found"

// recordedTraffic groups the elements of Step.Zk by thread.
func recordedTraffic(objects []object) traffic {
	out := traffic{}
	for _, o := range objects {
		k := threadKey{stringOf(o["by"]), cmp.Or(o.text("lane"), controllerThread)}
		e := &entry{
			fields:    object{},
			event:     o.text("event") != "",
			connect:   o.text("op") == "connect",
			batch:     max(0, o.number("batch")),
			writeRank: max(0, o.number("w")),
		}
		for name, v := range o {
			switch name {
			case "by", "lane", "batch", "w", "pending", "reply":
			default:
				e.fields[name] = v
			}
		}
		e.key = keyOf(sortWatches(e.fields))
		if e.event {
			e.position = out.requestCount(k) - max(0, o.number("pending"))
		}
		out.add(k, e)
	}
	return out
}

func stringOf(v any) string {
	if s, ok := v.(string); ok {
		return s
	}
	return canonical(v)
}

// keyOf identifies a request by its operations, paths and watch flag, and a notification by its
// type and path.
func keyOf(o object) string {
	if t := o.text("event"); t != "" {
		return t + " " + o.text("path")
	}
	var b strings.Builder
	b.WriteString(o.text("op") + " " + o.text("path"))
	if o["watch"] == true {
		b.WriteString(" watch")
	}
	ops, _ := o["ops"].([]any)
	for _, x := range ops {
		switch sub := x.(type) {
		case map[string]any:
			b.WriteString(" + " + keyOf(sub))
		case object:
			b.WriteString(" + " + keyOf(sub))
		}
	}
	return b.String()
}

var (
	configTypePattern  = regexp.MustCompile(`^/config/(topics|clients|users|users/[^/]+/clients|ips|brokers)$`)
	topicPathPattern   = regexp.MustCompile(`^/brokers/topics/[^/]+$`)
	deleteTopicPattern = regexp.MustCompile(`^/admin/delete_topics/[^/]+$`)
)

// threadOf guesses which thread sent a request. The simulation knows the real thread, but must
// classify requests exactly like threadOf in headless/verify/recorder, mistakes included. starting
// is true until the process tries to register.
func threadOf(op, path string, watch, starting bool) string {
	// Request handlers use these operations to create or update topics and configs.
	isAdminOp := op == "create" || op == "set" || op == "exists"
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
	case isAdminOp && strings.HasPrefix(path, "/config"),
		isAdminOp && topicPathPattern.MatchString(path),
		op == "get" && topicPathPattern.MatchString(path) && !watch,
		op == "create" && deleteTopicPattern.MatchString(path),
		op == "children" && path == "/brokers/ids" && !watch:
		return "api"
	}
	return controllerThread
}

// encodeWatches returns a setWatches request in its recorded form.
func encodeWatches(watches []zk.Watch) object {
	o := object{
		"op":             "setWatches",
		"err":            "OK",
		"data_watches":   []any{},
		"exists_watches": []any{},
		"child_watches":  []any{},
	}
	for _, x := range watches {
		kind := "data_watches"
		switch {
		case x.Kind == zk.ChildWatch:
			kind = "child_watches"
		case x.Exists:
			kind = "exists_watches"
		}
		o[kind] = append(o[kind].([]any), x.Path)
	}
	return sortWatches(o)
}

// sortWatches sorts the paths of a setWatches request, which the real client sends in hash order.
func sortWatches(o object) object {
	for _, kind := range []string{"data_watches", "exists_watches", "child_watches"} {
		if list, ok := o[kind].([]any); ok {
			slices.SortFunc(list, func(a, b any) int { return strings.Compare(canonical(a), canonical(b)) })
		}
	}
	return o
}

var createModeNames = map[zk.Mode]string{
	zk.Ephemeral:            "ephemeral",
	zk.PersistentSequential: "persistent_sequential",
	zk.EphemeralSequential:  "ephemeral_sequential",
	zk.Container:            "container",
	zk.TTL:                  "ttl",
}

// encodeOp returns a request in its recorded form.
func (n *normalizer) encodeOp(op zk.Op) object {
	o := object{"op": op.Kind.String()}
	switch op.Kind {
	case zk.Multi:
		ops := make([]any, len(op.Ops))
		for i, sub := range op.Ops {
			ops[i] = n.encodeOp(sub)
		}
		o["ops"] = ops
		return o
	case zk.Create:
		o["data"] = n.data(op.Path, op.Data)
		if m := createModeNames[op.Mode]; m != "" {
			o["mode"] = m
		}
	case zk.Set:
		o["data"], o["version"] = n.data(op.Path, op.Data), op.Version
	case zk.Delete, zk.Check:
		o["version"] = op.Version
	case zk.Exists, zk.Get, zk.Children:
		if op.Watch {
			o["watch"] = true
		}
	}
	o["path"] = op.Path
	return o
}

// encodeResult adds the response to o, which encodeOp returned for op.
func (n *normalizer) encodeResult(o object, op zk.Op, r zk.Result) {
	o["err"] = r.Err.Error()
	if op.Kind == zk.Multi {
		if r.Err != zk.OK {
			o["err"] = "failed"
		}
		ops := o["ops"].([]any)
		for i := range r.Results {
			n.encodeResult(ops[i].(object), op.Ops[i], r.Results[i])
		}
		return
	}
	if r.Err != zk.OK {
		return
	}
	switch op.Kind {
	case zk.Create:
		if r.Path != "" && r.Path != op.Path {
			o["created"] = r.Path
		}
	case zk.Exists, zk.Get:
		o[readVersionField] = r.Stat.Version
	case zk.Set:
		o["new_version"] = r.Stat.Version
	case zk.Children:
		children := make([]any, len(r.Children))
		for i, c := range r.Children {
			children[i] = c
		}
		o["children"] = children
	}
}
