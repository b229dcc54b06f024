package kafkaplay

import (
	"cmp"
	"fmt"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

// This file runs the commands in a recording of real Kafka, such as "topic create", on the
// simulation, with the same waits, retries and error messages as headless/verify/recorder.

// A resultError is a command's failure, worded exactly as the recorder stores it in Step.Result.
type resultError struct{ name string }

func (r resultError) Error() string { return r.name }

// runCommand parses and runs one scenario command.
func (p *player) runCommand(text string) error {
	l, err := scenario.ParseLine("", 1, toSimulatedAddresses(text))
	if err != nil {
		return fmt.Errorf("invalid command: %s", strings.SplitN(err.Error(), "\n", 2)[0])
	}
	if f := commands[l.Command]; f != nil {
		return f(p, l)
	}
	return fmt.Errorf("the recorder does not support the command %q", l.Command)
}

func brokerOf(l *script.Line) kafka.BrokerID { return kafka.BrokerID(l.Int("N")) }

// commands are the script commands that the recorder supports.
var commands = map[string]func(*player, *script.Line) error{
	"start":                (*player).start,
	"broker start":         (*player).start,
	"broker stop":          (*player).stop,
	"broker bounce":        (*player).bounce,
	"broker kill":          (*player).kill,
	"broker crash":         (*player).crash,
	"broker pause":         (*player).pause,
	"broker resume":        (*player).resume,
	"zk expire":            (*player).expire,
	"broker config":        (*player).setBrokerConfig,
	"topic create":         (*player).sendRequest,
	"topic delete":         (*player).deleteTopics,
	"topic add-partitions": (*player).addPartitions,
	"reassign":             (*player).sendRequest,
	"reassign cancel":      (*player).sendRequest,
	"elect preferred":      (*player).sendRequest,
	"elect unclean":        (*player).sendRequest,
	"config set":           (*player).sendRequest,
	"config delete":        (*player).sendRequest,
	"alterisr":             (*player).sendRequest,
	"request shutdown":     (*player).sendRequest,
	"logdir block":         (*player).blockLogDir,
	"logdir unblock":       (*player).blockLogDir,
	"zk create":            (*player).zkCreate,
	"zk create-seq":        (*player).zkCreate,
	"zk set":               (*player).zkSet,
	"zk delete":            (*player).zkDelete,
	"zk lose-reply":        (*player).loseReply,
	"wait":                 (*player).wait,
	"produce":              (*player).produce,
}

// sendRequest sends a command's request to the broker that it names, or else to the controller, and
// waits for the response.
func (p *player) sendRequest(l *script.Line) error {
	a, _, err := scenario.BuildRequest(p.simulation, l)
	if err != nil {
		return err
	}
	send := func(id kafka.BrokerID) error { return p.send(id, a) }
	if a.To != kafka.NoBroker {
		return send(a.To)
	}
	if _, ok := a.Request.(request.ControlledShutdown); ok { // The recorder does not retry this one.
		id, _ := p.controller()
		return send(id)
	}
	return p.sendToController(send)
}

// send sends a request to one broker and returns the first error in the response.
func (p *player) send(to kafka.BrokerID, a scenario.AdminRequest) error {
	out := p.simulation.SendToBroker(to, a.Request, a.Entity)
	if err := p.await(out); err != nil {
		return err
	}
	if r, ok := out.Response.(request.AlterIsrResponse); ok {
		for _, x := range r.Partitions {
			if x.Error != kafka.NONE {
				return resultError{x.Error.Error()}
			}
		}
	}
	return nil
}

// The recorder looks for a controller every retryMS milliseconds, for up to controllerWaitMS.
const (
	retryMS          = 100
	controllerWaitMS = 5_000
)

// sendToController calls send with the broker named in /controller, and retries while there is none
// or it responds NOT_CONTROLLER. Unlike an AdminClient, the recorder ignores the brokers' metadata.
func (p *player) sendToController(send func(kafka.BrokerID) error) error {
	for deadline := p.simulation.Now() + controllerWaitMS; ; {
		var err error = resultError{"no controller"}
		if id, _ := p.controller(); id >= 0 {
			if err = send(id); err != (resultError{kafka.NOT_CONTROLLER.Error()}) {
				return err
			}
		}
		if p.simulation.Now() >= deadline {
			return err
		}
		if err := p.sleep(retryMS); err != nil {
			return err
		}
	}
}

// addPartitions fails early for an unknown topic, because the recorder first reads the partition
// count from ZooKeeper.
func (p *player) addPartitions(l *script.Line) error {
	if p.store.peek(zk.Op{Kind: zk.Exists, Path: "/brokers/topics/" + l.Text("T")}).Err != zk.OK {
		return resultError{"zk: node does not exist"}
	}
	return p.sendRequest(l)
}

// deleteTopics does not wait for the deletion. Like the recorder, it uses a timeout of 1 ms.
func (p *player) deleteTopics(l *script.Line) error {
	a, _, err := scenario.BuildRequest(p.simulation, l)
	if err != nil {
		return err
	}
	r, _ := a.Request.(request.DeleteTopics)
	r.TimeoutMS = 1
	err = p.sendToController(func(id kafka.BrokerID) error {
		out := p.simulation.SendToBroker(id, r, a.Entity)
		p.scheduler.run(func() bool { return out.Done || p.nextTimeoutAction() != nil })
		for c := p.nextTimeoutAction(); c != nil && !out.Done; c = p.nextTimeoutAction() {
			p.scheduler.take(c)
		}
		return p.await(out)
	})
	if err == (resultError{kafka.REQUEST_TIMED_OUT.Error()}) {
		return nil
	}
	return err
}

// nextTimeoutAction returns the next action that brings a DeleteTopics request to its timeout
// response, or nil. These run first because a real deletion takes much longer than 1 ms, and so may
// overlap with the next command.
func (p *player) nextTimeoutAction() *sim.Action {
	for _, c := range p.simulation.PendingActions() {
		switch {
		case c.Kind == sim.TimerFire && c.Description == "request-timeout",
			c.Kind == sim.ThreadWake && c.Description == "metadata",
			c.Kind == sim.ControlResponse && strings.HasPrefix(c.Process(), "admin"):
			return c
		}
	}
	return nil
}

func (p *player) blockLogDir(l *script.Line) error {
	return p.simulation.BlockLog(brokerOf(l), int(l.Int("DIR")), l.Text("NAME"), l.Command == "logdir block")
}

// How long the recorder waits for a response, a controlled shutdown, and a new registration.
const (
	clientTimeoutMS   = 10_000
	stopTimeoutMS     = 60_000
	registerTimeoutMS = 10_000
)

// runUntil runs until done returns true, and reports whether it did. It first uses the normal timer
// window, and then widens it to ms.
func (p *player) runUntil(ms int64, done func() bool) bool {
	// Retries can keep the cluster busy forever. The deadline is generous because virtual time also
	// passes while the scheduler defers actions.
	deadline := p.simulation.Now() + ms + stepTimeoutMS
	for _, p.scheduler.window = range []int64{quietMS, ms} {
		p.scheduler.run(func() bool { return done() || p.simulation.Now() >= deadline })
	}
	p.scheduler.window = quietMS
	return done()
}

// await waits for the operator's request to complete and returns its error.
func (p *player) await(out *sim.Outcome) error {
	p.runUntil(clientTimeoutMS, func() bool { return out.Done })
	switch {
	case !out.Done:
		return resultError{"no answer in 10 s"}
	case out.Error != "":
		return resultError{cmp.Or(recorderErrors[out.Error], out.Error)}
	}
	return nil
}

// recorderErrors maps simulation errors to the recorder's wording.
var recorderErrors = map[string]string{
	sim.ErrConnection.Error(): "client: dial tcp 127.0.0.1", // connection refused
}

func (p *player) zk(op zk.Op) error { return p.await(p.simulation.SendToZooKeeper(op)) }

func (p *player) zkCreate(l *script.Line) error {
	op := zk.Op{Kind: zk.Create, Path: l.Text("PATH"), Data: p.znodeData(l)}
	if l.Command == "zk create-seq" {
		op.Mode = zk.PersistentSequential
	}
	return p.zk(op)
}

func (p *player) zkSet(l *script.Line) error {
	return p.zk(zk.Op{Kind: zk.Set, Path: l.Text("PATH"), Data: p.znodeData(l), Version: zk.AnyVersion})
}

func (p *player) zkDelete(l *script.Line) error {
	return p.zk(zk.Op{Kind: zk.Delete, Path: l.Text("PATH"), Version: zk.AnyVersion})
}

// znodeData returns the DATA argument of a zk command, or nil.
func (p *player) znodeData(l *script.Line) []byte {
	a, ok := l.Arg("DATA")
	if !ok {
		return nil
	}
	return []byte(a.Text)
}

func (p *player) loseReply(l *script.Line) error {
	return p.simulation.LoseReply(brokerOf(l), l.Text("PATH"))
}

// produce appends records to the leader's log. Any resulting ISR changes come from the recording.
func (p *player) produce(l *script.Line) error {
	tp, _ := l.Arg("T-P")
	n := int64(1)
	if a, ok := l.Arg("COUNT"); ok {
		n = a.Int
	}
	to := kafka.TopicPartition{Topic: tp.Topic, Partition: int32(tp.Int)}
	if code := p.simulation.AppendRecords(to, n); code != kafka.NONE {
		return resultError{code.Error()}
	}
	return nil
}

// sleep runs everything that fits the recording and is due within ms milliseconds.
func (p *player) sleep(ms int64) error {
	until := p.simulation.Now() + ms
	p.scheduler.runStrict(0, func() bool {
		p.scheduler.window = until - p.scheduler.lastActivity
		return p.simulation.Now() >= until
	})
	return p.simulation.Advance(max(0, until-p.simulation.Now()))
}

// wait advances virtual time while the cluster keeps running.
func (p *player) wait(l *script.Line) error {
	until := p.simulation.Now() + l.Int("TIME")
	for limit := p.scheduler.work + DefaultBudget; p.simulation.Now() < until && !p.scheduler.livelocked; {
		p.scheduler.livelocked = p.scheduler.work > limit
		p.scheduler.run(func() bool { return p.simulation.Now() >= until })
		if err := p.simulation.Advance(min(quietMS, until-p.simulation.Now())); err != nil {
			return err
		}
	}
	return nil
}
