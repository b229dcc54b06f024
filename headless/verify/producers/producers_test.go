package producers

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafkalog"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/site/fidelity"
)

// These tests run each experiment on the simulation and compare it with the result on real Kafka.

var update = flag.Bool("update", false, "rewrite the results that the Fidelity page publishes")

// races lists what may or may not happen in an experiment, even on real Kafka. It is not compared.
var races = map[string]fidelity.Races{
	// A write may arrive before the old leader closes its socket, while it does, or afterward.
	"controlled-shutdown": {Duplicated: true, Retried: []string{"NETWORK_EXCEPTION", "NOT_LEADER_OR_FOLLOWER"}},
	// The followers' last fetch before the pause may return a record, which is then retried.
	"leader-crash-acks-all": {Duplicated: true},
	// A write may be in flight at the instant of the crash.
	"leader-crash-acks-1": {Retried: []string{"NETWORK_EXCEPTION"}},
	"zookeeper-down":      {Retried: []string{"NETWORK_EXCEPTION"}},
	"unclean-election":    {Retried: []string{"NETWORK_EXCEPTION"}},
}

// zooKeeperWaits is the time from a crash until ZooKeeper returns, in the experiments that take it down.
var zooKeeperWaits = map[string]time.Duration{"zookeeper-down": 30 * time.Second}

// A result is what happened in one run of an experiment, in the recorder's format.
type result struct {
	Script           []string
	Acknowledged     int64
	Lost, Duplicated int64
	Failed, Retried  map[string]int
	LongestWaitMS    int64
	Log              []string     // lines of server.log, as "BROKER LEVEL TEXT"; older results have none
	trace            *trace.Trace // of a simulated run
}

func TestExperiments(t *testing.T) {
	files, err := filepath.Glob("testdata/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	var rows []fidelity.Experiment
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".txt")
		t.Run(name, func(t *testing.T) {
			script, recorded := readExperiment(t, name)
			want := classify(t, name, recorded)
			rows = append(rows, want)
			simulated := simulate(t, script)
			require.Equal(t, want, classify(t, name, simulated))
			checkLog(t, recorded.Log, simulated.trace)
			// Starting and stopping real brokers takes seconds, so the counts cannot be equal.
			require.LessOrEqual(t, max(simulated.Lost, recorded.Lost), 2*min(simulated.Lost, recorded.Lost),
				"%d records are lost, but %d were on Kafka", simulated.Lost, recorded.Lost)
		})
	}
	if len(rows) == len(files) && !t.Failed() {
		require.NoError(t, fidelity.Check("../../..", "producer", rows, *update))
	}
}

// checkLog requires that Kafka logged the lines of server.log that the site would show beside a run.
func checkLog(t *testing.T, log []string, run *trace.Trace) {
	reference := kafkalog.Load()
	for _, line := range reference.Logged(run, -1, len(run.Events)-1) {
		if log == nil || line.File != "server.log" {
			continue
		}
		t.Logf("checking %q", line.Fragment)
		for _, broker := range line.Brokers {
			require.True(t, slices.ContainsFunc(log, func(text string) bool {
				return strings.HasPrefix(text, fmt.Sprint(broker, " ", line.Level)) &&
					reference.Message(line.ID).Patterns[0].Matches(text)
			}), "broker %d did not log %s %q", broker, line.Level, line.Fragment)
		}
	}
}

// readExperiment returns a script and its result on real Kafka.
func readExperiment(t *testing.T, name string) (script string, recorded result) {
	const hint = `run "make experiments"`
	text, err := os.ReadFile("testdata/" + name + ".txt")
	require.NoError(t, err)
	data, err := os.ReadFile("testdata/" + name + ".json")
	require.NoError(t, err, hint)
	require.NoError(t, json.Unmarshal(data, &recorded))
	var commands []string
	for line := range strings.Lines(string(text)) {
		line, _, _ = strings.Cut(line, "#")
		if line = strings.TrimSpace(line); line != "" {
			commands = append(commands, line)
		}
	}
	require.Equal(t, recorded.Script, commands, "the script has changed since it ran on Kafka: %s", hint)
	return string(text), recorded
}

// simulate runs a script, whose producer is named app, on the simulation.
func simulate(t *testing.T, script string) result {
	r := result{Failed: map[string]int{}, Retried: map[string]int{}}
	onEvent := func(event *trace.Event, _ *trace.Document) {
		switch e := event.Data.(type) {
		case events.RecordsAcknowledged:
			r.LongestWaitMS = max(r.LongestWaitMS, e.WaitedMS)
		case events.RecordsFailed:
			r.LongestWaitMS = max(r.LongestWaitMS, e.WaitedMS)
			r.Failed[e.Error] += int(e.Records)
		case events.ProduceRetried:
			r.Retried[e.Error.Error()]++
		}
	}
	run, err := scenario.Start(scenario.Inputs{Script: script},
		scenario.Options{Record: true, OnEvent: onEvent})
	require.NoError(t, err)
	defer run.Close()
	require.NoError(t, run.Finish())
	app, doc := state.Producer("app"), run.Doc()
	r.Acknowledged, r.Lost, r.Duplicated = app.Acknowledged().Get(doc), app.Lost().Get(doc), app.Duplicated().Get(doc)
	r.trace = run.Trace()
	t.Logf("simulated: %+v", r)
	return r
}

// classify reduces a result to what does not depend on timing.
func classify(t *testing.T, name string, r result) fidelity.Experiment {
	require.Positive(t, r.Acknowledged)
	wait := time.Duration(r.LongestWaitMS)*time.Millisecond - zooKeeperWaits[name]
	timeout, err := timeoutBehind(wait)
	require.NoError(t, err)
	if zooKeeperWaits[name] > 0 {
		timeout = "ZooKeeper + " + timeout
	}
	retried := maps.Clone(r.Retried)
	for _, race := range races[name].Retried {
		delete(retried, race)
	}
	return fidelity.Experiment{
		Name:       name,
		Lost:       r.Lost > 0,
		Duplicated: r.Duplicated > 0 && !races[name].Duplicated,
		Failed:     slices.Sorted(maps.Keys(r.Failed)),
		Retried:    slices.Sorted(maps.Keys(retried)),
		Timeout:    timeout,
		Races:      races[name],
	}
}

// timeoutBehind names the default timeout that explains a wait, or returns "" for a short wait.
func timeoutBehind(wait time.Duration) (string, error) {
	switch s := wait.Seconds(); {
	case s < 5:
		return "", nil
	// The 18 seconds count from the last heartbeat, up to 6 seconds before a crash, and are rounded
	// up to a tick of 2 seconds. A record may also have waited for paused followers before the crash.
	case s >= 11 && s < 26:
		return "zookeeper.session.timeout.ms", nil
	case s >= 30 && s < 36:
		return "request.timeout.ms", nil
	case s >= 60 && s < 66:
		return "2 × request.timeout.ms", nil
	case s >= 120 && s < 122:
		return "delivery.timeout.ms", nil
	}
	return "", fmt.Errorf("no timeout explains a wait of %v", wait)
}
