package controlleronly

// This file moves the controller between the node and Kafka on request. Deleting /controller does
// not do that reliably, because either side can win the election that follows.

import (
	"errors"
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

const (
	handOverTimeoutMS = 30_000
	takeAttempts      = 5 // an attempt fails if it coincides with another election or a connection loss
	takeBackoffMS     = 200
)

// Take makes the node the controller, unless it already is, and returns its ID. It blocks.
//
// It sets session.taking, which hides /controller from the node's own controller, and fakes a
// notification that the znode was deleted. The controller runs an ordinary election, to whose
// transaction electAndRegister adds the real deletion, so there is no gap for another candidate.
// The next pass of the loop checks the result.
func (n *Node) Take() (kafka.BrokerID, error) {
	for range takeAttempts {
		s, err := n.awaitSession()
		if err != nil {
			return kafka.NoBroker, err
		}
		var current status
		s.exclusively(func() {
			var code zk.Code
			current, code = s.readStatus()
			s.taking = code == zk.OK && !current.elected && !current.idTaken
		})
		switch {
		case current.elected:
			return s.self, nil
		case current.idTaken:
			return kafka.NoBroker, fmt.Errorf("another process is registered as broker %d", s.self)
		case s.taking:
			s.Owner.WatchEvent(zk.Event{Type: zk.NodeDeleted, Path: zkdata.ControllerPath})
			env.WaitUpTo(s.Env, handOverTimeoutMS, "election", func() bool { return !s.taking || s != n.session })
			s.taking = false
		default:
			s.Env.Sleep("take-backoff", takeBackoffMS)
		}
	}
	return kafka.NoBroker, errors.New("did not win the election; try again")
}

// awaitSession waits for a connected session, which the node lacks just after a pause.
func (n *Node) awaitSession() (*session, error) {
	if !env.WaitUpTo(n.config.Env, handOverTimeoutMS, "zk-connected", n.connected) {
		return nil, errors.New("not connected to ZooKeeper")
	}
	return n.session, nil
}

// Yield makes another broker the controller, unless one already is, and returns its ID. It blocks.
// The node is a candidate again in the election after this one.
func (n *Node) Yield() (successor kafka.BrokerID, err error) {
	s, err := n.awaitSession()
	if err != nil {
		return kafka.NoBroker, err
	}
	if len(n.Brokers(true)) == 0 {
		return kafka.NoBroker, errors.New("no other broker is registered; start a Kafka broker first")
	}
	// The lock delays the node's own election transaction until another broker has won.
	s.exclusively(func() { successor, err = s.stepDown() })
	return successor, err
}

// stepDown deletes /controller and the registration if the node owns them, then waits until another
// broker has been elected and returns its ID.
func (s *session) stepDown() (kafka.BrokerID, error) {
	for {
		seen := s.changes
		current, code := s.readStatus()
		switch {
		case code != zk.OK:
			return kafka.NoBroker, fmt.Errorf("read /controller: %w", code)
		case current.elected:
			ops := []zk.Op{current.fence}
			if current.registered {
				ops = append(ops, remove(zkdata.BrokerIDPath(s.self)))
			}
			if code := s.send(multi(append(ops, remove(zkdata.ControllerPath))...)).Err; code != zk.OK {
				return kafka.NoBroker, fmt.Errorf("delete /controller: %w", code)
			}
		case !current.vacant:
			return current.controller, nil
		case !env.WaitUpTo(s.Env, handOverTimeoutMS, "election", func() bool { return s.changes != seen }):
			return kafka.NoBroker, errors.New("no other broker took over; check that they are running")
		}
	}
}
