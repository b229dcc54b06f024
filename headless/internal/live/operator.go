package live

// This file implements the client through which commands reach ZooKeeper and the brokers, including
// brokers in other processes.

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

const (
	operatorName = "admin"

	apiTimeoutMS     = 60_000 // default.api.timeout.ms
	retryBackoffMS   = 250
	connectTimeoutMS = 10_000
	// sessionTimeoutMS is divided among the servers, so all are tried within connectTimeoutMS.
	sessionTimeoutMS = connectTimeoutMS
	// commandTimeout ends a command that loses ZooKeeper, for which Kafka's client waits forever.
	commandTimeout = 5 * time.Minute
)

// operator is the process of one command. Like one of Kafka's tools, it has its own connections, so
// commands can run concurrently and be interrupted. It implements tools.Transport and
// scenario.ClusterState.
type operator struct {
	*Process
	command   *invocation
	zk        *connector
	net       *network
	directory *zkclient.Client // for lookups, which are left out of the trace
}

// operate runs body as the thread of a new operator, which is killed if the command is canceled.
func (in *invocation) operate(body func(*operator) error) error {
	if err := in.ctx.Err(); err != nil {
		return err
	}
	p := newProcess(operatorName, in.cluster.Recorder)
	o := &operator{Process: p, command: in, zk: newConnector(p, in.cluster.ZooKeeper, nil), net: newNetwork(p)}
	untraced := zkreal.LiveOptions{Address: in.cluster.ZooKeeper, Lock: p.lock, Unlock: p.unlock}
	o.directory = o.newClient(zkreal.NewConnector(untraced))
	defer o.terminate()

	result := make(chan error, 1)
	p.runCallback(cursor{thread: operatorName}, func() {
		p.Go("command", func() {
			if err := o.directory.Connect(); err != nil {
				result <- because(zkreal.ErrUnavailable, err)
				return
			}
			err := body(o)
			o.directory.Close()
			result <- err
		})
	})
	ctx, cancel := context.WithTimeoutCause(in.ctx, commandTimeout, locale.NewMessage("live.timedOut"))
	defer cancel()
	select {
	case err := <-result:
		return err
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (o *operator) terminate() {
	o.lock()
	defer o.unlock()
	o.exit()
	o.net.abort()
	o.directory.Close()
	o.zk.abort()
}

func (o *operator) newClient(connector zk.Connector) *zkclient.Client {
	options := zkclient.Options{
		Client:              operatorName,
		TimeoutMS:           sessionTimeoutMS,
		ConnectionTimeoutMS: connectTimeoutMS,
	}
	return zkclient.New(o, connector, options)
}

// tracedClient opens a ZooKeeper session whose requests appear in the trace.
func (o *operator) tracedClient() (*zkclient.Client, error) {
	client := o.newClient(o.zk)
	return client, client.Connect()
}

// print writes a line of output, unless the command has already returned.
func (o *operator) print(line string) {
	if !o.exited {
		o.command.printf("%s", line)
	}
}

// say prints one of our own messages in the user's language.
func (o *operator) say(message *locale.Message) { o.print(message.Text(o.command.Language)) }

func (o *operator) backOff() { o.sleepQuietly("admin-retry", retryBackoffMS) }

// sleepQuietly is like Sleep, but leaves the timer out of the trace.
func (o *operator) sleepQuietly(why string, ms int64) {
	due := false
	o.After(env.Timer{Name: why, MS: ms, Quiet: true}, func() { due = true })
	o.Wait(why, func() bool { return due })
}

// finishes runs a call to ZooKeeper, which Kafka's client would retry forever, and reports whether it returns in time.
// If not, its thread ends with the operator.
func (o *operator) finishes(timeoutMS int64, call func()) bool {
	done, timedOut := false, false
	cancel := o.After(env.Timer{Name: "lookup-timeout", MS: timeoutMS, Quiet: true}, func() { timedOut = true })
	defer cancel()
	o.Go("lookup", func() {
		call()
		done = true
	})
	o.Wait("lookup", func() bool { return done || timedOut })
	return done
}

// RoundTrip implements tools.Transport.
func (o *operator) RoundTrip(to kafka.BrokerID, r request.Request) (request.Response, error) {
	timedOut := false
	cancel := o.After(env.Timer{Name: "api-timeout", MS: apiTimeoutMS, Quiet: true}, func() { timedOut = true })
	defer cancel()
	for attempt := 0; !timedOut; attempt++ {
		candidates, err := o.destinations(to)
		if err != nil {
			return nil, err
		}
		if len(candidates) > 0 {
			response := o.send(candidates[attempt%len(candidates)], r, &timedOut)
			if response != nil && (to != tools.Controller || !request.IsNotController(response)) {
				return response, nil
			}
		}
		if attempt == 1000/retryBackoffMS { // after about a second
			o.say(locale.NewMessage("live.retrying", "api", r.Kind()))
		}
		o.backOff()
	}
	return nil, tools.TimeoutError(r, o.Now())
}

// registrations returns the registered brokers by ID, and an error for each znode among them that is
// not a registration. Kafka's admin client does not read ZooKeeper, so those must not fail a command.
func (o *operator) registrations() (brokers []zkdata.BrokerInfo, invalid []error, err error) {
	names, err := o.directory.GetChildren(zkdata.BrokerIDsPath)
	for _, name := range names {
		if id, err := strconv.ParseInt(name, 10, 32); err != nil {
			invalid = append(invalid, fmt.Errorf("%s/%s: invalid broker ID", zkdata.BrokerIDsPath, name))
		} else if b, found, err := o.directory.GetBroker(kafka.BrokerID(id)); err != nil {
			invalid = append(invalid, err)
		} else if found {
			brokers = append(brokers, b)
		}
	}
	slices.SortFunc(brokers, func(a, b zkdata.BrokerInfo) int { return cmp.Compare(a.ID, b.ID) })
	return brokers, invalid, err
}

// destinations returns the registered brokers that match a broker ID, tools.Controller or
// tools.AnyBroker and may respond. It fails if there is no point in waiting for one.
func (o *operator) destinations(to kafka.BrokerID) ([]zkdata.BrokerInfo, error) {
	brokers, _, err := o.registrations()
	switch {
	case err != nil:
		return nil, err
	case len(brokers) == 0:
		return nil, locale.NewMessage("live.noBroker")
	case to == tools.Controller:
		to, err = o.directory.GetControllerID()
	case to != tools.AnyBroker && !slices.ContainsFunc(brokers, func(b zkdata.BrokerInfo) bool { return b.ID == to }):
		return nil, locale.NewMessage("live.unknownBroker", "broker", to)
	}
	return slices.DeleteFunc(brokers, func(b zkdata.BrokerInfo) bool {
		local := o.command.cluster.broker(b.ID)
		return to != tools.AnyBroker && b.ID != to || local != nil && local.status().Paused
	}), err
}

// send returns a broker's response, or nil if the connection fails or the time runs out.
func (o *operator) send(to zkdata.BrokerInfo, r request.Request, timedOut *bool) (response request.Response) {
	cluster := o.command.cluster
	conn := request.Conn{To: to.ID, Purpose: "api"}
	for i, endpoint := range to.Endpoints {
		if i == 0 || endpoint.Listener == server.InterBrokerListener(cluster.config.Props) {
			conn.Address = endpoint
		}
	}
	// All operators share a client ID, so the trace tells their requests apart by number.
	o.net.correlationID = cluster.adminRequests.Add(1)
	done := false
	o.net.Send(conn, fmt.Sprint("a", o.net.correlationID), r, func(received request.Response, err error) {
		done = true
		if err == nil {
			response = received
		}
	})
	o.Wait("response", func() bool { return done || *timedOut })
	return response
}

// The following methods implement scenario.ClusterState. They ignore a failed lookup if they cannot
// report it, because sending the request then fails in the same way.

func (o *operator) AvailableBrokers() []kafka.BrokerID {
	registered, _, _ := o.registrations()
	var brokers []kafka.BrokerID
	for _, b := range registered {
		brokers = append(brokers, b.ID)
	}
	slices.Sort(brokers)
	return brokers
}

func (o *operator) PartitionCount(topic string) int {
	count, _, _ := o.directory.GetTopicPartitionCount(topic)
	return count
}

func (o *operator) Leader(tp kafka.TopicPartition) kafka.BrokerID {
	if state, found, _ := o.directory.GetTopicPartitionState(tp); found && state.Leader >= 0 {
		return state.Leader
	}
	return kafka.NoBroker
}

func (o *operator) RegistrationEpoch(id kafka.BrokerID) (int64, error) {
	_, stat, found, err := o.directory.GetDataAndStat(zkdata.BrokerIDPath(id))
	if err == nil && !found {
		err = locale.NewMessage("live.notRegistered", "broker", id)
	}
	return stat.Czxid, err
}

func (o *operator) NthRegistration(kafka.BrokerID, int) (int64, error) {
	return 0, locale.NewMessage("live.earlierEpoch")
}
