package cli

import (
	"crypto/md5"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/diagnosis"
	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zktree"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/headless/verify/kafkaplay"
)

// This test diagnoses the trees in the recordings of real Kafka clusters, up to the first fault.

// harmlessStep matches the recorded commands that cannot hurt a cluster whose brokers all run.
var harmlessStep = regexp.MustCompile(`^(start|topic|elect) `)

const topicOnUnknownBroker = "topic create bad [1,7]"

func TestDiagnoseHealthyRecordings(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob(recordingsDir + "/*.json.gz")
	require.NoError(t, err)
	checked := 0
	for i, file := range files {
		if i%8 != 0 && !testsize.IsExhaustive() {
			continue
		}
		recording, err := kafkaplay.Read(file, readFile(t, file))
		require.NoError(t, err)
		nodes := map[string]zk.SnapshotNode{}
		for _, step := range recording.Steps {
			if !harmlessStep.MatchString(step.Do) || step.Do == topicOnUnknownBroker {
				break
			}
			for _, path := range step.Znodes.Deleted {
				delete(nodes, path)
			}
			for path, fields := range step.Znodes.Set {
				nodes[path] = recordedZnode(t, path, fields)
			}
			tree := zktree.Tree(slices.Collect(maps.Values(nodes)))
			tree.Sort()
			report, err := diagnosis.Diagnose(dump.Dump{Tree: tree}, diagnosis.Options{Language: "en"})
			require.NoError(t, err)
			checked++
			assert.Zero(t, report.Problems(), "%s after %q: %v", file, step.Do, report.Findings)
		}
	}
	assert.Greater(t, checked, 20)
}

// A recording has names in place of ports and topic IDs.
var (
	recordedPort    = regexp.MustCompile(`:[PLX](\d+)"`)
	recordedTopicID = regexp.MustCompile(`"id:[^"]*"`)
)

func recordedZnode(t *testing.T, path string, fields map[string]any) zk.SnapshotNode {
	node := zk.SnapshotNode{Path: path, Creates: 10_000}
	if owner, ephemeral := fields["ephemeral"].(json.Number); ephemeral {
		broker, _ := owner.Int64()
		node.Owner, node.Creates = zk.SessionID(broker+100), 0
	}
	switch data := fields["data"].(type) {
	case string:
		node.Data = []byte(data)
	case map[string]any:
		text, err := json.Marshal(data)
		require.NoError(t, err)
		text = recordedPort.ReplaceAll(text, []byte(`:9$1"`))
		node.Data = recordedTopicID.ReplaceAllFunc(text, func(name []byte) []byte {
			return fmt.Appendf(nil, "%q", kafka.UUID(md5.Sum(name)))
		})
	}
	return node
}
