package generator

// These tests check that the bug gallery is complete, its pictures show the harm and its comparisons are fair.

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka/env"
	"controllerscope/lessons"
	"controllerscope/site/generator/searchjson"
)

func TestEverySwitchIsInTheBugGallery(t *testing.T) {
	folders, err := os.ReadDir("../text/bugs")
	require.NoError(t, err)
	var names []string
	for _, folder := range folders {
		names = append(names, folder.Name())
	}
	require.ElementsMatch(t, slices.Concat(env.Guards(), env.Fixes()), names)
}

func TestEveryBugHasAPageThatShowsItsSymptom(t *testing.T) {
	b := testBuilder(t)
	require.NoError(t, b.writeBugPages("en")) // checks the claims
	documents, err := b.searchDocuments("en")
	require.NoError(t, err)
	for id, caption := range map[string]string{
		"broker-epoch":                  "The controller sees no change",
		"clear-batch-on-resign":         "The old batch blocks new work",
		"controller-epoch":              "The real controller fails",
		"deletion-waits":                "The reassignment is left behind",
		"leaderless-reassignment":       "The elections repeat",
		"log-config":                    "The replica stays offline",
		"metadata-new-offline":          "The failure is not announced",
		"rebalance-during-reassignment": "Five minutes later, nothing has moved",
		"retarget-keeps-leader":         "Nobody is elected",
		"retried-write":                 "The retry fails",
		"unclean-cancellation":          "The records are deleted",
	} {
		require.Contains(t, string(b.files["bugs/"+id+"/index.html"]), `<p class="step-title">`+caption+"</p>")
	}
	found := slices.IndexFunc(documents, func(d searchjson.Document) bool {
		return strings.Contains(d.Text, "KAFKA-14808")
	})
	require.Equal(t, "bugs/retarget-keeps-leader/", documents[found].Href)
}

func TestHarmfulStep(t *testing.T) {
	at := func(event int, kind incident.Kind, continuing bool) incident.Incident {
		start := incident.Moment{Event: event}
		return incident.Incident{Key: incident.Key{Kind: kind}, Start: start, Continuing: continuing}
	}
	type incidents = []incident.Incident
	strike, outage := at(5, incident.Malfunction, false), at(20, incident.Outage, true)
	for name, c := range map[string]struct {
		broken, fixed incidents
		want          int
	}{
		"the consequence, not the mistake": {incidents{strike, outage}, nil, 1},
		"not what the fix leaves":          {incidents{strike, outage}, incidents{outage}, 0},
		"an outage that the fix ends":      {incidents{strike, outage}, incidents{at(20, incident.Outage, false)}, 1},
		"an omission":                      {incidents{outage}, incidents{outage}, 2},
	} {
		broken := bugRun{incidents: c.broken, resolved: []lesson.ResolvedStep{{To: 10}, {To: 20}, {To: 30}}}
		require.Equal(t, c.want, harmfulStep(broken, bugRun{incidents: c.fixed}), name)
	}
}

// The first claim of the broken run's last step is the symptom, and the fixed run must deny it.
func TestOnlyTheSwitchRemovesTheSymptom(t *testing.T) {
	for _, name := range slices.Concat(env.Guards(), env.Fixes()) {
		t.Run(name, func(t *testing.T) {
			l, err := lessons.Open("../text/bugs/" + name)
			require.NoError(t, err)
			require.Len(t, l.Runs, 2)
			broken, fixed := l.Runs[0], l.Runs[1]
			require.Equal(t, strings.Replace(broken.Setup, name+" off", name+" on", 1), fixed.Setup)
			require.Equal(t, broken.Script, fixed.Script)
			require.Equal(t, broken.Seed, fixed.Seed)

			symptom := broken.Steps[len(broken.Steps)-1].Claims[0]
			outcome := fixed.Steps[len(fixed.Steps)-1]
			require.Equal(t, "end", outcome.Anchor)
			require.Contains(t, outcome.Claims, "not ("+symptom+")")
		})
	}
}
