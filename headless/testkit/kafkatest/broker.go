package kafkatest

// This file starts, stops and pauses real brokers.

import (
	"fmt"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
)

// A Broker is a real Kafka broker. It keeps its address and its data across restarts.
type Broker struct {
	ID      int
	Address string // host:port
	Dir     string // holds server.log, controller.log, state-change.log and the data directory

	kafka   *Kafka
	process *os.Process
	exited  chan struct{} // closed when the process has exited
	starts  int
}

// Brokers maps broker IDs to brokers.
type Brokers map[int]*Broker

// Bootstrap returns the addresses of the running brokers, separated by commas.
func (brokers Brokers) Bootstrap() string {
	var addresses []string
	for _, id := range slices.Sorted(maps.Keys(brokers)) {
		if brokers[id].running() {
			addresses = append(addresses, brokers[id].Address)
		}
	}
	return strings.Join(addresses, ",")
}

// StartBrokers starts brokers concurrently on free ports and waits for them. Each property has the
// form key=value, in which $ADDRESS stands for the broker's. The defaults are Kafka's, except for
// a 6-second session timeout and a small buffer for the log cleaner.
func (k *Kafka) StartBrokers(zookeeper string, ids []int, properties ...string) Brokers {
	k.t.Helper()
	brokers := Brokers{}
	for i, address := range k.freeAddresses(len(ids)) {
		b := &Broker{ID: ids[i], Address: address, Dir: k.t.TempDir(), kafka: k}
		config := strings.Join(append([]string{
			fmt.Sprint("broker.id=", b.ID),
			"listeners=PLAINTEXT://" + address,
			"log.dirs=" + b.path("data"),
			"zookeeper.connect=" + zookeeper,
			"zookeeper.session.timeout.ms=6000",
			"zookeeper.connection.timeout.ms=60000",
			"log.cleaner.dedupe.buffer.size=2097152",
		}, properties...), "\n")
		config = strings.ReplaceAll(config, "$ADDRESS", address)
		require.NoError(k.t, os.WriteFile(b.path("server.properties"), []byte(config), 0o644))
		b.launch()
		k.t.Cleanup(b.Kill)
		brokers[b.ID] = b
	}
	for _, b := range brokers {
		b.awaitStartup()
	}
	return brokers
}

func (k *Kafka) freeAddresses(count int) []string {
	var addresses []string
	for range count {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(k.t, err)
		defer listener.Close() // Hold every port until the end, so that they are distinct.
		addresses = append(addresses, listener.Addr().String())
	}
	return addresses
}

// Start restarts the broker and waits for it. After Kill, first wait for the old registration to
// expire: Kafka exits if it finds one.
func (b *Broker) Start() {
	b.launch()
	b.awaitStartup()
}

// Kill crashes the broker and leaves its session to time out.
func (b *Broker) Kill() {
	_ = b.process.Kill() // It may have exited already.
	<-b.exited
}

// Stop performs a controlled shutdown and waits for the process to exit.
func (b *Broker) Stop() {
	b.signal("TERM")
	select {
	case <-b.exited:
	case <-time.After(Timeout):
		b.fail("did not stop")
	}
}

// Log returns the broker's server.log, which covers all of its runs.
func (b *Broker) Log() string { return b.readLog("server.log") }

// ControllerLog is like Log for controller.log.
func (b *Broker) ControllerLog() string { return b.readLog("controller.log") }

func (b *Broker) readLog(name string) string {
	data, _ := os.ReadFile(b.path(name)) // It doesn't exist at first.
	return string(data)
}

func (b *Broker) path(name string) string { return filepath.Join(b.Dir, name) }

func (b *Broker) launch() {
	k := b.kafka
	cmd := k.Java(k.t.Context(), "-Dklog="+b.Dir,
		"-Dlog4j.configuration=file:"+k.installation.Path("java/log4j.properties"),
		"kafka.Kafka", b.path("server.properties"))
	cmd.Dir = b.Dir // for a relative log.dirs
	require.NoError(k.t, cmd.Start())
	exited := make(chan struct{})
	go func() {
		_ = cmd.Wait() // The reason for the exit is in the log.
		close(exited)
	}()
	b.process, b.exited = cmd.Process, exited
	b.starts++
}

func (b *Broker) awaitStartup() {
	deadline := time.After(Timeout)
	for strings.Count(b.Log(), "started (kafka.server.KafkaServer)") < b.starts {
		select {
		case <-b.exited:
			b.fail("exited")
		case <-deadline:
			b.fail("did not start")
		case <-time.After(100 * time.Millisecond):
		}
	}
}

func (b *Broker) running() bool {
	select {
	case <-b.exited:
		return false
	default:
		return true
	}
}

// signal runs the shell's kill, because syscall.SIGSTOP would not compile on Windows.
func (b *Broker) signal(name string) {
	command := "kill -" + name + " " + strconv.Itoa(b.process.Pid)
	require.NoError(b.kafka.t, exec.Command("sh", "-c", command).Run())
}

func (b *Broker) fail(problem string) {
	log := b.Log()
	b.kafka.t.Fatalf("broker %d %s; its log ends with:\n%s", b.ID, problem, log[max(0, len(log)-4000):])
}
