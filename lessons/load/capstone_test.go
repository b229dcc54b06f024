package load_test

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
	"controllerscope/lessons/load"
)

// This test checks that the operator's console is enough to tell the capstone's incidents apart.

func TestCapstoneEvidence(t *testing.T) {
	e, err := load.Exercise(os.DirFS("../capstone"), "capstone")
	require.NoError(t, err)
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	seen := map[string]bool{}
	for student := range 20 {
		variant := e.Variant("", "s"+strconv.Itoa(student))
		work, err := variant.Solve()
		require.NoError(t, err)
		screen, err := variant.Present("incident", exercise.PartWork{}, "en", catalog)
		require.NoError(t, err)
		cause := work.Parts["incident"][0].Answers["cause"]
		assert.Equal(t, []string{cause}, likelyCauses(screen.Console))
		seen[cause] = true
	}
	assert.Len(t, seen, 6)
}

var leaderlessISR = regexp.MustCompile(`Leader: none.*Isr: (\d+)`)

// likelyCauses returns every cause whose symptoms the console shows.
func likelyCauses(console *exercise.Console) []string {
	hasZnode := func(prefix string) bool {
		return slices.ContainsFunc(console.Znodes, func(z exercise.Znode) bool {
			return strings.HasPrefix(z.Path, prefix)
		})
	}
	aboveZero := func(name string) bool {
		return slices.ContainsFunc(console.Metrics, func(m exercise.Metric) bool {
			return m.Name == name && slices.Max(m.Values) > "0"
		})
	}
	isr := leaderlessISR.FindStringSubmatch(console.Topics)
	var causes []string
	for cause, matches := range map[string]bool{
		"last-replica": isr != nil && !hasZnode("/brokers/ids/"+isr[1]),
		"disk":         isr != nil && hasZnode("/brokers/ids/"+isr[1]),
		"controller":   aboveZero("EventQueueSize"),
		"deletion":     aboveZero("TopicsIneligibleToDeleteCount"),
		"reassignment": strings.Contains(console.Topics, "Adding Replicas"),
		"notification": hasZnode("/config/brokers/<default>") && !hasZnode("/config/changes/"),
	} {
		if matches {
			causes = append(causes, cause)
		}
	}
	return causes
}
