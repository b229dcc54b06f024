package zkreal

// This file makes a simulation on a real server interruptible.

import (
	"context"

	"controllerscope/core/zk"
)

// ContextStore is a Store whose requests fail once a context has ended. The simulation then shuts down in
// the usual way, which closes its sessions and removes its znodes from the ensemble.
type ContextStore struct {
	*Store
	ctx context.Context
}

// WithContext returns a view of s that ctx interrupts.
func (s *Store) WithContext(ctx context.Context) ContextStore { return ContextStore{s, ctx} }

// Apply implements zk.Store.
func (s ContextStore) Apply(now int64, id zk.SessionID, op zk.Op) (zk.Result, zk.Effects, error) {
	if err := s.ctx.Err(); err != nil {
		return zk.Result{}, zk.Effects{}, err
	}
	return s.Store.Apply(now, id, op)
}
