package cli

import (
	"strings"
	"testing"
)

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
