package zkclient

import (
	"errors"
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file sends batches of requests, retries them after a connection loss, and fences writes with
// the controller epoch.

// Error is a failed ZooKeeper request, like KeeperException. Use errors.Is to test for a code such
// as zk.NodeExists.
type Error struct {
	Code zk.Code
	Path string
}

func (e *Error) Error() string { return "ZooKeeper returned " + e.Code.Error() + " for " + e.Path }

// Unwrap returns the ZooKeeper error code.
func (e *Error) Unwrap() error { return e.Code }

// ErrControllerMoved indicates that another broker has been elected controller. It mirrors
// ControllerMovedException.
var ErrControllerMoved = errors.New("the controller moved to another broker")

// errNeverConnected guards against requests before Connect.
var errNeverConnected = errors.New("the ZooKeeper client was never connected: call Connect first")

// codeError converts a result code to an *Error, or to nil for zk.OK. It mirrors
// AsyncResponse.maybeThrow.
func codeError(path string, code zk.Code) error {
	if code == zk.OK {
		return nil
	}
	return &Error{code, path}
}

// RetryRequestsUntilConnected sends ops as one pipelined batch and returns their results in the
// same order. It resends those that fail with CONNECTIONLOSS after reconnecting, with no retry
// limit. Other codes are left in the results. It returns ErrClientExpired if the session ends while
// it waits to reconnect.
func (c *Client) RetryRequestsUntilConnected(ops []zk.Op) ([]zk.Result, error) {
	if len(ops) == 0 {
		return nil, nil
	}
	if c.session == nil {
		return nil, errNeverConnected
	}
	results := c.session.Do(c.prepare(ops)...)
	for {
		var lost []int
		var retries []zk.Op
		for i, r := range results {
			if r.Err == zk.ConnectionLoss {
				lost, retries = append(lost, i), append(retries, ops[i])
			}
		}
		if len(lost) == 0 {
			return results, nil
		}
		if err := c.waitUntilConnected(); err != nil {
			return nil, err
		}
		for i, r := range c.session.Do(c.prepare(retries)...) {
			results[lost[i]] = r
		}
	}
}

// RetryFenced is like RetryRequestsUntilConnected, but wraps each write in a multi that first
// checks the data version of /controller_epoch. It returns ErrControllerMoved if the version is not
// expectedZkVersion. The batch is not atomic, so earlier writes may have been applied by then.
//
// The check is skipped for kafka.MatchAnyVersion. It mirrors KafkaZkClient.wrapRequestWithControllerEpochCheck.
func (c *Client) RetryFenced(ops []zk.Op, expectedZkVersion int32) ([]zk.Result, error) {
	if expectedZkVersion < kafka.MatchAnyVersion {
		return nil, fmt.Errorf("invalid expected version %d for %s (want -1 or greater)", expectedZkVersion,
			zkdata.ControllerEpochPath)
	}
	if !c.env.Guard(env.GuardControllerEpoch) {
		expectedZkVersion = kafka.MatchAnyVersion
	}
	if expectedZkVersion == kafka.MatchAnyVersion {
		return c.RetryRequestsUntilConnected(ops)
	}
	check := zk.Op{Kind: zk.Check, Path: zkdata.ControllerEpochPath, Version: expectedZkVersion}
	fenced := make([]zk.Op, len(ops))
	for i, op := range ops {
		fenced[i] = zk.Op{Kind: zk.Multi, Ops: []zk.Op{check, op}}
	}
	results, err := c.RetryRequestsUntilConnected(fenced)
	if err != nil {
		return nil, err
	}
	for i, r := range results {
		if results[i], err = unwrapFenced(ops[i], r); err != nil {
			return nil, err
		}
	}
	return results, nil
}

// unwrapFenced extracts the result of op from its multi, or returns an error if the epoch check
// failed. It mirrors KafkaZkClient.unwrapResponseWithControllerEpochCheck.
func unwrapFenced(op zk.Op, r zk.Result) (zk.Result, error) {
	if len(r.Results) != 2 {
		return r, &Error{r.Err, op.Path}
	}
	switch check := r.Results[0].Err; check {
	case zk.OK:
		result := r.Results[1]
		result.Zxid = r.Zxid
		return result, nil
	case zk.BadVersion:
		return r, ErrControllerMoved
	default:
		return r, &Error{check, zkdata.ControllerEpochPath}
	}
}

// retry is RetryRequestsUntilConnected for one request.
func (c *Client) retry(op zk.Op) (zk.Result, error) {
	results, err := c.RetryRequestsUntilConnected([]zk.Op{op})
	if err != nil {
		return zk.Result{}, err
	}
	return results[0], nil
}

// retryFenced is RetryFenced for one request.
func (c *Client) retryFenced(op zk.Op, expectedZkVersion int32) (zk.Result, error) {
	results, err := c.RetryFenced([]zk.Op{op}, expectedZkVersion)
	if err != nil {
		return zk.Result{}, err
	}
	return results[0], nil
}

func getOp(path string) zk.Op { return zk.Op{Kind: zk.Get, Path: path} }

func setOp(path string, data []byte, version int32) zk.Op {
	return zk.Op{Kind: zk.Set, Path: path, Data: data, Version: version}
}

func createOp(path string, data []byte) zk.Op { return zk.Op{Kind: zk.Create, Path: path, Data: data} }

func deleteOp(path string) zk.Op {
	return zk.Op{Kind: zk.Delete, Path: path, Version: zk.AnyVersion}
}
