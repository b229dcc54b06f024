package zkdata

import (
	"bytes"
	"path"
	"slices"
	"strings"
)

// This file identifies Kafka's znodes in a ZooKeeper tree that other applications may share.

// topLevelPaths are the znodes that Kafka creates directly under its chroot (ZkData.scala).
// /migration is used by Kafka 3.4 and later (KIP-866).
var topLevelPaths = []string{
	AdminPath, BrokersPath, ClusterPath, ConfigPath, ConsumersPath, ControllerPath,
	ControllerEpochPath, FeaturePath, IsrChangeNotificationPath, LogDirEventNotificationPath,
	ProducerIDBlockPath, ACLChangesPath, ExtendedACLChangesPath,
	"/kafka-acl", "/kafka-acl-extended", "/delegation_token", "/migration",
}

// IsReserved reports whether znode, a path relative to Kafka's chroot, is at or below one of
// Kafka's top-level znodes.
func IsReserved(znode string) bool {
	return slices.ContainsFunc(topLevelPaths, func(top string) bool {
		return strings.HasPrefix(znode+"/", top+"/")
	})
}

// dataPatterns match the znodes in which Kafka stores data.
var dataPatterns = []string{
	TopicsPath + "/*/partitions/*/state", TopicsPath + "/*", BrokerIDsPath + "/[0-9]*",
	ControllerPath, ControllerEpochPath, ClusterIDPath, FeaturePath, ProducerIDBlockPath,
	ReassignPartitionsPath, PreferredReplicaElectionPath, "/migration",
	"/config/topics/*", "/config/brokers/*", "/config/clients/*", "/config/ips/*",
	"/config/users/*", "/config/users/*/clients/*",
	ConfigChangeSequencePath + "*", IsrChangeSequencePath + "*", LogDirEventSequencePath + "*",
	ACLChangeSequencePath + "*", ExtendedACLSequencePath + "*", TokenChangeSequencePath + "*",
	"/kafka-acl/*/*", "/kafka-acl-extended/*/*/*", "/delegation_token/tokens/*",
	"/consumers/*/ids/*", "/consumers/*/offsets/*/*", "/consumers/*/owners/*/*",
}

// HoldsData reports whether Kafka stores data in znode, a path relative to its chroot. It is
// narrower than IsReserved because other applications also use names such as /config.
func HoldsData(znode string) bool {
	return slices.ContainsFunc(dataPatterns, func(pattern string) bool {
		matched, _ := path.Match(pattern, znode) // the patterns are well formed
		return matched
	})
}

// signatures are znodes that identify a Kafka chroot. Where the name alone is too common, the
// data must also contain the given text.
var signatures = []struct{ path, text string }{
	{path: BrokerIDsPath}, {path: TopicsPath}, {path: ControllerEpochPath},
	{path: ConfigChangesPath}, {path: DeleteTopicsPath}, {path: IsrChangeNotificationPath},
	{path: ProducerIDBlockPath}, {path: "/kafka-acl"}, {path: "/delegation_token/tokens"},
	{ControllerPath, `"brokerid"`}, {ClusterIDPath, `{"version":"1","id":`},
}

// IsChroot reports whether a znode is the chroot of a Kafka cluster, running or not. get reads a
// path relative to that znode. One signature is enough: kafka-configs.sh creates part of the tree
// before the first broker starts, and ACLs may hide the rest.
func IsChroot(get func(znode string) (data []byte, exists bool)) bool {
	for _, signature := range signatures {
		if data, exists := get(signature.path); exists && bytes.Contains(data, []byte(signature.text)) {
			return true
		}
	}
	return false
}
