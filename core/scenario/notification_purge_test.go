// This file tests how brokers purge config change notifications that are older than 15 minutes.

package scenario_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario"
	"controllerscope/core/zk"
)

// The notifications are 16m, 14m50s and 0s old. A broker with an accurate clock purges the first,
// one that is 20 minutes ahead purges all, and one that is 20 minutes behind purges none.
func TestPurgeUsesBrokerClock(t *testing.T) {
	for skew, want := range map[string][]bool{
		"+0m":  {false, true, true},
		"+20m": {false, false, false},
		"-20m": {true, true, true},
	} {
		r := runScript(t,
			oneBroker+"skew 0 "+skew+"\nhold client.0\n"+`config notify '{"version":2,"entity_path":"topics/t"}'
clock +70s
config notify '{"version":2,"entity_path":"topics/t"}'
clock +890s
config notify '{"version":2,"entity_path":"topics/t"}'
release client.0
until idle
`)
		for n, stays := range want {
			require.Equal(t, stays, state.Znodes.Has(r.Doc(), fmt.Sprintf("/config/changes/config_change_%010d", n)),
				"skew %s, notification %d", skew, n)
		}
	}
}

// A notification's age counts from its creation, so editing it does not postpone the purge.
func TestPurgeIgnoresModificationTime(t *testing.T) {
	const (
		path = "/config/changes/config_change_0000000000"
		data = `'{"version":2,"entity_path":"topics/t"}'`
	)
	edited := oneBroker + "config notify " + data + "\nclock +14m\nzk set " + path + " " + data + "\nclock +2m\n"
	require.True(t, runScript(t, edited).Doc().Has("zk", path))
	require.False(t, runScript(t, edited+"config notify "+data+"\nuntil idle\n").Doc().Has("zk", path),
		"created 16 minutes ago and edited 2 minutes ago")
}

// A notification that is exactly 15 minutes old is kept. One millisecond later, it is purged.
func TestPurgeAgeBoundary(t *testing.T) {
	notification := state.Znode("/config/changes/config_change_0000000000")
	scanStart := state.NotificationListener("0", zkdata.ConfigChangesPath).ScanStartTime()
	// runWithSkew writes one notification while the broker's clock is skew milliseconds ahead. It
	// returns the age that the broker computed for it and whether it survived the purge.
	runWithSkew := func(skew int64) (age int64, kept bool) {
		r := runScript(t, fmt.Sprintf("%sskew 0 +%dms\n%s", oneBroker, skew, validNotification))
		var created, scanned int64
		for _, e := range r.Trace().Events {
			for _, d := range e.Diff {
				ms, isTime := state.ParseTime(scanStart.Decode(d.After))
				switch {
				case isTime && notification.Ctime().Matches(d.Path):
					created = ms
				// Ignore the second scan, which the purge itself triggers.
				case isTime && scanStart.Matches(d.Path) && (created == 0 || scanned <= created):
					scanned = ms
				}
			}
		}
		return scanned - created, notification.Exists(r.Doc())
	}

	// The age that the broker sees is its clock skew plus the simulated time between the write and
	// the purge check. Measure that delay first, so that each skew below yields an exact age.
	const calibrationSkew = 1
	calibrationAge, _ := runWithSkew(calibrationSkew)
	delay := calibrationAge - calibrationSkew

	for age, want := range map[int64]bool{899_999: true, 900_000: true, 900_001: false} {
		got, kept := runWithSkew(age - delay)
		require.Equal(t, age, got)
		require.Equal(t, want, kept, "at %d ms", age)
	}
}

// One watch event is enough to process 1,000 notifications in sequence order, although ZooKeeper
// lists them unordered.
func TestBacklogIsProcessedInOnePass(t *testing.T) {
	r := start(t, scenario.Inputs{Name: t.Name(), Setup: oneBroker + "hold client.0\n", Script: ""},
		scenario.Options{})
	for range 1000 {
		r.Simulation().SendToZooKeeper(zk.Op{
			Kind: zk.Create,
			Path: "/config/changes/config_change_",
			Mode: zk.PersistentSequential,
			Data: []byte(`{"version":2,"entity_path":"topics/t"}`),
		})
	}
	require.NoError(t, r.Simulation().RunToIdle(0, nil))
	require.NoError(t, r.Simulation().Release("client.0"))
	require.NoError(t, r.Simulation().RunToIdle(0, nil))
	want, fired := int64(0), 0
	for _, e := range r.Trace().Events {
		switch {
		case events.Is[events.NotificationProcessed](e.Data):
			require.Equal(t, want, e.Data.(events.NotificationProcessed).SequenceNumber)
			want++
		case events.Is[events.WatchFired](e.Data) && e.Entity == "/config/changes":
			fired++
		}
	}
	require.Equal(t, int64(1000), want)
	require.Equal(t, 1, fired)
	require.Equal(t, 1, countEvents[events.ScanCompleted](r))
	require.Equal(t, int64(1000), state.NotificationListener("0", zkdata.ConfigChangesPath).TotalListed().Get(r.Doc()))
}

// Each pass reads every notification to check its age. For n notifications, that takes 1+2+…+n
// reads if they arrive one at a time, and n if they arrive together.
func TestPurgeReadsGrowQuadratically(t *testing.T) {
	const n = 40
	read := func(text string) (reads int, listed any) {
		r := runScript(t, oneBroker+text)
		for _, e := range r.Trace().Events {
			if events.Is[events.ZkGetData](e.Data) && strings.HasPrefix(e.Entity, "/config/changes/") {
				reads++
			}
		}
		return reads, state.NotificationListener("0", zkdata.ConfigChangesPath).TotalListed().Get(r.Doc())
	}
	reads, listed := read(strings.Repeat(validNotification, n))
	require.Equal(t, int64(820), listed, "40·41/2")
	require.Equal(t, n+820, reads, "one read to process each, plus the reads for purging")
	reads, listed = read("hold client.0\n" + strings.Repeat(validNotification, n) + "release client.0\nuntil idle\n")
	require.Equal(t, int64(n), listed)
	require.Equal(t, n+n, reads)
}
