package live

// This file implements the commands that start and stop brokers and inject faults into them.

import (
	"errors"
	"maps"
	"slices"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/live/livetrace"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// stopWait is how long "broker stop" waits. A shutdown that takes longer may need the next command,
// for example to resume the controller.
const stopWait = 5 * time.Second

func (in *invocation) brokerID() kafka.BrokerID { return kafka.BrokerID(in.line.Int("N")) }

// broker returns the latest process of the command's broker, or nil if there has been none.
func (in *invocation) broker() *Broker { return in.cluster.broker(in.brokerID()) }

// onRunning returns a handler for a command that needs a running broker.
func onRunning(method func(*invocation, *Broker) error) handler {
	return func(in *invocation) error {
		if b := in.broker(); b != nil && !b.hasExited() {
			return method(in, b)
		}
		return in.notRunning()
	}
}

func (in *invocation) notRunning() error {
	return locale.NewMessage("live.notRunning", "broker", in.brokerID())
}

// recordForBroker records a command whose subject is a broker.
func (in *invocation) recordForBroker(id kafka.BrokerID, command events.Command, changes ...state.Change) causeList {
	return in.record(env.TraceEvent{Data: command, Entity: "broker " + id.String(), Changes: changes})
}

// start accepts a running broker, because scripts for the simulator begin by starting all of them.
func (in *invocation) start() error {
	id := in.brokerID()
	if old := in.broker(); old != nil {
		switch status := old.status(); {
		case status.Paused:
			return errPaused(id)
		case status.Running && !old.stopping.Load():
			in.say(locale.NewMessage("live.alreadyRunning", "broker", id))
			return nil
		}
		if err := in.awaitDeparture(old); err != nil {
			return err
		}
	}
	in.recordForBroker(id, events.StartBroker{Broker: id})
	return in.cluster.StartBrokers(in.ctx, id)
}

func errPaused(id kafka.BrokerID) error {
	return locale.NewMessage("live.paused", "broker", id)
}

// awaitDeparture waits until a broker's process has exited and its registration is gone. A service
// manager has the same effect by restarting Kafka until it stays up.
func (in *invocation) awaitDeparture(old *Broker) error {
	if err := poll(in.ctx, old.hasExited); err != nil {
		return err
	}
	return in.awaitExpiration(old, locale.NewMessage("live.oldSession", "znode", zkdata.BrokerIDPath(old.ID)))
}

// awaitExpiration waits while a broker that sends no heartbeats is still registered. If it has to
// wait, it says so after the preface, if any. It gives up if ZooKeeper is unreachable, because the
// command that starts ZooKeeper again may be queued behind this one.
func (in *invocation) awaitExpiration(b *Broker, preface *locale.Message) error {
	session := b.zk.latest()
	if session == nil || !b.status().silent() {
		return nil
	}
	return in.operate(func(o *operator) error {
		for first := true; b.status().silent(); first = false {
			var stat zk.Stat
			var found bool
			var err error
			lookUp := func() { _, stat, found, err = o.directory.GetDataAndStat(zkdata.BrokerIDPath(b.ID)) }
			if !o.finishes(connectTimeoutMS, lookUp) {
				return locale.NewMessage("live.expiryUnknown", "broker", b.ID)
			}
			if err != nil || !found || stat.EphemeralOwner != session.ID() {
				return err
			}
			if first {
				if preface != nil {
					o.say(preface)
				}
				timeout := time.Duration(session.timeoutMS) * time.Millisecond
				o.say(locale.NewMessage("live.awaitingExpiry", "time", timeout, "broker", b.ID))
			}
			o.backOff()
		}
		return nil
	})
}

func (in *invocation) stop(b *Broker) error {
	causes := in.recordForBroker(b.ID, events.StopBroker{Broker: b.ID})
	b.stopping.Store(true)
	go b.runCallback(cursor{thread: b.name, causes: causes}, b.server.Stop)
	if b.status().Paused {
		in.say(locale.NewMessage("live.stopsOnResume", "broker", b.ID))
	} else if !in.pollFor(stopWait, b.hasExited) {
		in.say(locale.NewMessage("live.stillStopping", "broker", b.ID))
	}
	return in.ctx.Err()
}

func (in *invocation) restart() error {
	switch b := in.broker(); {
	case b == nil:
		return in.notRunning()
	case b.status().Paused:
		return errPaused(b.ID)
	case !b.hasExited():
		if err := in.stop(b); err != nil {
			return err
		}
	}
	return in.start()
}

// kill terminates a broker and ends its session, so that the controller notices at once.
func (in *invocation) kill(b *Broker) error {
	if err := in.checkCanEndSession(b); err != nil {
		return locale.NewMessage("live.crashInstead", "error", err, "broker", b.ID)
	}
	b.kill(killed, in.recordForBroker(b.ID, events.KillBroker{Broker: b.ID}))
	return in.endSession(b)
}

// crash terminates a broker but leaves it registered until its session times out.
func (in *invocation) crash(b *Broker) error {
	b.kill(crashed, in.recordForBroker(b.ID, events.CrashBroker{Broker: b.ID}))
	return nil
}

// bounce restarts a broker while the controller is paused. The controller then finds the same broker
// IDs as before, and can detect the restart only by the new broker epoch (KIP-380).
func (in *invocation) bounce(b *Broker) (err error) {
	controller := in.cluster.Controller()
	if controller == nil || controller == b {
		return locale.NewMessage("live.bounce", "broker", b.ID)
	}
	if err := in.pause(controller); err != nil {
		return err
	}
	if err = in.kill(b); err == nil {
		err = in.start()
	}
	return errors.Join(err, in.resume(controller))
}

func (in *invocation) pause(b *Broker) error {
	if b.status().Paused {
		return locale.NewMessage("live.alreadyPaused", "broker", b.ID)
	}
	b.setPaused(true)
	in.recordForBroker(b.ID, events.PauseBroker{Broker: b.ID}, state.Hold(b.name).Set(true))
	return nil
}

func (in *invocation) resume(b *Broker) error {
	if !b.status().Paused {
		return locale.NewMessage("live.notPaused", "broker", b.ID)
	}
	in.recordForBroker(b.ID, events.ResumeBroker{Broker: b.ID}, state.Hold(b.name).Unset())
	b.setPaused(false)
	return nil
}

// configure validates the properties at once, instead of letting the next start fail.
func (in *invocation) configure() error {
	in.cluster.mu.Lock()
	defer in.cluster.mu.Unlock()
	machines := in.cluster.machines // without this one, if its ID is new
	m := in.cluster.machine(in.brokerID())
	previous := maps.Clone(m.props)
	for _, option := range in.line.Options {
		m.props[option.Key] = option.Value
	}
	if _, _, err := endpointsOf(m.properties()); err != nil {
		m.props, in.cluster.machines = previous, machines
		return err
	}
	m.unbind()
	in.recordForBroker(m.id, events.ConfigureBroker{Broker: m.id})
	return nil
}

// skew sets the clock of a broker's machine, so it also applies to a stopped broker and survives a
// restart.
func (in *invocation) skew() error {
	id, ms := in.brokerID(), in.line.Int("TIME")
	if !slices.Contains(in.cluster.brokerIDs(), id) {
		return locale.NewMessage("live.otherProcess", "broker", id)
	}
	in.cluster.mu.Lock()
	defer in.cluster.mu.Unlock()
	m := in.cluster.machine(id)
	m.skewMS = ms
	if b := m.process; b != nil {
		b.mu.Lock() // until the command is recorded, so that no event with the new time comes before it
		defer b.mu.Unlock()
		b.skewMS = ms
	}
	in.recordForBroker(id, events.SkewClock{Broker: id, MS: ms}, state.ClockSkew(id.String()).SetIf(ms != 0, ms))
	return nil
}

// expire also accepts a crashed broker, whose session outlives it.
func (in *invocation) expire() error {
	b := in.broker()
	if b == nil {
		return in.notRunning()
	}
	if err := in.checkCanEndSession(b); err != nil {
		return err
	}
	in.recordForBroker(b.ID, events.ExpireSession{Broker: b.ID})
	return in.endSession(b)
}

// checkCanEndSession fails if ZooKeeper is known to be unavailable. A command is traced before it
// runs, so the narration would otherwise describe an end that never comes.
func (in *invocation) checkCanEndSession(b *Broker) error {
	c := in.cluster
	if c.servers.lacksMajority() || c.Recorder.tracing() && c.Recorder.unverified.Load() && !b.zk.connected() {
		return locale.NewMessage("live.cannotEndSession", "error", zkreal.ErrUnavailable)
	}
	return nil
}

// endSession ends a broker's ZooKeeper session without waiting for the timeout.
func (in *invocation) endSession(b *Broker) error {
	session := b.zk.latest()
	if session == nil {
		return nil
	}
	wasCut := b.zk.setCut(true) // or the broker could take its session back
	defer b.zk.setCut(wasCut)
	err := zkreal.Expire(in.cluster.ZooKeeper, session.inner)
	if err != nil {
		in.cluster.Recorder.observe(&cursor{}, &livetrace.Observation{NotEnded: session.ids().Session})
		// The command's step says that the session ends, and only its sender sees the error.
		in.cluster.Recorder.announce(Notice{Key: "sessionNotEnded", Args: []any{"broker", b.ID}, Warning: true})
	}
	return err
}

// cut starts a network partition between a broker and ZooKeeper, which lasts until heal.
func (in *invocation) cut(b *Broker) error {
	in.recordForBroker(b.ID, events.CutSession{Broker: b.ID})
	b.zk.setCut(true)
	return nil
}

func (in *invocation) heal(b *Broker) error {
	in.recordForBroker(b.ID, events.HealSession{Broker: b.ID})
	b.zk.setCut(false)
	return nil
}

// setLagging implements lag and catch-up. Without a partition, it applies to all of them.
func (in *invocation) setLagging(b *Broker) error {
	return b.inject(func(s *server.Server) error {
		partitions, lagging := s.Broker().HostedPartitions(), in.line.Command == "lag"
		arg, named := in.line.Arg("T-P")
		if named {
			partitions = []kafka.TopicPartition{{Topic: arg.Topic, Partition: int32(arg.Int)}}
		}
		for _, tp := range partitions {
			if replica, _ := s.Broker().Hosted(tp); replica.Role == state.RoleFollower {
				var command events.Command = events.CatchUpReplica{Broker: b.ID, Partition: tp}
				if lagging {
					command = events.LagReplica{Broker: b.ID, Partition: tp}
				}
				b.cursor.causes = in.recordForBroker(b.ID, command)
				s.Broker().Lag(tp, lagging)
			} else if named {
				return locale.NewMessage("live.notFollower", "broker", b.ID, "partition", tp)
			}
		}
		return nil
	})
}

func (in *invocation) failLogDir(b *Broker) error {
	return b.inject(func(s *server.Server) error {
		dir := int(in.line.Int("DIR"))
		if dir < 0 || dir >= len(b.disk.Dirs) || b.disk.Dirs[dir].Offline {
			return locale.NewMessage("live.noLogDirectory", "broker", b.ID, "directory", dir)
		}
		b.cursor.causes = in.recordForBroker(b.ID, events.FailLogDir{Broker: b.ID, Dir: dir})
		s.Broker().FailLogDir(dir)
		return nil
	})
}

// inject runs a fault as a callback of the broker's process.
func (b *Broker) inject(fault func(*server.Server) error) (err error) {
	if b.status().Paused {
		return errPaused(b.ID)
	}
	b.runCallback(cursor{thread: b.name}, func() { err = fault(b.server) })
	return err
}
