package dump

import (
	"bytes"
	"encoding/json"
	"strings"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file infers the Kafka version of a cluster from the formats of its znodes.

// Version is a range of Kafka versions. Most formats follow inter.broker.protocol.version, so the
// brokers themselves may be newer.
type Version string

// The versions that a tree can distinguish.
const (
	Before27  Version = "before27"
	Before28  Version = "before28"
	Like28    Version = "like28" // includes early 3.x releases, which write the same znodes
	After28   Version = "after28"
	Migration Version = "migration" // a migration to KRaft has begun (KIP-866)
	KRaft     Version = "kraft"     // a KRaft controller has taken over /controller
)

// Version returns the version of the cluster and the path of a znode that shows it.
func (d Dump) Version() (version Version, evidence string) {
	first := map[Version]string{}
	for _, node := range d.Tree {
		if version := versionOf(node); first[version] == "" {
			first[version] = node.Path
		}
	}
	// A topic without an ID means little if other topics have one.
	for _, version := range []Version{KRaft, Migration, After28, Before27, Like28, Before28} {
		if first[version] != "" {
			return version, first[version]
		}
	}
	return Like28, ""
}

// VersionWarning warns that the cluster may not follow the rules of Kafka 2.8.2, or returns "".
func (d Dump) VersionWarning(language string) string {
	version, evidence := d.Version()
	if version == Like28 {
		return ""
	}
	return translate(language, "version."+string(version), "path", evidence)
}

// versionOf returns the version that one znode suggests, or "".
func versionOf(node zk.SnapshotNode) Version {
	if _, _, isState := zkdata.SplitStatePath(node.Path); isState {
		if bytes.Contains(node.Data, []byte(`"leader_recovery_state"`)) { // KIP-704
			return After28
		}
		return ""
	}
	var fields struct {
		Version, KRaftControllerEpoch int
		TopicID                       string `json:"topic_id"`
	}
	if len(node.Data) == 0 || json.Unmarshal(node.Data, &fields) != nil {
		return ""
	}
	isTopic := strings.HasPrefix(node.Path, zkdata.TopicsPath+"/")
	switch {
	case node.Path == zkdata.ControllerPath && fields.KRaftControllerEpoch > 0:
		return KRaft
	case node.Path == MigrationPath:
		return Migration
	case (node.Path == zkdata.ControllerPath || node.Path == zkdata.FeaturePath) && fields.Version > 1:
		return After28
	case strings.HasPrefix(node.Path, zkdata.BrokerIDsPath+"/") && node.Owner != 0 &&
		fields.Version > 0 && fields.Version < 5: // KIP-584
		return Before27
	case isTopic && fields.TopicID != "": // KIP-516
		return Like28
	case isTopic && fields.Version > 0:
		return Before28
	}
	return ""
}
