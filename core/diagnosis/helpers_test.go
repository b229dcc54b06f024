package diagnosis

// This file builds trees for tests and abbreviates reports.

import (
	"fmt"
	"os"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

type ids = []kafka.BrokerID

// fixture describes a cluster. Its methods modify it and return it.
type fixture struct {
	nodes      map[string]zk.SnapshotNode
	topics     map[string]map[int32]kafka.ReplicaAssignment
	props      map[string]string
	unreadable []string
	described  []string // the lines of a description, if not nil
}

// brokers returns a cluster without topics whose controller is the first broker.
func brokers(live ...kafka.BrokerID) *fixture {
	f := &fixture{nodes: map[string]zk.SnapshotNode{}, topics: map[string]map[int32]kafka.ReplicaAssignment{}}
	for _, znode := range zkdata.PersistentPaths() {
		f.set(znode, "")
	}
	for i, id := range live {
		f.register(id, "PLAINTEXT", fmt.Sprint("kafka", id), "")
		if i == 0 {
			f.own(id, "/controller", string(zkdata.EncodeController(id, 1)))
		}
	}
	return f.set("/controller_epoch", "1")
}

func (f *fixture) register(id kafka.BrokerID, protocol, host, rack string) *fixture {
	endpoints := []kafka.Endpoint{{Listener: protocol, Protocol: protocol, Host: host, Port: 9092}}
	info := zkdata.DefaultBrokerInfo(kafka.Broker{ID: id, Rack: rack, Endpoints: endpoints})
	return f.own(id, zkdata.BrokerIDPath(id), string(zkdata.EncodeBroker(info, 1)))
}

// own writes a znode that belongs to the session of a broker, or to none if id is 0.
func (f *fixture) own(id kafka.BrokerID, znode, data string) *fixture {
	if parent := path.Dir(znode); parent != "/" && f.nodes[parent].Path == "" {
		f.set(parent, "")
	}
	f.nodes[znode] = zk.SnapshotNode{Path: znode, Data: append([]byte(nil), data...), Owner: zk.SessionID(id)}
	return f
}

func (f *fixture) set(znode, data string) *fixture { return f.own(0, znode, data) }

func (f *fixture) remove(root string) *fixture {
	for znode := range f.nodes {
		if within(znode, root) {
			delete(f.nodes, znode)
		}
	}
	return f
}

func (f *fixture) hide(root string) *fixture {
	f.unreadable = append(f.unreadable, root)
	return f.remove(root).set(root, "")
}

// add adds a partition to a topic.
func (f *fixture) add(topic string, replicas ids, leader kafka.BrokerID, isr ...kafka.BrokerID) *fixture {
	if f.topics[topic] == nil {
		f.topics[topic] = map[int32]kafka.ReplicaAssignment{}
		f.set("/config/topics/"+topic, string(zkdata.EncodeConfig(nil)))
	}
	id := kafka.TopicPartition{Topic: topic, Partition: int32(len(f.topics[topic]))}
	f.topics[topic][id.Partition] = kafka.ReplicaAssignment{Replicas: replicas}
	state := kafka.Leadership{LeaderAndIsr: kafka.LeaderAndIsr{Leader: leader, ISR: isr}, ControllerEpoch: 1}
	return f.set(zkdata.TopicPartitionStatePath(id), string(zkdata.EncodeTopicPartitionState(state)))
}

// move starts a reassignment of a topic's first partition.
func (f *fixture) move(topic string, target ...kafka.BrokerID) *fixture {
	f.topics[topic][0] = f.topics[topic][0].ReassignTo(target)
	return f
}

func (f *fixture) config(entity, key, value string) *fixture {
	return f.set("/config/"+entity, string(zkdata.EncodeConfig(map[string]string{key: value})))
}

// readDump reads a file in testdata.
func readDump(t *testing.T, name string) dump.Dump {
	text, err := os.ReadFile("testdata/" + name + ".tree")
	require.NoError(t, err)
	source, err := dump.Read(name, string(text), "")
	require.NoError(t, err)
	return source
}

func (f *fixture) prop(key, value string) *fixture {
	f.props = map[string]string{key: value}
	return f
}

func (f *fixture) dump() dump.Dump {
	for topic, partitions := range f.topics {
		if f.nodes[zkdata.TopicPath(topic)].Data == nil {
			var id kafka.UUID
			copy(id[:], topic)
			f.set(zkdata.TopicPath(topic), string(zkdata.EncodeTopic(id, partitions)))
		}
	}
	children := map[string]int32{}
	for znode := range f.nodes {
		children[path.Dir(znode)]++
	}
	d := dump.Dump{Chroot: "/", Unreadable: f.unreadable}
	for znode, node := range f.nodes {
		node.Creates = children[znode]
		d.Tree = append(d.Tree, node)
	}
	d.Tree.Sort()
	return d
}

func (f *fixture) describe(lines ...string) *fixture {
	f.described = append(lines, "")
	return f
}

func (f *fixture) options(t *testing.T) Options {
	options := Options{Language: "en", Props: f.props}
	if f.described != nil {
		options.Description = parseDescription(t, strings.Join(f.described, "\n"))
	}
	return options
}

func parseDescription(t *testing.T, text string) *dump.Description {
	description, err := dump.ParseDescription("describe.txt", text)
	require.NoError(t, err)
	return description
}

func (f *fixture) diagnose(t *testing.T) *Report {
	report, err := Diagnose(f.dump(), f.options(t))
	require.NoError(t, err)
	assertUsable(t, report)
	return report
}

// unformatted matches a missing template or a placeholder that was not filled in.
const unformatted = `diagnosis\.\w|\{[a-z]+\}`

// readOnly matches the commands that cannot change a cluster.
const readOnly = `^(zookeeper-shell.sh \S+ (get|ls) \S+|kafka-[a-z-]+.sh --bootstrap-server \S+ ` +
	`(--command-config \S+ )?(--list|--describe( --(topic|broker-list) \S+)?))$`

// assertUsable checks what every report promises.
func assertUsable(t *testing.T, report *Report) {
	assert.NotRegexp(t, unformatted, fmt.Sprint(report))
	for _, finding := range report.Findings {
		assert.DirExists(t, "../../lessons/"+finding.Lesson)
		assert.NotEmpty(t, finding.Check, finding.Cause)
		if finding.Severity == Critical || finding.Severity == Warning {
			assert.NotEmpty(t, finding.Commands, finding.Cause)
			assert.Equal(t, finding.Cause == staleMigration.name, finding.Lesson == "", finding.Cause)
		}
		for _, command := range finding.Commands {
			assert.Regexp(t, readOnly, command)
		}
	}
}

// large returns a cluster of 30 brokers, some of them dead, with 50 partitions in each topic.
func large(partitions int, dead ...kafka.BrokerID) *fixture {
	var all ids
	for id := range kafka.BrokerID(30) {
		all = append(all, id+1)
	}
	f := brokers(kafka.Without(all, dead)...)
	for i := range partitions {
		shift := i / 30 % 28
		replicas := ids{all[i%30], all[(i+shift+1)%30], all[(i+shift+2)%30]}
		isr := kafka.Without(replicas, dead)
		f.add(fmt.Sprint("topic", i/50), replicas, isr[0], isr...)
	}
	return f
}

// outline abbreviates each finding as "cause[brokers] effect[partitions]".
func outline(report *Report) string {
	var findings []string
	for _, f := range report.Findings {
		text := strings.ReplaceAll(fmt.Sprint(f.Cause, f.Brokers, outlineEffects(f.Effects)), "[]", "")
		findings = append(findings, text)
	}
	return strings.Join(findings, "; ")
}

func outlineEffects(effects []Effect) (text string) {
	for _, effect := range effects {
		text += fmt.Sprint(" ", effect.Kind, effect.Partitions)
	}
	return text
}

// outlineRisks abbreviates each risk as "kind[topics][brokers]".
func outlineRisks(report *Report) string {
	var risks []string
	for _, risk := range report.Risks {
		risks = append(risks, strings.ReplaceAll(fmt.Sprintf("%s%v%v", risk.Kind, risk.Topics, risk.Brokers), "[]", ""))
	}
	return strings.Join(risks, " ")
}

// withISRChanges adds ISR change notifications that the controller has not consumed.
func (f *fixture) withISRChanges(count int) *fixture {
	for i := range count {
		f.set(fmt.Sprintf("%s%010d", zkdata.IsrChangeSequencePath, i), `{"version":1,"partitions":[]}`)
	}
	return f
}
