package live

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/headless/internal/terminal"
)

// This file reports the state of the brokers and implements the status command.

// BrokerStatus describes a broker of this process.
type BrokerStatus struct {
	ID         kafka.BrokerID
	Running    bool // it has a process, which may be starting, stopping or paused
	Paused     bool
	Cut        bool // from ZooKeeper, by "zk cut"
	State      server.State
	ExitReason string
}

// Status returns the status of each broker of this process.
func (c *Cluster) Status() (all []BrokerStatus) {
	for _, id := range c.brokerIDs() {
		status := BrokerStatus{ID: id}
		if b := c.broker(id); b != nil {
			status = b.status()
		}
		all = append(all, status)
	}
	return all
}

func (b *Broker) status() BrokerStatus {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.exited {
		return BrokerStatus{ID: b.ID, ExitReason: b.exitReason}
	}
	return BrokerStatus{
		ID:      b.ID,
		Running: true,
		Paused:  b.paused,
		Cut:     b.zk.isCut(),
		State:   b.server.State(),
	}
}

// silent reports whether the broker sends no heartbeats to ZooKeeper.
func (s BrokerStatus) silent() bool { return !s.Running || s.Paused || s.Cut }

// String describes the broker's process in a few words.
func (s BrokerStatus) String() string {
	switch {
	case s.ExitReason == killed, s.ExitReason == crashed:
		return s.ExitReason
	case s.ExitReason != "":
		return "failed"
	case !s.Running:
		return "stopped"
	case s.Paused:
		return "paused"
	case s.Cut:
		return "cut off from ZooKeeper"
	}
	return strings.ToLower(strings.ReplaceAll(s.State.String(), "_", " "))
}

// status shows the processes beside their registrations, because the two disagree after a crash.
func (in *invocation) status() error {
	in.awaitIdle(settleTimeout)
	in.printf("ZooKeeper:  %s", in.cluster.ConnectString())
	in.printServers()
	found, details := make(chan map[kafka.BrokerID]string, 1), make(chan string, 1)
	err := in.operate(func(o *operator) error {
		brokers, invalid, err := o.registrations()
		if err != nil {
			return err
		}
		addresses := map[kafka.BrokerID]string{}
		for _, b := range brokers {
			addresses[b.ID] = formatEndpoints(b.Endpoints)
		}
		found <- addresses
		controllerErr := o.printController()
		partitions, partitionsErr := o.describePartitions()
		configs, configsErr := o.describeConfigs()
		details <- partitions + configs
		return errors.Join(append(invalid, controllerErr, partitionsErr, configsErr)...)
	})
	select {
	case addresses := <-found:
		in.printBrokers(addresses, "none")
	default:
		in.printBrokers(nil, "unknown")
	}
	if len(details) > 0 {
		fmt.Fprint(in.Out, <-details)
	}
	return err
}

// maxListedPartitions limits the output of status, and the znodes that it reads.
const maxListedPartitions = 20

// describePartitions returns a table of the first partitions in ZooKeeper, or "" if there are none.
func (o *operator) describePartitions() (string, error) {
	topics, err := o.directory.GetChildren(zkdata.TopicsPath)
	if len(topics) == 0 {
		return "", err
	}
	var listed [][]string
	room, isCut := maxListedPartitions, false
	var errs []error
	for i, topic := range slices.Sorted(slices.Values(topics)) {
		if isCut = isCut || room == 0 || i == maxListedPartitions; isCut {
			break
		}
		rows, total, err := o.partitionRows(topic, room)
		listed = append(listed, rows...)
		room, isCut, errs = room-len(rows), total > room, append(errs, err)
	}
	text := o.command.table(locale.NewMessage("live.partitionHeadings"), listed)
	if isCut {
		text += locale.NewMessage("live.firstPartitions", "count", len(listed)).Text(o.command.Language) + "\n"
	}
	return text, errors.Join(errs...)
}

// partitionRows describes up to limit partitions of a topic, and returns how many it has.
func (o *operator) partitionRows(topic string, limit int) (rows [][]string, total int, err error) {
	data, _, found, err := o.directory.GetDataAndStat(zkdata.TopicPath(topic))
	if !found {
		return nil, 0, err
	}
	assignment, err := zkdata.DecodeTopic(topic, data)
	numbers := slices.Sorted(maps.Keys(assignment.Partitions))
	list := func(ids []kafka.BrokerID) string { return cmp.Or(strings.Join(state.Names(ids...), ","), "none") }
	for _, number := range numbers[:min(limit, len(numbers))] {
		partition := kafka.TopicPartition{Topic: topic, Partition: number}
		stored, found, readErr := o.directory.GetTopicPartitionState(partition)
		if readErr != nil {
			return rows, len(numbers), readErr
		}
		leader := "none"
		if found && stored.Leader >= 0 {
			leader = stored.Leader.String()
		}
		rows = append(rows, []string{
			terminal.Escape(partition.String()), leader, list(assignment.Partitions[number].Replicas), list(stored.ISR),
		})
	}
	return rows, len(numbers), err
}

func (o *operator) printController() error {
	id, idErr := o.directory.GetControllerID()
	epoch, _, _, epochErr := o.directory.GetControllerEpoch()
	if err := errors.Join(idErr, epochErr); err != nil {
		return err
	}
	if id == kafka.NoBroker {
		o.say(locale.NewMessage("live.noController"))
	} else {
		o.say(locale.NewMessage("live.controller", "broker", id, "epoch", epoch))
	}
	return nil
}

// printBrokers prints a table of the local and the registered brokers.
func (in *invocation) printBrokers(registrations map[kafka.BrokerID]string, unregistered string) {
	processes := map[kafka.BrokerID]string{}
	for id := range registrations {
		processes[id] = "in another process"
	}
	for _, status := range in.cluster.Status() {
		processes[status.ID] = status.String()
	}
	var rows [][]string
	for _, id := range slices.Sorted(maps.Keys(processes)) {
		rows = append(rows, []string{id.String(), processes[id], cmp.Or(registrations[id], unregistered)})
	}
	fmt.Fprint(in.Out, in.table(locale.NewMessage("live.brokerHeadings"), rows))
}

// table lines up rows below headings, which are separated by tabs. Write it at once, so that no log line lands in the
// middle. Package tabwriter would not do, because it counts a Chinese character as one column.
func (in *invocation) table(headings *locale.Message, rows [][]string) string {
	const gap = 2
	rows = slices.Insert(rows, 0, strings.Split(headings.Text(in.Language), "\t"))
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], locale.Columns(cell)+gap)
		}
	}
	var text strings.Builder
	for _, row := range rows {
		last := len(row) - 1
		for i, cell := range row[:last] {
			text.WriteString(cell + strings.Repeat(" ", widths[i]-locale.Columns(cell)))
		}
		text.WriteString(row[last] + "\n")
	}
	return text.String()
}

// Operations returns the everyday operations that apply now to the brokers and ZooKeeper servers of
// this process.
func (c *Cluster) Operations() []scenario.Operation {
	operations := c.servers.operations()
	for _, b := range c.Status() {
		operations = append(operations, scenario.BrokerOperations(b.ID, scenario.BrokerCondition{
			Running:      b.Running,
			Paused:       b.Paused,
			Started:      b.Running,
			HasSession:   b.Running,
			Disconnected: b.Cut,
		})...)
	}
	return slices.DeleteFunc(operations, func(o scenario.Operation) bool { return o.Advanced })
}
