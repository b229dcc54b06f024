package cli

import (
	"context"
	"errors"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/zkreal"
)

// This file opens the emulated or real ZooKeeper for a command, and makes a run on a real one
// interruptible.

// openStore returns the ZooKeeper that a simulation runs on: the emulator if connect is empty, or
// else a real ensemble, whose requests fail with errInterrupted once ctx is canceled.
func openStore(ctx context.Context, server zkFlags) (zk.Store, error) {
	if server.connect == "" {
		return newEmulator(), nil
	}
	address, err := server.address()
	if err != nil {
		return nil, err
	}
	store, err := zkreal.NewStore(address, nil)
	if err != nil {
		return nil, zookeeperError(err)
	}
	return interruptibleStore{Store: store, ctx: ctx}, nil
}

func newEmulator() zk.Store { return zkmem.New(zkmem.Options{}) }

var errInterrupted = errors.New("interrupted")

// interruptibleStore turns an interrupt into a failed request. The simulation then shuts down in
// the usual way, which closes its sessions and removes its znodes from the ensemble.
type interruptibleStore struct {
	*zkreal.Store
	ctx context.Context
}

// Apply implements zk.Store.
func (s interruptibleStore) Apply(now int64, id zk.SessionID, op zk.Op) (zk.Result, zk.Effects, error) {
	if s.ctx.Err() != nil {
		return zk.Result{}, zk.Effects{}, errInterrupted
	}
	return s.Store.Apply(now, id, op)
}
