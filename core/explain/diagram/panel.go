package diagram

// This file defines the state machines, and the panel below the brokers that shows one.

// Panel is a state machine outside the controller.
type Panel struct {
	ID      string   `json:"id"` // "panel:NAME", with the name from Show.Panels
	Title   string   `json:"title"`
	Machine *Machine `json:"machine"`
}

// Machine is a state machine and the partitions, replicas or brokers in it.
type Machine struct {
	Kind string `json:"kind" enum:"partition,replica,broker"`
	// Title says what the tokens are, such as "Replicas, by broker".
	Title string `json:"title,omitempty"`
	// States holds those that the run needs, and Edges its transitions as "FROM>TO", using state IDs.
	States []MachineState `json:"states"`
	Edges  []string       `json:"edges"`
	// Partial reports whether the run has states for deletion, which a later scene adds.
	Partial bool `json:"partial,omitempty"`
	// Labels holds the causes of edges that the scene need not take, by edge. Each has versions, the longest first.
	Labels map[string][]string `json:"labels,omitempty" ts:"{ [edge: string]: string[] }"`
	// Failure is the transition that an election has failed to make, if there has been none since.
	Failure *Transition `json:"failure,omitempty"`
	Tokens  []Token     `json:"tokens,omitempty"`
	// Transitions holds the scene's transitions so far, in order of first occurrence.
	Transitions []Transition `json:"transitions,omitempty"`
	// CountText, such as "{count} replicas", labels tokens that are merged for lack of room.
	CountText string `json:"countText"`
	// ListText, such as "brokers {ids}", is preferred to CountText if it is set and fits.
	ListText string `json:"listText,omitempty"`
}

// MachineState is a state of a Machine.
type MachineState struct {
	ID    string `json:"id"`    // Kafka's name, such as "OnlinePartition"
	Label string `json:"label"` // such as "Online"
	Style string `json:"style,omitempty" enum:"ok,problem"`
	// Unlisted counts the tokens in this state that Machine.Tokens leaves out. A machine with many lists only
	// those that move during the scene, because every frame repeats them.
	Unlisted int `json:"unlisted,omitempty"`
}

// Token is a partition, replica or broker in a Machine.
type Token struct {
	ID    string `json:"id"`
	Label string `json:"label"`
	// Mark is drawn in place of the label, here and on the replica's broker, if all tokens are replicas of one
	// partition. It is the ID of that broker.
	Mark  string `json:"mark,omitempty"`
	State string `json:"state"` // empty while no controller knows it
}

// Transition is a state change that one or more tokens made for the same reason. It follows an edge
// unless a broker's process died.
type Transition struct {
	From   string   `json:"from"`
	To     string   `json:"to"`
	Cause  string   `json:"cause"`  // such as "leader died"; empty if none is known to concern the tokens
	Tokens []string `json:"tokens"` // IDs, in the order in which they moved
}
