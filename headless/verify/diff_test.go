//go:build slow

package main

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

// The diff command exits with code 0 for equal traces and 1 for different ones.
func TestDiff(t *testing.T) {
	t.Parallel()
	const script = "cluster brokers=0,1\nbroker start %d\nuntil idle\n"
	record := func(broker int) (file string, events int) {
		recorded := runScript(t, fmt.Sprintf(script, broker), 1)
		return tempFile(t, "trace.json", string(recorded.JSON())), len(recorded.Events)
	}
	first, events := record(0)
	same, _ := record(0)
	want := fmt.Sprintf("the traces agree: %d events\n", events)
	assert.Equal(t, want, mustVerify(t, "diff", first, same))
	assert.Equal(t, want, mustVerify(t, "diff", first, same, "--per-thread"))
	assert.JSONEq(t, fmt.Sprintf(`{"equal":true,"events":%d}`, events), mustVerify(t, "diff", first, same, "--json"))

	other, _ := record(1)
	code, out, stderr := verify("diff", first, other)
	assert.Equal(t, exitFailed, code, stderr)
	assert.Equal(t, `traces diverge at admin#1: entity: "broker 0" | "broker 1"
a: #0 0 ms admin#1 StartBroker broker 0 broker=0
b: #0 0 ms admin#1 StartBroker broker 1 broker=1
`, out)
	code, out, _ = verify("diff", first, other, "--json")
	assert.Equal(t, exitFailed, code)
	assert.Contains(t, out, `"equal":false,"event":"admin#1","field":"entity"`)
}
