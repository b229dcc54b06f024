package kafkaplay

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
)

// This file replaces run-specific values in the simulation's output with placeholders, so that it
// can be compared with a recording of real Kafka.

// A normalizer converts simulated values to their recorded form. Like the recorder, it replaces
// broker epochs, topic IDs, timestamps and addresses with placeholders that are the same in every
// run.
type normalizer struct {
	epochs        map[int64]string       // czxid of a registration -> "E2.1"
	registrations map[kafka.BrokerID]int // number of registrations so far
	currentEpoch  map[kafka.BrokerID]string
	topicIDs      map[string]string // topic ID -> "id:t"
	topicIDCount  map[string]int    // topic name -> number of IDs it has had
	newTopicIDs   map[string]bool   // topic IDs first seen in the current step
}

func newNormalizer() *normalizer {
	return &normalizer{
		epochs:        map[int64]string{},
		registrations: map[kafka.BrokerID]int{},
		currentEpoch:  map[kafka.BrokerID]string{},
		topicIDs:      map[string]string{},
		topicIDCount:  map[string]int{},
		newTopicIDs:   map[string]bool{},
	}
}

var brokerPath = regexp.MustCompile(`^/brokers/ids/(\d+)$`)

// addRegistration names a new broker epoch if path, created at zxid, is a broker registration.
func (n *normalizer) addRegistration(path string, zxid int64) {
	m := brokerPath.FindStringSubmatch(path)
	if m == nil || n.epochs[zxid] != "" {
		return
	}
	id := brokerID(m[1])
	n.registrations[id]++
	n.epochs[zxid] = fmt.Sprintf("E%d.%d", id, n.registrations[id])
	n.currentEpoch[id] = n.epochs[zxid]
}

// neverStarted reports whether no broker process has ever registered with the given ID.
func (n *normalizer) neverStarted(id string) bool { return n.registrations[brokerID(id)] == 0 }

func brokerID(s string) kafka.BrokerID {
	n, err := strconv.Atoi(s)
	if err != nil {
		return kafka.NoBroker
	}
	return kafka.BrokerID(n)
}

// epoch returns the placeholder for a broker epoch. The sentinel -1 is returned unchanged.
func (n *normalizer) epoch(e int64) any {
	if s, ok := n.epochs[e]; ok {
		return s
	}
	if e > 0 {
		return unnamedEpoch
	}
	return e
}

// unnamedEpoch replaces the epoch of a registration that was written by hand. The recorder only
// names epochs that brokers create. Others appear as raw zxids, which differ from run to run.
const unnamedEpoch = "unnamed"

// topicID returns the placeholder for a topic ID. Only the topic's znode can introduce a new ID;
// callers pass an empty topic for an ID in a request.
func (n *normalizer) topicID(topic, id string) string {
	if s, ok := n.topicIDs[id]; ok {
		return s
	}
	if (id == kafka.UUID{}.String()) {
		return "id:none"
	}
	if topic == "" {
		return "id:?"
	}
	n.topicIDCount[topic]++
	s := "id:" + topic
	if c := n.topicIDCount[topic]; c > 1 {
		s += "." + strconv.Itoa(c)
	}
	n.topicIDs[id], n.newTopicIDs[id] = s, true
	return s
}

// Recorded brokers share one host and have an advertised (P), a listening (L) and a spare (X) port.
// Simulated brokers have a host each and use the same three ports.
var (
	recordedAddress  = regexp.MustCompile(`\b127\.0\.0\.1:([PLX])(\d+)\b`)
	simulatedAddress = regexp.MustCompile(`\bbroker(\d+):(9092|9192|9292)\b`)
	portAliases      = map[string]string{"P": "9092", "L": "9192", "X": "9292", "9092": "P", "9192": "L", "9292": "X"}
)

// toRecordedAddresses rewrites addresses such as broker1:9092 to 127.0.0.1:P1.
func toRecordedAddresses(s string) string {
	return simulatedAddress.ReplaceAllStringFunc(s, func(a string) string {
		m := simulatedAddress.FindStringSubmatch(a)
		return "127.0.0.1:" + portAliases[m[2]] + m[1]
	})
}

// toSimulatedAddresses is the inverse of toRecordedAddresses.
func toSimulatedAddresses(s string) string {
	return recordedAddress.ReplaceAllStringFunc(s, func(a string) string {
		m := recordedAddress.FindStringSubmatch(a)
		return "broker" + m[2] + ":" + portAliases[m[1]]
	})
}

// data returns znode data in its recorded form: nil, a normalized JSON object, or else a string.
func (n *normalizer) data(path string, b []byte) any {
	if b == nil {
		return nil
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	var v map[string]any
	if len(b) == 0 || b[0] != '{' || d.Decode(&v) != nil || d.More() {
		return toRecordedAddresses(string(b))
	}
	if m := brokerPath.FindStringSubmatch(path); m != nil {
		normalizeHostAndPort(v, m[1])
	}
	return n.walk(path, "", v)
}

// normalizeHostAndPort normalizes the two fields of a registration that repeat its PLAINTEXT
// endpoint.
func normalizeHostAndPort(v map[string]any, id string) {
	if v["host"] != "broker"+id {
		return // Written by hand: the port is not one of a simulated broker.
	}
	v["host"] = "127.0.0.1"
	if port, ok := v["port"].(json.Number); ok && portAliases[port.String()] != "" {
		v["port"] = portAliases[port.String()] + id
	}
}

func (n *normalizer) walk(path, key string, v any) any {
	switch x := v.(type) {
	case map[string]any:
		for _, k := range slices.Sorted(maps.Keys(x)) {
			x[k] = n.walk(path, k, x[k])
		}
	case []any:
		for i := range x {
			x[i] = n.walk(path, key, x[i])
		}
	case string:
		switch {
		case key == "timestamp":
			return "T"
		case key == "topic_id":
			return n.topicID(strings.TrimPrefix(path, "/brokers/topics/"), x)
		case key == "id" && path == "/cluster/id":
			return "cluster-id"
		}
		return toRecordedAddresses(x)
	case json.Number:
		if key == "port" {
			return x.String() // The recorder writes every port as a string, in any znode.
		}
	}
	return v
}
