package sim

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/zk"
)

// Hooks for external schedulers, such as the replayer that follows a recording of real Kafka.

// zkRequest is the payload of a RequestToStore action.
type zkRequest struct {
	session *session
	op      zk.Op
}

// ZKRequest returns the ZooKeeper request that the action delivers, with the sending process and
// session. For any other action, including opening or closing a session, ok is false.
func (a *Action) ZKRequest() (client string, id zk.SessionID, op zk.Op, ok bool) {
	if a.zkRequest == nil {
		return "", 0, zk.Op{}, false
	}
	return a.zkRequest.session.proc.name, a.zkRequest.session.id, a.zkRequest.op, true
}

// ReconnectingClient returns the process that the action reconnects to ZooKeeper, or "".
func (a *Action) ReconnectingClient() string {
	if a.reconnects == nil {
		return ""
	}
	return a.reconnects.proc.name
}

// RunAction runs an action regardless of its position in the queue. It must come from a call to
// PendingActions made since the previous action ran.
func (sim *Simulation) RunAction(action *Action) {
	if sim.err == nil && !action.done {
		sim.execute(action)
	}
}

// Client returns the name of the process that opened session id, or "" if it is unknown.
func (sim *Simulation) Client(id zk.SessionID) string {
	for _, s := range sim.allSessions {
		if s.id == id {
			return s.proc.name
		}
	}
	return ""
}

// Message describes a Kafka request when it is sent, and again when it completes.
type Message struct {
	From     string
	To       kafka.BrokerID
	ID       string
	Request  request.Request
	Response request.Response // nil when the request is sent or lost
	Lost     bool             // the connection broke before a response arrived
}

// Listen registers f to observe all subsequent Kafka messages, replacing any earlier listener.
func (sim *Simulation) Listen(f func(Message)) { sim.listener = f }

func (sim *Simulation) notifyListener(x *exchange, response request.Response, lost bool) {
	if sim.listener != nil {
		sim.listener(Message{
			From:     x.from.name,
			To:       x.conn.To,
			ID:       x.id,
			Request:  x.request,
			Response: response,
			Lost:     lost,
		})
	}
}

// ProposeISR makes broker id submit the given ISR changes. A replayer uses it in place of simulated
// follower fetches.
func (sim *Simulation) ProposeISR(id kafka.BrokerID, items []request.AlterIsrPartition) error {
	m, err := sim.runningBroker(id)
	if err != nil {
		return err
	}
	sim.commandInProcess(m, brokerEvent(id, events.ProposeIsr{Broker: id}), func() {
		m.server.Broker().ProposeISR(items)
	})
	return nil
}

// AnnounceISRs makes broker id notify the controller now of the ISR changes it has written to
// ZooKeeper. It applies to inter-broker protocol versions before 2.7-IV2.
func (sim *Simulation) AnnounceISRs(id kafka.BrokerID) error {
	m, err := sim.runningBroker(id)
	if err != nil {
		return err
	}
	sim.commandInProcess(m, brokerEvent(id, events.PropagateIsrChanges{Broker: id}), m.server.Broker().AnnounceISRs)
	return nil
}

// SetDeferredWakeups controls whether a thread resumes in a separate action after its ZooKeeper
// call completes. That lets another thread run first, as an OS scheduler might.
func (sim *Simulation) SetDeferredWakeups(on bool) { sim.deferWakeups = on }
