//go:build unix

package recorder

import (
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"sync"
	"time"
)

// This file injects network, ZooKeeper and storage faults into the real cluster.

// zooKeeperPeer is the peer of a broker's ZooKeeper connections in a call of firewall.pass.
const zooKeeperPeer = -1

// A firewall holds back the traffic between an isolated broker and the other servers. As when a
// network drops packets, connections hang instead of failing.
type firewall struct {
	isolated sync.Map // set of broker IDs
}

// pass blocks while either end of a connection between two servers is isolated.
func (f *firewall) pass(broker, peer int) {
	for broker != peer && (f.isolates(broker) || f.isolates(peer)) {
		time.Sleep(10 * time.Millisecond)
	}
}

func (f *firewall) isolates(broker int) bool {
	_, ok := f.isolated.Load(broker)
	return ok
}

func (c *cluster) isolate(b *broker) error {
	c.firewall.isolated.Store(b.ID, nil)
	return nil
}

func (c *cluster) reconnect(b *broker) error {
	c.firewall.isolated.Delete(b.ID)
	return nil
}

// loseQuorum kills the only ZooKeeper server. The proxies then accept connections and close them, as
// the surviving minority of an ensemble does.
func (c *cluster) loseQuorum([]string) error {
	if c.zkProcess == nil {
		return errors.New("ZooKeeper is already down, or was not started by the recorder")
	}
	c.zkProcess.kill()
	c.zkProcess = nil
	return nil
}

// regainQuorum restarts ZooKeeper. Like a newly elected leader, it loads the sessions from its database
// and gives each a full timeout (see the constructor of SessionTrackerImpl).
func (c *cluster) regainQuorum([]string) error {
	if zooKeeperReady(c.ZooKeeper) {
		return errors.New("ZooKeeper is not down")
	}
	return c.startZooKeeper()
}

// brokerClientID matches the client IDs that brokers use: "broker-2-fetcher-0" for replica
// fetchers, and the broker ID for all other connections.
var brokerClientID = regexp.MustCompile(`^(?:broker-)?(\d+)(?:-fetcher-\d+)?$`)

// sendingBroker returns the ID of the broker that sent a request, or 0 if a client did.
func sendingBroker(request []byte) int {
	const clientIDOffset = 10 // after the API key, version, correlation ID and the string's length
	if len(request) < clientIDOffset {
		return 0
	}
	end := clientIDOffset + int(binary.BigEndian.Uint16(request[clientIDOffset-2:]))
	if end > len(request) {
		return 0
	}
	if match := brokerClientID.FindSubmatch(request[clientIDOffset:end]); match != nil {
		return atoi(string(match[1]))
	}
	return 0
}

// powerLoss crashes a broker and removes the last records of each log, as if they had only reached
// the page cache. The arguments are N COUNT.
func (c *cluster) powerLoss(args []string) error {
	b, err := c.broker(args[0])
	if err != nil {
		return err
	}
	if err := c.crash(b); err != nil {
		return err
	}
	// The logs of an experiment are too short to have a second segment.
	segments, err := filepath.Glob(b.dir + "/data*/*/00000000000000000000.log")
	for _, file := range segments {
		segment, readErr := os.ReadFile(file)
		err = errors.Join(err, readErr, os.Truncate(file, int64(sizeWithoutTail(segment, atoi(args[1])))))
	}
	return err
}

// sizeWithoutTail returns the size of a log segment without the batches that hold its last count
// records.
func sizeWithoutTail(segment []byte, count int) int {
	const lengthOffset, countOffset, headerSize = 8, 57, 61 // see DefaultRecordBatch
	var starts []int
	size := 0
	for size+headerSize <= len(segment) {
		starts = append(starts, size)
		size += lengthOffset + 4 + int(binary.BigEndian.Uint32(segment[size+lengthOffset:]))
	}
	for i := len(starts) - 1; i >= 0 && count > 0; i-- {
		size = starts[i]
		count -= int(binary.BigEndian.Uint32(segment[size+countOffset:]))
	}
	return size
}
