package kafkaplay

// This file compares the recorded ZooKeeper traffic of real brokers with the simulation's.

import (
	"fmt"
	"slices"
	"strings"
)

// zkTraffic compares the ZooKeeper requests and notifications of every broker thread.
func (c *comparison) zkTraffic() {
	want, got := recordedTraffic(c.step.Zk), c.observer.traffic
	keys := sortedThreads(want, got)
	for _, k := range keys {
		if k.thread == "api" {
			c.alignAPIReads(want, got, k.client)
			c.alignAPIReads(got, want, k.client)
		}
	}
	for _, k := range keys {
		c.zkThread(k, want[k], got[k])
	}
}

// alignAPIReads removes reads of a topic znode that a attributes to the main thread and b to the
// API thread. ZooKeeperClient sets the watch flag on any read of a path that has a handler, so a
// request handler's read looks like the controller's if the controller registered its handler
// first.
func (c *comparison) alignAPIReads(a, b traffic, client string) {
	controller, api := threadKey{client, controllerThread}, threadKey{client, "api"}
	for _, e := range slices.Clone(b[api]) {
		path := e.fields.text("path")
		if e.fields.text("op") != "get" || !topicPathPattern.MatchString(path) {
			continue
		}
		watched := "get " + path + " watch"
		if count(a[controller], watched) > count(b[controller], watched) &&
			count(b[api], e.key) > count(a[api], e.key) {
			c.skip(SkipRead, 1)
			a[controller], b[api] = withoutLast(a[controller], watched), withoutLast(b[api], e.key)
		}
	}
}

func count(list []*entry, key string) (n int) {
	for _, e := range list {
		if e.key == key {
			n++
		}
	}
	return n
}

// withoutLast returns list without its last entry that has the given key.
func withoutLast(list []*entry, key string) []*entry {
	for i := len(list) - 1; i >= 0; i-- {
		if list[i].key == key {
			return slices.Delete(slices.Clone(list), i, i+1)
		}
	}
	return list
}

// zkThread compares one thread's traffic and reports the first request that differs. Requests in
// the same batch are compared as a set.
func (c *comparison) zkThread(k threadKey, want, got []*entry) {
	name := "zk " + k.client + " " + k.thread
	loser := k.thread == controllerThread && brokerID(k.client) != c.step.Controller
	if loser && c.isElectionRace(want, got) {
		c.skip(SkipRead, len(want)-len(withoutControllerReads(want)))
		want, got = withoutControllerReads(want), withoutControllerReads(got)
	}
	withPosition := k.thread == controllerThread && !loser
	c.events(name, formatEvents(want, withPosition), formatEvents(got, withPosition))
	w, g := requestsOf(want), requestsOf(got)
	for i := 0; i < len(w); {
		n := batchLength(w[i:])
		if i+n > len(g) {
			c.fail(fmt.Sprintf("%s #%d", name, i+1), formatEntries(w[i:i+n], false),
				formatEntries(g[min(i, len(g)):], false))
			return
		}
		asSet := !c.options.exactOrder || k.thread != controllerThread
		if formatEntries(w[i:i+n], asSet) != formatEntries(g[i:i+n], asSet) {
			c.fail(fmt.Sprintf("%s #%d", name, i+1), formatEntries(w[i:i+n], false), formatEntries(g[i:i+n], false))
			return
		}
		i += n
	}
	if len(g) > len(w) {
		c.fail(fmt.Sprintf("%s #%d", name, len(w)+1), "no more requests", formatEntries(g[len(w):], false))
	}
}

// isElectionRace reports whether a controller election explains the difference in a losing broker's
// reads of /controller. Depending on whether it reads before or after the winner's write, it makes
// up to two more pairs of exists and getData calls.
func (c *comparison) isElectionRace(want, got []*entry) bool {
	isElection := func(e *entry) bool { return e.event && e.fields.text("path") == "/controller" }
	reads := func(list []*entry) int { return len(requestsOf(list)) - len(requestsOf(withoutControllerReads(list))) }
	more := reads(want) - reads(got)
	return -4 <= more && more <= 4 && (slices.ContainsFunc(want, isElection) || slices.ContainsFunc(got, isElection))
}

// events compares the sequence of a thread's watch notifications.
func (c *comparison) events(name string, want, got []string) {
	if w, g := strings.Join(want, ", "), strings.Join(got, ", "); w != g {
		c.fail(name+" events", orNone(w), orNone(g))
	}
}

func formatEvents(list []*entry, withPosition bool) (out []string) {
	for _, e := range list {
		if e.event && withPosition {
			out = append(out, fmt.Sprintf("%s after #%d", e.key, e.position))
		} else if e.event {
			out = append(out, e.key)
		}
	}
	return out
}

func requestsOf(list []*entry) (out []*entry) {
	for _, e := range list {
		if !e.event {
			out = append(out, e)
		}
	}
	return out
}

// withoutControllerReads returns list without the reads of /controller and its notifications.
func withoutControllerReads(list []*entry) []*entry {
	return slices.DeleteFunc(slices.Clone(list), func(e *entry) bool {
		op := e.fields.text("op")
		return e.fields.text("path") == "/controller" && (e.event || op == "exists" || op == "get")
	})
}

// formatEntries joins the entries' canonical forms, optionally sorted.
func formatEntries(list []*entry, sorted bool) string {
	out := make([]string, len(list))
	for i, e := range list {
		out[i] = canonical(e.fields)
	}
	if sorted {
		slices.Sort(out)
	}
	if len(out) == 0 {
		return "no more requests"
	}
	return strings.Join(out, " ")
}
