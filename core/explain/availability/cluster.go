package availability

// This file decides whether a partition is writable in one state of the cluster.

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

const (
	minISRKey          = "min.insync.replicas"
	registrationPrefix = zkdata.BrokerIDsPath + "/"
)

// cluster keeps the parts of the state document that availability depends on up to date.
type cluster struct {
	doc *trace.Document
	// recorded holds the leader in each partition's state znode.
	recorded map[string]int64
	// controller is the primary controller, or "".
	controller string
	// leaders holds the brokers that act as leader, by partition. There is more than one while a
	// deposed leader has not heard the news.
	leaders index
	// dependents holds the partitions to reconsider when a broker or topic changes, by "broker/ID"
	// or "topic/NAME". Entries are never removed, because a spare one only costs a lookup.
	dependents index
	affected   []string
}

// index maps a key to a set of names.
type index map[string]map[string]bool

func (x index) add(key, name string) {
	if x[key] == nil {
		x[key] = map[string]bool{}
	}
	x[key][name] = true
}

func newCluster(doc *trace.Document) *cluster {
	c := &cluster{doc: doc, recorded: map[string]int64{}, leaders: index{}, dependents: index{}}
	c.updateController()
	for _, znode := range doc.Names("zk") {
		c.indexZnode(znode)
	}
	for _, broker := range doc.Names("broker") {
		for _, partition := range doc.Names("broker", broker, "replica") {
			c.indexReplica(broker, partition, doc.Get("broker", broker, "replica", partition, "role"))
		}
	}
	return c
}

func (c *cluster) updateController() {
	if controller := view.PrimaryController(c.doc); controller != c.controller {
		c.affected = append(c.affected, c.doc.Names("ctx", c.controller, "partitionLeadershipInfo")...)
		c.affected = append(c.affected, c.doc.Names("ctx", controller, "partitionLeadershipInfo")...)
		c.controller = controller
	}
}

// indexZnode decodes a znode if it holds a partition's state.
func (c *cluster) indexZnode(znode string) {
	topic, number, ok := zkdata.SplitStatePath(znode)
	if !ok {
		return
	}
	partition := topic + "-" + number
	delete(c.recorded, partition)
	if state, ok := view.StoredState(c.doc, partition); ok {
		c.recorded[partition] = int64(state.Leader)
		c.dependents.add("broker/"+state.Leader.String(), partition)
	}
	c.affected = append(c.affected, partition)
}

func (c *cluster) indexReplica(broker, partition string, role any) {
	delete(c.leaders[partition], broker)
	if role == "leader" {
		c.leaders.add(partition, broker)
	}
	c.dependents.add("broker/"+broker, partition)
	c.dependents.add("topic/"+topicOf(partition), partition)
}

// set applies a change of the state document if it can affect availability.
func (c *cluster) set(path env.Path, value any) {
	switch {
	case matches(path, "ctl", "*", "isActive"), matches(path, "ctx", "*", "epoch"),
		matches(path, "zk", zkdata.ControllerPath, "data"), matches(path, "zk", zkdata.ControllerEpochPath, "data"):
		defer c.updateController() // reads the new value
	case matches(path, "ctx", "*", "partitionLeadershipInfo", "*"):
		c.affected = append(c.affected, path[3])
	case matches(path, "broker", "*", "replica", "*", "role"):
		c.indexReplica(path[1], path[3], value)
		c.affected = append(c.affected, path[3])
	case matches(path, "broker", "*", "replica", "*", "*") && path[4] != "leo" && path[4] != "hw":
		c.affected = append(c.affected, path[3])
	case matches(path, "broker", "*", "up"), matches(path, "broker", "*", "minIsr"),
		matches(path, "hold", "*"), matches(path, "remote", "*"), matches(path, "layers", "*", minISRKey):
		c.affected = slices.AppendSeq(c.affected, maps.Keys(c.dependents["broker/"+path[1]]))
	case matches(path, "zk", "*", "*") && strings.HasPrefix(path[1], registrationPrefix):
		broker := strings.TrimPrefix(path[1], registrationPrefix)
		c.affected = slices.AppendSeq(c.affected, maps.Keys(c.dependents["broker/"+broker]))
	case matches(path, "zk", "*", "data"):
		defer c.indexZnode(path[1]) // reads the new value
	case matches(path, "config", "*", "topics", "*"):
		c.affected = slices.AppendSeq(c.affected, maps.Keys(c.dependents["topic/"+path[3]]))
	default:
		return
	}
	c.doc.Set(value, path...)
}

// takeAffected returns the partitions whose status may have changed since the last call.
func (c *cluster) takeAffected() []string {
	affected := c.affected
	c.affected = nil
	slices.Sort(affected)
	return slices.Compact(affected)
}

// status returns the current status of a partition, without DownMS.
func (c *cluster) status(partition string) Status {
	recorded, ok := c.recorded[partition]
	if !ok {
		// A partition outlives its state znode for as long as the controller has it cached.
		if !c.doc.Has("ctx", c.controller, "partitionLeadershipInfo", partition) {
			return Status{Broker: -1}
		}
		recorded = int64(kafka.NoLeader)
	}
	if c.isRemote(recorded) {
		return c.remoteStatus(recorded)
	}
	leader, acting := c.actingLeader(partition)
	if !acting {
		return Status{Exists: true, Broker: int(max(recorded, -1)), Reason: c.whyNotLeading(recorded, partition)}
	}
	isr, _ := c.replica(leader, partition, "isr").([]any)
	waiting := slices.ContainsFunc(isr, func(member any) bool {
		follower, _ := member.(int64)
		return !c.isRemote(follower) && (!c.running(follower) || c.replica(follower, partition, "leader") != leader)
	})
	status := Status{Exists: true, Broker: int(leader)}
	switch {
	case waiting && leader != recorded:
		// Only the recorded leader can shrink the ISR, so this one would wait forever.
		status.Reason = StaleLeader
	case len(isr) < c.minISR(name(leader), topicOf(partition)):
		status.Reason = MinISR
	default:
		status.Writable, status.Delayed = true, waiting
	}
	return status
}

// isRemote reports whether a broker belongs to another process, even if it has never been seen.
func (c *cluster) isRemote(broker int64) bool {
	return remote.IsLive(c.doc) && broker >= 0 &&
		(remote.IsBroker(c.doc, name(broker)) || !c.doc.Has("broker", name(broker)))
}

// remoteStatus goes by ZooKeeper, because the trace does not show what the leader is doing.
func (c *cluster) remoteStatus(leader int64) Status {
	status := Status{Exists: true, Remote: true, Broker: int(leader)}
	if status.Writable = remote.IsRegistered(c.doc, name(leader)); !status.Writable {
		status.Reason = LeaderUnregistered
	}
	return status
}

// actingLeader returns the running broker that leads a partition with the highest leader epoch.
func (c *cluster) actingLeader(partition string) (leader int64, ok bool) {
	var highest int64
	for _, key := range slices.Sorted(maps.Keys(c.leaders[partition])) {
		broker, err := strconv.ParseInt(key, 10, 32)
		epoch, _ := c.replica(broker, partition, "leaderEpoch").(int64)
		if err == nil && c.running(broker) && (!ok || epoch > highest) {
			leader, highest, ok = broker, epoch, true
		}
	}
	return leader, ok
}

// whyNotLeading explains why the leader that ZooKeeper records does not accept writes.
func (c *cluster) whyNotLeading(broker int64, partition string) string {
	switch {
	case broker < 0:
		return NoLeader
	case c.doc.Get("broker", name(broker), "up") != true:
		return LeaderDown
	case !c.running(broker):
		return LeaderPaused
	case c.replica(broker, partition, "role") == "offline":
		return LogDirOffline
	}
	return NotLeader
}

// minISR returns the value of min.insync.replicas that a broker applies to a topic.
func (c *cluster) minISR(broker, topic string) int {
	for _, value := range []any{
		field(c.doc.Get("config", broker, "topics", topic), minISRKey),
		field(c.doc.Get("layers", broker, minISRKey), "value"),
		c.doc.Get("broker", broker, "minIsr"),
	} {
		if text, ok := value.(string); ok {
			if size, err := strconv.Atoi(strings.TrimSpace(text)); err == nil {
				return size
			}
		}
	}
	return 1
}

// running reports whether a broker's process exists and is not paused.
func (c *cluster) running(broker int64) bool {
	return c.doc.Get("broker", name(broker), "up") == true && !c.doc.Has("hold", name(broker))
}

func (c *cluster) replica(broker int64, partition, key string) any {
	return c.doc.Get("broker", name(broker), "replica", partition, key)
}

// matches compares a path with a pattern in which "*" stands for any segment.
func matches(path env.Path, pattern ...string) bool {
	return slices.EqualFunc(path, pattern, func(got, want string) bool { return want == "*" || got == want })
}

func field(value any, key string) any {
	record, _ := value.(env.Record)
	return record.Get(key)
}

func name(broker int64) string { return strconv.FormatInt(broker, 10) }

func topicOf(partition string) string {
	topic, _ := kafka.SplitPartition(partition)
	return topic
}
