package kafkawire

// This file sends arbitrary requests through the server to a simulated cluster.

import (
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka/request"
	"controllerscope/core/sim"
	"controllerscope/core/zk/zkmem"
)

// fill gives each list in a message one element, and sets its strings and numbers.
func fill(v reflect.Value, text string, number int64) {
	switch {
	case !v.CanSet():
	case v.CanInt():
		v.SetInt(number)
	case v.Kind() == reflect.String:
		v.SetString(text)
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), text, number)
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0), text, number)
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i), text, number)
		}
	}
}

// sampleRequests returns requests for every supported API and version.
func sampleRequests(text string, number int64) (samples []kmsg.Request) {
	for key, a := range apis {
		for version := a.minVersion; version <= a.maxVersion; version++ {
			msg := key.Request()
			fill(reflect.ValueOf(msg).Elem(), text, number)
			msg.SetVersion(version)
			samples = append(samples, msg)
		}
	}
	return samples
}

// isSlow reports whether r may be valid but take so long that the fuzzer would report a hang.
func isSlow(r request.Request) bool {
	many := func(partitions int32) bool { return partitions > 100 && partitions < 1<<20 }
	switch r := r.(type) {
	case request.CreateTopics:
		return slices.ContainsFunc(r.Topics, func(t request.NewTopic) bool { return many(t.NumPartitions) })
	case request.CreatePartitions:
		return slices.ContainsFunc(r.Topics, func(t request.NewPartitions) bool { return many(t.Count) })
	}
	return false
}

// simulatedHandler passes each request to a new cluster with broker 0 and topic "a".
func simulatedHandler(t *testing.T) func(IncomingRequest) {
	return func(x IncomingRequest) {
		if isSlow(x.Request) {
			t.Skip("creates many partitions")
		}
		setup := sim.Setup{Brokers: []sim.BrokerSetup{{ID: 0}}}
		cluster := sim.New(sim.Config{Setup: setup, Store: zkmem.New(zkmem.Options{})})
		defer cluster.Close()
		settle := func() { require.NoError(t, cluster.RunToIdle(10_000_000, nil)) }
		require.NoError(t, cluster.StartBroker(0))
		settle()
		topic := request.NewTopic{Name: "a", NumPartitions: 1, ReplicationFactor: 1}
		cluster.SendToBroker(0, request.CreateTopics{Topics: []request.NewTopic{topic}}, "")
		settle()
		outcome := cluster.SendToBroker(0, x.Request, "")
		settle()
		if _, waits := x.Request.(request.Fetch); waits {
			return
		}
		require.NotNil(t, outcome.Response, "no response to %#v: %s", x.Request, outcome.Error)
		_, err := EncodeResponse(x.Request, outcome.Response)
		require.NoError(t, err)
		x.Reply(outcome.Response)
	}
}

// No request may cause a panic, and each one that reaches the broker must get a response.
func FuzzRequest(f *testing.F) {
	add := func(messages ...kmsg.Request) {
		for _, msg := range messages {
			f.Add(kmsg.NewRequestFormatter().AppendRequest(nil, msg, 1)[4:])
		}
	}
	for _, x := range exchanges {
		msg, err := EncodeRequest(x.request)
		require.NoError(f, err)
		add(msg)
	}
	for _, text := range []string{"a", "b", "", "../\x00"} {
		for _, number := range []int64{-1, 0, 2, 1<<31 - 1} {
			add(sampleRequests(text, number)...)
		}
	}
	f.Fuzz(func(t *testing.T, frame []byte) {
		c := connection{server: NewServer(simulatedHandler(t)), fetches: newWriteQueue()}
		_, _ = c.respond(frame) // An error only closes the connection.
	})
}
