package dump

import (
	"encoding/json"
	"errors"

	"controllerscope/core/kafka/zkdata"
)

// This file finds out how far a migration to KRaft has come (KIP-866).

// MigrationPath is the znode in which a KRaft controller records how much of its metadata log it
// has written back to ZooKeeper. See MigrationZNode in Kafka 3.x.
const MigrationPath = "/migration"

// MigrationPhase is the state of a migration to KRaft, as far as ZooKeeper shows it.
type MigrationPhase string

// The phases.
const (
	NotMigrating MigrationPhase = ""
	// Waiting means that a KRaft controller has started, and takes over once every broker has been
	// restarted in migration mode.
	Waiting MigrationPhase = "waiting"
	// Loading means that a KRaft controller holds /controller and is copying the metadata.
	Loading MigrationPhase = "loading"
	// DualWrite means that the copy is complete and no broker has become the controller since.
	// Finalizing the migration changes no znode, and neither does losing the KRaft controllers.
	DualWrite MigrationPhase = "dualWrite"
	// RolledBack means that a broker is the controller again, but /migration still claims that the
	// metadata has been copied.
	RolledBack MigrationPhase = "rolledBack"
)

// KRaftInControl reports whether the brokers follow a KRaft controller. Those in KRaft mode do not
// register in /brokers/ids, and the other znodes are at best a copy.
func (p MigrationPhase) KRaftInControl() bool { return p == Loading || p == DualWrite }

// MigrationPhase returns the phase of the cluster's migration to KRaft.
func (d Dump) MigrationPhase() MigrationPhase {
	controller, _ := d.Tree.Find(zkdata.ControllerPath)
	migration, begun := d.Tree.Find(MigrationPath)
	offset, err := DecodeMigrationOffset(migration.Data)
	copied := err == nil && offset >= 0
	byKRaft := versionOf(controller) == KRaft
	switch {
	case copied && !byKRaft && controller.Owner != 0:
		return RolledBack
	case copied:
		return DualWrite
	case byKRaft:
		return Loading
	case begun && err == nil:
		return Waiting
	}
	return NotMigrating
}

// DecodeMigrationOffset returns the metadata offset in the data of MigrationPath. It is -1 until the
// metadata has been copied to KRaft.
func DecodeMigrationOffset(data []byte) (int64, error) {
	var state struct {
		Offset *int64 `json:"kraft_metadata_offset"`
	}
	if json.Unmarshal(data, &state) != nil || state.Offset == nil {
		return 0, errors.New("no valid kraft_metadata_offset")
	}
	return *state.Offset, nil
}
