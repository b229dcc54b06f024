package scenario

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
)

// This file implements the script commands that affect replication, and builds their requests.

// replicaCommands are the script commands that affect replication: they stall followers,
// impersonate brokers and fail log directories.
var replicaCommands = []command{
	{
		name:   "lag",
		params: []script.Param{brokerParam, partitionParam},
		help: "Makes the follower on broker N fall behind the leader, until catch-up or until the broker exits. " +
			"If broker N is stopped or stopping, it is slow to catch up after its next start.",
		run: setLagging(true),
	},
	{
		name:   "catch-up",
		params: []script.Param{brokerParam, optional(partitionParam)},
		help:   "Lets the follower on broker N catch up with the leader, by default for all partitions.",
		run:    setLagging(false),
	},
	{
		name: "alterisr",
		params: []script.Param{
			one("TO", script.Broker),
			one("FROM", script.Broker),
			partitionParam,
			one("LEADER-EPOCH", script.Int),
			one("ZK-VERSION", script.Int),
			one("[isr]", script.List),
			epochParam,
		},
		help:    "Sends an AlterIsr request to broker TO on behalf of broker FROM.",
		request: alterIsrRequest,
	},
	{
		name:    "request shutdown",
		params:  []script.Param{brokerParam, epochParam},
		help:    "Sends a ControlledShutdown request on behalf of broker N, which keeps running.",
		request: controlledShutdownRequest,
	},
	{
		name: "request leader-and-isr",
		params: []script.Param{
			one("TO", script.Broker),
			partitionParam,
			one("[ids]", script.List),
			one("CONTROLLER-EPOCH", script.Int),
			one("LEADER-EPOCH", script.Int),
			epochParam,
		},
		help: "Sends broker TO a forged LeaderAndIsr request, in which the given replicas are all in sync " +
			"and the first one leads.",
		request: leaderAndIsrRequest,
	},
	{
		name:   "logdir block",
		params: []script.Param{brokerParam, one("DIR", script.Int), one("NAME", script.Word)},
		help:   "Prevents broker N from creating the log NAME in log directory DIR.",
		run:    setLogBlocked(true),
	},
	{
		name:   "logdir unblock",
		params: []script.Param{brokerParam, one("DIR", script.Int), one("NAME", script.Word)},
		help:   "Undoes logdir block.",
		run:    setLogBlocked(false),
	},
	{
		name:   "logdir fail",
		params: []script.Param{brokerParam, optional(one("DIR", script.Int))},
		help:   "Fails log directory DIR (default 0) of broker N.",
		run: func(r *Run, line *script.Line) error {
			return r.simulation.FailLogDir(brokerOf(line), int(line.Int("DIR")))
		},
	},
}

func alterIsrRequest(s ClusterState, line *script.Line) (AdminRequest, error) {
	from := kafka.BrokerID(line.Int("FROM"))
	epoch, err := epochOf(s, line, from)
	if err != nil {
		return AdminRequest{}, err
	}
	list, _ := line.Arg("[isr]")
	arg, _ := line.Arg("T-P")
	req := request.AlterIsr{
		BrokerID:    from,
		BrokerEpoch: epoch,
		Partitions: []request.AlterIsrPartition{{
			TopicPartition: partitionOf(arg),
			LeaderEpoch:    int32(line.Int("LEADER-EPOCH")),
			ISR:            brokersOf(list),
			ZkVersion:      int32(line.Int("ZK-VERSION")),
		}},
	}
	return toBroker(kafka.BrokerID(line.Int("TO")), req, arg.Text)
}

func controlledShutdownRequest(s ClusterState, line *script.Line) (AdminRequest, error) {
	id := brokerOf(line)
	epoch, err := epochOf(s, line, id)
	if err != nil {
		return AdminRequest{}, err
	}
	return toController(request.ControlledShutdown{BrokerID: id, BrokerEpoch: epoch}, "broker "+id.String())
}

func leaderAndIsrRequest(s ClusterState, line *script.Line) (AdminRequest, error) {
	to := kafka.BrokerID(line.Int("TO"))
	epoch, err := epochOf(s, line, to)
	if err != nil {
		return AdminRequest{}, err
	}
	list, _ := line.Arg("[ids]")
	arg, _ := line.Arg("T-P")
	replicas, controllerEpoch := brokersOf(list), int32(line.Int("CONTROLLER-EPOCH"))
	if len(replicas) == 0 {
		return AdminRequest{}, locale.NewMessage("command.noReplicas")
	}
	req := request.LeaderAndIsr{
		Control: request.Control{ControllerID: kafka.NoBroker, ControllerEpoch: controllerEpoch, BrokerEpoch: epoch},
		Partitions: []request.LeaderAndIsrPartition{{
			TopicPartition:  partitionOf(arg),
			ControllerEpoch: controllerEpoch,
			LeaderAndIsr: kafka.LeaderAndIsr{
				Leader: replicas[0], LeaderEpoch: int32(line.Int("LEADER-EPOCH")), ISR: replicas,
			},
			Assignment: kafka.ReplicaAssignment{Replicas: replicas},
		}},
	}
	return toBroker(to, req, arg.Text)
}

// epochOf returns the broker epoch that the line specifies, as in "E3.1". It defaults to the epoch
// of the latest registration of broker id.
func epochOf(s ClusterState, line *script.Line, id kafka.BrokerID) (int64, error) {
	if e, ok := line.Arg("Ei.n"); ok {
		return s.NthRegistration(kafka.BrokerID(e.Ints[0]), int(e.Ints[1]))
	}
	return s.RegistrationEpoch(id)
}

func setLagging(on bool) handler {
	return func(r *Run, line *script.Line) error {
		arg, ok := line.Arg("T-P")
		if !ok {
			return r.simulation.CatchUp(brokerOf(line))
		}
		return r.simulation.Lag(brokerOf(line), partitionOf(arg), on)
	}
}

func setLogBlocked(on bool) handler {
	return func(r *Run, line *script.Line) error {
		return r.simulation.BlockLog(brokerOf(line), int(line.Int("DIR")), line.Text("NAME"), on)
	}
}
