package ensemble

import (
	"errors"
	"fmt"

	"controllerscope/headless/internal/live"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// Use [errors.Is] to test for these errors, and for those of a context that has ended.
var (
	// ErrInvalid indicates a malformed connect string, [Config] or script. Nothing has been done.
	ErrInvalid = errors.New("invalid argument")
	// ErrUnavailable indicates that ZooKeeper is unreachable or does not respond.
	ErrUnavailable = zkreal.ErrUnavailable
	// ErrForeignChroot indicates that the chroot holds another application's znodes.
	ErrForeignChroot = zkreal.ErrForeignChroot
	// ErrDiverged indicates that the server's response to a simulation differs from the emulator's, usually
	// because another client has changed the simulation's znodes.
	ErrDiverged = zkreal.ErrDiverged
	// ErrListen indicates that a broker cannot bind its port.
	ErrListen = live.ErrListen
	// ErrRealBroker indicates that a real Kafka broker is in the same cluster. Our brokers store no records, so they
	// do not start, or shut down when one joins. To control real brokers, use "cluster --controller-only".
	// If that broker was in the chroot first, the error is also [ErrForeignChroot].
	ErrRealBroker = live.ErrRealBroker
	// ErrRequestFailed indicates that Kafka or ZooKeeper has rejected the request of a command, such as
	// one to create a topic that exists.
	ErrRequestFailed = live.ErrRequestFailed
	// ErrConditionFalse indicates that the condition of an "expect" or "until" command did not come true.
	ErrConditionFalse = live.ErrConditionFalse
	// ErrSlowReader indicates that [Config.OnEvent] did not keep up, so the cluster was shut down.
	ErrSlowReader = live.ErrSlowReader
	// ErrStopped indicates that the cluster has been shut down.
	ErrStopped = errors.New("the cluster has stopped")
)

func invalid(err error) error { return fmt.Errorf("%w: %w", ErrInvalid, err) }
