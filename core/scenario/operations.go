package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/producer"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// This file decides what the sandbox offers when the user clicks ZooKeeper, a broker, a producer or a message.

// Operation is an entry in a menu. Its script only starts things. Following it with "until idle"
// plays out the consequences, including any session timeout.
type Operation struct {
	Name   string `json:"name"`             // such as "crash"; the site translates it
	Broker string `json:"broker,omitempty"` // the broker that it affects
	// Producer is the steady producer that it affects.
	Producer string `json:"producer,omitempty"`
	// Topic is the topic that it creates, deletes or configures.
	Topic string `json:"topic,omitempty"`
	// ZooKeeper marks an operation on the simulated ensemble as a whole, or on the configs that it stores.
	ZooKeeper bool `json:"zookeeper,omitempty"`
	// Server is the real ZooKeeper server that it affects.
	Server string `json:"server,omitempty"`
	Script string `json:"script"` // one or more lines
	// Advanced marks an operation that has no everyday counterpart, but that an exercise may need.
	Advanced bool `json:"advanced,omitempty"`
	// Repair marks a suggestion that undoes a fault.
	Repair bool `json:"repair,omitempty"`
}

// Menu holds the operations on ZooKeeper, brokers, producers and topics that apply at one moment.
type Menu struct {
	Operations []Operation `json:"operations"`
	// Suggested holds up to three instructive things to try next.
	Suggested []Operation `json:"suggested"`
	// Idle reports whether nothing more will happen without a command.
	Idle bool `json:"idle"`
}

// MessageMenu holds the operations on a message. They must run after the trace event Base.
type MessageMenu struct {
	Base       int         `json:"base"`
	Operations []Operation `json:"operations"`
}

const maxSuggested = 3

// Menu returns the operations on ZooKeeper, brokers, producers and topics that apply now.
func (r *Run) Menu() Menu {
	menu := Menu{Operations: []Operation{}, Suggested: []Operation{}, Idle: true}
	if r.simulation == nil {
		return menu
	}
	// This repair is suggested first, because no broker can start or reconnect without a quorum.
	menu.Operations = append(menu.Operations, quorumOperation(r.simulation))
	for _, id := range r.simulation.Brokers() {
		menu.Operations = append(menu.Operations, BrokerOperations(id, conditionOf(r.simulation, id))...)
		menu.Operations = append(menu.Operations, r.simulatedFaults(id)...)
	}
	for _, name := range slices.Sorted(maps.Keys(r.producers)) {
		menu.Operations = append(menu.Operations, r.producerOperations(name)...)
	}
	menu.Operations = append(menu.Operations, r.topicOperations()...)
	menu.Operations = append(menu.Operations, r.retentionOperations()...)
	menu.Operations = append(menu.Operations, releaseOthers(r.simulation)...)
	menu.Suggested = suggestOperations(menu.Operations, r.ActiveController())
	menu.Idle = r.simulation.Idle()
	return menu
}

// quorumOperation returns the operation that takes ZooKeeper's quorum away, or restores it.
func quorumOperation(s *sim.Simulation) Operation {
	if s.HasQuorum() {
		return Operation{Name: "loseQuorum", ZooKeeper: true, Script: "zk lose-quorum"}
	}
	return Operation{Name: "regainQuorum", ZooKeeper: true, Script: "zk regain-quorum"}
}

// BrokerCondition is the part of a broker's state that decides which operations apply to it.
type BrokerCondition struct {
	Running, Paused bool
	Started         bool // its startup is complete
	HasSession      bool
	Disconnected    bool // from ZooKeeper
	Isolated        bool // by "broker isolate"
	NoQuorum        bool // ZooKeeper is down, so reconnecting cannot succeed
	Held            bool // its controller thread is suspended by "hold"
}

func conditionOf(s *sim.Simulation, id kafka.BrokerID) BrokerCondition {
	hasSession, _ := s.HasSession(id)
	running := s.Running(id)
	return BrokerCondition{
		Running:      running,
		Paused:       s.CanResume(id) == nil,
		Started:      running && s.Started(id),
		HasSession:   hasSession,
		Disconnected: running && s.Disconnected(id),
		Isolated:     s.Isolated(id),
		NoQuorum:     !s.HasQuorum(),
		Held:         s.CanRelease(id.String()+".controller") == nil,
	}
}

// BrokerOperations returns the operations that apply to a simulated or live broker.
func BrokerOperations(id kafka.BrokerID, b BrokerCondition) []Operation {
	responsive := b.Running && !b.Paused
	connected := responsive && b.HasSession && !b.Disconnected

	var operations []Operation
	for _, o := range []struct {
		name, script      string
		applies, advanced bool
	}{
		{"start", "broker start N", !b.Running, false},
		{"resume", "broker resume N", b.Paused, false},
		{"reconnect", "zk heal N", responsive && b.Disconnected && !b.Isolated && !b.NoQuorum, false},
		{"reconnect", "broker reconnect N", b.Isolated, false},
		{"release", "release N", b.Held, false},
		{"crash", "broker crash N", b.Running, false},
		{"stop", "broker stop N", connected && b.Started, false},
		{"restart", "broker stop N\nuntil idle\nbroker start N", connected && b.Started && !b.Held, false},
		{"pause", "broker pause N", responsive, false},
		{"disconnect", "zk cut N", connected, false},
		{"kill", "broker kill N", b.Running, true},
		{"hold", "hold N", responsive && !b.Held, true},
	} {
		if o.applies {
			lines := strings.ReplaceAll(o.script, "N", id.String())
			operations = append(operations,
				Operation{Name: o.name, Broker: id.String(), Script: lines, Advanced: o.advanced})
		}
	}
	return operations
}

// simulatedFaults returns the operations on a broker that a live cluster does not have.
func (r *Run) simulatedFaults(id kafka.BrokerID) (operations []Operation) {
	add := func(name string) {
		operations = append(operations,
			Operation{Name: name, Broker: id.String(), Script: fmt.Sprintf("broker %s %d", name, id)})
	}
	b := conditionOf(r.simulation, id)
	if b.Running && !b.Paused && !b.Isolated {
		add("isolate")
	}
	if b.Started && !b.Paused && !b.Disconnected && r.CanBounce(id) == nil {
		add("bounce")
	}
	return operations
}

// producerOperations returns the ways to stop a producer, start it again or change its acks.
func (r *Run) producerOperations(name string) (operations []Operation) {
	line := r.producers[name]
	add := func(operation, lines string) {
		operations = append(operations, Operation{Name: operation, Producer: name, Script: lines})
	}
	// A producer cannot start again until all its records have a result.
	prelude := "until idle\n"
	stop := "producer stop " + name
	if slices.Contains(r.simulation.Producers(), name) {
		add("stopProducer", stop)
		prelude = stop + "\n" + prelude
	} else {
		add("startProducer", prelude+line.String())
	}
	options := OptionsOf(line)
	current, _ := producer.ParseAcks(cmp.Or(options["acks"], string(kafka.AcksLeader))) // it has started with them
	for _, acks := range []kafka.Acks{kafka.AcksAll, kafka.AcksLeader, kafka.AcksNone} {
		if acks == current {
			continue
		}
		options["acks"] = string(acks)
		words := []string{"producer start", name, line.Text("T-P")}
		for _, key := range slices.Sorted(maps.Keys(options)) {
			words = append(words, script.QuoteWord(key+"="+options[key]))
		}
		add("acks-"+string(acks), prelude+strings.Join(words, " "))
	}
	return operations
}

// topicOperations returns the way to delete the example topic or, once it is gone, to create it. Its replicas avoid
// the controller's broker, so that the controller outlives their failures.
func (r *Run) topicOperations() []Operation {
	const topic, maxReplicas = "orders", 3
	if r.Doc() == nil {
		return nil
	}
	if state.Znodes.Has(r.Doc(), zkdata.TopicPath(topic)) {
		return []Operation{{Name: "deleteTopic", Topic: topic, Script: "topic delete " + topic}}
	}
	var replicas []string
	for _, id := range r.simulation.Brokers() {
		if r.simulation.Running(id) && id.String() != r.ActiveController() && len(replicas) < maxReplicas {
			replicas = append(replicas, id.String())
		}
	}
	if len(replicas) == 0 {
		return nil
	}
	line := fmt.Sprintf("topic create %s [%s]", topic, strings.Join(replicas, ","))
	return []Operation{{Name: "createTopic", Topic: topic, Script: line}}
}

// retentionOperations returns the ways to change a topic's retention, to keep a broker from reading the notification,
// and to let that grow old. They apply only if a topic has a retention of its own.
func (r *Run) retentionOperations() (operations []Operation) {
	const hourMS = 3_600_000
	if r.Doc() == nil {
		return nil
	}
	for _, topic := range r.vocabulary().topics() {
		path := zkdata.ConfigEntityPath(zkdata.ConfigTypeTopics, topic)
		config, _ := zkdata.DecodeConfig(path, []byte(state.Znode(path).Data().Get(r.Doc()))) // or there is none
		if ms, err := strconv.ParseInt(config["retention.ms"], 10, 64); err == nil && ms > 0 {
			operations = append(operations, Operation{
				Name: "raiseRetention", Topic: topic, ZooKeeper: true, Advanced: true,
				Script: fmt.Sprintf("config set topics/%s retention.ms=%d", topic, ms+hourMS),
			})
		}
	}
	if len(operations) == 0 {
		return nil
	}
	operations = append(operations, Operation{Name: "wait", ZooKeeper: true, Advanced: true, Script: "clock +10m"})
	for _, id := range r.simulation.Brokers() {
		command, thread := "hold", id.String()+".config"
		if r.simulation.CanRelease(thread) == nil {
			command = "release"
		}
		operations = append(operations,
			Operation{Name: command + "Config", Broker: id.String(), Advanced: true, Script: command + " " + thread})
	}
	return operations
}

// releaseOthers returns an operation that ends the holds that no broker's everyday menu covers, if any.
func releaseOthers(s *sim.Simulation) []Operation {
	var lines []string
	for _, name := range s.Held() {
		if !strings.HasSuffix(name, ".controller") {
			lines = append(lines, "release "+script.QuoteWord(name))
		}
	}
	if len(lines) == 0 {
		return nil
	}
	return []Operation{{Name: "releaseOthers", Script: strings.Join(lines, "\n")}}
}

// suggestOperations prefers repairs, since recovery is the other half of every failure.
func suggestOperations(operations []Operation, controller string) []Operation {
	suggested := []Operation{}
	repairs := []string{"regainQuorum", "start", "resume", "reconnect", "release", "releaseOthers"}
	for _, o := range operations {
		if slices.Contains(repairs, o.Name) {
			o.Repair = true
			suggested = append(suggested, o)
		}
	}
	for _, name := range []string{"crash", "stop", "pause"} {
		onController := name != "stop"
		if i := slices.IndexFunc(operations, func(o Operation) bool {
			return o.Name == name && (o.Broker == controller) == onController
		}); i >= 0 {
			suggested = append(suggested, operations[i])
		}
	}
	return suggested[:min(len(suggested), maxSuggested)]
}

// actionKinds maps the kinds of message in the cluster diagram to the actions that deliver them.
var actionKinds = map[string][]sim.ActionKind{
	"request":  {sim.RequestToStore, sim.ControlRequest},
	"response": {sim.ResponseToClient, sim.ControlResponse},
	"watch":    {sim.WatchToClient},
}

// MessageMenu returns the operations on a message, given the Event and Kind of a diagram.Message.
func (r *Run) MessageMenu(event int, kind string) MessageMenu {
	menu := MessageMenu{Operations: []Operation{}}
	if r.simulation == nil {
		return menu
	}
	delivery, ok := r.simulation.FindDelivery(event, actionKinds[kind]...)
	if !ok {
		return menu
	}
	menu.Base = delivery.After
	var prelude strings.Builder
	for _, id := range delivery.Prerequisites {
		fmt.Fprintln(&prelude, "deliver", script.QuoteWord(id))
	}
	add := func(name, format string) {
		lines := prelude.String() + fmt.Sprintf(format, script.QuoteWord(delivery.ID))
		menu.Operations = append(menu.Operations, Operation{Name: name, Broker: delivery.Process, Script: lines})
	}
	add("delay", "delay %s 5s")
	if delivery.Droppable {
		add("drop", "drop %s")
	}
	return menu
}
