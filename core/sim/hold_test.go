package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests check which targets are accepted by the hold command, which suspends a simulated
// thread, connection or scheduled action.

// Hold accepts any well-formed thread, connection or action name of a known broker, even if the
// target does not exist yet.
func TestHoldTargetValidation(t *testing.T) {
	s, _ := checkedSimulation(t, threeBrokers(nil))
	for _, what := range []string{"0", "2.startup", "1.api-3", "0.log-dir-failure-1", "admin.zk4",
		"net.0>2", "net.0>2/2", "net.2>0.fetch",
		"net.admin>1.api", "zk.0", "zk.1'2", "client.admin", "zk.0#5", "1.controller#7",
		"timer.0.retry 2#1", "response.0>2#44", "expiry.1#2"} {
		require.NoError(t, s.Hold(what), what)
	}
	for what, want := range map[string]string{
		"0.contoller":  `cannot hold "0.contoller": unknown thread "contoller" (want one of acl, api, config, `,
		"7":            "no broker 7; the cluster has [0 1 2]",
		"7.startup":    "no broker 7; the cluster has [0 1 2]",
		"net.0>9":      "no broker 9; the cluster has [0 1 2]",
		"net.9>0":      "no broker 9; the cluster has [0 1 2]",
		"net.0":        `cannot hold "net.0": a connection needs a sender and a recipient, as in net.0>2`,
		"net.0>2.fech": `cannot hold "net.0>2.fech": unknown connection ".fech" (want .fetch, `,
		"net.0>2/x":    `cannot hold "net.0>2/x": unknown connection "/x"`,
		"zk.x":         `cannot hold "zk.x": invalid broker ID "x"`,
		"client.3":     "no broker 3; the cluster has [0 1 2]",
		"zk.0#0":       `cannot hold "zk.0#0": the action number must be a positive integer`,
		"zk.0#one":     `cannot hold "zk.0#one": the action number must be a positive integer`,
		"timer.0":      `cannot hold "timer.0": expected a broker ID, BROKER.THREAD`,
	} {
		require.ErrorContains(t, s.Hold(what), want, what)
	}
	require.NoError(t, s.Hold("net.admin>2"))
	require.Contains(t, s.Held(), "net.admin>2.api")
}
