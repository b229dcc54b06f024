package scenario

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/producer"
	"controllerscope/core/kafka/request"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// This file implements the script commands that write records.

var producerCommands = []command{
	{
		name:   "producer start",
		params: []script.Param{nameParam, partitionParam, optional(optionsParam)},
		help: "Starts a producer that writes one record per second, or as set by every=TIME. Other keys " +
			"are producer configs, such as acks=all or retries=0.",
		run: (*Run).startProducer,
	},
	{
		name:   "producer stop",
		params: []script.Param{nameParam},
		help:   "Stops a producer. The records that it has queued are still sent.",
		run:    onWord(nameParam, (*sim.Simulation).StopProducer),
	},
	{
		name:   "produce",
		params: []script.Param{partitionParam, optional(one("COUNT", script.Int)), optional(optionsParam)},
		help: "Sends COUNT records (default 1) in one request, without retries. It goes to the leader " +
			"that ZooKeeper names, with acks=1, unless broker=N or acks=0|all is given.",
		request: produceRequest,
	},
}

const (
	minIntervalMS = 10 // a little more than one write with acks=all takes
	maxRecords    = 1_000_000_000
)

func (r *Run) startProducer(line *script.Line) error {
	props := OptionsOf(line)
	every := cmp.Or(props["every"], "1s")
	everyMS, ok := script.ParseDuration(every)
	if !ok || everyMS < minIntervalMS {
		return locale.NewMessage("command.invalidInterval", "interval", locale.Quoted(every), "min", minIntervalMS)
	}
	delete(props, "every")
	config, err := producer.ParseConfig(props)
	if errors.Is(err, producer.ErrUnsupportedConfig) {
		return locale.NewMessage("command.intervalHint", "error", err)
	} else if err != nil {
		return err
	}
	arg, _ := line.Arg("T-P")
	if err := r.simulation.StartProducer(line.Text("NAME"), partitionOf(arg), everyMS, config); err != nil {
		return err
	}
	r.producers[line.Text("NAME")] = line
	return nil
}

// WithoutSteadyWrites returns the lines that an interactive user should run for one. A long jump in
// time would fill the trace with records, so the running producers are stopped for its duration.
func (r *Run) WithoutSteadyWrites(text string) []string {
	line, err := r.parseCommand(text)
	if err != nil || r.simulation == nil || !AdvancesTime(line) || line.Expr != nil ||
		line.Int("TIME") <= maxProducingMS {
		return []string{text}
	}
	var stops, starts []string
	for _, name := range r.simulation.Producers() {
		stops, starts = append(stops, "producer stop "+name), append(starts, r.producers[name].String())
	}
	return slices.Concat(stops, []string{text}, starts)
}

func produceRequest(s ClusterState, line *script.Line) (AdminRequest, error) {
	defaults, _ := producer.ParseConfig(nil)
	arg, _ := line.Arg("T-P")
	r := request.Produce{TopicPartition: partitionOf(arg), Acks: defaults.Acks, TimeoutMS: defaults.RequestTimeoutMS}
	r.Records = 1
	if n, ok := line.Arg("COUNT"); ok {
		r.Records = n.Int
	}
	if r.Records < 1 || r.Records > maxRecords {
		return AdminRequest{}, locale.NewMessage("command.invalidRecordCount", "records", r.Records, "max", maxRecords)
	}
	to, options := s.Leader(r.TopicPartition), OptionsOf(line)
	for _, key := range slices.Sorted(maps.Keys(options)) {
		var err error
		switch id, idErr := strconv.ParseUint(options[key], 10, 31); {
		case key == "acks":
			r.Acks, err = producer.ParseAcks(options[key])
		case key != "broker":
			err = locale.NewMessage("command.unknownProduceOption", "option", locale.Quoted(key))
		case idErr != nil:
			err = locale.NewMessage("command.invalidBroker", "broker", locale.Quoted(options[key]))
		default:
			to = kafka.BrokerID(id)
		}
		if err != nil {
			return AdminRequest{}, err
		}
	}
	return toBroker(to, r, r.String())
}
