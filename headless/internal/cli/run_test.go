//go:build slow

package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/tracefile"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

// These tests cover the run command on the emulator: lessons, scripts, --upto, --why and --json.

func TestRunNarratesLesson(t *testing.T) {
	t.Parallel()
	for _, language := range lesson.Languages() {
		code, out, stderr := runCLI("run", sampleLesson, "--full", "--lang", language)
		assert.Equal(t, exitOK, code)
		assert.Empty(t, stderr)
		assertGolden(t, "lesson-"+language, out)
	}
}

func TestOneCrashTakesAbout300Words(t *testing.T) {
	t.Parallel()
	file := tempFile(t, "crash.txt", strings.Join([]string{
		"cluster brokers=1,2,3", "broker start 1", "until idle", "broker start 2", "broker start 3", "until idle",
		"topic create pay [2,3,1]", "until idle", "producer start till pay-0", "clock +2s", "broker crash 2",
		"clock +25s",
	}, "\n"))
	out := mustRun(t, "run", "-f", file)
	assert.LessOrEqual(t, words(out), 310, out)
	assert.Contains(t, out, "* The controller elects a new leader")

	full := mustRun(t, "run", "--full", "-f", file)
	assert.Contains(t, full, "> Broker 3 starts")
	assert.Equal(t, 2, strings.Count(full, "Replicas learn their roles"), full)
}

func TestControllerCrashTakesAbout400Words(t *testing.T) {
	t.Parallel()
	out := mustRun(t, "run", "-f", tempFile(t, "crash.txt", strings.Join([]string{
		"broker start 0", "broker start 1", "broker start 2", "until idle",
		"kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders " +
			"--partitions 3 --replication-factor 3",
		"until idle", "producer start app orders-0", "broker crash 0", "clock +20s",
	}, "\n")))
	assert.LessOrEqual(t, words(out), 430, out)
	assert.Contains(t, out, "\nCreated topic orders.\n")
	assert.Contains(t, out, "\n  Broker 0 crashed.\n    - orders-0 had no working leader for 18 s\n")
	assert.Equal(t, 1, strings.Count(out, "crashed"), out)
}

// words counts the words of a narration, without its marks and times.
func words(out string) int {
	return len(strings.Fields(regexp.MustCompile(`(?m)^ *[>*=!-] | \([\d.]+ s\)$`).ReplaceAllString(out, "")))
}

func TestRunFindsLessonByNameOrFolder(t *testing.T) {
	t.Parallel()
	name := load.LessonIDs()[0]
	out := mustRun(t, "run", name)
	for _, short := range []string{"lessons/" + name, "intro", "0", "00"} {
		assert.Equal(t, out, mustRun(t, "run", short))
	}
	assert.Equal(t, out, mustRun(t, "run", repositoryRoot+"/lessons/"+name+"/"))
}

func TestRunRejectsUnknownRun(t *testing.T) {
	t.Parallel()
	code, _, stderr := runCLI("run", sampleLesson, "--only", "x")
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, `lesson 00-sample has no run "x" (want one of main, unguarded, follower)`)
}

func TestRunVerbosePrintsEvents(t *testing.T) {
	t.Parallel()
	out := mustRun(t, "run", "-v", "--only", "unguarded", sampleLesson)
	assertGolden(t, "lesson-verbose", out)
	assert.Regexp(t, `(?s)\n1/1  .* SetGuard .*  !! leader-role-applied orders-0`, out, "events follow their heading")
}

// What -v and -vv print must work in a script: a rerun can wait for any printed event.
func TestPrintedEventsWorkInUntil(t *testing.T) {
	t.Parallel()
	const crash = "start 0\nstart 1\nrun\ntopic create orders [0,1]\nrun\nbroker kill 0\n"
	_, out, found := strings.Cut(mustRun(t, "run", "-vv", "-f", tempFile(t, "s.txt", crash+"run\n")), " KillBroker ")
	require.True(t, found)
	printed := regexp.MustCompile(`(?m)^ *\d+ +[\d.]+ s  1\.controller +(\w+) .*\n +(event\.name = .*)$`)
	matches := printed.FindAllStringSubmatch(out, -1)
	require.Greater(t, len(matches), 20)
	for _, match := range matches {
		mustRun(t, "run", "--json", "-f", tempFile(t, "name.txt", crash+"until event.name = "+match[1]+"\n"))
		mustRun(t, "run", "--json", "-f", tempFile(t, "arguments.txt", crash+"until "+match[2]+"\n"))
	}
	assert.Contains(t, out, `event.name = ControllerElected and event.thread = "1.controller" and `+
		`event.entity = "/controller" and `+
		"event.args.controller = 1 and event.args.epoch = 2")
}

func TestEventExpressionsMatchTheirEvents(t *testing.T) {
	t.Parallel()
	for _, name := range load.LessonIDs() {
		file := filepath.Join(t.TempDir(), "trace.json")
		mustRun(t, "run", name, "--record", file)
		tr, err := tracefile.Read(file)
		require.NoError(t, err)
		awkward := &trace.Event{Data: events.ToolPrinted{Tool: `it's "quoted" \ #`, Line: "two\nlines"}}
		for _, event := range append(tr.Events, awkward) {
			expr, err := script.ParseExpr(eventExpression(event))
			require.NoError(t, err, name)
			require.True(t, expr.True(&script.Scope{Event: event}), "%s: %s", name, expr)
		}
	}
}

func TestRunPrintsScenes(t *testing.T) {
	t.Parallel()
	out := mustRun(t, "run", "--scenes", sampleLesson)
	assert.Regexp(t, `(?s)\[healthy: after event -1, through event -1\].*/brokers/ids/2.*\[crash: `, out)
}

func TestRunFillsEveryPlaceholder(t *testing.T) {
	t.Parallel()
	for i, name := range load.LessonIDs() {
		other := []string{lesson.Languages()[(i+1)%2]} // the one that TestEveryLessonFits80Columns leaves out
		for _, language := range testsize.Pick(other, other, lesson.Languages()) {
			out := mustRun(t, "run", "-v", name, "--lang", language)
			assert.Empty(t, regexp.MustCompile(`\{[a-zA-Z]\w*\}`).FindAllString(out, -1), "%s %s", name, language)
		}
	}
}

func TestRunWarnsAboutScriptWithoutEvents(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"", "# nothing\n", "cluster brokers=0\nuntil idle\n"} {
		code, out, stderr := runCLI("run", "-f", tempFile(t, "idle.txt", text))
		assert.Equal(t, exitOK, code)
		assert.Empty(t, out)
		assert.Equal(t, "warning: idle.txt produced no trace events\n", stderr)
	}
}

func TestRunPrintsToolOutputVerbatim(t *testing.T) {
	t.Parallel()
	script := "broker start 0\nkafka-topics --bootstrap-server x --create --topic t --partitions 20\n" +
		"kafka-topics --bootstrap-server x --describe\n"
	code, out, _ := runCLI("run", "-f", tempFile(t, "tools.txt", script))
	assert.Equal(t, exitOK, code)
	assert.Regexp(t, `\tConfigs: \n(\tTopic: t\tPartition: \d+\tLeader: 0\tReplicas: 0\tIsr: 0\n){20}`, out)
	assert.NotContains(t, out, "`Created topic t.`")
}

func TestRunFailingScript(t *testing.T) {
	t.Parallel()
	_, startup := recordTrace(t, startScript)
	var messages string
	for _, tail := range []string{
		"expect broker[0].state = 4\n",
		"never broker[1].up = true\nbroker start 1\nuntil idle\n",
		"until broker[1].up = true\n",
		"clock 1000h\n",
	} {
		code, out, stderr := runCLI("run", "--limit", "1000", "-f", tempFile(t, "script.txt", startScript+tail))
		assert.Equal(t, exitFailed, code, tail)
		assert.Contains(t, out, startup, "the events before the failure are printed")
		messages += stderr
	}
	assertGolden(t, "failing-scripts", messages)
}

func TestRunNarratesUpToAnImpossibleCommand(t *testing.T) {
	t.Parallel()
	startup := mustRun(t, "run", "-f", tempFile(t, "script.txt", startScript))
	code, out, stderr := runCLI("run", "-f", tempFile(t, "script.txt", startScript+"broker start 0\nbroker start 1\n"))
	assert.Equal(t, exitUsage, code)
	assert.Equal(t, startup, out)
	assert.Contains(t, stderr, "script.txt:4: broker start 0: ")
}

func TestRunExplainsCommandsOfALiveCluster(t *testing.T) {
	t.Parallel()
	code, _, stderr := runCLI("run", "-f", tempFile(t, "script.txt", "status\n"))
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, `:1:1: status works only in real time ("controllerscope cluster")`)
}

func TestRunLooksAround(t *testing.T) {
	t.Parallel()
	const cluster = "cluster brokers=1,2,3\nbroker start 1\nuntil idle\nbroker start 2\nbroker start 3\nuntil idle\n"
	run := func(tail string) []string { return []string{"run", "-f", tempFile(t, "script.txt", cluster+tail)} }
	assert.Regexp(t, `\n\{"version":1,"brokerid":1,"timestamp":"\d+"\}\n`,
		mustRun(t, run("zk get /controller\nuntil idle\n")...))
	assert.Contains(t, mustRun(t, run("$ bin/zookeeper-shell.sh zk.example.org:2181 ls /brokers/ids\n")...),
		"\n[1, 2, 3]\n")
	assert.NotContains(t, mustRun(t, append(run("create /config/users/a hush\nget /config/users/a\n"+
		"set /config/users/a hush2\nzk get /config/users/a\n"), "-vv")...), "hush")

	code, _, stderr := runCLI(run("topic create t [1,2]\nuntil idle\n" +
		"$ bin/kafka-console-producer.sh --topic t --bootstrap-server localhost:9092\n")...)
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, `script.txt:9:7: kafka-console-producer is not supported; write with "produce `)
}

// As in Kafka, a corrupt broker registration makes every new controller resign, forever.
func TestLimitEndsElectionLoop(t *testing.T) {
	t.Parallel()
	script := tempFile(t, "loop.txt", "cluster brokers=0,1\nbroker start 0\nbroker start 1\nuntil idle\n"+
		"zk set /brokers/ids/1 {\nuntil idle\nbroker kill 0\nuntil idle\n")
	code, out, stderr := runCLI("run", "--json", "--limit", "5000", "-f", script)
	assert.Equal(t, exitFailed, code)
	assert.Regexp(t,
		`^controllerscope: loop.txt:8: until idle: .* idle within 5000 actions\n.* --limit 10000\n$`, stderr)
	assert.Greater(t, strings.Count(out, `"name":"FailoverFailed"`), 10)
}

func TestLessonErrorsNameTheLine(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "00-sample")
	require.NoError(t, os.CopyFS(dir, os.DirFS(sampleLesson)))
	text := string(readFile(t, filepath.Join(dir, "lesson.yaml")))
	for _, c := range []struct {
		pattern, replacement string
		code                 int
	}{
		{`until broker\[2\].up = false`, "until broker[1].state = 99", exitFailed},
		{`until broker\[2\].up = false`, "broker start 9", exitUsage},
		{`\bat: .*`, "at: (((", exitUsage},
		{`\bat: .*`, "at: event.name = nonsense", exitUsage},
		{`\bat: .*`, "at: event.name = LoseQuorum", exitFailed},
	} {
		parts := regexp.MustCompile(c.pattern).Split(text, 2)
		writeFile(t, dir, "lesson.yaml", []byte(strings.Join(parts, c.replacement)))
		code, _, stderr := runCLI("run", dir)
		assert.Equal(t, c.code, code, stderr)
		line := strings.Count(parts[0], "\n") + 1
		assert.Regexp(t, fmt.Sprintf("^controllerscope: 00-sample/lesson.yaml:%d:", line), stderr)
	}
}

func TestUpto(t *testing.T) {
	t.Parallel()
	code, out, stderr := runCLI("run", sampleLesson, "--upto", "event.name = BrokersChanged")
	require.Equal(t, exitOK, code, stderr)
	assert.Contains(t, out, "\n3/4  The controller notices\n")
	assert.NotContains(t, out, "/4  Broker 1 takes over") // a later step
	// At this point broker 2 is gone from ZooKeeper, but still in the controller's cache.
	assert.Contains(t, out, "\ncontext[0].liveBrokerEpochs[2] = ")
	assert.NotContains(t, out, "\nzk[/brokers/ids/2]")
	assert.NotContains(t, out, "\nview.")
}

func TestScriptIsNarrated(t *testing.T) {
	t.Parallel()
	file := tempFile(t, "crash.txt", "start 0\nstart 1\nrun\ntopic create orders [0,1]\nrun\nbroker crash 0\nrun\n")
	assertGolden(t, "script", mustRun(t, "run", "-f", file))
	assert.Contains(t, mustRun(t, "run", "-f", file, "--lang", "zh"), "Broker 1 当选 Controller")

	events := regexp.MustCompile(`(?m)^ *\d+ +\d+\.\d+ s  `).FindAllString(mustRun(t, "run", "-f", file, "-v"), -1)
	count, _ := splitJSON(t, mustRun(t, "run", "-f", file, "--json"))
	assert.Len(t, events, count)
}

// splitJSON returns the number of events that run --json has printed, and the incidents, which must follow them.
func splitJSON(t *testing.T, out string) (events int, incidents []incident.Incident) {
	t.Helper()
	for _, line := range lines(out) {
		var object struct{ Incident *incident.Incident }
		require.NoError(t, json.Unmarshal([]byte(line), &object), line)
		if object.Incident != nil {
			incidents = append(incidents, *object.Incident)
			continue
		}
		require.Empty(t, incidents, "an event follows an incident")
		events++
	}
	return events, incidents
}

func TestRunJSONEndsWithIncidents(t *testing.T) {
	t.Parallel()
	script := tempFile(t, "crash.txt",
		"start 0\nrun\nstart 1\nrun\ntopic create orders [1,0]\nrun\nbroker crash 1\nrun\n")
	recording := filepath.Join(t.TempDir(), "crash.json")
	out := mustRun(t, "run", "-f", script, "--json", "--record", recording)
	_, incidents := splitJSON(t, out)
	require.Len(t, incidents, 2)

	outage := incidents[0]
	assert.Equal(t, incident.Key{Kind: incident.Outage, Subject: "orders-0"}, outage.Key)
	assert.False(t, outage.Continuing)
	assert.InDelta(t, 18_000, outage.DurationMS(), 100, "the session timeout")
	assert.Equal(t, "CrashBroker", outage.Cause[0].Name)
	assert.Contains(t, lines(out)[outage.Cause[0].Event], `"name":"CrashBroker"`)
	assert.Equal(t, incident.Key{Kind: incident.ReducedRedundancy, Subject: "orders-0", Broker: "1"}, incidents[1].Key)
	assert.True(t, incidents[1].Continuing)

	_, replayed := splitJSON(t, mustRun(t, "run", "--trace", recording, "--json"))
	assert.Equal(t, incidents, replayed)
}

func TestWhy(t *testing.T) {
	t.Parallel()
	const path = "zk[/brokers/topics/orders/partitions/0/state].data"
	out := mustRun(t, "run", sampleLesson, "--why", path+"@event.name = LeadersStored")
	narration, causes, found := strings.Cut(out, "why "+path+"\n")
	require.True(t, found)
	assert.Empty(t, narration, "only the answer is printed")
	assertGolden(t, "why", causes)

	const replica = "context[0].replicaStates[orders-0@2]"
	for _, why := range []string{replica, replica + "@" + replica + " = OfflineReplica"} {
		assert.Regexp(t, `^why .*\n.* ReplicaStateChanged `, mustRun(t, "run", sampleLesson, "--why", why))
	}

	for why, want := range map[string]string{
		"zk[/x]":                    "no event wrote this path",
		"zk[/x]@event.index = 9999": "the condition after @ is never true",
	} {
		code, _, stderr := runCLI("run", sampleLesson, "--why", why)
		assert.Equal(t, exitUsage, code)
		assert.Equal(t, "controllerscope: --why "+why+": "+want+"\n", stderr)
	}
}

func TestRunJSON(t *testing.T) {
	t.Parallel()
	code, out, stderr := runCLI("run", "-f", tempFile(t, "s.txt", startScript), "--json")
	require.Equal(t, exitOK, code, stderr)
	for i, line := range lines(out) {
		var event struct {
			Index            int
			ID, Thread, Name string
		}
		require.NoError(t, json.Unmarshal([]byte(line), &event), line)
		assert.Equal(t, i, event.Index)
		assert.NotEmpty(t, event.ID)
		assert.NotEmpty(t, event.Thread)
		assert.NotEmpty(t, event.Name)
	}
	code, out, _ = runCLI("run", "-f", tempFile(t, "s.txt", startScript), "--json", "--upto", "event.index = 1")
	require.Equal(t, exitOK, code)
	var leaf struct {
		Path  []string
		Value any
	}
	require.NoError(t, json.Unmarshal([]byte(lines(out)[2]), &leaf)) // the state follows the two events
	assert.Equal(t, []string{"broker", "0", "state"}, leaf.Path)
	assert.EqualValues(t, 1, leaf.Value)
}

func TestRunRefusesTooManyPartitions(t *testing.T) {
	t.Parallel()
	script := tempFile(t, "script.txt", "topic create a 20000x1\ntopic create b 5001x1\n")
	code, out, stderr := runCLI("run", "-f", script)
	assert.Equal(t, exitUsage, code)
	assert.Empty(t, out)
	assert.Equal(t, `controllerscope: script.txt:2: topic create b 5001x1: topic "b" brings the run to 25001 `+
		"partitions, which are too many to trace (the limit is 25000)\n", stderr)

	script = tempFile(t, "script.txt", "topic create a 25000x1\n")
	_, _, stderr = runCLI("run", "--load", stuckDeletionFile, "-f", script)
	assert.Contains(t, stderr, `topic "a" brings the run to 250`, "the loaded partitions count too")
}
