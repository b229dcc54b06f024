package zkreal

// This file runs one simulation after another in the same run root, and restarts one that has lost a server.

import (
	"errors"
	"fmt"
)

// Owner keeps one run root, and the session that owns it, for a series of simulations. A client that has the root
// as its chroot can therefore follow them all. An Owner is not safe for concurrent use.
//
// A simulation's sessions and znodes outlast its Store.Shutdown, until the next one begins or Close is called. That
// lets the caller warn whoever is watching them.
type Owner struct {
	address Address
	dial    Dialer

	latest   *Store // nil while there is no root
	leftover string // a root that was given up while ZooKeeper was unavailable
	refusals error  // why other roots could not be removed
}

// NewOwner returns an Owner that connects when it is first used. The caller must close it.
func NewOwner(a Address, dial Dialer) *Owner { return &Owner{address: a, dial: dial} }

// WithStore is like [Owner.WithStore] for a single simulation. It cleans up even if run never calls Shutdown.
func WithStore(a Address, dial Dialer, onRestart func(cause error), run func(*Store)) error {
	owner := NewOwner(a, dial)
	err := owner.WithStore(onRestart, run)
	return errors.Join(err, owner.Close())
}

// WithStore calls run with a new, empty Store. If the Store lost a connection but the ensemble is still
// available, WithStore calls onRestart and starts over in a new root, so run must be safe to repeat. An error
// means that ZooKeeper was unusable, and the caller may try again.
//
// Carrying on instead would not be sound: a write may or may not have been applied, and restored
// watches fire in a different order. A simulation is deterministic, so a restart costs only time.
func (o *Owner) WithStore(onRestart func(cause error), run func(*Store)) error {
	for attempt := 1; ; attempt++ {
		store, err := o.nextStore()
		if err != nil {
			return err
		}
		store.isKept, o.latest = true, store
		run(store)
		if !errors.Is(store.err, ErrUnavailable) {
			return nil
		}
		// A write that is still on its way could land in the next simulation, so the root is not used again.
		if err := o.giveUpRoot(); err != nil {
			return err
		}
		if attempt == maxAttempts {
			return fmt.Errorf("%w; gave up after %d attempts", store.err, attempt)
		}
		onRestart(store.err)
	}
}

// nextStore returns a Store in the same root as the latest one. It takes a new root if that one cannot be reset,
// because its owner znode is gone or another client has protected a znode with an ACL.
func (o *Owner) nextStore() (*Store, error) {
	if o.latest != nil {
		if store, err := o.latest.successor(); err == nil {
			return store, nil
		}
		if err := o.giveUpRoot(); err != nil {
			return nil, err
		}
	}
	if o.leftover != "" {
		if err := o.noteRemoval(RemoveRun(o.address, o.leftover)); err != nil {
			return nil, err
		}
		o.leftover = ""
	}
	return NewStore(o.address, o.dial)
}

// giveUpRoot removes the root, if there is one, and closes its sessions. It fails only if ZooKeeper is unavailable.
func (o *Owner) giveUpRoot() error {
	store := o.latest
	o.latest = nil
	if store == nil {
		return nil
	}
	err := o.noteRemoval(store.cleanUp())
	if err != nil {
		o.leftover = store.root
	}
	return err
}

// noteRemoval returns the error of removing a root if it is worth trying again, and otherwise saves it for Close.
func (o *Owner) noteRemoval(err error) error {
	if errors.Is(err, ErrUnavailable) {
		return err
	}
	o.refusals = errors.Join(o.refusals, err)
	return nil
}

// Close closes all sessions and removes the root. It also reports earlier roots that ZooKeeper refused to remove.
func (o *Owner) Close() error {
	err := o.giveUpRoot()
	return errors.Join(o.refusals, err)
}
