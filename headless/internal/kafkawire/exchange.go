package kafkawire

// This file sends single requests that package request does not model.

import (
	"net"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
)

// Exchange sends msg, in the version that it already has, on a connection of its own and waits for
// the response.
func Exchange(to kafka.Endpoint, clientID string, msg kmsg.Request, timeout time.Duration) (kmsg.Response, error) {
	deadline := time.Now().Add(timeout)
	conn, err := net.DialTimeout("tcp", to.HostPort(), timeout)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	if err := conn.SetDeadline(deadline); err != nil {
		return nil, err
	}
	formatter := kmsg.NewRequestFormatter(kmsg.FormatterClientID(clientID))
	if _, err := conn.Write(formatter.AppendRequest(nil, msg, 0)); err != nil {
		return nil, err
	}
	frame, err := readFrame(conn)
	if err != nil {
		return nil, err
	}
	const correlationIDSize = 4
	if len(frame) < correlationIDSize {
		return nil, errTruncatedHeader
	}
	response := msg.ResponseKind()
	return response, parseResponse(frame[correlationIDSize:], response)
}

// IsRealBroker asks a broker whether it is Kafka or Controllerscope. Every Kafka broker since 0.11
// advertises WriteTxnMarkers, which is of no use to one that stores no records.
func IsRealBroker(at kafka.Endpoint, timeout time.Duration) (bool, error) {
	response, err := Exchange(at, "controllerscope-probe", &kmsg.ApiVersionsRequest{}, timeout)
	if err != nil {
		return false, err
	}
	for _, api := range response.(*kmsg.ApiVersionsResponse).ApiKeys {
		if kmsg.Key(api.ApiKey) == kmsg.WriteTxnMarkers {
			return true, nil
		}
	}
	return false, nil
}
