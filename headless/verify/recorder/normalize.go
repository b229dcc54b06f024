//go:build unix

package recorder

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// This file replaces values that differ between runs (broker epochs, topic IDs, timestamps, ports)
// with the placeholders listed in FORMAT.md. All methods require capture.mu to be held.

// These types mark the captured values that normalize replaces.
type (
	znodeData   []byte
	brokerEpoch int64
	topicUUID   string
)

// nullableData marks b as znode data, keeping null data distinct from empty data.
func nullableData(b []byte) any {
	if b == nil {
		return nil
	}
	return znodeData(b)
}

var brokerPath = regexp.MustCompile(`^/brokers/ids/(\d+)$`)

// trackRegistration names a new broker epoch if path, created at zxid, is a broker registration.
func (c *capture) trackRegistration(path string, zxid int64) {
	if m := brokerPath.FindStringSubmatch(path); m != nil {
		id, _ := strconv.Atoi(m[1])
		if c.epochs[zxid] == "" {
			c.registrations[id]++
			c.epochs[zxid] = fmt.Sprintf("E%d.%d", id, c.registrations[id])
		}
	}
}

// topicID returns the placeholder for a topic ID, and assigns one if the topic is known.
func (c *capture) topicID(topic, id string) string {
	if n, ok := c.topicIDs[id]; ok {
		return n
	}
	if id == "AAAAAAAAAAAAAAAAAAAAAA" { // Uuid.ZERO_UUID
		return "id:none"
	}
	if topic == "" {
		return "id:?"
	}
	c.topicIDCount[topic]++
	n := "id:" + topic
	if count := c.topicIDCount[topic]; count > 1 {
		n += "." + strconv.Itoa(count)
	}
	c.topicIDs[id] = n
	return n
}

// topicName returns the placeholder without its prefix, or "" for an ID that is new in this step.
func (c *capture) topicName(id string) string { return strings.TrimPrefix(c.topicIDs[id], "id:") }

// normalizeData returns znode data as an object if it is a JSON object, and otherwise as a string.
func (c *capture) normalizeData(path string, b []byte) any {
	if len(b) == 0 || b[0] != '{' {
		return c.ports.abbreviate(string(b))
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	var v any
	if d.Decode(&v) != nil || d.More() {
		return c.ports.abbreviate(string(b))
	}
	topic := strings.TrimPrefix(path, "/brokers/topics/")
	var walk func(k string, v any) any
	walk = func(k string, v any) any {
		switch x := v.(type) {
		case object:
			for k := range x {
				x[k] = walk(k, x[k])
			}
		case []any:
			for i := range x {
				x[i] = walk(k, x[i])
			}
		case string:
			switch {
			case k == "timestamp":
				return "T"
			case k == "topic_id":
				return c.topicID(topic, x)
			case k == "id" && path == "/cluster/id":
				return "cluster-id"
			}
			return c.ports.abbreviate(x)
		case json.Number:
			if k == "port" {
				return strings.TrimPrefix(c.ports.abbreviate(":"+x.String()), ":")
			}
		}
		return v
	}
	return walk("", v)
}

// normalize replaces the marked values in v. It modifies objects and lists in place.
func (c *capture) normalize(v any) any {
	switch x := v.(type) {
	case object:
		if b, ok := x["data"].(znodeData); ok {
			p, _ := x["path"].(string)
			x["data"] = c.normalizeData(p, b)
		}
		for k := range x {
			x[k] = c.normalize(x[k])
		}
	case []any:
		for i := range x {
			x[i] = c.normalize(x[i])
		}
	case []int32:
		if x == nil {
			return []int32{}
		}
	case brokerEpoch:
		if n, ok := c.epochs[int64(x)]; ok {
			return n
		}
		return int64(x)
	case topicUUID:
		return c.topicID("", string(x))
	}
	return v
}
