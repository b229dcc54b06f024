package controlleronly

// This file is the controller's view of ZooKeeper, in which the node is never a broker.

import (
	"path"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// A session passes requests from the server to ZooKeeper, and notifications the other way.
type session struct {
	zk.Session // unfiltered
	zk.Owner
	Config
	self kafka.BrokerID

	changes int  // counts the notifications that may mean a new controller
	locked  bool // see exclusively
	taking  bool // the next election deposes the current controller; see Take
}

// Open implements zk.Connector.
func (n *Node) Open(owner zk.Owner, options zk.Options) zk.Session {
	s := &session{Owner: owner, Config: n.config, self: n.config.Registration().ID}
	s.Session = s.ZooKeeper.Open(s, options)
	s.Env.Go("registration", s.watchController)
	n.session = s
	return s
}

// Do implements zk.Session.
func (s *session) Do(ops ...zk.Op) []zk.Result {
	if len(ops) == 1 && isElection(ops[0]) {
		var result zk.Result
		s.exclusively(func() { result = s.electAndRegister(ops[0]) })
		return []zk.Result{result}
	}
	results := s.Session.Do(ops...)
	for i, op := range ops {
		switch {
		case results[i].Err != zk.OK:
		case op.Kind == zk.Children && op.Path == zkdata.BrokerIDsPath:
			results[i].Children = slices.DeleteFunc(results[i].Children,
				func(name string) bool { return name == s.self.String() })
		case op.Kind == zk.Get && op.Path == zkdata.ControllerPath && s.taking:
			results[i] = zk.Result{Err: zk.NoNode}
		case op.Kind == zk.Get && path.Dir(op.Path) == zkdata.TopicsPath:
			results[i] = s.withoutOwnReplicas(op, results[i])
		}
	}
	return results
}

// WatchEvent implements zk.Owner.
func (s *session) WatchEvent(event zk.Event) {
	if event.Path == zkdata.ControllerPath {
		s.changes++
	}
	s.Owner.WatchEvent(event)
}

// StateChanged implements zk.Owner.
func (s *session) StateChanged(state zk.State) {
	s.changes++
	s.Owner.StateChanged(state)
}

// readBrokers returns the other registered brokers. It skips malformed registrations.
func (s *session) readBrokers() ([]kafka.Broker, zk.Code) {
	listing := s.Do(zk.Op{Kind: zk.Children, Path: zkdata.BrokerIDsPath})[0]
	var brokers []kafka.Broker
	for _, name := range listing.Children {
		id, err := strconv.ParseInt(name, 10, 32)
		if err != nil {
			continue
		}
		result := s.send(get(zkdata.BrokerIDPath(kafka.BrokerID(id))))
		if code := readError(result); code != zk.OK {
			return nil, code
		}
		if info, err := zkdata.DecodeBroker(kafka.BrokerID(id), result.Data); err == nil {
			brokers = append(brokers, info.Broker)
		}
	}
	return brokers, listing.Err
}

// send sends one request and returns its unfiltered result.
func (s *session) send(op zk.Op) zk.Result { return s.Session.Do(op)[0] }

// readError returns the first failure among results. A missing znode is not a failure.
func readError(results ...zk.Result) zk.Code {
	for _, result := range results {
		if result.Err != zk.OK && result.Err != zk.NoNode {
			return result.Err
		}
	}
	return zk.OK
}

func get(path string) zk.Op    { return zk.Op{Kind: zk.Get, Path: path} }
func remove(path string) zk.Op { return zk.Op{Kind: zk.Delete, Path: path, Version: zk.AnyVersion} }
func multi(ops ...zk.Op) zk.Op { return zk.Op{Kind: zk.Multi, Ops: ops} }
