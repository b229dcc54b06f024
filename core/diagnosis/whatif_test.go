package diagnosis

// These tests check the predictions of WhatIf.

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func fragile() *fixture {
	return brokers(1, 2, 3).add("single", ids{3}, 3, 3).add("lagging", ids{3, 2}, 3, 3).add("lost", ids{4}, -1, 4).
		add("strict", ids{3, 2}, 3, 3, 2).config("topics/strict", minISRKey, "2").add("skewed", ids{2, 1}, 1, 1, 2)
}

func TestWhatIf(t *testing.T) {
	const without3 = " offline[lagging-0 single-0] belowMinISR[strict-0]; [{strict-0 3 2}];"
	for _, c := range []struct {
		script, want string // new problems; leader moves; resolved problems
		disruptive   bool
	}{
		{"broker stop 3", without3, true},
		{"broker stop 3\nbroker start 3", without3, true},
		{"broker crash 3", without3, true},
		{"broker stop 1", " underReplicated[skewed-0]; [{skewed-0 1 2}];", false},
		{"broker start 4", "; []; offline[lost-0]", false},
		{"lag 2 strict-0\nproduce strict-0", " belowMinISR[strict-0]; [];", true},
		{"catch-up 2\nbroker kill 3",
			" offline[single-0] belowMinISR[strict-0]; [{lagging-0 3 2} {strict-0 3 2}];", true},
		{"broker kill 3\nelect unclean lagging-0",
			" uncleanElection[lagging-0] offline[single-0] belowMinISR[strict-0] offline[lagging-0]; " +
				"[{lagging-0 3 2} {strict-0 3 2}];", true},
	} {
		p := fragile().prop(minISRKey, "1").predict(t, c.script)
		got := fmt.Sprint(outlineEffects(p.Problems), "; ", p.Moves, ";", outlineEffects(p.Resolved))
		assert.Equal(t, c.want, got, c.script)
		assert.Equal(t, statusOf(c.disruptive, false), p.Status, c.script)
	}
}

func TestWhatIfNamesWhatIsLeftOfAnOutage(t *testing.T) {
	outage := func() *fixture { return brokers(1).add("t", ids{2, 3}, -1, 2).add("u", ids{1, 3}, 1, 1) }
	p := outage().config("topics/t", minISRKey, "2").predict(t, "broker start 2")
	assert.Equal(t, OK, p.Status)
	assert.Contains(t, p.Headline, "writes would still fail")
	assert.Equal(t, " offline[t-0]", outlineEffects(p.Resolved))
	assert.Equal(t, " belowMinISR[t-0]", outlineEffects(p.Remaining))

	p = outage().predict(t, "broker start 2")
	assert.Equal(t, " underReplicated[t-0]", outlineEffects(p.Remaining))
	assert.Contains(t, fmt.Sprint(p.Notes), minISRKey, "an unknown value may block writes")
	assert.Empty(t, outage().predict(t, "broker start 2\nbroker start 3").Remaining)
}

func TestWhatIfErrors(t *testing.T) {
	for script, want := range map[string]string{
		"broker stop 4":         "what-if:1: broker stop 4: broker 4 is not running",
		"broker stop 9":         "broker 9",
		"broker stpo 3":         "what-if:1",
		"broker bounce 3":       "to predict a restart",
		"zk expire 3":           "to predict a session expiry",
		"zk lose-quorum":        "cannot predict",
		"broker isolate 3":      "cannot tell",
		"# nothing":             "expected a script command",
		"reassign single-0 [4]": "INVALID_REPLICA_ASSIGNMENT",
		"kafka-topics --bootstrap-server k:9092 --delete --topic typo": "does not exist",
	} {
		_, err := WhatIf(fragile().dump(), script, Options{Language: "en"})
		assert.ErrorContains(t, err, want, script)
	}
}

func TestWhatIfRefusesConfigsThatItDoesNotModel(t *testing.T) {
	for script, want := range map[string]string{
		"broker config 3 broker.id=7":             "does not model a change to server.properties",
		"broker config 3 min.insync.replicas=3":   "does not model a change to server.properties",
		"broker set-listener 3 nowhere:1":         "changing advertised.listeners",
		"config set brokers/3 max.connections=0":  "changing max.connections",
		"config delete brokers/2 max.connections": "changing max.connections",
	} {
		source := base().config("brokers/2", "max.connections", "100").dump()
		_, err := WhatIf(source, script, Options{Language: "en"})
		assert.ErrorContains(t, err, want, script)
	}
	p := base().config("brokers/3", "max.connections", "100").predict(t, "config set brokers/3 log.retention.ms=1")
	assert.Equal(t, OK, p.Status)
}

func TestWhatIfCannotTell(t *testing.T) {
	assert.Equal(t, "cannotTell incomplete", outlinePrediction(fragile().hide("/config").predict(t, "broker stop 3")))
	assert.Equal(t, "cannotTell assumedMinISR",
		outlinePrediction(fragile().predict(t, "broker stop 1\nbroker start 1")))
	assert.Equal(t, "problems offline belowMinISR assumedMinISR",
		outlinePrediction(fragile().predict(t, "broker stop 1\nbroker stop 3")), "a known problem comes first")
}

func BenchmarkWhatIf100000(b *testing.B) {
	source := large(100_000).dump()
	for b.Loop() {
		p, err := WhatIf(source, "broker stop 3", Options{Language: "en"})
		require.NoError(b, err)
		require.Len(b, p.Moves, 3334)
	}
}

func TestUncleanElectionSettingInAnyCase(t *testing.T) {
	const key = "unclean.leader.election.enable"
	offline := func() *fixture { return brokers(1).add("t", ids{4, 5}, -1, 4) }
	for _, f := range []*fixture{
		offline().config("topics/t", key, "True"), offline().config("brokers/<default>", key, " TRUE"),
		offline().prop(key, "True "),
	} {
		assert.Equal(t, "problems uncleanElection", outlinePrediction(f.predict(t, "broker start 5")))
	}
	assert.Equal(t, "ok", outlinePrediction(offline().prop(key, "False").predict(t, "broker start 5")))
}

func TestWhatIfWarnsOfAnInvalidConfig(t *testing.T) {
	f := brokers(1, 2).add("t", ids{1, 2}, 1, 1, 2).config("topics/t", "unclean.leader.election.enable", "yes")
	assert.Contains(t, fmt.Sprint(f.predict(t, "broker stop 2").Warnings),
		"/config/topics/t has an invalid value for unclean.leader.election.enable")
}
