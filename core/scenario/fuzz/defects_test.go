package fuzz

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// Some defects are recognized by the text of an error message. If that text changes, the fuzzer
// would report a known Kafka defect as a new finding.
func TestDefectSymptomsMatchReproducers(t *testing.T) {
	fuzzer := Fuzzer{NewStore: func() zk.Store { return zkmem.New(zkmem.Options{}) }}
	for i, defect := range Defects {
		t.Run(defect.Name, func(t *testing.T) {
			suspects := fuzzer.check(defect.Script, 1).suspects
			require.True(t, slices.Contains(suspects, &Defects[i]), "no trace event matches the symptom")
		})
	}
}

func TestRareDefectsAreRecognized(t *testing.T) {
	fuzzer := Fuzzer{NewStore: func() zk.Store { return zkmem.New(zkmem.Options{}) }}
	fuzzer.ControllerOnly = true
	for seed, name := range map[uint64]string{
		7310408: "leaderless-reassignment-blocks-deletion",
		7310998: "leaderless-reassignment-hides-broker-failure",
		9420244: "deletion-waits-for-leaderless-reassignment",
		9420727: "leaderless-reassignment-cancel-removes-isr",
	} {
		found, err := fuzzer.Try(seed)
		require.NoError(t, err)
		require.NotNil(t, found.Known, "seed %d violates %v", seed, found.Violations)
		require.Equal(t, name, found.Known.Name)
	}
}

// A defect's symptom must not excuse a violation that has another cause.
func TestUnrelatedViolationIsNotAttributed(t *testing.T) {
	fuzzer := Fuzzer{NewStore: func() zk.Store { return zkmem.New(zkmem.Options{}) }}
	named := func(name string) *Defect {
		return &Defects[slices.IndexFunc(Defects, func(d Defect) bool { return d.Name == name })]
	}
	suspect := named("leaderless-reassignment-hides-broker-failure")
	require.False(t, suspect.CanCause("context-equals-zookeeper /brokers/topics/t0"))

	script := named("request-batch-not-cleared").Script
	v := fuzzer.check(script, 1)
	for _, violation := range v.violations {
		require.True(t, suspect.CanCause(violation), violation)
	}
	v.suspects = []*Defect{suspect}
	require.Nil(t, fuzzer.knownDefect(script, 1, v))
}
