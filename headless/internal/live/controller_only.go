package live

// This file connects a controller-only node to its process, and implements the commands that hand
// the controller role over.

import (
	"context"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/live/controlleronly"
)

func (b *Broker) newNode() *controlleronly.Node {
	b.net.onSend = b.summarizeAfter // the node sends itself no metadata
	return controlleronly.New(controlleronly.Config{
		Env:          b.Process,
		ZooKeeper:    b.zk,
		Network:      b.net,
		Registration: func() zkdata.BrokerInfo { return b.server.Registration() },
		Warn:         b.recorder.warn,
	})
}

func (b *Broker) newRelay(listener string) *controlleronly.Relay {
	brokers := func(refresh bool) []kafka.Broker {
		found, _ := callInThread(context.Background(), b, "relay",
			func() ([]kafka.Broker, error) { return b.node.Brokers(refresh), nil })
		return found
	}
	return &controlleronly.Relay{Self: b.ID, Listener: listener, Brokers: brokers, Warn: b.recorder.warn}
}

// handOver returns a handler for Node.Take or Node.Yield.
func handOver(move func(*controlleronly.Node) (kafka.BrokerID, error)) handler {
	return func(in *invocation) error {
		if !in.cluster.config.ControllerOnly {
			return locale.NewMessage("live.needsControllerOnly")
		}
		id := in.cluster.config.Brokers[0]
		b := in.cluster.broker(id)
		switch {
		case b == nil || b.hasExited():
			return locale.NewMessage("live.startFirst", "broker", id)
		case b.status().Paused:
			return errPaused(id)
		}
		controller, err := callInThread(in.ctx, b, "hand-over", func() (kafka.BrokerID, error) { return move(b.node) })
		if err == nil {
			in.say(locale.NewMessage("live.isController", "broker", controller))
		}
		return err
	}
}

// callInThread runs f as a thread of a broker and waits for it, unless the broker exits or ctx ends.
func callInThread[T any](ctx context.Context, b *Broker, name string, f func() (T, error)) (T, error) {
	var result, zero T
	finished := make(chan error, 1)
	b.runCallback(cursor{thread: b.name}, func() {
		b.Go(name, func() {
			var err error
			result, err = f()
			finished <- err
		})
	})
	select {
	case err := <-finished:
		return result, err
	case <-b.done:
		return zero, locale.NewMessage("live.exited", "broker", b.ID)
	case <-ctx.Done():
		return zero, context.Cause(ctx)
	}
}
