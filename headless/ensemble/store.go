package ensemble

import (
	"context"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// NewStore returns the ZooKeeper for one simulation, to be passed as scenario.Options.Store. The simulation's
// znodes are under a new child of the chroot, which closing the run removes. To discard a store that no run has
// taken, call its Shutdown method.
//
// Once ctx has ended, the run fails with its error. It also fails if it loses a connection ([ErrUnavailable]),
// or if another client changes its znodes ([ErrDiverged]). A simulation is deterministic, so it can then be
// repeated on a new store.
//
// NewStore itself can fail with [ErrInvalid], [ErrUnavailable] or [ErrForeignChroot].
func NewStore(ctx context.Context, connect string) (zk.Store, error) {
	address, err := zkreal.ParseAddress(connect)
	if err != nil {
		return nil, invalid(err)
	}
	newStore := func() (*zkreal.Store, error) { return zkreal.NewStore(address, nil) }
	store, err := open(ctx, newStore, (*zkreal.Store).Shutdown)
	if err != nil {
		return nil, err
	}
	return store.WithContext(ctx), nil
}

// open calls connect, which can wait many seconds for an unresponsive server. If ctx ends first, open returns at
// once, and leaves it to release to undo a late success.
func open[T any](ctx context.Context, connect func() (*T, error), release func(*T) error) (*T, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	type result struct {
		opened *T
		err    error
	}
	results := make(chan result)
	go func() {
		opened, err := connect()
		select {
		case results <- result{opened, err}:
		case <-ctx.Done():
			if err == nil {
				_ = release(opened) // nobody is left to report to
			}
		}
	}()
	select {
	case r := <-results:
		return r.opened, r.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}
