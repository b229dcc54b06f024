//go:build slow

package live

// These tests check which addresses brokers bind and advertise.

import (
	"errors"
	"net"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

func configWith(entries string, ids ...kafka.BrokerID) Config {
	props := map[string]string{"controlled.shutdown.enable": "false"}
	for _, entry := range strings.Fields(entries) {
		key, value, _ := strings.Cut(entry, "=")
		props[key] = value
	}
	return Config{Brokers: ids, Props: props}
}

func TestRegisteredListeners(t *testing.T) {
	t.Parallel()
	const port = `:[1-9]\d+`
	for _, test := range []struct{ props, want string }{
		{"", "PLAINTEXT://127.0.0.1" + port},
		{"listeners=PLAINTEXT://:0", "PLAINTEXT://" + regexp.QuoteMeta(hostName()) + port},
		{"listeners=PLAINTEXT://[::1]:0", `PLAINTEXT://\[::1\]` + port},
		{"listeners=PLAINTEXT://0.0.0.0:0 advertised.listeners=PLAINTEXT://localhost:1", "PLAINTEXT://localhost:1"},
		{"host.name=localhost port=0", "PLAINTEXT://localhost" + port},
		{
			"listeners=out://localhost:0,in://127.0.0.1:0 inter.broker.listener.name=in " +
				"listener.security.protocol.map=in:PLAINTEXT,out:PLAINTEXT",
			"OUT://localhost" + port + ",IN://127.0.0.1" + port,
		},
	} {
		t.Run(test.props, func(t *testing.T) {
			t.Parallel()
			c, err := Open(configWith(test.props, 1))
			if errors.Is(err, ErrListen) && strings.Contains(test.props, "::1") {
				t.Skip("this machine has no IPv6")
			}
			require.NoError(t, err)
			defer c.Stop()
			assert.Regexp(t, "1 +running +"+test.want+"\n", runScript(t, c, "broker start 1", "status"))
		})
	}
}

func TestInvalidListeners(t *testing.T) {
	t.Parallel()
	for props, want := range map[string]string{
		"listeners=localhost:1":                "expected LISTENER://HOST:PORT",
		"listeners=PLAINTEXT://:70000":         "invalid port 70000",
		"listeners=PLAINTEXT://0.0.0.0:0":      "nonroutable meta-address 0.0.0.0",
		"listeners=SSL://:0":                   "SSL uses SSL, which is not supported",
		"listeners=PLAINTEXT://h:1":            "brokers 1 and 2 cannot share the address h:1",
		"advertised.listeners=PLAINTEXT://h:1": "brokers 1 and 2 cannot share the address :9092",
		"advertised.listeners=SSL://h:1":       "names SSL, which is not defined in listeners",
		"inter.broker.listener.name=IN":        "must name an advertised listener",
	} {
		_, err := Open(configWith(props, 1, 2))
		assert.ErrorContains(t, err, want, props)
	}
}

func TestRestartKeepsThePortUnlessItIsTaken(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1)
	before := c.BootstrapServers()
	runScript(t, c, "broker restart 1")
	require.Equal(t, before, c.BootstrapServers())

	runScript(t, c, "broker kill 1")
	other, err := net.Listen("tcp", before[0])
	require.NoError(t, err)
	defer other.Close()
	runScript(t, c, "broker start 1")
	require.NotEqual(t, before, c.BootstrapServers())
}
