package diagram

// This file defines how things move in a scene. The site's TypeScript types are generated from it.

// Motion is the schedule of a message or a flow.
type Motion struct {
	// Legs holds the parts of the way, in order. Between two legs, and before a first one that starts
	// midway, the message waits.
	Legs []Leg `json:"legs"`
	// Number is the position in the order of arrival, from 1, for the still frame. Things that arrive
	// together share a number, as do the messages that carry one request to several brokers. It is 0 if the order
	// is obvious, for a pending message, and for most flows.
	Number int `json:"number,omitempty"`
	// Trips lists what it stands for in the trace: one trip or, for a batch, several.
	Trips []Trip `json:"-" ts:"-"`
}

// Leg is a movement without a stop. Times are milliseconds from the start of the scene, at normal speed.
type Leg struct {
	StartMS int   `json:"startMs"`
	EndMS   int   `json:"endMs"`
	From    Place `json:"from"`
	To      Place `json:"to"`
}

// Place is a point on the way of a message.
type Place string

// The places at which a leg can start or end.
const (
	Sender   Place = "sender"
	Midway   Place = "midway" // where a message waits or is dropped
	Receiver Place = "receiver"
)

// Trip locates one message in the trace, by event indexes.
type Trip struct {
	// Key identifies the message in Scene.InFlight. It is empty for a flow.
	Key string
	// Sent is the last event before the message left.
	Sent int
	// Arrives is the event that delivers or drops it.
	Arrives int
}

// Message is a request, a response or a watch event, or a batch of them.
type Message struct {
	Motion
	ID   string `json:"id"`
	Kind string `json:"kind" enum:"request,response,watch"`
	// From is "zookeeper", "operator", a node's ID or a controller's ID.
	From string `json:"from"`
	// To lists the receivers. Only a message between nodes can have more than one.
	To   []string `json:"to"`
	Text string   `json:"text"` // such as "create /controller" or "LeaderAndIsr: leader is 0"
	// Request is the ID of the request to ZooKeeper that this is the response to, if the scene has both. They share
	// a wire, a label and a number.
	Request string `json:"request,omitempty"`
	// Znode is the ID of the znode that the message is about, if the scene shows it.
	Znode string `json:"znode,omitempty"`
	// Part is the ID of the part at which it starts or ends, if its sender or receiver is the open controller.
	Part string `json:"part,omitempty"`
	// Outcome is "ok" or "error" for a response that reports success or a rejection. A message is
	// "lost" if it never arrives and "pending" if it is still on its way when the step ends.
	Outcome string `json:"outcome,omitempty" enum:"ok,error,lost,pending"`
	// Event is the index of the trace event that delivers the message or, if none does, sends it.
	Event int `json:"event"`
}

// Flow is a producer's traffic, or the replication of its records. It is drawn while it moves. After that,
// it is listed if it is kept or, with reduced motion, if it has a number.
type Flow struct {
	Motion
	// Kind is "write" from a producer to a broker, "fetch" from a leader to a follower,
	// "acknowledgment" or "rejection" from a broker to a producer, or "metadata" in either direction between them.
	// A "repeat" from a producer to a broker stands for the whole journeys of writes that the scene skips.
	Kind string `json:"kind" enum:"write,fetch,acknowledgment,rejection,metadata,repeat"`
	From string `json:"from"`
	To   string `json:"to"`
	// Label is that of the record, a count such as "×12", an error, or a phrase such as "leader is 1". An
	// acknowledgment has none.
	Label string `json:"label,omitempty"`
	// Kept marks a flow that the step is about: a lookup, a rejection or, with the detail "write-path", the way
	// of the last record.
	Kept bool `json:"kept,omitempty"`
	// Text says what a listed flow is, such as "write D" or "who leads?".
	Text string `json:"text,omitempty"`
}
