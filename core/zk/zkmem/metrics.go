package zkmem

import "controllerscope/core/zk"

// This file computes the size statistics, such as the number of znodes, that ZooKeeper's monitoring
// commands report.

// Sizes returns the metrics that the mntr and srvr commands report. The root counts twice, because
// DataTree stores it under both "/" and "". Each call scans the whole tree.
func (s *Store) Sizes() zk.Sizes {
	z := zk.Sizes{Nodes: len(s.nodes) + 1, DataBytes: int64(len(s.root.data))}
	for path, n := range s.nodes {
		z.DataBytes += int64(len(path) + len(n.data))
	}
	for _, sess := range s.sessions {
		z.Ephemerals += sess.ephemerals.len()
		z.Watches += len(sess.watches)
	}
	return z
}
