//go:build unix

package recorder

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"

	"controllerscope/headless/testkit/kafkatest"
)

// This file sets up and tears down the real cluster that is recorded: it starts ZooKeeper, launches
// Java processes and looks up the active controller.

// A cluster is a ZooKeeper server and the Kafka brokers of one scenario, run as child processes.
type cluster struct {
	Options
	ctx         context.Context // canceling it kills the processes
	kafka       kafkatest.Installation
	scenario    *scenario
	dir         string // configuration, data and logs
	archiveFlag string // JVM flag that reads or writes the class archive
	capture     *capture
	zkProcess   *process // nil with an external server, and while the quorum is lost
	operator    *zk.Conn // the recorder's own session, which bypasses the proxies
	brokers     map[int]*broker
	producers   map[string]*client
	firewall    firewall
	tree        map[string]znode // as of the last settled step
}

// startCluster starts ZooKeeper and the proxies, but no brokers.
func startCluster(ctx context.Context, kafka kafkatest.Installation, opts Options, s *scenario) (*cluster, error) {
	c := &cluster{
		Options:     opts,
		ctx:         ctx,
		kafka:       kafka,
		scenario:    s,
		dir:         kafka.Path(fmt.Sprint("slot", opts.Ports)),
		archiveFlag: "-XX:SharedArchiveFile=" + kafka.Path(kafkatest.ClassArchive),
		capture:     newCapture(opts.Ports),
		brokers:     map[int]*broker{},
		producers:   map[string]*client{},
	}
	if err := c.setUp(); err != nil {
		c.close()
		return nil, err
	}
	return c, nil
}

func (c *cluster) setUp() (err error) {
	if zooKeeperReady(localAddress(c.Ports.zookeeper())) {
		return fmt.Errorf("slot %d is in use (choose another with -slot)", c.Ports)
	}
	if err := errors.Join(os.RemoveAll(c.dir), os.MkdirAll(c.dir, 0o755)); err != nil {
		return err
	}
	if c.ZooKeeper == "" {
		if err := c.startZooKeeper(); err != nil {
			return err
		}
	}
	discard := zk.WithLogger(log.New(io.Discard, "", 0))
	if c.operator, _, err = zk.Connect([]string{c.ZooKeeper}, 10*time.Second, discard); err != nil {
		return err
	}
	connected := func() bool { return c.operator.State() == zk.StateHasSession }
	if !c.poll(startTimeout, connected) {
		return fmt.Errorf("cannot connect to ZooKeeper at %s", c.ZooKeeper)
	}
	for _, spec := range c.scenario.Brokers {
		if err := c.addBroker(spec); err != nil {
			return fmt.Errorf("broker %d: %w", spec.ID, err)
		}
	}
	return nil
}

func (c *cluster) startZooKeeper() error {
	c.ZooKeeper = localAddress(c.Ports.zookeeper())
	config, output := c.dir+"/zk.cfg", c.dir+"/zk.out"
	err := writeProperties(config, map[string]string{
		"dataDir":            c.dir + "/zk",
		"clientPort":         strconv.Itoa(c.Ports.zookeeper()),
		"clientPortAddress":  "127.0.0.1",
		"maxClientCnxns":     "0",
		"tickTime":           "2000",
		"maxSessionTimeout":  "60000",
		"admin.enableServer": "false",
		"forceSync":          "no",
	})
	if err != nil {
		return err
	}
	c.zkProcess, err = c.startJava(output, nil,
		"-Xmx256m", "org.apache.zookeeper.server.quorum.QuorumPeerMain", config)
	if err != nil {
		return err
	}
	// A client that connects before the server is ready may never get a response.
	if !c.poll(startTimeout, func() bool { return zooKeeperReady(c.ZooKeeper) }) {
		return fmt.Errorf("start ZooKeeper: timed out (see %s)", output)
	}
	return nil
}

// zooKeeperReady probes a server with the four-letter command "srvr".
func zooKeeperReady(addr string) bool {
	conn, err := net.DialTimeout("tcp", addr, time.Second)
	if err != nil {
		return false
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Second))
	conn.Write([]byte("srvr"))
	b, _ := io.ReadAll(conn)
	return strings.Contains(string(b), "Mode:")
}

func (c *cluster) close() {
	c.firewall.isolated.Clear()
	for _, producer := range c.producers {
		producer.kill()
	}
	for _, b := range c.brokers {
		b.process.kill()
		b.zkProxy.close()
		b.kafkaProxy.close()
	}
	if c.operator != nil {
		c.operator.Close()
	}
	c.zkProcess.kill()
}

// poll waits until done returns true. It returns false after timeout or on cancellation.
func (c *cluster) poll(timeout time.Duration, done func() bool) bool {
	for start := time.Now(); time.Since(start) < timeout && c.ctx.Err() == nil; {
		if done() {
			return true
		}
		time.Sleep(30 * time.Millisecond)
	}
	return false
}

// controller returns the broker ID in /controller (or -1) and the controller epoch (or 0).
func (c *cluster) controller() (id, epoch int) {
	data, _, _ := c.operator.Get("/controller")
	id = scanField(data, "brokerid")
	data, _, _ = c.operator.Get("/controller_epoch")
	fmt.Sscanf(string(data), "%d", &epoch)
	return id, epoch
}

// scanField returns the integer after a JSON key, or -1. It does not parse the JSON, because
// scenarios corrupt znodes on purpose.
func scanField(data []byte, key string) int {
	n := -1
	_, value, _ := strings.Cut(string(data), `"`+key+`":`)
	fmt.Sscanf(value, "%d", &n)
	return n
}

func writeProperties(file string, properties map[string]string) error {
	var text []byte
	for _, key := range slices.Sorted(maps.Keys(properties)) {
		text = fmt.Appendf(text, "%s=%s\n", key, properties[key])
	}
	return os.WriteFile(file, text, 0o644)
}

// A process is a running JVM.
type process struct {
	*os.Process
	exited chan struct{}
}

// startJava starts a JVM with additional environment variables and appends its output to a file.
func (c *cluster) startJava(outputFile string, env []string, args ...string) (*process, error) {
	output, err := os.OpenFile(outputFile, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return nil, err
	}
	defer output.Close()
	flags := []string{"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", c.archiveFlag, "-cp", c.kafka.Classpath()}
	cmd := exec.CommandContext(c.ctx, "java", append(flags, args...)...)
	cmd.Env = append(os.Environ(), env...)
	cmd.Stdout, cmd.Stderr = output, output
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	p := &process{Process: cmd.Process, exited: make(chan struct{})}
	go func() {
		cmd.Wait()
		close(p.exited)
	}()
	return p, nil
}

// kill sends SIGKILL and waits for the process to exit. It does nothing if p is nil.
func (p *process) kill() {
	if p != nil {
		p.Kill()
		<-p.exited
	}
}
