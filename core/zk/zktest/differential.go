package zktest

import (
	"errors"
	"fmt"
	"reflect"

	"controllerscope/core/zk"
)

// This file runs two ZooKeeper implementations side by side and reports where they first differ.

// DifferentialStore is a zk.Store that sends every request to two stores and returns a
// *DifferenceError if their results or effects differ.
type DifferentialStore struct {
	Left, Right zk.Store
}

// DifferenceError describes the first field in which the responses of two stores differ.
type DifferenceError struct {
	Request     string
	Field       string // for example, "response.Effects.Nodes[1].Stat.Pzxid"
	Left, Right any
}

func (d *DifferenceError) Error() string {
	return fmt.Sprintf("stores differ on %s, %s: left %s, right %s",
		d.Request, d.Field, toJSON(d.Left), toJSON(d.Right))
}

// response holds the return values of any Store method, other than the error.
type response struct {
	ID        zk.SessionID
	TimeoutMS int32
	OK        bool
	Result    zk.Result
	Effects   zk.Effects
}

// compareResponses returns left, along with either store's error or else the first difference.
func compareResponses(request string, left, right response, leftErr, rightErr error) (response, error) {
	if err := errors.Join(leftErr, rightErr); err != nil || reflect.DeepEqual(left, right) {
		return left, err
	}
	field, a, b, _ := firstDifference("response", normalizeJSON(left), normalizeJSON(right))
	return left, &DifferenceError{Request: request, Field: field, Left: a, Right: b}
}

// Open implements zk.Store.
func (s *DifferentialStore) Open(now int64, timeoutMS int32) (zk.SessionID, int32, zk.Effects, error) {
	var left, right response
	var leftErr, rightErr error
	left.ID, left.TimeoutMS, left.Effects, leftErr = s.Left.Open(now, timeoutMS)
	right.ID, right.TimeoutMS, right.Effects, rightErr = s.Right.Open(now, timeoutMS)
	r, err := compareResponses("open", left, right, leftErr, rightErr)
	return r.ID, r.TimeoutMS, r.Effects, err
}

// Apply implements zk.Store.
func (s *DifferentialStore) Apply(now int64, id zk.SessionID, op zk.Op) (zk.Result, zk.Effects, error) {
	var left, right response
	var leftErr, rightErr error
	left.Result, left.Effects, leftErr = s.Left.Apply(now, id, op)
	right.Result, right.Effects, rightErr = s.Right.Apply(now, id, op)
	r, err := compareResponses(fmt.Sprintf("%+v", op), left, right, leftErr, rightErr)
	return r.Result, r.Effects, err
}

// Close implements zk.Store.
func (s *DifferentialStore) Close(now int64, id zk.SessionID) (zk.Effects, error) {
	var left, right response
	var leftErr, rightErr error
	left.Effects, leftErr = s.Left.Close(now, id)
	right.Effects, rightErr = s.Right.Close(now, id)
	r, err := compareResponses("close", left, right, leftErr, rightErr)
	return r.Effects, err
}

// Expire implements zk.Store.
func (s *DifferentialStore) Expire(now int64, id zk.SessionID) (zk.Effects, error) {
	var left, right response
	var leftErr, rightErr error
	left.Effects, leftErr = s.Left.Expire(now, id)
	right.Effects, rightErr = s.Right.Expire(now, id)
	r, err := compareResponses("expire", left, right, leftErr, rightErr)
	return r.Effects, err
}

// Cut implements zk.Store.
func (s *DifferentialStore) Cut(id zk.SessionID) error {
	if err := s.Left.Cut(id); err != nil {
		return err
	}
	return s.Right.Cut(id)
}

// Heal implements zk.Store.
func (s *DifferentialStore) Heal(
	now int64, id zk.SessionID, relZxid int64, watches []zk.Watch,
) (bool, zk.Effects, error) {
	var left, right response
	var leftErr, rightErr error
	left.OK, left.Effects, leftErr = s.Left.Heal(now, id, relZxid, watches)
	right.OK, right.Effects, rightErr = s.Right.Heal(now, id, relZxid, watches)
	r, err := compareResponses("heal", left, right, leftErr, rightErr)
	return r.OK, r.Effects, err
}

// Shutdown implements zk.Store.
func (s *DifferentialStore) Shutdown() error {
	if err := s.Left.Shutdown(); err != nil {
		return err
	}
	return s.Right.Shutdown()
}
