//go:build unix

package recorder

import (
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// This file configures, starts, stops and pauses the real Kafka brokers being recorded.

// A broker is one Kafka server of the cluster. Its directory and proxies outlive its processes.
//
// The errors returned by broker commands are stored in recordings, and kafkaplay reproduces them
// verbatim. Rewording one means recording the affected scenarios again.
type broker struct {
	brokerSpec
	dir        string
	process    *process // nil unless started
	paused     bool
	expired    bool // the session expired while the process was paused
	zkProxy    *zkProxy
	kafkaProxy *kafkaProxy

	stateChangeLog, controllerLog, serverLog logTail
}

const (
	startTimeout    = 90 * time.Second
	stopTimeout     = 60 * time.Second
	registerTimeout = 10 * time.Second
)

// baseConfig keeps the brokers small and predictable. Scenarios can override it.
var baseConfig = map[string]string{
	"auto.leader.rebalance.enable":             "false",
	"zookeeper.session.timeout.ms":             "30000",
	"offsets.topic.replication.factor":         "1",
	"transaction.state.log.replication.factor": "1",
	"transaction.state.log.min.isr":            "1",
	"replica.fetch.backoff.ms":                 "100",
	"num.network.threads":                      "2",
	"num.io.threads":                           "3",
	"background.threads":                       "3",
	"log.cleaner.enable":                       "false",
	"num.recovery.threads.per.data.dir":        "1",
}

// addBroker creates a broker's directory and starts its proxies.
func (c *cluster) addBroker(spec brokerSpec) error {
	if spec.Clock != "" && c.Faketime == "" {
		return errors.New("a clock offset needs libfaketime (install it or set -faketime)")
	}
	id := spec.ID
	dir := fmt.Sprintf("%s/broker%d", c.dir, id)
	b := &broker{
		brokerSpec:     spec,
		dir:            dir,
		zkProxy:        &zkProxy{capture: c.capture, firewall: &c.firewall, broker: id},
		kafkaProxy:     &kafkaProxy{capture: c.capture, firewall: &c.firewall, broker: id},
		stateChangeLog: logTail{path: dir + "/log/state-change.log"},
		controllerLog:  logTail{path: dir + "/log/controller.log"},
		serverLog:      logTail{path: dir + "/log/server.log"},
	}
	b.Config = map[string]string{} // "broker config" must not modify the scenario.
	maps.Copy(b.Config, spec.Config)
	c.brokers[id] = b
	return errors.Join(
		os.MkdirAll(dir+"/log", 0o755),
		b.zkProxy.listen(c.Ports.zkProxy(id), c.ZooKeeper, b.zkProxy.serve),
		b.kafkaProxy.listen(c.Ports.advertised(id), localAddress(c.Ports.listener(id)), b.kafkaProxy.serve),
	)
}

func (b *broker) logDirs() []string {
	var dirs []string
	for i := range max(1, b.LogDirs) {
		dirs = append(dirs, fmt.Sprintf("%s/data%d", b.dir, i))
	}
	return dirs
}

func (b *broker) notRunning() error { return fmt.Errorf("broker %d does not run", b.ID) }

func (c *cluster) serverProperties(b *broker) map[string]string {
	p := maps.Clone(baseConfig)
	maps.Copy(p, c.scenario.Config)
	for key, value := range b.Config {
		p[key] = c.Ports.expand(value)
	}
	p["broker.id"] = strconv.Itoa(b.ID)
	if p["listeners"] == "" {
		p["listeners"] = "PLAINTEXT://" + localAddress(c.Ports.listener(b.ID))
		p["advertised.listeners"] = "PLAINTEXT://" + localAddress(c.Ports.advertised(b.ID))
	}
	p["log.dirs"] = strings.Join(b.logDirs(), ",")
	p["zookeeper.connect"] = localAddress(c.Ports.zkProxy(b.ID))
	if b.Rack != "" {
		p["broker.rack"] = b.Rack
	}
	p["kafka.metrics.reporters"] = "ControllerGauges"
	p["recorder.gauges.file"] = b.dir + "/gauges"
	return p
}

// start launches a broker and waits until it has finished starting or has exited.
func (c *cluster) start(b *broker) error {
	if b.process != nil {
		return fmt.Errorf("broker %d runs already", b.ID)
	}
	config := b.dir + "/server.properties"
	if err := writeProperties(config, c.serverProperties(b)); err != nil {
		return err
	}
	var env []string
	if b.Clock != "" {
		env = []string{"LD_PRELOAD=" + c.Faketime, "FAKETIME=" + b.Clock,
			"DONT_FAKE_MONOTONIC=1", "FAKETIME_DONT_FAKE_MONOTONIC=1"}
	}
	startupLog := b.serverLog // a copy, so that the lines are still recorded
	startupLog.lines()        // Skip the previous process's log.
	c.capture.update(func() { b.zkProxy.newProcess = true })
	p, err := c.startJava(b.dir+"/out", env, "-Xms64m", "-Xmx300m", "-Dklog="+b.dir+"/log",
		"-Dlog4j.configuration=file:"+c.kafka.Path("java/log4j.properties"), "kafka.Kafka", config)
	if err != nil {
		return err
	}
	b.process, b.paused, b.expired = p, false, false

	finished := c.poll(startTimeout, func() bool {
		for _, line := range startupLog.lines() {
			if strings.Contains(line, "started (kafka.server.KafkaServer)") {
				c.capture.setCandidate(b.ID, true)
				return true
			}
		}
		select {
		case <-p.exited:
			b.process, err = nil, errors.New("process exited")
			return true
		default:
			return false
		}
	})
	if !finished {
		return fmt.Errorf("not started after %v", startTimeout)
	}
	return err
}

// stop performs a controlled shutdown.
func (c *cluster) stop(b *broker) error { return c.terminate(b, syscall.SIGTERM) }

// crash kills the process and leaves its session to time out.
func (c *cluster) crash(b *broker) error { return c.terminate(b, syscall.SIGKILL) }

// kill kills the process and expires its session immediately.
func (c *cluster) kill(b *broker) error {
	if err := c.crash(b); err != nil {
		return err
	}
	return c.expire(b)
}

func (c *cluster) terminate(b *broker, sig syscall.Signal) error {
	p := b.process
	if p == nil {
		return b.notRunning()
	}
	c.capture.setCandidate(b.ID, false)
	if b.paused {
		p.Signal(syscall.SIGCONT)
	}
	b.process, b.paused = nil, false
	p.Signal(sig)
	select {
	case <-p.exited:
	case <-time.After(stopTimeout):
		p.kill()
		return errors.New("did not stop within 60 s")
	}
	if sig != syscall.SIGKILL {
		time.Sleep(20 * time.Millisecond) // Let closeSession pass through the proxy.
	}
	b.zkProxy.disconnect()
	b.kafkaProxy.disconnect()
	return nil
}

func (c *cluster) pause(b *broker) error {
	if b.process == nil {
		return b.notRunning()
	}
	b.paused = true
	c.capture.setCandidate(b.ID, false)
	return b.process.Signal(syscall.SIGSTOP)
}

func (c *cluster) resume(b *broker) error {
	if b.process == nil {
		return b.notRunning()
	}
	b.paused = false
	c.capture.setCandidate(b.ID, true)
	before := c.capture.registrationCount(b.ID)
	err := b.process.Signal(syscall.SIGCONT)
	if b.expired {
		b.expired = false
		c.awaitRegistration(b, before)
	}
	return err
}

// bounce restarts a broker while the controller is paused, so that the controller sees only a new
// broker epoch and never a missing registration.
func (c *cluster) bounce(b *broker) error {
	id, _ := c.controller()
	controller := c.brokers[id]
	if controller == nil || controller == b || controller.process == nil {
		return errors.New("bounce needs another broker as controller")
	}
	controller.process.Signal(syscall.SIGSTOP)
	defer controller.process.Signal(syscall.SIGCONT)
	if err := c.kill(b); err != nil {
		return err
	}
	if err := c.start(b); err != nil {
		return err
	}
	time.Sleep(300 * time.Millisecond)
	return nil
}

// expire ends the session that owns the broker's registration, or else its newest session.
func (c *cluster) expire(b *broker) error {
	var owner int64
	if _, stat, err := c.operator.Get(fmt.Sprint("/brokers/ids/", b.ID)); err == nil {
		owner = stat.EphemeralOwner
	}
	s, ok := b.zkProxy.sessionOrNewest(owner)
	if !ok {
		return errors.New("no session known")
	}
	c.capture.setCandidate(b.ID, false) // It reconnects too late to win an election.
	before := c.capture.registrationCount(b.ID)
	err := closeSession(c.ZooKeeper, s)
	b.zkProxy.disconnect()
	if err == nil && b.process != nil {
		if b.paused {
			b.expired = true
		} else {
			c.awaitRegistration(b, before)
		}
	}
	return err
}

// awaitRegistration waits for the broker to register in a new session. The ZooKeeper client backs
// off before it reconnects, and that pause could be mistaken for the end of the step.
func (c *cluster) awaitRegistration(b *broker, before int) {
	c.poll(registerTimeout, func() bool { return c.capture.registrationCount(b.ID) > before })
}

// closeSession takes over a session with its ID and password and closes it. This commits the same
// transaction as a real expiry, without the wait.
func closeSession(address string, s session) error {
	conn, err := net.Dial("tcp", address)
	if err != nil {
		return err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(5 * time.Second))
	connect := appendInt32(nil, 0)        // protocolVersion
	connect = appendInt64(connect, 0)     // lastZxidSeen
	connect = appendInt32(connect, 30000) // timeOut
	connect = appendBuffer(appendInt64(connect, s.id), s.password)
	connect = append(connect, 0) // readOnly
	response, err := exchange(conn, appendBuffer(nil, connect))
	if err != nil {
		return err
	}
	if decodeConnectResponse(response).id != s.id {
		return errors.New("session is gone already")
	}
	const xid = 1
	_, err = exchange(conn, appendBuffer(nil, appendInt32(appendInt32(nil, xid), opCloseSession)))
	return err
}
