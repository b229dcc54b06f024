package kafkawire

// This file sends single requests that package request does not model.

import (
	"context"
	"net"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
)

// Exchange sends msg, in the version that it already has, on a connection of its own and waits for
// the response, until the timeout has passed or ctx ends.
func Exchange(
	ctx context.Context, to kafka.Endpoint, clientID string, msg kmsg.Request, timeout time.Duration,
) (kmsg.Response, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", to.HostPort())
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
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
func IsRealBroker(ctx context.Context, at kafka.Endpoint, timeout time.Duration) (bool, error) {
	response, err := Exchange(ctx, at, "controllerscope-probe", &kmsg.ApiVersionsRequest{}, timeout)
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
