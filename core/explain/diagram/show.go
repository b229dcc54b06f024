package diagram

// This file defines how a step selects the parts of the cluster that its diagram shows.

import "slices"

// Show lists what a scene contains. The brokers are always drawn.
type Show struct {
	// Znodes lists paths, in which "*" matches one segment.
	Znodes []string `yaml:"znodes" json:"znodes,omitempty"`
	// Partitions lists the partitions or topics whose replicas are drawn; "*" means all. A large
	// cluster shows counts instead, plus the partitions that are listed by their full name.
	Partitions []string `yaml:"partitions" json:"partitions,omitempty"`
	// Writes lists the partitions whose availability to producers is shown, in the same way.
	Writes []string `yaml:"writes" json:"writes,omitempty"`
	// Controller lists what to draw of the controller. Any of its [Parts] opens it, and the expanded part
	// follows the work among those that are listed. "*" lets the reader open the others, as a lesson does. Alone,
	// it is the overview, in which no part is expanded. The controller stays closed while there are two or none,
	// unless "deposed" keeps the older one open. The other entries are "epoch", "metric:NAME", and values in the
	// cache: "brokers", "broker-epochs", "topics", "assignments", "leaders", "shutting-down", "deletions" or
	// "reassignments".
	Controller []string `yaml:"controller" json:"controller,omitempty"`
	// Brokers lists the fields drawn inside every node: "state", "epoch", "controller",
	// "controller-epoch", "metadata", "offsets", "isr", "leader", "reads" or "config:TYPE/NAME:KEY".
	// "config:KEY" is the dynamic broker config in effect, whether per-broker or cluster-wide.
	// With "leader", each follower says which broker it follows.
	Brokers []string `yaml:"brokers" json:"brokers,omitempty"`
	// Details adds "watches", "owners", "versions" or "zxids" to the znodes, or labels the "sessions".
	// With "addresses", a broker's registration shows its address instead of its epoch. "stale" marks
	// the replicas, cached values and brokers' fields that differ from ZooKeeper. "high-watermark" marks
	// it in a leader's log, and "write-path" lists the hops of the last record below the picture. With
	// "earlier-causes", the arrows of the state machines keep their labels from earlier steps.
	Details []string `yaml:"details" json:"details,omitempty"`
	// Hide omits "zookeeper", "controller", "roles" (leader and follower), "acks",
	// "leader-epoch" or "producer", for a reader who has not met them yet. Otherwise a steady producer and
	// the logs of its partition are drawn with that partition. "elapsed-time" omits captions such as
	// "3 s later" and how long a producer has waited, so that sessions have the only clocks.
	Hide []string `yaml:"hide" json:"hide,omitempty"`
	// Panels lists "broker-states", for the life cycle of the brokers.
	Panels []string `yaml:"panels" json:"panels,omitempty"`

	// Rows replaces the picture of the cluster with rows on a time axis. ZooKeeper's row has "znode:PATH",
	// "watch:PATH", "session:BROKER" and "notifications". The controller's has "controller:busy",
	// "cached-broker:BROKER", which adds what it believes of that broker, and "controller", for the times without
	// one. "broker:BROKER" (or "broker:*") shows a broker's role
	// for the Partitions or, with "notifications", its read position, its clock and the configs that Brokers lists.
	// If Brokers has "controller-epoch", it shows the highest one that the broker has seen instead of that role.
	// "producer:NAME" shows a producer's records and waits.
	Rows []string `yaml:"rows" json:"rows,omitzero"`
	// Axis holds the ends of that axis in seconds or minutes, as in [-4s, 20s]. Zero is the run's first command,
	// other than a wait or the start of a producer. With "notifications", zero is the present, and the default is
	// the last 30 minutes.
	Axis []string `yaml:"axis" json:"axis,omitempty"`

	// Messages selects the messages to draw. An entry is "read PATH", "write PATH", "watch PATH" or a
	// Kafka API name such as "LeaderAndIsr". It may end in "@NODE" to select one node's messages, and
	// in "request" or "response" to select one direction. If Messages is nil, the scene has the main
	// messages about the znodes and partitions that it shows. A successful response to one of the
	// controller's Kafka requests is drawn only if "response" selects it.
	Messages []string `yaml:"messages" json:"messages,omitzero"`
	// Subjects lists the IDs of the items to emphasize.
	Subjects []string `yaml:"subjects" json:"subjects,omitempty"`

	// Closed keeps the controller closed whatever Controller lists, on a page where the reader chooses.
	Closed bool `yaml:"-" json:"closed,omitempty"`
	// KeepOpen is for the reader who has opened it there. It then stays open through an election, and is an empty
	// shell while there is no controller.
	KeepOpen bool `yaml:"-" json:"keepOpen,omitempty"`
	// Unfolded draws every state and edge of the state machines, whichever the run uses.
	Unfolded bool `yaml:"-" json:"unfolded,omitempty"`
	// OpenBroker is the broker whose controller to open, even if it has yet to be elected and is empty.
	OpenBroker string `yaml:"-" json:"-" ts:"-"`
	// Earlier lists the partitions that earlier steps have shown. Their replicas are dimmed rather than
	// removed, which would look like a deletion. Inherit fills it in.
	Earlier []string `yaml:"-" json:"earlier,omitempty"`
	// InFlight is Scene.InFlight of the previous step. Those messages go on, whatever Messages selects.
	InFlight []string `yaml:"-" json:"inFlight,omitempty"`
}

// HasFixedAxis reports whether the scene is a time view of its whole run so far.
func (s Show) HasFixedAxis() bool {
	return len(s.Rows) > 0 && !slices.Contains(s.Rows, notificationsRow)
}

// Inherit returns s with its nil fields taken from previous, except for Messages, Subjects and InFlight.
func (s Show) Inherit(previous Show) Show {
	inherit := func(field *[]string, value []string) {
		if *field == nil {
			*field = value
		}
	}
	inherit(&s.Znodes, previous.Znodes)
	inherit(&s.Partitions, previous.Partitions)
	inherit(&s.Writes, previous.Writes)
	inherit(&s.Controller, previous.Controller)
	inherit(&s.Brokers, previous.Brokers)
	inherit(&s.Details, previous.Details)
	inherit(&s.Hide, previous.Hide)
	inherit(&s.Panels, previous.Panels)
	inherit(&s.Rows, previous.Rows)
	inherit(&s.Axis, previous.Axis)
	s.Earlier = keep(slices.Concat(previous.Earlier, previous.Partitions), func(pattern string) bool {
		return !slices.Contains(s.Partitions, pattern)
	})
	return s
}
