package view

import (
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
)

// This file keeps the data that the site displays up to date. After each trace event, it recomputes
// only the entries that depend on the changed cluster state.

// Projector keeps the view subtree of a state document up to date.
//
// It handles an event in two phases. First the on... methods examine each changed leaf, maintain
// the indexes and invalidate the view entries that depend on the leaf. Then the update... methods
// recompute each invalidated entry once. Invalidating too much is harmless, because the document
// ignores writes that change nothing.
//
// Broker IDs and partitions are strings throughout, as they are in document paths.
type Projector struct {
	doc     *trace.Document
	invalid [numSections][]entryKey
	changes []env.Change

	// Indexes of the ZooKeeper state.
	assignments       map[string]topicAssignment // parsed topic znodes, by topic
	states            map[string]leaderAndISR    // parsed state znodes, by partition
	ledPartitions     multimap[string]           // by the leader in their state znode
	reassignRequested set                        // partitions in /admin/reassign_partitions
	reassigning       set                        // partitions with adding or removing replicas
	children          multimap[string]           // of the znodes that act as work queues
	configZnodes      set
	sessions          multimap[string]   // session IDs, by client
	handlers          multimap[watchKey] // clients that have a handler
	rows              set                // znodes that have a row

	// Indexes of the brokers' state.
	controllers      set                // brokers that consider themselves the controller
	primary          string             // see View.PrimaryController
	cachedPartitions multimap[cacheKey] // partition numbers cached for a topic znode
	differences      multimap[cacheKey] // members of a collection that differ from ZooKeeper
	mismatches       multimap[string]   // znodes whose cache entry differs, by controller
	stateCounts      map[entryKey]int64 // by controller and "MACHINE/STATE"
	listeners        set                // brokers that listen for config changes
}

// New returns a projector for an empty document. Call Begin if the document is not empty.
func New() *Projector {
	return &Projector{
		assignments:      map[string]topicAssignment{},
		states:           map[string]leaderAndISR{},
		ledPartitions:    multimap[string]{},
		reassigning:      set{},
		children:         multimap[string]{},
		configZnodes:     set{},
		sessions:         multimap[string]{},
		handlers:         multimap[watchKey]{},
		rows:             set{},
		controllers:      set{},
		cachedPartitions: multimap[cacheKey]{},
		differences:      multimap[cacheKey]{},
		mismatches:       multimap[string]{},
		stateCounts:      map[entryKey]int64{},
		listeners:        set{},
	}
}

// Compute returns the changes that build the view of doc from scratch. Any view that doc already
// contains is ignored.
func Compute(doc *trace.Document) []env.Change { return New().Begin(doc) }

// Begin initializes a new projector from doc and returns the changes that build its view.
func (p *Projector) Begin(doc *trace.Document) []env.Change {
	p.doc = doc
	doc.Walk(func(path env.Path, value any) bool {
		p.onChange(trace.Diff{Path: path, After: value})
		return true
	})
	return slices.DeleteFunc(p.flush(), func(change env.Change) bool { return change.After == nil })
}

// Project returns the changes to the view that follow from event, which must already have been
// applied to doc. It is meant to be used as trace.Recorder.Project.
func (p *Projector) Project(event *trace.Event, doc *trace.Document) []env.Change {
	p.doc = doc
	for _, diff := range event.Diff {
		p.onChange(diff)
	}
	return p.flush()
}

// onChange dispatches a changed leaf. See State for the meaning of the path segments.
func (p *Projector) onChange(diff trace.Diff) {
	switch path := diff.Path; path[0] {
	case "zk":
		p.onZnodeChange(diff)
	case "watch":
		p.onWatchChange(diff)
	case "handler":
		p.onHandlerChange(diff)
	case "session":
		p.onSessionChange(diff)
	case "ctl":
		p.onControllerChange(diff)
	case "ctx":
		p.onContextChange(diff)
	case "broker":
		p.onBrokerChange(diff)
	case "notices":
		p.onListenerChange(diff)
	case "lane":
		p.invalidate(requestSection, path[1], path[2])
	case "batch":
		from, owner, kind, to := path[1], path[2], path[3], path[4]
		p.invalidate(batchSection, from+">"+to, owner+"."+kind)
	case "config":
		broker, entityType, entity := path[1], path[2], path[3]
		p.invalidate(staleConfigSection, configPrefix+entityType+"/"+entity, broker)
	case "clock":
		p.invalidateNotifications(path[1])
	case "metric":
		p.invalidate(metricSection, path[1], path[2])
	}
}

// section identifies a field of View. Sections are updated in this order, so an update may
// invalidate entries of later sections only.
type section int

const (
	primarySection section = iota
	controllerSection
	rowSection
	cacheSection
	mismatchSection
	watchSection
	stateCountSection
	brokerSection
	replicaSection
	partitionSection
	requestSection
	batchSection
	sessionSection
	metricSection
	notificationSection
	staleConfigSection
	configWatchSection
	numSections
)

// entryKey identifies an entry within a section. It holds the arguments of its update method.
type entryKey [2]string

func (p *Projector) invalidate(s section, args ...string) {
	var key entryKey
	copy(key[:], args)
	p.invalid[s] = append(p.invalid[s], key)
}

// flush recomputes the invalidated entries. They are often found by iterating over maps, so they
// are sorted to keep traces deterministic.
func (p *Projector) flush() []env.Change {
	p.changes = nil
	for s := range numSections {
		keys := p.invalid[s]
		p.invalid[s] = keys[:0]
		slices.SortFunc(keys, func(a, b entryKey) int { return slices.Compare(a[:], b[:]) })
		for _, key := range slices.Compact(keys) {
			p.update(s, key)
		}
	}
	return p.changes
}

func (p *Projector) update(s section, key entryKey) {
	switch s {
	case primarySection:
		p.updatePrimary()
	case controllerSection:
		p.updateController(key[0])
	case rowSection:
		p.updateRow(key[0], key[1])
	case cacheSection:
		p.updateCacheEntry(key[0], key[1])
	case mismatchSection:
		p.updateMismatches(key[0])
	case watchSection:
		p.updateWatch(key[0], key[1])
	case stateCountSection:
		p.updateStateCount(key[0], key[1])
	case brokerSection:
		p.updateBroker(key[0])
	case replicaSection:
		p.updateReplica(key[0], key[1])
	case partitionSection:
		p.updatePartition(key[0])
	case requestSection:
		p.updateRequest(key[0], key[1])
	case batchSection:
		p.updateBatch(key[0], key[1])
	case sessionSection:
		p.updateCurrentSession(key[0])
	case metricSection:
		p.updateMetric(key[0], key[1])
	case notificationSection:
		p.updateNotification(key[0], key[1])
	case staleConfigSection:
		p.updateStaleConfig(key[0], key[1])
	case configWatchSection:
		p.updateConfigWatches()
	}
}

// set writes a value at a path relative to the view.
func (p *Projector) set(value any, path ...string) {
	p.changes = append(p.changes, env.Set(value, slices.Concat([]string{"view"}, path)...))
}

// unset removes the subtree at a path relative to the view.
func (p *Projector) unset(path ...string) { p.set(nil, path...) }

// setIf writes value if present is true and otherwise removes the path.
func (p *Projector) setIf(present bool, value any, path ...string) {
	if !present {
		value = nil
	}
	p.set(value, path...)
}
