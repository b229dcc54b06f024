// Package request defines the requests and responses exchanged by the controller, brokers and
// clients, and the [Transport] that carries them. The controller's requests follow Kafka 2.8.2 with
// inter.broker.protocol.version 2.8-IV1, while Fetch and the client requests are simplified. The
// types are plain values; this package does not implement the wire encoding.
package request

import "controllerscope/core/kafka"

// Request is a Kafka API request. This package has one implementation per supported API key.
type Request interface {
	// Kind returns the name of the API, such as "LeaderAndIsr".
	Kind() string
}

// Response is the response to a Request of the same Kind.
type Response interface {
	Kind() string
	// TopLevelError returns the error code that applies to the whole request.
	TopLevelError() kafka.Error
}
