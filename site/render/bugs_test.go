//go:build slow

package render

// These tests check that the bug gallery is complete, its pictures show the harm and its comparisons are fair.

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/lessons/load"
	"controllerscope/site/render/searchjson"
)

func TestEverySwitchIsInTheBugGallery(t *testing.T) {
	folders, err := os.ReadDir("../text/bugs")
	require.NoError(t, err)
	var names []string
	for _, folder := range folders {
		names = append(names, folder.Name())
	}
	require.ElementsMatch(t, slices.Concat(env.Guards(), env.GalleryFixes()), names)
	require.ElementsMatch(t, names, bugNames())
}

func TestEveryBugHasAPageThatShowsItsSymptom(t *testing.T) {
	b := testBuilder(t)
	require.NoError(t, b.writeBugPages("en")) // checks the claims
	documents, err := b.searchDocuments("en")
	require.NoError(t, err)
	bugs, err := b.bugGallery("en")
	require.NoError(t, err)
	for id, caption := range map[string]string{
		"broker-epoch":                  "The leader rejects every write",
		"clear-batch-on-resign":         "The old batch blocks new work",
		"controller-epoch":              "The real controller fails",
		"deletion-waits":                "Rebalancing is blocked",
		"leaderless-reassignment":       "The elections repeat",
		"log-config":                    "The replica stays offline",
		"metadata-new-offline":          "The failure is not announced",
		"missed-election":               "Nobody runs the election",
		"rebalance-during-reassignment": "Five minutes later, nothing has moved",
		"retarget-keeps-leader":         "Nobody is elected",
		"retried-write":                 "The leader is not told",
		"unclean-cancellation":          "The records are deleted",
	} {
		page := string(b.files["bugs/"+id+"/index.html"])
		entry := bugs[slices.IndexFunc(bugs, func(e bug) bool { return e.ID == id })]
		require.Equal(t, caption, entry.Broken.Result().Title)
		require.Regexp(t, `Builds on\s+<a href="../../lessons/[^"]+/">Lesson \d+: `, page)
	}
	found := slices.IndexFunc(documents, func(d searchjson.Document) bool {
		return strings.Contains(d.Text, "KAFKA-14808")
	})
	require.Equal(t, "bugs/retarget-keeps-leader/", documents[found].Href)
}

func TestFixedRunOfABugStartsOver(t *testing.T) {
	bugs, err := testBuilder(t).bugGallery("en")
	require.NoError(t, err)
	for _, entry := range bugs {
		first := entry.Fixed.Steps[0]
		require.NotEqual(t, entry.Broken.Result().Run, first.Run, entry.ID)
		require.Contains(t, first.Scene.Start.Caption, "New run", entry.ID)
		require.Equal(t, entry.Present, strings.Contains(entry.Fixed.Title, "simulator"), entry.ID)
	}
}

// The first claim of the broken run's last step is the symptom, and the fixed run must deny it.
func TestOnlyTheSwitchRemovesTheSymptom(t *testing.T) {
	for _, name := range slices.Concat(env.Guards(), env.GalleryFixes()) {
		t.Run(name, func(t *testing.T) {
			l, err := load.LessonFolder("../text/bugs/" + name)
			require.NoError(t, err)
			require.Len(t, l.Prerequisites, 1)
			require.Len(t, l.Runs, 2)
			broken, fixed := l.Runs[0], l.Runs[1]
			require.Equal(t, strings.Replace(broken.Setup, name+" off", name+" on", 1), fixed.Setup)
			require.Equal(t, "setup", broken.Steps[0].ID)
			require.Equal(t, broken.Script, fixed.Script)

			symptom := broken.Steps[len(broken.Steps)-1].Claims[0]
			outcome := fixed.Steps[len(fixed.Steps)-1]
			require.Equal(t, "end", outcome.Anchor)
			require.Contains(t, outcome.Claims, "not ("+symptom+")")
		})
	}
}
