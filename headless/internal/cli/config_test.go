package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// These tests cover the output of "config explain" and its parsing of Java properties files.

// The config explain command lists sources by precedence, hides sensitive values, and points out a
// value that was written to ZooKeeper without a change notification.
func TestConfigExplain(t *testing.T) {
	script := tempFile(t, "script.txt", `cluster brokers=0,1 log.cleaner.threads=4
broker start 0
until idle
broker start 1
until idle
config set brokers/<default> log.cleaner.threads=5
config set brokers/1 my.plugin.token=CANARY
until idle
zk set /config/brokers/1 {"version":1,"config":{"log.cleaner.threads":"6","my.plugin.token":"CANARY"}}
until idle
`)
	var out string
	for _, query := range []string{
		"broker 1 log.cleaner.threads",
		"broker 1 my.plugin.token",
		"broker 1 my.plugin.token --json",
		"topic t retention.ms",
	} {
		out += mustRun(t, append([]string{"config", "-f", script, "explain"}, strings.Fields(query)...)...)
	}
	assertNoCanary(t, out)
	assertGolden(t, "config", out)
}

func TestReadPropertiesAcceptsJavaSyntax(t *testing.T) {
	const text = "! comment\na: 1 \nb 2\nc=x \\\n  y\nd=x\\\r\n  y\r\ne=${e}\nf\\:g=\\u0041\nh\ni=1\\"
	got, err := readProperties(tempFile(t, "server.properties", text))
	assert.NoError(t, err)
	assert.Equal(t, map[string]string{
		"a": "1", "b": "2", "c": "x y", "d": "xy", "e": "${e}", "f:g": "A", "h": "", "i": "1",
	}, got)
}
