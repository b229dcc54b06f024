package env

// This file defines the events with which brokers, controllers and ZooKeeper report what they do,
// and lists the kinds of events.

// TraceEvent records one action of a component and its effect on the state document. Its values are
// shared with the receiver and must not be modified afterward.
type TraceEvent struct {
	Kind    Kind
	Thread  string   // defaults to the running thread
	Entity  string   // the subject, such as "orders-0", "/controller", "broker 2"
	Msg     string   // message key; see Message
	Args    []Field  // message arguments
	Changes []Change // changes to the state document
	Reads   []Path   // inputs to a decision; the events that last wrote them become its causes
	IDs     IDs
}

// IDs holds the identifiers associated with a trace event, formatted by [Zxid], [Session] and
// [Correlation]. Event is the ID of a controller event. Fields that do not apply are empty.
type IDs struct {
	Zxid        string `json:"zxid,omitempty"`
	Session     string `json:"session,omitempty"`
	Event       string `json:"event,omitempty"`
	Correlation string `json:"correlation,omitempty"`
}

// Message describes one message key. Each package lists its keys in a variable named Messages; the
// English and Chinese text is in the events catalogs of package locale.
type Message struct {
	Key string `json:"-"`
	// Src is the Go function, such as "controller.(*Controller).processBrokerChange".
	Src string `json:"src"`
	// Kafka is the corresponding Kafka method, such as "KafkaController.processBrokerChange".
	Kafka string `json:"kafka"`
	// Args lists the names of the arguments that events with this key carry.
	Args []string `json:"-"`
}

// Kind is the category of a trace event.
type Kind string

// The kinds of trace events. Scripts and saved traces depend on these strings.
const (
	ZkRead                Kind = "zk.read"
	ZkCreate              Kind = "zk.create"
	ZkSet                 Kind = "zk.set"
	ZkDelete              Kind = "zk.delete"
	ZkMulti               Kind = "zk.multi"
	ZkCheck               Kind = "zk.check"
	ZkError               Kind = "zk.error"
	WatchSet              Kind = "watch.arm"
	WatchFire             Kind = "watch.fire"
	WatchLost             Kind = "watch.lost"
	SessionOpen           Kind = "session.open"
	SessionDisconnect     Kind = "session.cut"
	SessionReconnect      Kind = "session.heal"
	SessionClose          Kind = "session.close"
	SessionExpire         Kind = "session.expire"
	SessionExpiryNotified Kind = "session.learn"
	EventPut              Kind = "event.put"
	EventTake             Kind = "event.take"
	EventDone             Kind = "event.done"
	EventPreempt          Kind = "event.preempt"
	EventFail             Kind = "event.fail"
	ContextUpdate         Kind = "ctx.set"
	StateChange           Kind = "sm.move"
	StateChangeFailed     Kind = "sm.refuse"
	RequestBatch          Kind = "req.batch"
	RequestSend           Kind = "req.send"
	RequestDeliver        Kind = "req.deliver"
	RequestFenced         Kind = "req.fenced"
	RequestDrop           Kind = "req.drop"
	Response              Kind = "resp"
	BrokerState           Kind = "broker.state"
	ConfigApply           Kind = "config.apply"
	NotificationSkip      Kind = "notice.skip"
	NotificationPurge     Kind = "notice.purge"
	TimerSet              Kind = "timer.set"
	TimerFire             Kind = "timer.fire"
	Hold                  Kind = "hold"
	Release               Kind = "release"
	Admin                 Kind = "admin"
	ClockAdvance          Kind = "clock.warp"
	Fault                 Kind = "fault"
)

// Kinds returns all kinds in declaration order.
func Kinds() []Kind {
	return []Kind{ZkRead, ZkCreate, ZkSet, ZkDelete, ZkMulti, ZkCheck, ZkError, WatchSet, WatchFire, WatchLost,
		SessionOpen, SessionDisconnect, SessionReconnect, SessionClose, SessionExpire, SessionExpiryNotified,
		EventPut, EventTake, EventDone, EventPreempt, EventFail, ContextUpdate, StateChange, StateChangeFailed,
		RequestBatch, RequestSend, RequestDeliver, RequestFenced, RequestDrop, Response, BrokerState,
		ConfigApply, NotificationSkip, NotificationPurge,
		TimerSet, TimerFire, Hold, Release, Admin, ClockAdvance, Fault}
}
