package zkclient

// This file holds the package's fixes, which are not in Kafka 2.8.2. See [env.Fixes].

import (
	"bytes"

	"controllerscope/core/kafka/env"
	"controllerscope/core/zk"
)

// fixRetriedWrite recognizes the writes that have failed only because they were retried.
//
// If a write is applied but its response is lost, the retry fails with the conflict code. This
// method reads such znodes back. If one holds the data that was sent, at the request's version plus
// versionDelta, it changes the result to success.
func (c *Client) fixRetriedWrite(ops []zk.Op, results []zk.Result, conflict zk.Code, versionDelta int32) error {
	if !c.env.Fix(env.FixRetriedWrite) {
		return nil
	}
	var indexes []int
	var reads []zk.Op
	for i, r := range results {
		if r.Err == conflict {
			indexes, reads = append(indexes, i), append(reads, getOp(ops[i].Path))
		}
	}
	stored, err := c.RetryRequestsUntilConnected(reads)
	if err != nil {
		return err
	}
	for i, r := range stored {
		op := ops[indexes[i]]
		if r.Err == zk.OK && r.Stat.Version == op.Version+versionDelta && bytes.Equal(r.Data, op.Data) {
			results[indexes[i]] = zk.Result{Err: zk.OK, Stat: r.Stat, Path: op.Path}
		}
	}
	return nil
}
