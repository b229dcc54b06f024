//go:build slow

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
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/dump"
	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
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

// Loading the tree of a real cluster keeps its brokers, its controller, and every leader and ISR.
func TestLoadRecordedTrees(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob(recordingsDir + "/*.json.gz")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".json.gz"), func(t *testing.T) {
			cluster, err := dump.Read("tree", recordedTree(t, file).String(), "")
			require.NoError(t, err)
			r, err := scenario.Start(scenario.Inputs{Tree: cluster.Tree.String(), Script: "until idle"},
				scenario.Options{Record: true})
			require.NoError(t, err)
			defer r.Close()
			assert.Empty(t, changedByLoading(cluster.Tree, r.Doc()))
			for _, id := range r.Simulation().Brokers() {
				_, registered := cluster.Tree.Find("/brokers/ids/" + id.String())
				assert.Equal(t, registered, r.Simulation().Started(id), "broker %d", id)
			}
			require.NoError(t, r.Finish())
			epoch, _ := cluster.Tree.Find("/controller_epoch")
			if state.Znodes.Has(r.Doc(), "/controller") {
				cached := state.Context(r.ActiveController()).Epoch().Get(r.Doc())
				assert.Equal(t, string(epoch.Data), fmt.Sprint(cached))
			}
			assert.Empty(t, sim.CheckSettled(r.Doc()))
		})
	}
}

const stuckDeletionFile = "../../../core/dump/testdata/deletion-stuck.tree"

func TestRunLoadKeepsTheIncident(t *testing.T) {
	t.Parallel()
	out := mustRun(t, "run", "--load", stuckDeletionFile)
	assert.Contains(t, out, "Broker 3 is down.")
	assert.Regexp(t, `doomed is blocked This run began with broker 3 down\. .* those on broker 3\.`,
		strings.Join(strings.Fields(out), " "))
	assert.Contains(t, out, "controllerscope diagnose "+stuckDeletionFile)
	assert.NotContains(t, out, "Loading rebuilt")
	assert.Less(t, strings.Count(out, "\n"), 24)

	script := tempFile(t, "script", "broker start 3\nuntil idle\n")
	assert.Contains(t, mustRun(t, "run", "--load", stuckDeletionFile, "-f", script), "doomed was deleted")
}

func TestLoadedIncidentsComeFromTheInitialState(t *testing.T) {
	t.Parallel()
	for file, want := range map[string]incident.Link{
		"deletion-stuck.tree":     {Reason: incident.AwaitsReplicas, Peers: []string{"3"}},
		"reassignment-stuck.tree": {Reason: incident.AwaitsISR, Peers: []string{"4"}},
	} {
		_, found := splitJSON(t, mustRun(t, "run", "--json", "--load", "../../../core/dump/testdata/"+file))
		require.Len(t, found, 1, file)
		start := incident.Moment{Event: -1}
		want.Moment = start
		assert.Equal(t, incident.Cause{
			{Reason: incident.InitialState, Moment: start, Broker: want.Peers[0], Name: incident.Unregistered}, want,
		}, found[0].Cause, file)
	}
}

func TestRunLoadAppliesProps(t *testing.T) {
	t.Parallel()
	out := mustRun(t, "run", "--load", stuckDeletionFile,
		"--props", "min.insync.replicas=3", "delete.topic.enable=false")
	assert.Contains(t, out, "`min.insync.replicas`")
	assert.Contains(t, out, "Loading rebuilt", "a controller that may not delete topics drops the request")
}

func TestRunLoadSelectsChroot(t *testing.T) {
	t.Parallel()
	cluster, err := readDump(stuckDeletionFile)
	require.NoError(t, err)
	var tree zktree.Tree
	for _, chroot := range []string{"/east", "/west"} {
		for _, node := range cluster.Tree {
			node.Path = strings.TrimSuffix(chroot+node.Path, "/")
			tree = append(tree, node)
		}
	}
	file := tempFile(t, "tree", tree.String())
	_, err = new(loadFlags).read(file)
	assert.EqualError(t, err, "The dump has several Kafka clusters: /east, /west\nChoose one, as in --chroot /east")
	assert.Contains(t, mustRun(t, "run", "--load", file, "--chroot", "/west"), "The cluster was found at /west.")
}
