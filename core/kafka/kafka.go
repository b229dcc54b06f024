// Package kafka defines the value types shared by the controller, the broker and the tools: broker
// IDs, partitions, replica assignments, leader and ISR records, error codes, and the states of the
// partition and replica state machines.
//
// It also reproduces the iteration order of Scala's collections (see [Order]), which determines the
// order of Kafka's requests and of the keys in its znodes.
package kafka

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// BrokerID is a broker's broker.id. Negative values are sentinels.
type BrokerID int32

// Sentinel broker IDs.
const (
	NoLeader           BrokerID = -1 // the partition has no leader
	LeaderDuringDelete BrokerID = -2 // in UpdateMetadata only: the topic is being deleted
	NoBroker           BrokerID = -1 // activeControllerId when no controller is known
)

func (b BrokerID) String() string { return strconv.Itoa(int(b)) }

// Special epochs and versions, from Kafka's LeaderAndIsr, ZkVersion and AbstractControlRequest.
const (
	NoEpoch            int32 = -1 // StopReplica leader epoch when no leadership is known
	EpochDuringDelete  int32 = -2 // StopReplica leader epoch for a topic queued for deletion
	InitialLeaderEpoch int32 = 0
	MatchAnyVersion    int32 = -1
	UnknownBrokerEpoch int64 = -1 // disables the recipient's broker epoch check
)

// TopicPartition identifies a partition.
type TopicPartition struct {
	Topic     string
	Partition int32
}

func (p TopicPartition) String() string { return p.Topic + "-" + strconv.Itoa(int(p.Partition)) }

// SplitPartition splits a name such as "orders-0" at its last dash, without validating it. If there
// is no dash, topic is empty.
func SplitPartition(name string) (topic, number string) {
	dash := strings.LastIndexByte(name, '-')
	return name[:max(dash, 0)], name[dash+1:]
}

// TopicOf returns the topic of a partition such as "orders-0"; see [SplitPartition].
func TopicOf(partition string) string {
	topic, _ := SplitPartition(partition)
	return topic
}

// ParseTopicPartition parses a name such as "orders-0". The topic may itself contain dashes.
func ParseTopicPartition(s string) (TopicPartition, error) {
	i := strings.LastIndexByte(s, '-')
	if i <= 0 {
		return TopicPartition{}, fmt.Errorf("invalid partition %q (want TOPIC-NUMBER, such as orders-0)", s)
	}
	n, err := strconv.ParseInt(s[i+1:], 10, 32)
	if err != nil || n < 0 {
		return TopicPartition{}, fmt.Errorf("invalid partition %q: %q is not a partition number", s, s[i+1:])
	}
	return TopicPartition{s[:i], int32(n)}, nil
}

// ComparePartitions orders partitions by topic and then by number.
func ComparePartitions(a, b TopicPartition) int {
	return cmp.Or(strings.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
}

// PartitionReplica identifies the replica of a partition on one broker. It mirrors
// PartitionAndReplica.
type PartitionReplica struct {
	TopicPartition
	Replica BrokerID
}

// String returns a name such as "orders-0@1", for the replica of orders-0 on broker 1.
func (r PartitionReplica) String() string {
	return ReplicaName(r.TopicPartition.String(), r.Replica.String())
}

// ReplicaName joins the names of a partition and a broker as PartitionReplica.String does.
func ReplicaName(partition, broker string) string { return partition + "@" + broker }

// SplitReplica is the inverse of ReplicaName. For a partition's name, broker is empty.
func SplitReplica(name string) (partition, broker string) {
	if at := strings.LastIndexByte(name, '@'); at >= 0 {
		return name[:at], name[at+1:]
	}
	return name, ""
}

// ParseReplica parses a name such as "orders-0@1".
func ParseReplica(s string) (PartitionReplica, error) {
	partition, broker := SplitReplica(s)
	id, err := strconv.ParseInt(broker, 10, 32)
	if err != nil {
		return PartitionReplica{}, fmt.Errorf("invalid replica %q (want PARTITION@BROKER, such as orders-0@1)", s)
	}
	tp, err := ParseTopicPartition(partition)
	return PartitionReplica{tp, BrokerID(id)}, err
}

// LeaderAndIsr is a partition's leader and in-sync replica set. ZkVersion is the data version of
// the partition state znode. Updates are conditional on it, so a writer with stale state cannot
// overwrite a newer one. It mirrors kafka.api.LeaderAndIsr.
type LeaderAndIsr struct {
	Leader      BrokerID
	LeaderEpoch int32
	ISR         []BrokerID
	ZkVersion   int32
}

// Leadership is a LeaderAndIsr with the epoch of the controller that wrote it. It mirrors
// LeaderIsrAndControllerEpoch.
type Leadership struct {
	LeaderAndIsr
	ControllerEpoch int32
}

// Equal reports whether all fields are equal, including the order of the ISR.
func (l LeaderAndIsr) Equal(o LeaderAndIsr) bool {
	return l.Leader == o.Leader && l.LeaderEpoch == o.LeaderEpoch && l.ZkVersion == o.ZkVersion &&
		slices.Equal(l.ISR, o.ISR)
}

// The topics in which Kafka keeps the state of consumer groups and transactions.
const (
	GroupTopic       = "__consumer_offsets"
	TransactionTopic = "__transaction_state"
)

// IsInternalTopic mirrors Topic.isInternal.
func IsInternalTopic(topic string) bool { return topic == GroupTopic || topic == TransactionTopic }

// Endpoint is one advertised listener of a broker.
type Endpoint struct {
	Listener, Protocol, Host string
	Port                     int32
}

func (e Endpoint) String() string {
	return e.Listener + "://" + e.Host + ":" + strconv.Itoa(int(e.Port))
}

// HostPort returns HOST:PORT, with brackets around an IPv6 address.
func (e Endpoint) HostPort() string {
	host := e.Host
	if strings.Contains(host, ":") {
		host = "[" + host + "]"
	}
	return host + ":" + strconv.Itoa(int(e.Port))
}

// Broker describes a registered broker. Rack is empty if broker.rack is not set. It mirrors
// kafka.cluster.Broker.
type Broker struct {
	ID        BrokerID
	Endpoints []Endpoint
	Rack      string
}

// UUID is a topic ID (KIP-516).
type UUID [16]byte

// IsZero reports whether u is the zero UUID, which means that the topic has no ID.
func (u UUID) IsZero() bool { return u == UUID{} }

// String formats u as Kafka does: 22 characters of unpadded URL-safe base64.
func (u UUID) String() string {
	return base64.RawURLEncoding.EncodeToString(u[:])
}

// ParseUUID parses the format produced by UUID.String.
func ParseUUID(s string) (UUID, error) {
	b, err := base64.RawURLEncoding.DecodeString(s)
	if err != nil || len(b) != 16 {
		return UUID{}, fmt.Errorf("invalid topic ID %q (want 22 characters of URL-safe base64)", s)
	}
	return UUID(b), nil
}
