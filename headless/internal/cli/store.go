package cli

import (
	"context"
	"errors"
	"fmt"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/terminal"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// This file opens the emulated or real ZooKeeper for a command, and makes a run on a real one
// interruptible.

// withStore calls run with the ZooKeeper for a simulation: the emulator if address is nil, or else
// a real ensemble, on which run starts over if a server fails.
func (a *app) withStore(ctx context.Context, address *zkreal.Address, run func(zk.Store) error) error {
	if address == nil {
		return run(newEmulator()) // needs no cleanup, so Ctrl+C may simply kill the process
	}
	ctx, stop := withInterrupt(ctx)
	defer stop()
	warn := func(cause error) {
		terminal.ClearProgress(a.stderr)
		fmt.Fprintf(a.stderr, "warning: %v; restarting the run\n", cause)
	}
	var runErr error
	err := zkreal.WithStore(*address, nil, warn, func(store *zkreal.Store) {
		runErr = run(interruptibleStore{Store: store, ctx: ctx})
	})
	switch {
	case err != nil:
		return zookeeperError(err)
	case ctx.Err() != nil:
		return &exitError{code: exitInterrupted}
	}
	return runErr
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
