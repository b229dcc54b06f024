//go:build unix

package recorder

import (
	"fmt"
	"strings"
)

// This file assigns TCP ports to the servers being recorded, and converts between port numbers and
// the placeholders that recordings use.

// A PortSlot selects one of ten disjoint sets of TCP ports, so that recorders can run concurrently.
type PortSlot int

// maxBrokerID is the highest broker ID that a slot has ports for.
const maxBrokerID = 9

func (s PortSlot) zookeeper() int        { return 22810 + int(s) }
func (s PortSlot) zkProxy(id int) int    { return 23800 + 20*int(s) + id }
func (s PortSlot) advertised(id int) int { return 23810 + 20*int(s) + id }
func (s PortSlot) listener(id int) int   { return 29090 + 10*int(s) + id }
func (s PortSlot) spare(id int) int      { return 29290 + 10*int(s) + id }

func localAddress(port int) string { return fmt.Sprintf("127.0.0.1:%d", port) }

// abbreviate replaces the brokers' port numbers in text with placeholders such as ":P1".
func (s PortSlot) abbreviate(text string) string {
	for placeholder, port := range s.placeholders() {
		text = strings.ReplaceAll(text, fmt.Sprint(":", port), placeholder)
	}
	return text
}

// expand is the inverse of abbreviate.
func (s PortSlot) expand(text string) string {
	for placeholder, port := range s.placeholders() {
		text = strings.ReplaceAll(text, placeholder, fmt.Sprint(":", port))
	}
	return text
}

func (s PortSlot) placeholders() map[string]int {
	ports := map[string]int{}
	for id := 1; id <= maxBrokerID; id++ {
		ports[fmt.Sprint(":P", id)] = s.advertised(id)
		ports[fmt.Sprint(":L", id)] = s.listener(id)
		ports[fmt.Sprint(":X", id)] = s.spare(id)
	}
	return ports
}
