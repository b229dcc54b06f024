// This file starts a run from a dump of a ZooKeeper tree, such as one taken from a real cluster.

package scenario

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zktree"
)

// orphanTimeoutMS is the timeout of sessions loaded from a dump. It is Kafka's default
// zookeeper.session.timeout.ms.
const orphanTimeoutMS = 18_000

// loadTree loads Inputs.Tree into the store. The owners of its ephemeral znodes are treated as
// crashed, so their sessions expire after the timeout.
func (r *Run) loadTree() error {
	if r.inputs.Tree == "" {
		return nil
	}
	tree, err := zktree.Read(r.inputs.Name+" tree", r.inputs.Tree)
	if err != nil {
		return err
	}
	loader, ok := r.options.Store.(zk.SnapshotLoader)
	if !ok {
		return errors.New("loading a tree requires the ZooKeeper emulator")
	}
	r.orphans = orphanSessions(tree)
	return loader.LoadSnapshot(sim.StartTimeMS, tree)
}

// orphanSessions returns the sessions that own ephemeral znodes in tree, in order of first
// appearance. A session is attributed to a broker if it owns that broker's registration.
func orphanSessions(tree zktree.Tree) (out []sim.Orphan) {
	for _, n := range tree {
		if n.Owner == 0 {
			continue
		}
		i := slices.IndexFunc(out, func(o sim.Orphan) bool { return o.Session == n.Owner })
		if i < 0 {
			i = len(out)
			out = append(out, sim.Orphan{Session: n.Owner, TimeoutMS: orphanTimeoutMS, Broker: kafka.NoBroker})
		}
		if id, ok := registeredBroker(n.Path); ok {
			out[i].Broker = id
		}
	}
	return out
}

// registeredBroker extracts N from the path /brokers/ids/N.
func registeredBroker(path string) (kafka.BrokerID, bool) {
	word, found := strings.CutPrefix(path, zkdata.BrokerIDsPath+"/")
	id, err := strconv.ParseInt(word, 10, 32)
	return kafka.BrokerID(id), found && err == nil && id >= 0
}

// RestartScript returns a script that waits for the sessions in tree to expire and then starts, one
// at a time, every broker that is registered or has replicas assigned. It returns an error if there
// is no such broker.
func RestartScript(tree zktree.Tree) (string, error) {
	ids := map[kafka.BrokerID]bool{}
	for _, n := range tree {
		if id, ok := registeredBroker(n.Path); ok {
			ids[id] = true
		}
		topic, found := strings.CutPrefix(n.Path, zkdata.TopicsPath+"/")
		if !found || strings.Contains(topic, "/") {
			continue
		}
		t, err := zkdata.DecodeTopic(topic, n.Data)
		if err != nil {
			continue // the run itself will show how the controller handles the corrupt znode
		}
		for _, assignment := range t.Partitions {
			for _, id := range assignment.Replicas {
				ids[id] = true
			}
		}
	}
	if len(ids) == 0 {
		return "", errors.New("no broker registrations or replica assignments in the tree; is it a Kafka dump?")
	}
	var words []string
	var starts strings.Builder
	for _, id := range slices.Sorted(maps.Keys(ids)) {
		words = append(words, id.String())
		fmt.Fprintf(&starts, "broker start %d\nuntil idle\n", id)
	}
	return "cluster brokers=" + strings.Join(words, ",") + "\nuntil idle\n" + starts.String(), nil
}
