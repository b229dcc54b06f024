package zkreal

// This file restarts a simulation that has lost a server.

import (
	"errors"
	"fmt"
)

// WithStore calls run with a new Store, and cleans up even if run never calls Shutdown. If the
// Store lost a connection but the ensemble is still available, WithStore calls onRestart and starts
// over, so run must be safe to repeat. An error means that ZooKeeper was unusable.
//
// Carrying on instead would not be sound: a write may or may not have been applied, and restored
// watches fire in a different order. A simulation is deterministic, so a restart costs only time.
func WithStore(a Address, dial Dialer, onRestart func(cause error), run func(*Store)) error {
	for attempt := 1; ; attempt++ {
		store, err := NewStore(a, dial)
		if err != nil {
			return err
		}
		run(store)
		if err := store.cleanUp(); err != nil || !errors.Is(store.err, ErrUnavailable) {
			return err
		}
		if attempt == maxAttempts {
			return fmt.Errorf("%w; gave up after %d attempts", store.err, attempt)
		}
		onRestart(store.err)
	}
}
