//go:build slow

package cluster

import (
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/headless/testkit/zkensemble"
)

// These tests check how the cluster command handles crashes, pauses, outages and invalid flags.

const (
	tickMS           = 500
	sessionTimeoutMS = 3000
)

// createTopicLedBy creates topic t with one partition that is replicated on all three brokers.
func createTopicLedBy(t *testing.T, o *observer, leader kafka.BrokerID) {
	t.Helper()
	replicas := []kafka.BrokerID{leader}
	for _, id := range []kafka.BrokerID{1, 2, 3} {
		if id != leader {
			replicas = append(replicas, id)
		}
	}
	createTopic(t, o, "t", replicas)
}

// When the controller is killed, another broker takes over after the session timeout, elects a new
// leader and shrinks the ISR. The survivors shut down cleanly and all three traces are readable.
func TestFailoverAfterKill(t *testing.T) {
	t.Parallel()
	e := zkensemble.ForTest(t, zkensemble.Options{TickMS: tickMS})
	address := e.Connect() + "/live/kafka"
	o := observe(t, address)
	processes := map[kafka.BrokerID]*process{}
	for _, id := range []kafka.BrokerID{1, 2, 3} {
		processes[id] = startBroker(t, address, id, sessionTimeoutMS)
	}
	eventually(t, "three are registered and one is controller", func() bool {
		return o.brokerCount() == 3 && o.controller() != kafka.NoBroker
	})
	first := o.controller()
	require.Equal(t, int32(1), o.epoch())
	eventually(t, "all brokers are running", func() bool {
		for _, p := range processes {
			if !strings.Contains(p.stdout(), "now running") {
				return false
			}
		}
		return true
	})
	tp := kafka.TopicPartition{Topic: "t"}
	createTopicLedBy(t, o, first)
	require.Equal(t, first, o.state(tp).Leader)

	processes[first].signal(syscall.SIGKILL)
	<-processes[first].exited
	eventually(t, "a new controller is elected", func() bool {
		c := o.controller()
		return c != first && c != kafka.NoBroker
	})
	second := o.controller()
	require.Equal(t, int32(2), o.epoch())
	eventually(t, "the partition has a live leader and no dead broker in its ISR", func() bool {
		s := o.state(tp)
		return s.Leader != first && s.Leader > 0 && s.ControllerEpoch == 2 && !slices.Contains(s.ISR, first)
	})
	eventually(t, "the change is logged", func() bool {
		return strings.Contains(unwrapped(processes[second].stdout()), "is now the controller (epoch 2)")
	})
	stopAll(t, processes, first, second)
	checkTraces(t, processes, first, second)
}

// A frozen controller loses its session. When it resumes, it resigns and registers again with a
// higher broker epoch, without disturbing the new controller.
func TestFrozenController(t *testing.T) {
	t.Parallel()
	e := zkensemble.ForTest(t, zkensemble.Options{TickMS: tickMS})
	address := e.Connect() + "/frozen"
	o := observe(t, address)
	processes := map[kafka.BrokerID]*process{
		1: startBroker(t, address, 1, sessionTimeoutMS),
		2: startBroker(t, address, 2, sessionTimeoutMS),
	}
	eventually(t, "both are registered and one is controller", func() bool {
		return o.brokerCount() == 2 && o.controller() != kafka.NoBroker
	})
	first := o.controller()
	before, _ := o.get(zkdata.BrokerIDPath(first))
	frozen := processes[first]
	eventually(t, "the broker is running", func() bool { return strings.Contains(frozen.stdout(), "now running") })
	frozen.signal(syscall.SIGSTOP)
	eventually(t, "a new controller is elected", func() bool {
		return o.controller() == 3-first && o.brokerCount() == 1
	})
	frozen.signal(syscall.SIGCONT)
	eventually(t, "the frozen broker registers again", func() bool { return o.brokerCount() == 2 })
	after, _ := o.get(zkdata.BrokerIDPath(first))
	require.Greater(t, after.Stat.Czxid, before.Stat.Czxid)
	require.Equal(t, 3-first, o.controller())
	require.Equal(t, int32(2), o.epoch())
	eventually(t, "the change is logged", func() bool {
		return strings.Contains(frozen.stdout(), "learns that its session expired") &&
			strings.Contains(frozen.stdout(), "resigns")
	})
	for _, id := range []kafka.BrokerID{first, 3 - first} {
		processes[id].signal(syscall.SIGINT)
		code, stderr := processes[id].wait()
		require.Equal(t, 0, code, stderr)
	}
}

// stopAll shuts down every broker except first. It stops second, the active controller, last.
func stopAll(t *testing.T, processes map[kafka.BrokerID]*process, first, second kafka.BrokerID) {
	t.Helper()
	for id, p := range processes {
		if id != first && id != second {
			p.signal(syscall.SIGINT)
			code, stderr := p.wait()
			require.Equal(t, 0, code, stderr)
		}
	}
	processes[second].signal(syscall.SIGINT)
	code, stderr := processes[second].wait()
	require.Equal(t, 0, code, stderr)
}

func checkTraces(t *testing.T, processes map[kafka.BrokerID]*process, first, second kafka.BrokerID) {
	t.Helper()
	for id, p := range processes {
		replay := startProcess(t, "run", "--json", "--trace", p.trace)
		code, stderr := replay.wait()
		require.Equal(t, 0, code, stderr)
		data, err := os.ReadFile(p.trace)
		require.NoError(t, err)
		tr, err := trace.Read(p.trace, data)
		require.NoError(t, err)
		printed, _, _ := strings.Cut(replay.stdout(), `{"incident":`)
		require.Equal(t, len(tr.Events), strings.Count(printed, "\n"))
		won := 0
		for _, s := range tr.Events {
			if events.Is[events.ControllerElected](s.Data) {
				won++
			}
		}
		require.Equal(t, id == first || id == second, won == 1, "broker %d won %d times", id, won)
	}
}

func TestForeignChrootIsRefused(t *testing.T) {
	t.Parallel()
	e := zkensemble.ForTest(t, zkensemble.Options{TickMS: tickMS})
	o := observe(t, e.Connect()+"/shared")
	o.Lock()
	o.session.Do(zk.Op{Kind: zk.Create, Path: "/theirs"}, zk.Op{Kind: zk.Create, Path: "/theirs/brokers"})
	o.Unlock()
	code, stderr := startProcess(t, "cluster", "--brokers", "1", "--zk", e.Connect()+"/shared/theirs").wait()
	require.Equal(t, 2, code, stderr)
	requireOneLine(t, stderr, "chroot is not owned by controllerscope", "/shared/theirs")
}

// A broker keeps retrying when ZooKeeper is down. If it is interrupted then, its shutdown fails.
func TestZooKeeperOutage(t *testing.T) {
	t.Parallel()
	e := zkensemble.ForTest(t, zkensemble.Options{TickMS: tickMS})
	p := startBroker(t, e.Connect()+"/away", 1, sessionTimeoutMS)
	eventually(t, "the broker is running", func() bool { return strings.Contains(p.stdout(), "now running") })
	require.NoError(t, e.Kill(0))
	eventually(t, "the connection loss is logged", func() bool {
		return strings.Contains(p.stdout(), "loses the connection to ZooKeeper")
	})
	p.signal(syscall.SIGINT)
	code, stderr := p.wait()
	require.Equal(t, 3, code, stderr)
	requireOneLine(t, stderr, "broker 1 could not shut down", "ZooKeeper is not available")
}

// As in Kafka, a broker exits if its ID is already registered.
func TestDuplicateBrokerID(t *testing.T) {
	t.Parallel()
	e := zkensemble.ForTest(t, zkensemble.Options{TickMS: tickMS})
	address := e.Connect() + "/twice"
	p := startBroker(t, address, 1, sessionTimeoutMS)
	eventually(t, "the broker is running", func() bool { return strings.Contains(p.stdout(), "now running") })
	code, stderr := startBroker(t, address, 1, sessionTimeoutMS).wait()
	require.Equal(t, 3, code)
	requireOneLine(t, stderr, "broker 1 exited: ", "NODEEXISTS", "/brokers/ids/1")
	p.signal(syscall.SIGTERM)
	code, stderr = p.wait()
	require.Equal(t, 0, code, stderr)
}

// Without --zk the brokers use the emulator. They log in the selected language until interrupted.
func TestClusterOnEmulator(t *testing.T) {
	t.Parallel()
	for lang, words := range map[string][]string{
		"en": {"= Outcome", "Broker 1 becomes the controller"},
		"zh": {"= 结果", "Broker 1 当选 Controller"},
	} {
		t.Run(lang, func(t *testing.T) {
			p := startProcess(t, "cluster", "--brokers", "1,2,3", "--lang", lang)
			eventually(t, "all brokers are running", func() bool { return strings.Contains(p.stdout(), words[0]) })
			p.signal(syscall.SIGINT)
			code, stderr := p.wait()
			require.Equal(t, 0, code, stderr)
			require.Empty(t, stderr)
			require.Regexp(t, `\d\d:\d\d:\d\d\.\d{3} \* `+words[1], p.stdout())
		})
	}
}

// A cluster that cannot start prints one line and leaves no trace file. The exit code is 2 for
// invalid input and 3 for an unavailable port or server.
func TestStartupErrors(t *testing.T) {
	t.Parallel()
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer taken.Close()
	port := taken.Addr().(*net.TCPAddr).Port
	free, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, free.Close())
	base := strconv.Itoa(port - 1)
	for name, c := range map[string]struct {
		args []string
		code int
		want string
	}{
		"no id":       {[]string{"--brokers", "1,x"}, 2, `--brokers 1,x: invalid broker ID "x" (want 0 to 1000)`},
		"id too high": {[]string{"--brokers", "1001"}, 2, `invalid broker ID "1001"`},
		"twice":       {[]string{"--brokers", "1,2,1"}, 2, "--brokers 1,2,1: duplicate broker ID 1"},
		"no property": {
			[]string{"--brokers", "1", "--props", "num.partitions"},
			2,
			`of --props is invalid (want KEY=VALUE or an existing file)`,
		},
		"bad property": {
			[]string{"--brokers", "1", "--props", "num.partitions=0"},
			2,
			"invalid value 0 for configuration num.partitions: value must be at least 1",
		},
		"bad language": {[]string{"--brokers", "1", "--lang", "fr"}, 2, `invalid --lang "fr"`},
		"bad address":  {[]string{"--brokers", "1", "--zk", "h:99999/x"}, 2, `invalid port "99999"`},
		"bad base":     {[]string{"--brokers", "1", "--listen-base", "65000"}, 2, "65000 (want 0 to 64535)"},
		"bad file": {
			[]string{"--brokers", "1", "--record", filepath.Join(t.TempDir(), "no", "file")},
			2,
			"no such file or directory",
		},
		"port taken": {
			[]string{"--brokers", "1", "--listen-base", base},
			3,
			"broker 1: cannot listen: listen tcp 127.0.0.1:" + strconv.Itoa(port),
		},
		"no ZooKeeper": {
			[]string{"--brokers", "1", "--zk", free.Addr().String() + "/x"},
			3,
			"ZooKeeper is not available at " + free.Addr().String(),
		},
		"taken by base": {[]string{"--brokers", "0,1", "--listen-base", base}, 3, "cannot listen"},
	} {
		t.Run(name, func(t *testing.T) {
			if port-1+1000 > 65535 && c.code == 3 && slices.Contains(c.args, base) {
				t.Skip("the port that the system chose is too high for --listen-base")
			}
			record := filepath.Join(t.TempDir(), "trace")
			code, stderr := startProcess(t, append([]string{"cluster", "--record", record}, c.args...)...).wait()
			require.Equal(t, c.code, code, stderr)
			requireOneLine(t, stderr, "controllerscope: ", c.want)
			require.NoFileExists(t, record)
		})
	}
}
