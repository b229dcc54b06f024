package dynconfig

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests cover parsing config change notifications and the sequence numbers in their names.

// TestDecodeNotification covers valid and malformed config change notifications.
func TestDecodeNotification(t *testing.T) {
	for _, c := range []struct {
		data string
		want notification
		ok   bool
		err  string
	}{
		{`{"version":2,"entity_path":"topics/orders"}`, notification{"topics", "orders"}, true, ""},
		{`{"version":2,"entity_path":"users/alice/clients/app-1"}`,
			notification{"users", "alice/clients/app-1"}, true, ""},
		{`{"version":2,"entity_path":"brokers/<default>"}`, notification{"brokers", "<default>"}, true, ""},
		{`{"version":1,"entity_type":"topics","entity_name":"orders"}`, notification{"topics", "orders"}, true, ""},
		{`not json`, notification{}, false, ""},
		{``, notification{}, false, "is empty"},
		{`[]`, notification{}, false, "unexpected value"},
		{`7`, notification{}, false, "unexpected value"},
		{`{"entity_path":"topics/orders"}`, notification{}, false, "no numeric version"},
		{`{"version":"2","entity_path":"topics/orders"}`, notification{}, false, "no numeric version"},
		{`{"version":3,"entity_path":"topics/orders"}`, notification{}, false, "version 3 is not supported"},
		{`{"version":1,"entity_type":"users","entity_name":"alice"}`, notification{}, false, "'entity_type'"},
		{`{"version":1,"entity_type":null,"entity_name":"orders"}`, notification{}, false, "'entity_type'"},
		{`{"version":1,"entity_type":"topics"}`, notification{}, false, "'entity_name'"},
		{`{"version":2}`, notification{}, false, "'entity_path'"},
		{`{"version":2,"entity_path":null}`, notification{}, false, "'entity_path'"},
		{`{"version":2,"entity_path":"planets/mars"}`, notification{}, false,
			"starting with one of topics, clients, users, brokers, ips"},
		{`{"version":2,"entity_path":"topics"}`, notification{}, false, "starting with one of"},
		{`{"version":2,"entity_path":"topics/"}`, notification{}, false, "has no entity name"},
	} {
		n, ok, err := decodeNotification([]byte(c.data))
		require.Equal(t, c.ok, ok, c.data)
		if c.ok {
			require.Equal(t, c.want, n, c.data)
		}
		if c.err == "" {
			require.NoError(t, err, c.data)
		} else {
			require.ErrorContains(t, err, c.err, c.data)
		}
	}
}

// The prefix is skipped without being checked. Sequence numbers become negative when ZooKeeper's
// counter overflows.
func TestSequenceNumber(t *testing.T) {
	l := &listener{root: "/config/changes", prefix: "config_change_"}
	for name, want := range map[string]int64{
		"config_change_0000000007":  7,
		"another_name_x0000000042":  42,
		"config_change_-2147483648": -2147483648,
	} {
		n, err := l.sequenceNumber(name)
		require.NoError(t, err)
		require.Equal(t, want, n)
	}
	_, err := l.sequenceNumber("foo")
	require.EqualError(t, err, `/config/changes/foo: name is shorter than the prefix "config_change_"`)
	_, err = l.sequenceNumber("config_change_x")
	require.EqualError(t, err, `/config/changes/config_change_x: invalid sequence number "x"`)
}

func TestNotifiedEntity(t *testing.T) {
	for data, want := range map[string]string{
		`{"version":2,"entity_path":"users/alice/clients/app"}`:       "users/alice/clients/app",
		`{"version":1,"entity_type":"topics","entity_name":"orders"}`: "topics/orders",
		`{"version":1,"entity_type":"topics"}`:                        "",
		`{"version":2,"entity_path":"topics/.."}`:                     "",
		"not JSON": "",
	} {
		require.Equal(t, want, NotifiedEntity([]byte(data)), data)
	}
}
