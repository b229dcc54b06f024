//go:build slow

package live

// These tests run real-time clusters through startup, topic creation, failover and shutdown.

import (
	"bytes"
	"io"
	"maps"
	"net"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/kafkawire"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// traceBuffer is an in-memory trace file that is safe for concurrent writes.
type traceBuffer struct {
	mu     sync.Mutex
	buffer bytes.Buffer
}

func (f *traceBuffer) Write(p []byte) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.buffer.Write(p)
}

// start runs a recorded cluster on the built-in ZooKeeper emulator.
func start(t *testing.T, ids ...kafka.BrokerID) (*Cluster, *traceBuffer) {
	t.Helper()
	f := &traceBuffer{}
	return startCluster(t, Config{Brokers: ids, Record: f.newRecorder}), f
}

func (f *traceBuffer) newRecorder() (*Recorder, error) { return NewRecorder(f, "test") }

// startCluster starts a cluster and waits until every broker knows about all the others. It uses
// the longest session timeout that the emulator grants, so that a slow machine loses no sessions.
func startCluster(t *testing.T, config Config) *Cluster {
	t.Helper()
	props := map[string]string{
		"controlled.shutdown.retry.backoff.ms": "10",
		"replica.fetch.backoff.ms":             "20",
		"zookeeper.session.timeout.ms":         "40000",
	}
	maps.Copy(props, config.Props)
	config.Props = props
	c, err := Open(config)
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Stop() })
	require.NoError(t, c.StartBrokers(t.Context(), config.Brokers...))
	for _, b := range c.Brokers() {
		eventually(t, "broker "+b.name+" is ready", func() (ready bool) {
			b.Inspect(func(s *server.Server) {
				ready = s.State() == server.Running && len(s.Broker().AliveBrokers()) == len(c.Brokers())
			})
			return ready
		})
	}
	eventually(t, "a controller is elected", func() bool { return c.Controller() != nil })
	return c
}

// countControllers counts the brokers that consider themselves the active controller.
func countControllers(c *Cluster) (n int) {
	for _, b := range c.Brokers() {
		b.Inspect(func(s *server.Server) {
			if !b.hasExited() && s.Controller().IsActive() {
				n++
			}
		})
	}
	return n
}

// roundTrip sends a request to a broker over TCP and returns the response.
func roundTrip(t *testing.T, b *Broker, r request.Request) request.Response {
	t.Helper()
	at := b.listeners["PLAINTEXT"].Addr().(*net.TCPAddr)
	c := kafkawire.Dial(net.JoinHostPort("127.0.0.1", strconv.Itoa(at.Port)),
		kafkawire.Options{ClientID: "admin", CheckVersions: true})
	defer c.Close()
	responses := make(chan request.Response, 1)
	c.Send(1, r, func(response request.Response, err error) {
		assert.NoError(t, err)
		responses <- response
	})
	select {
	case response := <-responses:
		return response
	case <-time.After(waitTimeout):
		require.Fail(t, "no response to "+r.Kind())
		return nil
	}
}

// hosts reports whether b has a replica of tp with the given role and leader.
func hosts(b *Broker, tp kafka.TopicPartition, role state.Role, leader kafka.BrokerID) (ok bool) {
	b.Inspect(func(s *server.Server) {
		replica, hosted := s.Broker().Hosted(tp)
		ok = hosted && replica.Role == role && replica.Leader == leader
	})
	return ok
}

var partition0, partition1 = kafka.TopicPartition{Topic: "t"}, kafka.TopicPartition{Topic: "t", Partition: 1}

func createTopic(t *testing.T, c *Cluster) {
	t.Helper()
	response := roundTrip(t, c.Controller(), request.CreateTopics{Topics: []request.NewTopic{{
		Name:              "t",
		NumPartitions:     -1,
		ReplicationFactor: -1,
		Assignment:        [][]kafka.BrokerID{{1, 2, 3}, {2, 3, 1}},
	}}})
	require.Equal(t, request.TopicResponse{RequestKind: "CreateTopics",
		Topics: []request.TopicResult{{Name: "t"}}}, response)
	eventually(t, "every replica is hosted", func() bool {
		for i, b := range c.Brokers() {
			id := kafka.BrokerID(i + 1)
			for tp, leader := range map[kafka.TopicPartition]kafka.BrokerID{partition0: 1, partition1: 2} {
				role := state.RoleFollower
				if id == leader {
					role = state.RoleLeader
				}
				if !hosts(b, tp, role, leader) {
					return false
				}
			}
		}
		return true
	})
}

// stopAndReadTrace checks that the cluster stops cleanly and returns its trace.
func stopAndReadTrace(t *testing.T, c *Cluster, f *traceBuffer) *trace.Trace {
	t.Helper()
	require.NoError(t, c.Stop())
	for _, b := range c.Brokers() {
		assert.Empty(t, b.ExitReason())
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	tr, err := trace.Read("recording", f.buffer.Bytes())
	require.NoError(t, err)
	assert.False(t, tr.Truncated)
	return tr
}

// Three brokers elect one controller and bring a new topic online. The trace must show the same
// state, with every cause preceding its effect.
func TestClusterCreatesAndTracesTopic(t *testing.T) {
	t.Parallel()
	c, f := start(t, 1, 2, 3)
	require.Equal(t, 1, countControllers(c))
	createTopic(t, c)
	controller := c.Controller().name
	other := c.Brokers()[0]
	if other == c.Controller() {
		other = c.Brokers()[1]
	}
	refused := roundTrip(t, other,
		request.CreateTopics{Topics: []request.NewTopic{{Name: "u", NumPartitions: 1, ReplicationFactor: 1}}})
	require.Equal(t, kafka.NOT_CONTROLLER, refused.(request.TopicResponse).Topics[0].Error)

	tr := stopAndReadTrace(t, c, f)
	require.Equal(t, 1, countElections(tr), "one election")
	at := trace.NewCursor(tr)
	online := -1
	for i, s := range tr.Events {
		for _, cause := range s.Causes {
			require.Less(t, cause, i)
		}
		at.Seek(i)
		if online < 0 && allOnline(at.Doc(), controller) {
			online = i
		}
	}
	require.Positive(t, online, "the context shows all six replicas online")
	at.Seek(online)
	require.Equal(t, `{"partitions":{"0":[1,2,3],"1":[2,3,1]},"adding_replicas":{},"removing_replicas":{},"version":3}`,
		withoutTopicID(state.Znode("/brokers/topics/t").Data().Get(at.Doc())))
	require.Equal(t, state.SessionConnected, state.Session(sessionOf(at.Doc(), controller)).State().Get(at.Doc()))
}

func countElections(tr *trace.Trace) (n int) {
	for _, s := range tr.Events {
		if events.Is[events.ControllerElected](s.Data) {
			n++
		}
	}
	return n
}

func allOnline(d *trace.Document, controller string) bool {
	for _, replica := range []string{"t-0@1", "t-0@2", "t-0@3", "t-1@1", "t-1@2", "t-1@3"} {
		if state.Context(controller).ReplicaState(replica).Get(d) != kafka.OnlineReplica {
			return false
		}
	}
	return true
}

// sessionOf returns a client's session ID from the state document.
func sessionOf(d *trace.Document, client string) string {
	for _, id := range state.Sessions.Names(d) {
		if state.Session(id).Client().Get(d) == client {
			return id
		}
	}
	return ""
}

// withoutTopicID removes the random topic ID from a topic znode's data.
func withoutTopicID(data string) string {
	i := bytes.Index([]byte(data), []byte(`"topic_id":"`))
	return data[:i] + data[i+len(`"topic_id":"`)+22+len(`",`):]
}

// When a killed controller's session ends, another broker takes over and elects new leaders.
func TestControllerFailover(t *testing.T) {
	t.Parallel()
	c, f := start(t, 1, 2, 3)
	createTopic(t, c)
	dead := c.Controller()
	runScript(t, c, "broker kill "+dead.name)
	eventually(t, "another broker is the controller", func() bool { return c.Controller() != nil })
	next := c.Controller()
	require.NotEqual(t, dead.name, next.name)
	var epoch int32
	next.Inspect(func(s *server.Server) { epoch = s.Controller().Epoch() })
	require.Equal(t, int32(2), epoch)
	eventually(t, "no partition is led by the killed broker", func() bool {
		for _, b := range c.Brokers() {
			for _, tp := range []kafka.TopicPartition{partition0, partition1} {
				if id, _ := strconv.Atoi(dead.name); b != dead &&
					(hosts(b, tp, state.RoleFollower, kafka.BrokerID(id))) {
					return false
				}
			}
		}
		return true
	})
	require.Equal(t, "killed", dead.ExitReason())
	require.NoError(t, c.Stop())
	f.mu.Lock()
	defer f.mu.Unlock()
	tr, err := trace.Read("recording", f.buffer.Bytes())
	require.NoError(t, err)
	require.Equal(t, 2, countElections(tr))
}

func TestKillReleasesResources(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	b := c.Brokers()[0]
	addr := b.listeners["PLAINTEXT"].Addr().String()
	b.Kill()
	l, err := net.Listen("tcp", addr)
	require.NoError(t, err)
	require.NoError(t, l.Close())
	b.lock()
	require.Empty(t, b.timers)
	b.unlock()
	eventually(t, "all threads are gone", func() bool { b.mu.Lock(); defer b.mu.Unlock(); return b.threads == 0 })
}

func TestStartErrors(t *testing.T) {
	t.Parallel()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer l.Close()
	port := l.Addr().(*net.TCPAddr).Port
	untouched := func() (*Recorder, error) { require.Fail(t, "a failed start must not record"); return nil, nil }
	_, err = Open(Config{Brokers: []kafka.BrokerID{1}, ListenBase: port - 1, Record: untouched})
	require.ErrorIs(t, err, ErrListen)
	require.ErrorContains(t, err, "broker 1: cannot listen: ")
	_, err = Open(Config{
		Brokers: []kafka.BrokerID{1},
		Props:   map[string]string{"num.partitions": "many"},
		Record:  untouched,
	})
	require.EqualError(t, err, "invalid value many for configuration num.partitions: not an integer, or out of range")
	free, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, free.Close())
	closed := zkreal.Address{Servers: []string{free.Addr().String()}}
	_, err = Open(Config{Brokers: []kafka.BrokerID{1}, ZK: closed, Record: untouched})
	require.ErrorIs(t, err, zkreal.ErrUnavailable)
}

func TestClosingASessionIsNotADisconnection(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1, 2, 3)
	for _, b := range c.Brokers() {
		// The checks are so frequent that some fall between the request to close the session and the exit.
		assert.NoError(t, b.stopAndWait(time.Nanosecond))
	}
}

// As in Kafka, a broker that halts, or is stopped during its startup, exits without closing its session.
func TestStopClosesAbandonedSessions(t *testing.T) {
	t.Parallel()
	other := startCluster(t, Config{Brokers: []kafka.BrokerID{9}})
	c, err := Open(Config{ZK: other.ZooKeeper, Props: other.config.Props})
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Stop() })
	require.NoError(t, c.StartBrokers(t.Context(), 1, 2))
	require.NoError(t, c.Execute(t.Context(), "broker crash 1\nlogdir fail 2 0", "en", io.Discard))
	eventually(t, "broker 2 halts", c.broker(2).hasExited)

	// Broker 3 is stopped right after it has registered. If it is too quick to be caught, it is restarted.
	for caught := false; !caught; {
		b, err := c.launch(3)
		require.NoError(t, err)
		b.Inspect(func(s *server.Server) {
			isStopping := false
			b.beforeUnlock = func() {
				if s.Epoch() != 0 && !isStopping {
					isStopping, caught = true, s.State() != server.Running
					s.Stop()
				}
				b.checkExited()
			}
			b.beforeUnlock()
			b.wake.Broadcast()
		})
		eventually(t, "broker 3 exits", b.hasExited)
	}

	registered := func() string {
		var listing strings.Builder
		require.NoError(t, other.Execute(t.Context(), "ls /brokers/ids", "en", &listing))
		return strings.TrimSpace(listing.String())
	}
	require.Equal(t, "[1, 2, 3, 9]", registered())
	require.NoError(t, c.Stop())
	assert.Equal(t, "[1, 9]", registered(), "only the crashed broker's session is left to expire")
}
