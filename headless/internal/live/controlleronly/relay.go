package controlleronly

// This file serves the clients that pick the node as "any broker", by asking a real one.

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/headless/internal/kafkawire"
)

const (
	relayClientID = "controllerscope-relay"
	// relayTimeout leaves time to skip a frozen broker within kcat's five-second timeout.
	relayTimeout = 3 * time.Second
)

// These errors close the connection, which makes every client retry on another broker.
var (
	errNoReplicas = errors.New("a controller-only node hosts no replicas")
	errRelayLoop  = errors.New("the request was relayed by another controller-only node")
	errNoBroker   = errors.New("no broker responded")
)

// A Relay forwards requests from one listener. It works whether or not the node is the controller,
// because clients remember the node after it resigns. It is safe for concurrent use.
type Relay struct {
	Self     kafka.BrokerID
	Listener string
	Brokers  func(refresh bool) []kafka.Broker // calls Node.Brokers in the node's process
	Warn     func(key string, args ...any)

	preferred atomic.Int32 // the broker that responded last
}

// Respond implements kafkawire.Server.Relay.
func (r *Relay) Respond(clientID string, msg kmsg.Request) (kmsg.Response, error) {
	if clientID == relayClientID {
		return nil, errRelayLoop
	}
	switch kmsg.Key(msg.Key()) {
	case kmsg.Produce, kmsg.Fetch, kmsg.ListOffsets:
		return nil, errNoReplicas
	case kmsg.Metadata, kmsg.DescribeCluster, kmsg.FindCoordinator, kmsg.InitProducerID,
		kmsg.DescribeACLs, kmsg.CreateACLs, kmsg.DeleteACLs:
		return r.forward(msg)
	case kmsg.DescribeConfigs, kmsg.AlterConfigs, kmsg.IncrementalAlterConfigs:
		if !r.concernsOwnConfig(msg) {
			return r.forward(msg)
		}
	}
	return nil, nil
}

// concernsOwnConfig reports whether a config request is one that no other broker would accept.
func (r *Relay) concernsOwnConfig(msg kmsg.Request) (found bool) {
	check := func(kind kmsg.ConfigResourceType, name string) {
		found = found || kind != kmsg.ConfigResourceTypeTopic && name == r.Self.String()
	}
	switch msg := msg.(type) {
	case *kmsg.DescribeConfigsRequest:
		for _, resource := range msg.Resources {
			check(resource.ResourceType, resource.ResourceName)
		}
	case *kmsg.AlterConfigsRequest:
		for _, resource := range msg.Resources {
			check(resource.ResourceType, resource.ResourceName)
		}
	case *kmsg.IncrementalAlterConfigsRequest:
		for _, resource := range msg.Resources {
			check(resource.ResourceType, resource.ResourceName)
		}
	}
	return found
}

// forward tries the known brokers in turn, and consults ZooKeeper only if none responds.
func (r *Relay) forward(msg kmsg.Request) (kmsg.Response, error) {
	for _, refresh := range []bool{false, true} {
		brokers, preferred := r.Brokers(refresh), kafka.BrokerID(r.preferred.Load())
		first := max(0, slices.IndexFunc(brokers, func(b kafka.Broker) bool { return b.ID == preferred }))
		for _, b := range slices.Concat(brokers[first:], brokers[:first]) {
			// A broker responds with the addresses of the listener on which it is asked.
			i := slices.IndexFunc(b.Endpoints, func(e kafka.Endpoint) bool { return e.Listener == r.Listener })
			if i < 0 {
				continue
			}
			response, err := kafkawire.Exchange(context.Background(), b.Endpoints[i], relayClientID, msg, relayTimeout)
			if err == nil {
				r.preferred.Store(int32(b.ID))
				return response, nil
			}
		}
	}
	r.Warn("noRelay", "listener", r.Listener)
	return nil, errNoBroker
}
