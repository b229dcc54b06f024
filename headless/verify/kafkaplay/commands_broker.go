package kafkaplay

import (
	"controllerscope/core/kafka"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

// This file replays on the simulation the commands that started, stopped, paused or reconfigured
// brokers, or expired their ZooKeeper sessions, in a recording of real Kafka.

// kill ends a process and its session.
func (p *player) kill(l *script.Line) error {
	return p.terminate(brokerOf(l), (*sim.Simulation).KillBroker, p.expireSession)
}

// crash ends a process and leaves its session to time out.
func (p *player) crash(l *script.Line) error {
	p.crashed[brokerOf(l)] = true
	return p.terminate(brokerOf(l), (*sim.Simulation).CrashBroker, func(kafka.BrokerID) error { return nil })
}

// terminate calls running if the broker is running, or ended if it has already exited. The latter
// is not an error, because the recorder considers a process alive until a command terminates it.
func (p *player) terminate(
	id kafka.BrokerID, running func(*sim.Simulation, kafka.BrokerID) error, ended func(kafka.BrokerID) error,
) error {
	if !p.launched[id] {
		return resultError{"broker " + id.String() + " does not run"}
	}
	p.endEpoch(id)
	delete(p.launched, id)
	delete(p.paused, id)
	if p.simulation.Running(id) {
		return running(p.simulation, id)
	}
	return ended(id)
}

func (p *player) expireSession(id kafka.BrokerID) error {
	delete(p.crashed, id)
	if p.simulation.ExpireSession(id) != nil {
		return resultError{"session is gone already"}
	}
	return nil
}

// start launches a broker and waits until it has finished starting or has exited.
func (p *player) start(l *script.Line) error { return p.boot(brokerOf(l)) }

func (p *player) boot(id kafka.BrokerID) error {
	if p.launched[id] {
		return resultError{"broker " + id.String() + " runs already"}
	}
	p.observer.processStarted(id.String())
	if err := p.simulation.StartBroker(id); err != nil {
		return err
	}
	p.scheduler.run(func() bool { return p.simulation.Started(id) || !p.simulation.Running(id) })
	if !p.simulation.Started(id) {
		return resultError{"process exited"}
	}
	p.launched[id] = true
	return nil
}

// stop performs a controlled shutdown and waits for the process to exit. Its retry timers take
// precedence over actions that do not fit yet.
func (p *player) stop(l *script.Line) error {
	id := brokerOf(l)
	err := p.terminate(id, (*sim.Simulation).StopBroker, func(kafka.BrokerID) error { return nil })
	if err != nil {
		return err
	}
	ended := func() bool { return !p.simulation.Running(id) }
	p.scheduler.runStrict(stopTimeoutMS, ended)
	if !p.runUntil(stopTimeoutMS, ended) {
		return resultError{"process is still running"}
	}
	return nil
}

func (p *player) pause(l *script.Line) error {
	p.paused[brokerOf(l)] = true
	return p.simulation.PauseBroker(brokerOf(l))
}

// resume continues a paused broker and, if its session has expired, waits for it to register again.
func (p *player) resume(l *script.Line) error {
	p.endEpochsOfDeadBrokers()
	id := brokerOf(l)
	before := p.observer.normalizer.registrations[id]
	if err := p.replayPauseOutcome(id); err != nil {
		return err
	}
	if err := p.simulation.ResumeBroker(id); err != nil {
		return err
	}
	if p.expired[id] {
		p.awaitRegistration(id, before)
	}
	delete(p.paused, id)
	delete(p.expired, id)
	return nil
}

// replayPauseOutcome applies the effect of a pause on the broker's session. Recordings have no
// durations, but the outcome is visible: a client reconnects after two thirds of the session
// timeout, and finds its session expired after the full timeout.
func (p *player) replayPauseOutcome(id kafka.BrokerID) error {
	if p.expired[id] {
		return nil
	}
	switch p.scheduler.resumeResult(id.String()) {
	case zk.OK.Error():
		if err := p.simulation.CutSession(id); err != nil {
			return err
		}
		return p.simulation.HealSession(id)
	case zk.SessionExpired.Error():
		p.expired[id] = true
		p.endEpoch(id)
		return p.expireSession(id)
	}
	return nil
}

// bounce restarts a broker while the controller is paused.
func (p *player) bounce(l *script.Line) error {
	id := brokerOf(l)
	controller, _ := p.controller()
	if controller == kafka.NoBroker || controller == id {
		return resultError{"bounce needs another broker as controller"}
	}
	p.endEpoch(id)
	delete(p.launched, id)
	for _, f := range []func() error{
		func() error { return p.simulation.PauseBroker(controller) },
		func() error { return p.simulation.KillBroker(id) },
		func() error { return p.boot(id) },
	} {
		if err := f(); err != nil {
			return err
		}
	}
	p.scheduler.runStrict(quietMS, func() bool { return false })
	return p.simulation.ResumeBroker(controller)
}

func (p *player) setBrokerConfig(l *script.Line) error {
	props := map[string]string{}
	for _, o := range l.Options {
		props[o.Key] = o.Value
	}
	return p.simulation.SetBrokerProps(brokerOf(l), props)
}

// expire ends a broker's session and, if the broker is running, waits for it to register again.
func (p *player) expire(l *script.Line) error {
	id := brokerOf(l)
	p.endEpoch(id)
	before := p.observer.normalizer.registrations[id]
	if err := p.expireSession(id); err != nil {
		return err
	}
	switch {
	case p.paused[id]:
		p.expired[id] = true
	case p.simulation.Running(id):
		p.awaitRegistration(id, before)
	}
	return nil
}

func (p *player) awaitRegistration(id kafka.BrokerID, before int) {
	p.runUntil(registerTimeoutMS, func() bool {
		return p.observer.normalizer.registrations[id] > before || !p.simulation.Running(id)
	})
}
