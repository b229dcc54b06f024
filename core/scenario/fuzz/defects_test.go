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
