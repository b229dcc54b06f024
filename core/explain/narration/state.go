package narration

// This file reads the state document. A trace file can hold anything, so a value of an unexpected
// type reads as empty.

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
)

// state is the cluster at one event.
type state struct {
	*trace.Document
	toolRunning  bool   // whether a Kafka command-line tool has started and not exited
	reconnecting string // the broker that the last command lets reconnect to ZooKeeper
}

func (s *state) apply(event *trace.Event) {
	s.Apply(event)
	if isCommand(event) && s.isLive() {
		s.toolRunning, s.reconnecting = false, "" // a canceled command never reports its end
	}
	switch event.Msg {
	case "admin.tool", "admin.tool.end":
		s.toolRunning = event.Msg == "admin.tool"
	case "admin.broker.resume", "admin.session.heal", "admin.session.expire":
		s.reconnecting = word(event.Arg("broker"))
	}
}

// names returns the children of path that pass a test, in display order.
func (s state) names(keep func(name string) bool, path ...string) []string {
	var kept []string
	for _, name := range s.Names(path...) {
		if keep(name) {
			kept = append(kept, name)
		}
	}
	return sortNames(kept)
}

func (s state) isUp(broker string) bool { return s.Get("broker", broker, "up") == true }

func (s state) isPaused(broker string) bool { return s.Has("hold", broker) }

// isActive reports whether a broker considers itself the controller.
func (s state) isActive(broker string) bool { return s.Get("ctl", broker, "isActive") == true }

// isUnelected reports whether a broker considers itself the controller only because someone else
// wrote its ID to /controller.
func (s state) isUnelected(broker string) bool {
	return s.isActive(broker) && number(s.Get("ctx", broker, "epoch")) == 0
}

// controller identifies a term of a controller. The zero value means that there is none.
type controller struct {
	broker string
	epoch  int64
	czxid  string // of /controller, instead of the epoch, for a broker in another process
}

// controller returns the broker that /controller names, provided that it acts as the controller
// or is in another process.
func (s state) controller() controller {
	if broker := remote.Controller(s.Document); broker != "" && len(remote.Witnesses(s.Document)) > 0 {
		return controller{broker: broker, czxid: word(s.Get("zk", "/controller", "czxid"))}
	}
	var znode struct{ BrokerID json.Number }
	err := json.Unmarshal([]byte(word(s.Get("zk", "/controller", "data"))), &znode)
	if broker := znode.BrokerID.String(); err == nil && s.isActive(broker) {
		return controller{broker: broker, epoch: number(s.Get("ctx", broker, "epoch"))}
	}
	return controller{}
}

func field(value any, name string) any {
	record, _ := value.(env.Record)
	return record.Get(name)
}

func number(value any) int64 {
	n, _ := value.(int64)
	return n
}

// word formats a scalar. The only zxids that are narrated are broker epochs, which are decimal.
func word(value any) string {
	switch value := value.(type) {
	case string:
		return env.DecimalZxid(value)
	case int64:
		return strconv.FormatInt(value, 10)
	case bool:
		return strconv.FormatBool(value)
	}
	return ""
}

// words formats the nonempty elements of a list, or a scalar as a list of one.
func words(value any) []string {
	list, ok := value.([]any)
	if !ok {
		list = []any{value}
	}
	var out []string
	for _, element := range list {
		if text := word(element); text != "" {
			out = append(out, text)
		}
	}
	return out
}

// sortNames sorts in place, with "orders-2" before "orders-10", and removes duplicates.
func sortNames(names []string) []string {
	stem := func(name string) string { return strings.TrimRight(name, "0123456789") }
	slices.SortFunc(names, func(a, b string) int {
		return cmp.Or(cmp.Compare(stem(a), stem(b)), len(a)-len(b), cmp.Compare(a, b))
	})
	return slices.Compact(names)
}

func firstOf(names []string, limit int) []string { return slices.Clip(names[:min(len(names), limit)]) }
