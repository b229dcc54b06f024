package kafkawire

// These tests run the Kafka protocol client and server over loopback connections.

import (
	"bytes"
	"encoding/binary"
	"io"
	"net"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// startServer starts a Kafka protocol server on a loopback port and sends its requests to a
// channel.
func startServer(t *testing.T) (addr string, in chan IncomingRequest, s *Server) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	in = make(chan IncomingRequest, 100)
	s = NewServer(func(x IncomingRequest) { in <- x })
	done := make(chan error, 1)
	go func() { done <- s.Serve(l) }()
	t.Cleanup(func() { s.Close(); require.NoError(t, <-done) })
	return l.Addr().String(), in, s
}

// outcome holds the arguments of a Send callback.
type outcome struct {
	response request.Response
	err      error
}

func send(c *Client, correlation int32, r request.Request) chan outcome {
	out := make(chan outcome, 2)
	c.Send(correlation, r, func(response request.Response, err error) { out <- outcome{response, err} })
	return out
}

func shutdown(id kafka.BrokerID) request.ControlledShutdown {
	return request.ControlledShutdown{BrokerID: id}
}

// A follower's fetches arrive in order, and responses are matched to them in any order.
func TestOutOfOrderFetchResponses(t *testing.T) {
	addr, in, _ := startServer(t)
	c := Dial(addr, Options{ClientID: "broker-1-fetcher-0", CheckVersions: true})
	defer c.Close()
	first, second := send(c, 1, request.Fetch{Full: true}), send(c, 2, request.Fetch{})
	x, y := <-in, <-in
	assert.Equal(t, request.Fetch{Full: true}, x.Request)
	assert.Equal(t, request.Fetch{}, y.Request)
	assert.Equal(t, "broker-1-fetcher-0", x.ClientID)
	assert.Equal(t, int32(2), y.CorrelationID)
	y.Reply(request.FetchResponse{Error: kafka.UNKNOWN_SERVER_ERROR})
	assert.Equal(t, outcome{request.FetchResponse{Error: kafka.UNKNOWN_SERVER_ERROR}, nil}, <-second)
	x.Reply(request.FetchResponse{})
	assert.Equal(t, outcome{request.FetchResponse{}, nil}, <-first)
}

// The server can respond to ApiVersions and to a consumer by itself, but they must wait their turn.
func TestClientResponsesAreInOrder(t *testing.T) {
	addr, in, _ := startServer(t)
	c, err := net.Dial("tcp", addr)
	require.NoError(t, err)
	defer c.Close()
	requests := []kmsg.Request{
		&kmsg.MetadataRequest{}, &kmsg.ApiVersionsRequest{}, &kmsg.FetchRequest{Version: 12, ReplicaID: -1}}
	var pipeline []byte
	for i, msg := range requests {
		pipeline = append(pipeline, kmsg.NewRequestFormatter().AppendRequest(nil, msg, int32(i))...)
	}
	_, err = c.Write(pipeline)
	require.NoError(t, err)
	(<-in).Reply(request.MetadataResponse{})
	for i := range requests {
		frame, err := readFrame(c)
		require.NoError(t, err)
		assert.Equal(t, uint32(i), binary.BigEndian.Uint32(frame))
	}
	assert.Empty(t, in, "a consumer must not be taken for a follower")
}

func TestConnectionErrorFailsCallsOnce(t *testing.T) {
	addr, in, s := startServer(t)
	c := Dial(addr, Options{})
	call := send(c, 1, shutdown(1))
	<-in
	s.Close()
	assert.EqualError(t, (<-call).err, "connection to "+addr+": EOF")
	assert.EqualError(t, (<-send(c, 2, shutdown(1))).err, "connection to "+addr+": EOF")
	refused := Dial(addr, Options{})
	assert.ErrorContains(t, (<-send(refused, 1, shutdown(1))).err, "connection refused")
	assert.EqualError(t, (<-send(refused, 2, unknownRequest{})).err, "cannot encode request type UnknownRequest")
	assert.Empty(t, call)
}

type unknownRequest struct{}

func (unknownRequest) Kind() string { return "UnknownRequest" }

func TestCloseFlushesRequests(t *testing.T) {
	addr, in, _ := startServer(t)
	c := Dial(addr, Options{})
	call := send(c, 1, shutdown(1))
	c.Close()
	assert.ErrorIs(t, (<-call).err, ErrClientClosed)
	assert.Equal(t, shutdown(1), (<-in).Request)
	assert.ErrorIs(t, (<-send(c, 2, shutdown(1))).err, ErrClientClosed)
}

func TestSendAfterCloseIgnoresConnectionError(t *testing.T) {
	addr, in, server := startServer(t)
	c := Dial(addr, Options{})
	call := send(c, 1, shutdown(1))
	<-in
	server.Close()
	require.ErrorContains(t, (<-call).err, "connection to")
	c.Close()
	assert.ErrorIs(t, (<-send(c, 2, shutdown(1))).err, ErrClientClosed)
}

// Like Kafka, the server disconnects on a malformed or unsupported request.
func TestBadFrames(t *testing.T) {
	addr, _, _ := startServer(t)
	joinGroup := kmsg.NewRequestFormatter().AppendRequest(nil, &kmsg.JoinGroupRequest{}, 1)
	old := kmsg.NewRequestFormatter().AppendRequest(nil, &kmsg.ControlledShutdownRequest{Version: 2}, 1)
	for name, frame := range map[string][]byte{
		"too large":       {0x7f, 0xff, 0xff, 0xff},
		"negative":        {0xff, 0xff, 0xff, 0xff},
		"short header":    {0, 0, 0, 3, 0, 7, 0},
		"short client":    {0, 0, 0, 10, 0, 7, 0, 3, 0, 0, 0, 1, 0, 9},
		"no tags":         {0, 0, 0, 10, 0, 7, 0, 3, 0, 0, 0, 1, 0xff, 0xff},
		"truncated tags":  {0, 0, 0, 13, 0, 7, 0, 3, 0, 0, 0, 1, 0xff, 0xff, 1, 1, 99},
		"truncated body":  {0, 0, 0, 12, 0, 7, 0, 3, 0, 0, 0, 1, 0xff, 0xff, 0, 1},
		"unsupported API": joinGroup,
		"other version":   old,
		"no such key":     {0, 0, 0, 10, 0x7f, 0xff, 0, 0, 0, 0, 0, 1, 0xff, 0xff},
		"acks=0":          kmsg.NewRequestFormatter().AppendRequest(nil, &kmsg.ProduceRequest{Version: 7}, 1),
	} {
		t.Run(name, func(t *testing.T) {
			c, err := net.Dial("tcp", addr)
			require.NoError(t, err)
			defer c.Close()
			_, err = c.Write(frame)
			require.NoError(t, err)
			n, _ := io.ReadAll(c) // EOF, or a reset if the server left bytes unread
			assert.Empty(t, n)
		})
	}
}

// Versions 0 to 3 succeed. A later one gets UNSUPPORTED_VERSION in a version 0 response.
func TestApiVersions(t *testing.T) {
	addr, _, _ := startServer(t)
	c, err := net.Dial("tcp", addr)
	require.NoError(t, err)
	defer c.Close()
	for version, want := range map[int16]int16{0: 0, 1: 1, 2: 2, 3: 3, 4: 0} {
		_, err = c.Write(kmsg.NewRequestFormatter().AppendRequest(nil,
			&kmsg.ApiVersionsRequest{Version: version}, int32(version)))
		require.NoError(t, err)
		frame, err := readFrame(c)
		require.NoError(t, err)
		assert.Equal(t, uint32(version), binary.BigEndian.Uint32(frame))
		msg := kmsg.NewPtrApiVersionsResponse()
		msg.Version = want
		require.NoError(t, parseResponse(frame[4:], msg))
		assert.Equal(t, version == 4, msg.ErrorCode == 35)
		if version == 4 {
			assert.Equal(t, []kmsg.ApiVersionsResponseApiKey{{ApiKey: 18, MaxVersion: 3}}, msg.ApiKeys)
			continue
		}
		assert.Len(t, msg.ApiKeys, len(apis)-3, "all but the ACL APIs, which need a relay")
		for _, a := range msg.ApiKeys {
			kafkaVersion, _ := kversion.V2_8_0().LookupMaxKeyVersion(a.ApiKey)
			assert.Equal(t, kafkaVersion, a.MaxVersion, kmsg.NameForKey(a.ApiKey))
		}
	}
}

func TestClientRejectsOlderBroker(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer l.Close()
	go func() {
		c, err := l.Accept()
		if err != nil {
			return
		}
		_, _ = readFrame(c)
		msg := kmsg.NewPtrApiVersionsResponse()
		msg.Version = 3
		msg.ApiKeys = []kmsg.ApiVersionsResponseApiKey{{ApiKey: 7, MaxVersion: 2}}
		_, _ = c.Write(appendResponse(nil, 0, msg))
	}()
	c := Dial(l.Addr().String(), Options{CheckVersions: true})
	assert.EqualError(t, (<-send(c, 1, shutdown(1))).err,
		"connection to "+l.Addr().String()+": broker supports ControlledShutdown v0 to v2, not v3")
}

func TestReadFrame(t *testing.T) {
	_, err := readFrame(bytes.NewReader([]byte{0, 0, 0, 2, 1}))
	assert.ErrorIs(t, err, io.ErrUnexpectedEOF)
	_, err = readFrame(bytes.NewReader([]byte{0x10, 0, 0, 0}))
	assert.EqualError(t, err, "invalid frame size 268435456 (want 0 to 104857600 bytes)")
}
