package sim

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/producer"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
)

// Script commands that write records: steady producers and single requests.

// application passes a record to its producer at a fixed interval.
type application struct {
	*producer.Producer
	proc     *process
	acks     kafka.Acks
	everyMS  int64
	stopTick func()      // nil once it has been stopped
	awaited  state.Route // as the trace has it, or zero; see awaitedChanges
}

// producerProcess returns the name of a producer's process and thread.
func producerProcess(name string) string { return "producer-" + name }

// StartProducer starts an application that writes a record now and then every everyMS milliseconds.
// If the name belongs to a stopped producer, the new one continues its counts. It asks the bootstrap brokers for
// metadata, by default all of them.
func (sim *Simulation) StartProducer(
	name string, tp kafka.TopicPartition, everyMS int64, config producer.Config, bootstrap ...kafka.BrokerID,
) error {
	if len(bootstrap) == 0 {
		bootstrap = sim.Brokers()
	}
	old := sim.applications[name]
	switch {
	case !clientNamePattern.MatchString(name) || name == events.SingleWrites:
		return locale.NewMessage("sim.invalidProducerName",
			"name", locale.Quoted(name), "reserved", events.SingleWrites)
	case old != nil && old.stopTick != nil:
		return locale.NewMessage("sim.producerRunning", "name", name)
	case old != nil && old.isWaiting():
		return locale.NewMessage("sim.producerWaiting", "name", name)
	}
	if old == nil {
		sim.records.counts[name] = &recordCounts{}
	}
	counts := sim.records.counts[name]
	app := &application{proc: sim.newProcess(producerProcess(name), 0), acks: config.Acks, everyMS: everyMS}
	app.proc.isProducer, app.stopTick = true, func() {}
	app.Producer = producer.New(producer.Options{
		Name: name, Partition: tp, Bootstrap: bootstrap, Sent: counts.acknowledged + counts.failed,
		Callback: func(result producer.Result) { sim.reportResult(tp, config.Acks, result) },
	}, config, app.proc, producerNetwork{network{app.proc}})
	sim.applications[name] = app
	sim.producerCommand(app, events.StartProducer{Producer: name, Acks: config.Acks, EveryMS: everyMS}, app.tick)
	return nil
}

// StopProducer is like KafkaProducer.close: the records that are queued still get a result.
func (sim *Simulation) StopProducer(name string) error {
	app := sim.applications[name]
	if app == nil || app.stopTick == nil {
		return locale.NewMessage("sim.producerNotRunning", "name", name)
	}
	app.stopTick()
	app.stopTick = nil
	sim.producerCommand(app, events.StopProducer{Producer: name}, app.Close)
	return nil
}

// Producers returns the sorted names of the running producers.
func (sim *Simulation) Producers() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(sim.applications)), func(name string) bool {
		return sim.applications[name].stopTick == nil
	})
}

func (sim *Simulation) producerCommand(app *application, command events.Command, f func()) {
	event := env.TraceEvent{Data: command, Entity: app.Partition.String()}
	sim.dumpProducer(app.Name, &event.Changes)
	sim.command(event, func() { sim.withContext(sim.context.fork(app.proc.name), f) })
}

func (app *application) tick() {
	sim := app.proc.sim
	// Set first, so that the timer's cause is not the record, which would chain all records together.
	app.stopTick = app.proc.After(env.Timer{Name: "send", MS: app.everyMS, Periodic: true, Quiet: true}, app.tick)
	if app.Blocked() {
		return
	}
	record, newBatch := app.Send()
	sim.traceProducer(app.Name, app.Partition, events.RecordQueued{Producer: app.Name, Record: record})
	if newBatch {
		app.Poll()
	}
}

func (app *application) isWaiting() bool {
	records, _ := app.Waiting()
	return records > 0
}

func (app *application) dump(path state.ProducerPath, d *state.Changes) {
	records, ms := app.Waiting()
	d.Add(path.Partition().Set(app.Partition), path.Acks().Set(app.acks), path.Running().Set(app.stopTick != nil),
		path.Pending().Set(records), path.WaitingSinceMS().SetIf(records > 0, app.proc.sim.now-ms))
	d.Add(app.awaitedChange())
	app.Dump(d)
}

func (app *application) awaitedChange() state.Change {
	return state.Producer(app.Name).Awaited().SetIf(app.awaited != state.Route{}, app.awaited)
}

// producerNetwork implements producer.Network.
type producerNetwork struct{ network }

func (n producerNetwork) Listening(id kafka.BrokerID) bool { return n.proc.sim.Running(id) }

func (n producerNetwork) Send(c request.Conn, id string, r request.Request, done func(request.Response, error)) {
	if produce, ok := r.(request.Produce); ok {
		done = n.proc.sim.trackRequest(produce, done)
	}
	n.network.Send(c, id, r, done)
}

// trackRequest has the record tracker follow a request, and returns the callback to send it with.
func (sim *Simulation) trackRequest(
	r request.Produce, done func(request.Response, error),
) func(request.Response, error) {
	sim.records.track(r.TopicPartition, r.Batch, r.Acks).inFlight = r.Acks == kafka.AcksNone
	return func(response request.Response, err error) {
		sim.records.track(r.TopicPartition, r.Batch, r.Acks).inFlight = false
		done(response, err)
	}
}

// Produce sends one request, without retries, and counts its records under events.SingleWrites. It
// fills in the identity of the batch. The write fails at once if to is kafka.NoBroker.
func (sim *Simulation) Produce(to kafka.BrokerID, r request.Produce) error {
	if _, err := sim.findMachine(to); err != nil && to != kafka.NoBroker {
		return err
	}
	r.Producer, r.First = events.SingleWrites, sim.produced+1
	sim.produced += r.Records
	if sim.records.counts[r.Producer] == nil {
		sim.records.counts[r.Producer] = &recordCounts{}
	}
	o, startMS, reported := sim.ensureOperator(), sim.now, false
	report := func(code kafka.Error, timeout string) {
		if !reported {
			reported = true
			if code != kafka.NONE {
				sim.refusal = code.Error()
			}
			sim.reportResult(r.TopicPartition, r.Acks,
				producer.Result{Batch: r.Batch, Broker: to, Error: code, Timeout: timeout, WaitedMS: sim.now - startMS})
		}
	}
	command := events.Produce{Write: events.NewWrite(r.Batch, r.Acks), Broker: to}
	event := env.TraceEvent{Data: command, Entity: r.String()}
	sim.dumpProducer(r.Producer, &event.Changes)
	sim.command(event, func() {
		switch {
		case to == kafka.NoBroker:
			report(kafka.LEADER_NOT_AVAILABLE, "")
			return
		case !sim.Running(to):
			report(kafka.NETWORK_EXCEPTION, "")
			return
		}
		timer := env.Timer{Name: "produce-timeout", MS: r.TimeoutMS, Quiet: true}
		cancel := o.proc.After(timer, func() { report(kafka.NETWORK_EXCEPTION, producer.RequestTimeout) })
		o.send(to, r, sim.trackRequest(r, func(response request.Response, err error) {
			cancel()
			report(producer.ErrorCode(response, err), "")
		}))
		if r.Acks == kafka.AcksNone {
			cancel()
			report(kafka.NONE, "")
		}
	})
	return nil
}

// AppendRecords appends n records to the log of a partition's leader, without a request or a producer.
func (sim *Simulation) AppendRecords(tp kafka.TopicPartition, n int64) kafka.Error {
	code := kafka.NOT_LEADER_OR_FOLLOWER
	r := request.Produce{TopicPartition: tp, Batch: kafka.Batch{Records: n}, Acks: kafka.AcksLeader}
	sim.command(env.TraceEvent{Data: events.AppendRecords{Partition: tp, Records: n}, Entity: tp.String()}, func() {
		for _, id := range sim.Brokers() {
			if m := sim.brokers[id]; m.server != nil && !m.proc.paused && code != kafka.NONE {
				sim.withContext(sim.context.fork(m.proc.name), func() {
					m.server.Broker().HandleProduce(r, func(result kafka.Error) { code = result })
				})
			}
		}
	})
	return code
}
