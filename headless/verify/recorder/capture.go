//go:build unix

package recorder

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"
)

// This file collects and orders the Kafka and ZooKeeper traffic of the real cluster being recorded.

// A capture accumulates the traffic that the proxies of one cluster observe.
type capture struct {
	ports PortSlot

	mu           sync.Mutex
	lastActivity time.Time

	// Traffic of the current step.
	entries  []*zkEntry
	requests []object
	batches  map[threadKey]int // number of batches so far

	// Stable names for values that differ between runs; see normalize.go.
	sessions      map[int64]int     // session ID -> broker ID
	epochs        map[int64]string  // czxid of a registration -> "E1.2"
	registrations map[int]int       // broker ID -> number of registrations
	topicIDs      map[string]string // UUID -> "id:orders"
	topicIDCount  map[string]int    // topic name -> number of IDs it has had

	// Inputs of shouldLoseElection.
	candidates map[int]bool
	winner     int
	race       bool
}

// A threadKey identifies one thread of one broker. Broker 0 is the operator.
type threadKey struct {
	broker int
	thread string
}

// A zkEntry is a ZooKeeper request with its response, or a watch notification.
type zkEntry struct {
	threadKey
	op     int32
	zxid   int64 // nonzero for a successful write
	fields object
}

func newCapture(ports PortSlot) *capture {
	return &capture{
		ports:         ports,
		batches:       map[threadKey]int{},
		sessions:      map[int64]int{},
		epochs:        map[int64]string{},
		registrations: map[int]int{},
		topicIDs:      map[string]string{},
		topicIDCount:  map[string]int{},
		candidates:    map[int]bool{},
	}
}

// update calls f with mu held and resets the idle time.
func (c *capture) update(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
	c.lastActivity = time.Now()
}

func (c *capture) markActive() { c.update(func() {}) }

func (c *capture) idleTime() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return time.Since(c.lastActivity)
}

func (c *capture) registrationCount(broker int) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.registrations[broker]
}

// lookUpEpoch returns the broker epoch named by args[0], such as "E3.1", or the broker's newest
// epoch if args is empty. It returns -1 for an unknown epoch.
func (c *capture) lookUpEpoch(id int, args []string) int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	want := fmt.Sprintf("E%d.%d", id, c.registrations[id])
	if len(args) > 0 {
		want = args[0]
	}
	for zxid, n := range c.epochs {
		if n == want {
			return zxid
		}
	}
	return -1
}

// setCandidate sets whether a broker is able to win the next controller election.
func (c *capture) setCandidate(broker int, candidate bool) {
	c.update(func() { c.candidates[broker] = candidate })
}

// shouldLoseElection reports whether another broker should win the controller election: the step's
// winner, or else the candidate with the lowest ID. The caller must hold mu.
func (c *capture) shouldLoseElection(broker int) bool {
	if c.race {
		return false
	}
	for _, id := range append([]int{c.winner}, slices.Sorted(maps.Keys(c.candidates))...) {
		if c.candidates[id] {
			return id != broker
		}
	}
	return false
}

var threadOrder = map[string]int{"startup": 1, controllerThread: 2, "api": 3, "config": 4, "feature": 5}

// finishStep returns the normalized and sorted traffic of the current step, and starts a new one.
func (c *capture) finishStep() (entries, toBrokers, toController []any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var zxids []int64
	for _, e := range c.entries {
		if e.zxid != 0 {
			zxids = append(zxids, e.zxid)
		}
	}
	slices.Sort(zxids)
	zxids = slices.Compact(zxids)
	// Normalize before sorting, so that topic IDs are numbered chronologically.
	for _, e := range c.entries {
		c.normalize(e.fields)
		if rank, ok := slices.BinarySearch(zxids, e.zxid); ok {
			e.fields["w"] = rank + 1
		}
	}
	slices.SortStableFunc(c.entries, func(a, b *zkEntry) int {
		return cmp.Or(a.broker-b.broker, threadOrder[a.thread]-threadOrder[b.thread])
	})
	// Return copies, because a proxy may still add a late response to the original.
	for _, e := range c.entries {
		entries = append(entries, maps.Clone(e.fields))
	}

	slices.SortStableFunc(c.requests, func(a, b object) int { return a["to"].(int) - b["to"].(int) })
	for _, request := range c.requests {
		c.normalize(request)
		if request["kind"] == "AlterIsr" || request["kind"] == "ControlledShutdown" {
			toController = append(toController, maps.Clone(request))
		} else {
			toBrokers = append(toBrokers, maps.Clone(request))
		}
	}
	slices.SortStableFunc(toController, func(a, b any) int {
		return cmp.Compare(a.(object)["from"].(int32), b.(object)["from"].(int32))
	})
	c.entries, c.requests = nil, nil
	clear(c.batches)
	return entries, toBrokers, toController
}
