//go:build slow

package render

// These tests cover "The controller on one page", and the names that link to it.

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/diagram/motiontest"
	"controllerscope/core/kafka/controller"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
	"controllerscope/site/render/searchjson"
)

func TestMapHasEveryEventType(t *testing.T) {
	file, err := readEvents()
	require.NoError(t, err)
	var names, plumbing []string
	for _, e := range file.events() {
		names = append(names, e.Name)
		assert.NotEmpty(t, e.Trigger, e.Name)
		if len(e.Steps) == 0 {
			plumbing = append(plumbing, e.Name)
		} else {
			assert.NotEmpty(t, e.Title, e.Name)
		}
	}
	assert.ElementsMatch(t, controller.EventNames(), names)
	assert.ElementsMatch(t, []string{
		"ListPartitionReassignments", "ShutdownEventThread", "UpdateFeatures", "UpdateMetadataResponseReceived",
	}, plumbing)
}

func TestEventExamplesAreWatchable(t *testing.T) {
	file, err := readEvents()
	require.NoError(t, err)
	for _, e := range file.events() {
		if len(e.Steps) == 0 {
			continue
		}
		t.Run(e.Name, func(t *testing.T) {
			run, steps, err := e.record("en")
			require.NoError(t, err)
			var previous diagram.Scene
			for i, s := range steps {
				name := fmt.Sprint("step ", i+1)
				assertWatchable(t, run, name, previous, motiontest.Step{Scene: s.Scene, From: s.from, To: s.to})
				previous = s.Scene
			}
			require.NotNil(t, previous.Still().Inside, "the controller is open in the end")
			assert.Empty(t, previous.Still().Inside.Expanded, "it is the overview")
			assert.Regexp(t, "^Handl(ing|ed) "+e.Name+"$", previous.Still().Inside.Activity, "it ends on its own event")
			assert.Contains(t, []string{"", e.Name}, previous.Still().Inside.Event)
			require.NotNil(t, previous.Decision)
			for _, name := range e.Names {
				if strings.HasSuffix(name, "Strategy") {
					shown := run.Events[:steps[len(steps)-1].to]
					assert.True(t, slices.ContainsFunc(shown, func(event *trace.Event) bool {
						chosen, ok := event.Data.(events.LeaderChosen)
						return ok && string(chosen.Strategy) == name
					}), name)
				}
			}
		})
	}
}

func TestDiskFailureShowsTheStorageError(t *testing.T) {
	file, err := readEvents()
	require.NoError(t, err)
	_, steps, err := file.Event("LogDirEventNotification").record("en")
	require.NoError(t, err)
	assert.Contains(t, string(toJSON(steps[1].Scene.Messages)), "KAFKA_STORAGE_ERROR")
}

func TestExampleMustShowItsEvent(t *testing.T) {
	e := controllerEvent{
		Name: "TopicChange", Example: example{Script: "broker start 0\nuntil idle"}, Steps: []eventStep{{At: "end"}},
	}
	_, _, err := e.record("en")
	require.ErrorContains(t, err, "no controller takes this event")
}

func TestEveryPartLinksToKafkaAndToALesson(t *testing.T) {
	b := testBuilder(t)
	for _, part := range diagram.Parts() {
		assert.NotEmpty(t, KafkaURL(partSources[part].class), part)
		assert.NotNil(t, b.stepAbout(part, "en"), part)
	}
	b.lessons = b.lessons[:1]
	assert.Nil(t, b.stepAbout(diagram.Cache, "en"), "the introduction does not open the controller")
}

func TestNamesOfEventsHandlersAndElectionsLeadToAnExample(t *testing.T) {
	b := testBuilder(t)
	index, err := b.nameIndex("en")
	require.NoError(t, err)
	documents, err := b.mapDocuments(index, "en")
	require.NoError(t, err)
	for name, event := range map[string]string{
		"Reelect":                                   "Reelect",
		"BrokerChangeHandler":                       "BrokerChange",
		"handleDataChange":                          "BrokerModifications",
		"IsrChangeNotificationHandler":              "IsrChangeNotification",
		"processLogDirEventNotification":            "LogDirEventNotification",
		"reassignPartitionLeaderElection":           "PartitionReassignmentIsrChange",
		"preferredReplicaPartitionLeaderElection":   "ReplicaLeaderElection",
		"controlledShutdownPartitionLeaderElection": "ControlledShutdown",
	} {
		i := slices.IndexFunc(documents, func(d searchjson.Document) bool { return slices.Contains(d.Synonyms, name) })
		if assert.GreaterOrEqual(t, i, 0, name) {
			assert.Equal(t, "controller/#"+event, documents[i].Href, name)
		}
	}
	for _, entry := range index {
		if strings.HasSuffix(entry.Name, "Listener") && entry.Since != "" || strings.HasSuffix(entry.Name, "Selector") {
			assert.NotEmpty(t, entry.Event, entry.Name)
		}
	}
}
