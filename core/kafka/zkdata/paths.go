package zkdata

import (
	"encoding/hex"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
)

// This file defines, builds and parses the paths of Kafka's znodes.

// Fixed znode paths, relative to Kafka's chroot.
const (
	ConsumersPath                = "/consumers"
	ControllerPath               = "/controller"
	ControllerEpochPath          = "/controller_epoch"
	BrokersPath                  = "/brokers"
	BrokerIDsPath                = "/brokers/ids"
	TopicsPath                   = "/brokers/topics"
	BrokerSequenceIDPath         = "/brokers/seqid"
	ConfigPath                   = "/config"
	ConfigChangesPath            = "/config/changes"
	AdminPath                    = "/admin"
	DeleteTopicsPath             = "/admin/delete_topics"
	ReassignPartitionsPath       = "/admin/reassign_partitions"
	PreferredReplicaElectionPath = "/admin/preferred_replica_election"
	IsrChangeNotificationPath    = "/isr_change_notification"
	LogDirEventNotificationPath  = "/log_dir_event_notification"
	ProducerIDBlockPath          = "/latest_producer_id_block"
	ClusterPath                  = "/cluster"
	ClusterIDPath                = "/cluster/id"
	FeaturePath                  = "/feature"
	ACLChangesPath               = "/kafka-acl-changes"
	ExtendedACLChangesPath       = "/kafka-acl-extended-changes"
	TokenChangesPath             = "/delegation_token/token_changes"
)

// Name and path prefixes of notification znodes. ZooKeeper appends a ten-digit sequence number.
const (
	configChangePrefix       = "config_change_"
	isrChangePrefix          = "isr_change_"
	logDirEventPrefix        = "log_dir_event_"
	aclChangePrefix          = "acl_changes_"
	tokenChangePrefix        = "token_change_"
	ACLChangeSequencePath    = ACLChangesPath + "/" + aclChangePrefix
	ExtendedACLSequencePath  = ExtendedACLChangesPath + "/" + aclChangePrefix
	TokenChangeSequencePath  = TokenChangesPath + "/" + tokenChangePrefix
	ConfigChangeSequencePath = ConfigChangesPath + "/" + configChangePrefix
	IsrChangeSequencePath    = IsrChangeNotificationPath + "/" + isrChangePrefix
	LogDirEventSequencePath  = LogDirEventNotificationPath + "/" + logDirEventPrefix
)

// Config entity types. Each is the name of a child of /config.
const (
	ConfigTypeTopics  = "topics"
	ConfigTypeClients = "clients"
	ConfigTypeUsers   = "users"
	ConfigTypeBrokers = "brokers"
	ConfigTypeIPs     = "ips"
)

// DefaultEntity is the name under which an entity type's default config is stored. It mirrors
// ConfigEntityName.Default.
const DefaultEntity = "<default>"

// ConfigTypes returns the config entity types in the order of Kafka's ConfigType.all.
func ConfigTypes() []string {
	return []string{ConfigTypeTopics, ConfigTypeClients, ConfigTypeUsers, ConfigTypeBrokers, ConfigTypeIPs}
}

// PersistentPaths returns the paths that a broker creates at startup, in order. It mirrors
// ZkData.PersistentZkPaths.
func PersistentPaths() []string {
	paths := []string{
		ConsumersPath, BrokerIDsPath, TopicsPath, ConfigChangesPath, DeleteTopicsPath,
		BrokerSequenceIDPath, IsrChangeNotificationPath, ProducerIDBlockPath,
		LogDirEventNotificationPath,
	}
	for _, t := range ConfigTypes() {
		paths = append(paths, ConfigEntityTypePath(t))
	}
	return paths
}

// BrokerIDPath returns the path of a broker's registration.
func BrokerIDPath(id kafka.BrokerID) string { return BrokerIDsPath + "/" + id.String() }

// TopicPath returns the path of the znode that holds a topic's replica assignment.
func TopicPath(topic string) string { return TopicsPath + "/" + topic }

// TopicPartitionsPath returns the parent path of a topic's partition znodes.
func TopicPartitionsPath(topic string) string { return TopicPath(topic) + "/partitions" }

// TopicPartitionPath returns the parent path of a partition's state znode.
func TopicPartitionPath(p kafka.TopicPartition) string {
	return TopicPartitionsPath(p.Topic) + "/" + strconv.Itoa(int(p.Partition))
}

// TopicPartitionStatePath returns the path of the znode that holds a partition's leader and ISR.
func TopicPartitionStatePath(p kafka.TopicPartition) string {
	return TopicPartitionPath(p) + "/state"
}

// TopicOfPath returns the topic whose znode, under /brokers/topics, is at or above a path, or "".
func TopicOfPath(path string) string {
	rest, isTopic := strings.CutPrefix(path, TopicsPath+"/")
	if !isTopic {
		return ""
	}
	topic, _, _ := strings.Cut(rest, "/")
	return topic
}

// SplitStatePath extracts the topic and partition from a partition state path. It does not check
// that partition is a number.
func SplitStatePath(path string) (topic, partition string, ok bool) {
	rest, hasPrefix := strings.CutPrefix(path, TopicsPath+"/")
	topic, rest, hasPartitions := strings.Cut(rest, "/partitions/")
	partition, hasSuffix := strings.CutSuffix(rest, "/state")
	if !hasPrefix || !hasPartitions || !hasSuffix || strings.Contains(topic, "/") || strings.Contains(partition, "/") {
		return "", "", false
	}
	return topic, partition, true
}

// ConfigEntityTypePath returns the parent path of the config znodes of an entity type.
func ConfigEntityTypePath(entityType string) string { return ConfigPath + "/" + entityType }

// ConfigEntityPath returns the path of an entity's config. The name must already be sanitized. A
// user and client pair has a name such as "alice/clients/app-1".
func ConfigEntityPath(entityType, name string) string {
	return ConfigEntityTypePath(entityType) + "/" + name
}

// DeleteTopicPath returns the path of the znode that marks a topic for deletion.
func DeleteTopicPath(topic string) string { return DeleteTopicsPath + "/" + topic }

// IsrChangePath returns the path of the ISR change notification with a sequence number.
func IsrChangePath(sequence string) string { return IsrChangeSequencePath + sequence }

// LogDirEventPath returns the path of the log directory notification with a sequence number.
func LogDirEventPath(sequence string) string { return LogDirEventSequencePath + sequence }

// IsrChangeSequence returns the sequence number in the name of an ISR change notification.
func IsrChangeSequence(name string) string { return strings.TrimPrefix(name, isrChangePrefix) }

// LogDirEventSequence returns the sequence number in the name of a log directory notification.
func LogDirEventSequence(name string) string { return strings.TrimPrefix(name, logDirEventPrefix) }

// Sanitize percent-encodes a user name or client ID for use in a znode path. ASCII letters, digits,
// '-', '_' and '.' are not escaped. It mirrors Sanitizer.sanitize.
func Sanitize(name string) string {
	var b strings.Builder
	for i := range len(name) {
		c := name[i]
		if c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_' || c == '.' {
			b.WriteByte(c)
			continue
		}
		fmt.Fprintf(&b, "%%%02X", c)
	}
	return b.String()
}

var escapedByte = regexp.MustCompile(`%[[:xdigit:]]{2}`)

// Desanitize is the inverse of Sanitize.
func Desanitize(name string) string {
	return escapedByte.ReplaceAllStringFunc(name, func(escape string) string {
		decoded, _ := hex.DecodeString(escape[1:]) // the pattern admits only valid digits
		return string(decoded)
	})
}
