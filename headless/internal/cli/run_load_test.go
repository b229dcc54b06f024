package cli

import (
	"compress/gzip"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/scenario"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktree"
)

// These tests cover run --load, which starts a simulation from the ZooKeeper tree of a real
// cluster.

// recordedTree returns the ZooKeeper tree at the end of a recording of real Kafka. Session IDs are
// derived from the IDs of the owning brokers.
func recordedTree(t *testing.T, file string) zktree.Tree {
	f, err := os.Open(file)
	require.NoError(t, err)
	defer f.Close()
	z, err := gzip.NewReader(f)
	require.NoError(t, err)
	type node struct {
		Data      json.RawMessage
		Ephemeral *int64
		Version   int32
	}
	var recording struct {
		Steps []struct {
			Znodes struct {
				Set     map[string]node
				Deleted []string
			}
		}
	}
	require.NoError(t, json.NewDecoder(z).Decode(&recording))
	nodes := map[string]node{"/": {}}
	for _, s := range recording.Steps {
		for _, path := range s.Znodes.Deleted {
			delete(nodes, path)
		}
		for path, n := range s.Znodes.Set {
			nodes[path] = n
		}
	}
	for path := range nodes {
		for parent := filepath.Dir(path); parent != "/"; parent = filepath.Dir(parent) {
			if _, exists := nodes[parent]; !exists {
				nodes[parent] = node{}
			}
		}
	}
	var tree zktree.Tree
	for _, path := range slices.Sorted(maps.Keys(nodes)) {
		n := nodes[path]
		znode := zk.SnapshotNode{Path: path, Data: expandPlaceholders(n.Data), Version: n.Version}
		if n.Ephemeral != nil {
			znode.Owner = zk.SessionID(0x1000 + *n.Ephemeral)
		}
		for other := range nodes {
			if other != "/" && filepath.Dir(other) == path {
				znode.Creates++
			}
		}
		tree = append(tree, znode)
	}
	tree.Sort()
	return tree
}

var (
	portPlaceholder    = regexp.MustCompile(`"P(\d+)"`)
	topicIDPlaceholder = regexp.MustCompile(`"id:[^"]*"`)
)

// expandPlaceholders replaces a recording's placeholders for ports, timestamps and topic IDs with
// valid values.
func expandPlaceholders(data json.RawMessage) []byte {
	var text string
	if len(data) == 0 || string(data) == "null" {
		return nil
	}
	if json.Unmarshal(data, &text) == nil {
		return []byte(text)
	}
	out := strings.ReplaceAll(string(data), `"timestamp":"T"`, `"timestamp":"0"`)
	out = strings.ReplaceAll(out, `"timestamp": "T"`, `"timestamp":"0"`)
	out = topicIDPlaceholder.ReplaceAllStringFunc(out, func(word string) string {
		var id kafka.UUID
		copy(id[:], word[1:])
		return `"` + id.String() + `"`
	})
	out = portPlaceholder.ReplaceAllString(out, `909$1`)
	return []byte(regexp.MustCompile(`:P(\d+)"`).ReplaceAllString(out, `:909$1"`))
}

// When the brokers of a real tree restart, a controller is elected with a higher epoch and the
// invariants of an idle cluster hold.
func TestFailoverOnRealTrees(t *testing.T) {
	files, err := filepath.Glob(recordingsDir + "/*.json.gz")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".json.gz"), func(t *testing.T) {
			tree := recordedTree(t, file)
			reread, err := zktree.Read("tree", tree.String())
			require.NoError(t, err)
			require.Equal(t, tree.String(), reread.String())
			script, err := scenario.RestartScript(tree)
			require.NoError(t, err)
			r, err := scenario.Start(scenario.Inputs{Name: "tree", Tree: tree.String(), Script: script, Seed: 1},
				scenario.Options{Store: zkmem.New(zkmem.Options{}), Record: true})
			require.NoError(t, err)
			defer r.Close()
			require.NoError(t, r.Finish())
			id := r.Simulation().ActiveController()
			require.NotEqual(t, kafka.NoBroker, id)
			assert.Greater(t, int(r.Simulation().Server(id).Controller().Epoch()), controllerEpoch(tree))
			assert.Empty(t, sim.CheckSettled(r.Doc()))
			assert.Empty(t, sim.CheckLiveness(r.Doc()))
		})
	}
}

func controllerEpoch(tree zktree.Tree) int {
	for _, n := range tree {
		if n.Path == "/controller_epoch" {
			epoch, _ := strconv.Atoi(string(n.Data))
			return epoch
		}
	}
	return 0
}

// As in Kafka 2.8.2, a corrupt topic, partition state, registration or config does not prevent an
// election. A controller epoch that is not a number does.
func TestFailoverOnCorruptTrees(t *testing.T) {
	for _, x := range []struct {
		path, data string
		controller kafka.BrokerID
	}{
		{"/brokers/topics/t", "not JSON", 1}, {"/brokers/topics/t", "{}", 1},
		{"/brokers/topics/t/partitions/0/state", "not JSON", 1},
		{"/brokers/ids/1", "not JSON", 1}, {"/controller", "not JSON", 1}, {"/config/topics/t", "not JSON", 1},
		{"/controller_epoch", "many", kafka.NoBroker},
	} {
		t.Run(x.path+" "+x.data, func(t *testing.T) {
			tree := recordedTree(t, recordingsDir+"/25-reassign-cancel.json.gz")
			i := slices.IndexFunc(tree, func(n zk.SnapshotNode) bool { return n.Path == x.path })
			require.GreaterOrEqual(t, i, 0)
			tree[i].Data = []byte(x.data)
			script, err := scenario.RestartScript(tree)
			require.NoError(t, err)
			r, err := scenario.Start(scenario.Inputs{Name: "tree", Tree: tree.String(), Script: script, Seed: 1},
				scenario.Options{Store: zkmem.New(zkmem.Options{}), Record: true})
			require.NoError(t, err)
			defer r.Close()
			require.NoError(t, r.Finish())
			assert.Equal(t, x.controller, r.Simulation().ActiveController())
		})
	}
}

func TestRunLoad(t *testing.T) {
	const elected = `{"key":"elect.won","args":{"controller":%d,"epoch":2}}`
	out := mustRun(t, "run", "--json", "--load", kafkaTreeFile)
	assert.Contains(t, out, fmt.Sprintf(elected, 1))
	script := tempFile(t, "script", "cluster brokers=7\nbroker start 7\nclock +20s\nexpect ctl.7.isActive\n")
	out = mustRun(t, "run", "--json", "--load", kafkaTreeFile, "-f", script)
	assert.Contains(t, out, fmt.Sprintf(elected, 7))
}
