package kafkalog

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

const (
	lookup     = "INFO [broker-2-to-controller-send-thread]: Recorded new controller, from now on will use b:9092"
	elected    = "INFO [Controller id=#] # successfully elected as the controller"
	refused    = "WARN Controller 1's connection to broker b:9092 (id: 2 rack: null) was unsuccessful"
	registered = "INFO Registered broker 1 at path /brokers/ids/1"
	emptyDir   = "WARN No meta.properties file under dir /data/meta.properties"
	recovery   = "INFO Attempting recovery for all logs in /data since no clean shutdown file was found"
	left       = "INFO Newly added brokers: , deleted brokers: 3, bounced brokers: , all live brokers: 1,2"
)

func at(offset time.Duration, line string) string {
	return "[" + time.Date(2028, 2, 29, 23, 59, 58, 0, time.UTC).Add(offset).Format(time.DateTime) + ",000] " + line
}

// repeat logs a line at an interval, with its index in place of any #.
func repeat(count int, interval time.Duration, line string) (lines []string) {
	for i := range count {
		lines = append(lines, at(time.Duration(i)*interval, strings.ReplaceAll(line, "#", fmt.Sprint(i))))
	}
	return lines
}

func explainFile(t *testing.T, name string) Summary {
	log, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	return explain(t, string(log))
}

// verdicts returns the findings that are not harmless, in order.
func (s Summary) verdicts() string {
	var all []string
	for _, f := range s.Findings {
		if f.Severity != Harmless {
			all = append(all, string(f.Severity)+" "+f.ID)
		}
	}
	return strings.Join(all, ", ")
}

func TestLoops(t *testing.T) {
	const (
		notRestored = "WARN Partition t-# failed to complete preferred replica leader election to 1. Leader is still 2"
		reelected   = "INFO [Controller id=1] 1 successfully elected as the controller"
		isrUpdated  = "INFO [Partition t-0 broker=1] ISR updated to 1,2 and version updated to [#]"
		notCreated  = "WARN Received UNKNOWN_TOPIC_OR_PARTITION from the leader for partition t-0. " +
			"This error may be returned transiently"
	)
	for name, c := range map[string]struct {
		lines []string
		want  string
	}{
		"each second":     {repeat(60, time.Second, lookup), "check controller-recorded"},
		"each timeout":    {repeat(10, 30*time.Second, lookup), "check controller-recorded"},
		"tight":           {repeat(30, 100*time.Millisecond, lookup), "check controller-recorded"},
		"a few":           {repeat(9, time.Second, lookup), ""},
		"over days":       {repeat(60, time.Hour, lookup), ""},
		"one burst":       {repeat(60, 10*time.Millisecond, lookup), ""},
		"each broker":     {repeat(60, time.Second, strings.Replace(lookup, "2", "#", 1)), ""},
		"without times":   {slices.Repeat([]string{lookup}, 10), "check controller-recorded"},
		"each partition":  {repeat(500, time.Second, notRestored), ""},
		"each topic":      {repeat(60, time.Second, "INFO Deletion of topic t# successfully completed"), ""},
		"routine":         {repeat(60, time.Second, "INFO Processing notification(s) to /config/changes"), ""},
		"daily elections": {repeat(5, 24*time.Hour, elected), ""},
		"flapping":        {repeat(3, time.Minute, elected), "check controller-elected"},
		"rolling restart": {repeat(3, 4*time.Minute, elected), ""},
		"slow flapping":   {repeat(5, 4*time.Minute, elected), "check controller-elected"},
		"reelected":       {repeat(3, 4*time.Minute, reelected), "check controller-elected"},
		"spinning":        {repeat(3000, 0, lookup), "check controller-recorded"},
		"each controller": {repeat(10, 4*time.Second, lookup+" (id: # rack: null)"), "check controller-recorded"},
		"many at once":    {repeat(3000, 0, "WARN leader replied with an unknown offset in t-#. The initial"), ""},
		"ISR churn":       {repeat(60, 200*time.Second, isrUpdated), "check isr-updated"},
		"ISR in restarts": {repeat(6, 200*time.Second, isrUpdated), ""},
		"after a crash":   {repeat(180, 100*time.Millisecond, refused), "check broker-unreachable"},
		"stuck":           {repeat(180, time.Second, refused), "problem broker-unreachable"},
		"transient":       {repeat(2, time.Second, notCreated), ""},
		"not transient":   {repeat(20, time.Second, notCreated), "check leader-not-ready"},
		"one partition": {
			repeat(3, 5*time.Minute, strings.Replace(notRestored, "#", "0", 1)), "check preferred-leader-not-restored",
		},
	} {
		assert.Equal(t, c.want, explain(t, c.lines...).verdicts(), name)
		slices.Reverse(c.lines)
		assert.Equal(t, c.want, explain(t, c.lines...).verdicts(), name+", newest first")
	}
}

func TestLoopInALongLog(t *testing.T) {
	lines := slices.Concat([]string{at(-time.Hour, lookup)}, repeat(60, time.Second, lookup))
	f := explain(t, append(lines, at(time.Hour, lookup))...).only()
	assert.Equal(t, &Loop{Count: 60, First: "2028-02-29 23:59:58", Last: "2028-03-01 00:00:57"}, f.Loop)
	assert.False(t, f.Brief)
}

func TestBetween(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		from, to := rapid.Int64Range(0, 1<<33).Draw(t, "from"), rapid.Int64Range(0, 1<<33).Draw(t, "to")
		format := func(unix int64) string { return time.Unix(unix, 0).UTC().Format(time.DateTime) }
		assert.EqualValues(t, to-from, between(format(from), format(to)))
	})
}

// The file has the first start of a real Kafka 2.8.2 broker, without its list of configs.
func TestFirstStartIsUneventful(t *testing.T) {
	s := explainFile(t, "first-start.log")
	assert.Empty(t, s.verdicts())
	assert.True(t, s.Uneventful)
}

func TestNewBrokerIsNotWarnedOfDataLoss(t *testing.T) {
	s := explain(t, emptyDir, recovery, registered)
	assert.True(t, s.Uneventful)
	assert.False(t, slices.ContainsFunc(s.Findings, func(f Finding) bool { return !f.Brief }))
}

func TestTruncation(t *testing.T) {
	const (
		truncated = "INFO [Log partition=t-0, dir=/data] Truncating to offset "
		reset     = "WARN Reset fetch offset for partition t-0 from 50 to current leader's "
	)
	for _, c := range []struct {
		lines []string
		want  string
	}{
		{[]string{truncated + "1042"}, "check truncated"},
		{[]string{truncated + "1042", offlineLine}, "problem partition-offline, check truncated"},
		{[]string{truncated + "0"}, "loss truncated"},
		{[]string{truncated + "7", "INFO Starting replica leader election (UNCLEAN)"},
			"loss unclean-election-requested, loss truncated"},
		{[]string{offlineLine, truncated + "7", truncated + "7", "WARN Non-monotonic update of high watermark from 9"},
			"loss high-watermark-fell, loss truncated, problem partition-offline"},
		{[]string{registered, emptyDir, registered, truncated + "7"}, "loss empty-log-dir, loss truncated"},
		{[]string{reset + "start offset 90"}, "check fetch-offset-reset"},
		{[]string{reset + "latest offset 10"}, "loss fetch-offset-reset"},
	} {
		assert.Equal(t, c.want, explain(t, c.lines...).verdicts(), c.lines)
	}
	assert.Contains(t, explain(t, reset+"start offset 90", reset+"latest offset 10").only().Example, "latest")
}

func TestOtherStarts(t *testing.T) {
	// later is the start of a broker with an empty directory, an hour after that of broker 1.
	later := func(id string, between ...string) []string {
		return slices.Concat([]string{at(0, emptyDir), at(0, registered)}, between, []string{
			at(time.Hour, emptyDir), at(time.Hour, recovery), at(time.Hour, strings.ReplaceAll(registered, "1", id)),
		})
	}
	for _, c := range []struct {
		lines []string
		want  string
	}{
		{[]string{emptyDir}, "check empty-log-dir"},
		{[]string{recovery, registered}, "check unclean-start"},
		{[]string{emptyDir, registered, emptyDir, recovery, strings.ReplaceAll(registered, "1", "2")}, ""},
		{[]string{emptyDir, recovery, registered, recovery, registered}, "check unclean-start"},
		{[]string{registered, emptyDir, registered}, "loss empty-log-dir"},
		{[]string{"INFO Controlled shutdown succeeded", emptyDir, registered}, "loss empty-log-dir"},
		{[]string{at(0, registered), at(time.Hour, emptyDir)}, "loss empty-log-dir"},
		{[]string{emptyDir, strings.Replace(recovery, "/data", "/data2", 1), registered}, "check unclean-start"},
		{[]string{emptyDir, recovery, "WARN Found a corrupted index file", registered}, "check unclean-start"},
		{later("2"), ""},
		{later("1"), "loss empty-log-dir, check unclean-start"},
		{later("1002"), "loss empty-log-dir, check unclean-start"},
		{later("3", left), "loss empty-log-dir, check broker-left, check unclean-start"},
		{[]string{"INFO Socket error occurred", registered}, ""},
		{[]string{registered, "INFO Socket error occurred"}, "check zookeeper-disconnected"},
	} {
		assert.Equal(t, c.want, explain(t, c.lines...).verdicts(), c.lines)
	}
}

func TestDepartureIsOneFinding(t *testing.T) {
	const callback = "INFO Broker failure callback for "
	assert.Equal(t, "loss unclean-election-requested, check broker-left",
		explainFile(t, "unclean-election-last.log").verdicts())
	assert.Equal(t, "broker-left", explain(t, left, callback+"3",
		"TRACE Changed partition t-0 state from OnlinePartition to OfflinePartition",
		"TRACE Changed state of replica 3 for partition t-0 from OnlineReplica to OfflineReplica").only().ID)
	assert.Equal(t, "broker-failed", explain(t, callback+"3").only().ID)
	assert.Len(t, explain(t, left, callback+"2").Findings, 2)
	assert.Len(t, explain(t, at(0, left), at(time.Hour, callback+"3")).Findings, 2)
}

func TestDataLossIsFirstAndNeverBrief(t *testing.T) {
	s := explain(t, append(repeat(180, time.Second, refused), offlineLine, offlineLine, left, registered,
		"ERROR Forcing the controller to resign", "WARN Corruption found in segment 0", "INFO Truncating to offset 2",
		"WARN Truncating t-0 to offset 2 below high watermark 5", "INFO Unclean leader election has been enabled")...)
	var got []string
	for _, f := range s.Findings {
		got = append(got, fmt.Sprint(f.ID, " ", f.Brief))
	}
	assert.Equal(t, []string{
		"log-corrupted false", "truncated-below-watermark false", "unclean-election-requested false", "truncated false",
		"partition-offline false", "forced-resignation false", "broker-unreachable false",
		"broker-left true", "registered true",
	}, got)
}
