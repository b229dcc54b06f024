package controlleronly

// This file keeps the node registered under /brokers/ids only while it is the controller. Kafka's
// controller would take the registration for a broker that can lead partitions.
//
// One transaction creates both /controller and the registration, and Yield or the end of the
// session deletes both at once. Only when someone else deletes or overwrites /controller does the
// registration outlive it, until watchController notices.

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// A status is the node's role according to ZooKeeper. It is read afresh for each decision,
// because a write that failed with a connection loss may have been applied.
type status struct {
	controller kafka.BrokerID // kafka.NoBroker if /controller is missing or malformed
	vacant     bool           // /controller is missing
	elected    bool           // this session is the controller
	registered bool           // this session owns the node's registration
	idTaken    bool           // another session does
	fence      zk.Op          // fails a transaction if there has been an election since
}

// readStatus also sets a watch on /controller, because the controller itself has none during
// part of a failover.
func (s *session) readStatus() (status, zk.Code) {
	results := s.Session.Do(
		zk.Op{Kind: zk.Exists, Path: zkdata.ControllerPath, Watch: true},
		get(zkdata.ControllerEpochPath), // before /controller, so that the fence is never too new
		get(zkdata.ControllerPath),
		get(zkdata.BrokerIDPath(s.self)))
	epoch, controller, registration := results[1], results[2], results[3]
	owns := func(r zk.Result) bool { return r.Err == zk.OK && r.Stat.EphemeralOwner == s.ID() }
	id, _, _ := zkdata.DecodeController(controller.Data)
	return status{
		controller: id,
		vacant:     controller.Err == zk.NoNode,
		elected:    owns(controller) && id == s.self,
		registered: owns(registration),
		idTaken:    registration.Err == zk.OK && !owns(registration),
		fence:      zk.Op{Kind: zk.Check, Path: zkdata.ControllerEpochPath, Version: epoch.Stat.Version},
	}, readError(results...)
}

// exclusively runs f while no other thread changes /controller or the registration.
func (s *session) exclusively(f func()) {
	s.Env.Wait("registration", func() bool { return !s.locked })
	s.locked = true
	f()
	s.locked = false
}

// isElection reports whether op is the transaction that creates /controller.
func isElection(op zk.Op) bool {
	return len(op.Ops) > 0 && op.Ops[0].Kind == zk.Create && op.Ops[0].Path == zkdata.ControllerPath
}

// electAndRegister adds the registration to the controller's election transaction. It returns the
// results of the original operations.
func (s *session) electAndRegister(election zk.Op) zk.Result {
	current, code := s.readStatus()
	if code != zk.OK {
		return zk.Result{Err: code}
	}
	var extra []zk.Op
	if s.taking && !current.vacant {
		extra = append(extra, remove(zkdata.ControllerPath))
	}
	if !current.registered {
		extra = append(extra, zk.Op{
			Kind: zk.Create,
			Mode: zk.Ephemeral,
			Path: zkdata.BrokerIDPath(s.self),
			Data: zkdata.EncodeBroker(s.Registration(), s.Env.Now()),
		})
	}
	result := s.send(multi(slices.Concat(extra, election.Ops)...))
	s.taking = false
	if len(result.Results) > 0 {
		result.Results = result.Results[len(extra):]
	}
	return result
}

// watchController unregisters the node whenever it loses /controller. It has a thread of its own,
// because the controller may have a long queue of events to process before it resigns.
func (s *session) watchController() {
	for seen := 0; ; {
		s.Env.Wait("controller-change", func() bool { return s.changes != seen })
		seen = s.changes
		switch s.State() {
		case zk.Expired, zk.ClosedState:
			return
		case zk.Connected:
			s.exclusively(s.unregisterIfDeposed)
		}
	}
}

// unregisterIfDeposed need not retry after a connection loss: reconnecting counts as a change.
func (s *session) unregisterIfDeposed() {
	if current, code := s.readStatus(); code == zk.OK && current.registered && !current.elected {
		s.send(remove(zkdata.BrokerIDPath(s.self)))
	}
}
