package incident

// This file keeps decoded copies of the topics' znodes, which every condition reads.

import (
	"maps"
	"strconv"
	"strings"

	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

// decodeZnode keeps the decoded copies of the assignments and the partition states up to date.
func (t *Tracker) decodeZnode(znode string) {
	if topic, number, ok := zkdata.SplitStatePath(znode); ok {
		partition := topic + "-" + number
		delete(t.stored, partition)
		if stored, ok := view.StoredState(t.doc, partition); ok {
			t.stored[partition] = stored
		}
		return
	}
	topic, ok := strings.CutPrefix(znode, zkdata.TopicsPath+"/")
	if !ok || strings.Contains(topic, "/") {
		return
	}
	decoded, _ := zkdata.DecodeTopic(topic, []byte(state.Znode(znode).Data().Get(t.doc)))
	if len(decoded.Partitions) == 0 && state.Znodes.Has(t.doc, znode) {
		t.corrupted[znode] = true
		return // the replicas are still there
	}
	delete(t.corrupted, znode)
	for number := 0; ; number++ {
		partition := topic + "-" + strconv.Itoa(number)
		if _, ok := t.assigned[partition]; !ok {
			break
		}
		delete(t.assigned, partition)
	}
	for number := range maps.Keys(decoded.Partitions) { // order is irrelevant
		t.assigned[topic+"-"+strconv.Itoa(int(number))] = decoded.Partitions[number]
	}
}
