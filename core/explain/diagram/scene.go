package diagram

import "controllerscope/core/kafka/state"

// This file defines a scene: the contents of the animated cluster diagram for one step. The site's
// TypeScript types are generated from it.

// Scene is the animation of one step. It opens on Start, and the stages replace that frame one after
// another while the messages and flows travel. Its still frame is the last one, with all messages.
//
// All text is already translated. An item has the same ID in every frame and scene.
type Scene struct {
	Start  Frame   `json:"start"`
	Stages []Stage `json:"stages,omitempty"`
	// Messages is in order of arrival.
	Messages []Message `json:"messages,omitempty"`
	Flows    []Flow    `json:"flows,omitempty"`
	// DurationMS is the length of the animation at normal speed. It is 0 if nothing moves or changes.
	DurationMS int `json:"durationMs,omitempty"`
	// Moments is in order of their ends. A beat of continuous playback has none.
	Moments []Moment `json:"moments,omitempty"`
	// InFlight identifies the messages that are still on their way. Pass it to the next scene of the
	// run as Show.InFlight.
	InFlight []string `json:"inFlight,omitempty"`
	// Subjects holds the IDs of the items that the step is about.
	Subjects []string `json:"subjects,omitempty"`
	// Bystanders holds the IDs of what a phone may leave out, starting with the least useful.
	Bystanders []string `json:"bystanders,omitempty"`
	// Description is the text alternative for screen readers, one sentence per entry.
	Description []string `json:"description,omitempty"`
	// Decision replaces the open controller's caption once the scene is at rest. A beat has none.
	Decision *Decision `json:"decision,omitempty"`
	// HeartbeatLabel is set only in a scene without messages, which has room for it.
	HeartbeatLabel string `json:"heartbeatLabel,omitempty"`
}

// Moment is one thing that happens in a scene, such as a message that arrives and the change that it causes.
// Times are as in a Stage.
type Moment struct {
	StartMS int `json:"startMs"`
	EndMS   int `json:"endMs"`
	// Parts holds the IDs of the items that act or change.
	Parts []string `json:"parts,omitempty"`
	// Stop is a label, such as "orders-0 Offline", if this is one of the scene's few main moments.
	Stop string `json:"stop,omitempty"`
}

// Stage is a change of the picture, because messages arrive, time has passed, or something happens
// inside a process. Times are milliseconds from the start of the scene, at normal speed.
type Stage struct {
	// Sessions count down from StartMS until AtMS, when Frame appears. The contents of its panels and of
	// its expanded part then change from MoveMS until EndMS.
	StartMS int   `json:"startMs"`
	AtMS    int   `json:"atMs"`
	MoveMS  int   `json:"moveMs"`
	EndMS   int   `json:"endMs"`
	Frame   Frame `json:"frame"`
	// Ticks holds the captions that take turns, at equal intervals, while sessions count down.
	Ticks []string `json:"ticks,omitempty"`
	// First and Last are the indexes of the trace events whose changes are new in Frame.
	First int `json:"-" ts:"-"`
	Last  int `json:"-" ts:"-"`
}

// Frame is the visible part of the cluster's state at one moment.
type Frame struct {
	// Caption says how much time has passed in the scene, as in "18 s later", or that a new run starts.
	Caption string `json:"caption,omitempty"`
	// Time is present if the step shows rows on a time axis. The frame then has nothing else.
	Time *TimeView `json:"time,omitempty"`
	// ZooKeeper is absent if the step hides it.
	ZooKeeper *ZooKeeper `json:"zookeeper,omitempty"`
	// Operator is the label of the admin client. It is set if the scene has a message from or to it.
	Operator string `json:"operator,omitempty"`
	// Inside is present if the controller is open.
	Inside *Inside `json:"inside,omitempty"`
	// Nodes is in display order and has the same members in every frame of a scene.
	Nodes     []Node     `json:"nodes,omitempty"`
	Producers []Producer `json:"producers,omitempty"`
	Writes    []Writes   `json:"writes,omitempty"`
	Panels    []Panel    `json:"panels,omitempty"`
}

// ZooKeeper is the ensemble and the znodes that the step shows. Its ID is "zookeeper".
type ZooKeeper struct {
	Status string `json:"status,omitempty"` // a problem, such as "no quorum"
	Down   bool   `json:"down,omitempty"`   // it serves no requests
	// Servers holds the servers of a real ensemble. Their IDs are "server:NAME".
	Servers []Item `json:"servers,omitempty"`
	Znodes  []Item `json:"znodes,omitempty"`
}

// Item is a labeled value: a znode, a replica, or a field in a process's memory.
type Item struct {
	// ID is "znode:PATH", "replica:BROKER:PARTITION", "cache:BROKER:FIELD" or "field:NODE:FIELD".
	ID    string `json:"id"`
	Label string `json:"label"`
	// ShortLabel is the name that messages use for a znode with a long path, such as "orders-0 state".
	ShortLabel string `json:"shortLabel,omitempty"`
	// Value is a summary such as "broker 0", "0 → 1" or "follower". Its parts are separated by
	// " · ", where the diagram prefers to break lines.
	Value string `json:"value"`
	Note  string `json:"note,omitempty"` // such as "watched by 0, 1, 2" or "not in ISR"
	// Style is "absent" for a missing znode or a replica without a role, and "problem" for a value
	// that is stale or has failed, such as a leader that has been replaced. The text always says the same.
	Style string `json:"style,omitempty" enum:"leader,follower,absent,problem"`
	// Watch is "set" on a znode that is being watched, and "used" if its last watch has fired.
	Watch string `json:"watch,omitempty" enum:"set,used"`
	// Log is an excerpt of a replica's log, if the scene follows its partition.
	Log *Log `json:"log,omitempty"`
	// Mark is the Token.Mark of a replica in the open controller.
	Mark string `json:"mark,omitempty"`
	// Dimmed marks a replica that the step does not need. It is left out if there is no room.
	Dimmed bool `json:"dimmed,omitempty"`
	// Changed reports whether the item differs from the start of the scene.
	Changed bool `json:"changed,omitempty"`
	// Path locates the value in the state document, for inspecting it.
	Path []string `json:"path,omitempty"`
	// Sources holds the paths of the fields that the text is made from, if that is not all of Path. "Why?"
	// explains their last change. A path may select a part of a leaf; see trace.Part.
	Sources []state.Path `json:"sources,omitempty" ts:"string[][]"`
	// Stale marks a copy that differs from ZooKeeper. The text says the same.
	Stale bool `json:"stale,omitempty"`
}

// Log is an excerpt of a replica's log.
type Log struct {
	// Records is in order, and includes the last one. The replicas of a partition have records for
	// the same offsets, as far as their logs reach.
	Records []Record `json:"records,omitempty"`
	// Longest is the length of the partition's longest log. If that many records fit, none is elided.
	Longest int64 `json:"longest"`
	// Count, such as "12 records", is for a log whose records cannot all be drawn.
	Count string `json:"count"`
	// Note says what is wrong with the log, such as "2 truncated".
	Note string `json:"note,omitempty"`
	// Text describes the log for screen readers, such as "8 records · 2 uncommitted".
	Text string `json:"text"`
	// HighWatermark is present on a leader, if the step asks for it.
	HighWatermark *HighWatermark `json:"highWatermark,omitempty"`
}

// HighWatermark marks the end of the committed records.
type HighWatermark struct {
	Offset int64  `json:"offset"` // of the first uncommitted record
	Label  string `json:"label"`
}

// Record is a record in a log. It has the same label on every replica, and no other record has it.
type Record struct {
	Offset int64  `json:"offset"`
	Label  string `json:"label"`
	// State is "lost" if the record was acknowledged but the elected leader lacks it, "truncated" if
	// the scene has removed it, and "stored" on a broker that is not serving the partition.
	State string `json:"state" enum:"committed,uncommitted,lost,truncated,stored"`
}

// Producer is an application that keeps writing to a partition.
type Producer struct {
	ID    string `json:"id"` // "producer:NAME"
	Title string `json:"title"`
	Acks  string `json:"acks"` // such as "acks=all"
	// Node is the ID of the leader in its cached metadata. It is empty if there is none.
	Node   string `json:"node,omitempty"`
	State  string `json:"state" enum:"writing,waiting,stopped"`
	Status string `json:"status"` // such as "waiting for 7 s · broker 0 is unreachable"
	// Queue holds the labels of the newest records that have no result yet, and Pending counts all.
	Queue   []string `json:"queue,omitempty"`
	Pending int64    `json:"pending,omitempty"`
	Counts  string   `json:"counts"` // such as "6 acknowledged · 0 lost"
	// HasLosses reports whether any record has been lost or has failed.
	HasLosses bool `json:"hasLosses,omitempty"`
}

// Node is a broker or a standalone ZooKeeper client.
type Node struct {
	ID     string `json:"id"` // "broker:0" or "client:A"
	Title  string `json:"title"`
	State  string `json:"state" enum:"up,down,paused,remote"` // "remote" is in another process
	Status string `json:"status,omitempty"`                   // such as "crashed", "restarted" or "shutting down"
	Rack   string `json:"rack,omitempty"`                     // such as "rack a"
	// Isolated reports whether the broker can reach only clients.
	Isolated bool `json:"isolated,omitempty"`
	// CutFrom holds the IDs of the single brokers that it cannot reach.
	CutFrom []string `json:"cutFrom,omitempty"`
	// Clock is present only if the broker's clock is wrong.
	Clock *Clock `json:"clock,omitempty"`
	// Session is absent if the node has no ZooKeeper session.
	Session *Session `json:"session,omitempty"`
	// Replicas holds the replicas of the partitions that the step shows.
	Replicas []Item `json:"replicas,omitempty"`
	// Fields holds other local state and, in a large cluster, the counts of leaders and followers.
	Fields []Item `json:"fields,omitempty"`
	// Controller is present while the broker considers itself the active controller, unless that is open.
	Controller *Controller `json:"controller,omitempty"`
}

// Clock is a broker's clock that differs from ZooKeeper's.
type Clock struct {
	ID   string `json:"id"`   // "clock:BROKER"
	Text string `json:"text"` // such as "Clock 20 min fast"
	// SkewMS is how far the clock is ahead. It is negative for a slow clock.
	SkewMS int64 `json:"skewMs"`
}

// Session is a node's ZooKeeper session.
type Session struct {
	// State is "silent" once heartbeats stop, and "ended" for the rest of the scene in which the
	// session expires or is closed.
	State string `json:"state" enum:"connected,silent,ended"`
	// Text is a label such as "session". In "expires in {seconds} s", the diagram substitutes
	// Seconds, so that it can count down between frames.
	Text    string `json:"text,omitempty"`
	Seconds int    `json:"seconds,omitempty"`
	// Timeout is the number of seconds from which the countdown started.
	Timeout int `json:"timeout,omitempty"`
}

// Controller is the controller inside a broker.
type Controller struct {
	ID     string `json:"id"` // "controller:0"
	Title  string `json:"title"`
	Epoch  string `json:"epoch,omitempty"`  // such as "epoch 1"
	Status string `json:"status,omitempty"` // such as "busy" or "replaced"
	// Stale reports whether the broker is a zombie, is fenced or was never elected. Status says which.
	Stale bool `json:"stale,omitempty"`
	// Fields holds the cached values that the step shows.
	Fields []Item `json:"fields,omitempty"`
}

// Writes says whether a producer can write to a partition.
type Writes struct {
	ID    string `json:"id"`    // "writes:PARTITION"
	Label string `json:"label"` // such as "Writes to orders-1"
	Text  string `json:"text"`  // such as "failing for 18 s: leader is down"
	// State is "recovered" if writes succeed after an outage that Text reports, and "delayed" if they are accepted
	// but wait for a follower before they are acknowledged.
	State string `json:"state" enum:"ok,recovered,delayed,failing"`
	// Node is the ID of the broker that a producer would send to. It is empty if there is none.
	Node string `json:"node,omitempty"`
}
