// These tests check the sentences of trace events against the events that the simulation emits.

package load

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/kafka/events"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

var placeholder = regexp.MustCompile(`\{([^}]*)\}`)

// placeholderNames returns the argument names that a template uses.
func placeholderNames(template string) []string {
	var out []string
	for _, m := range placeholder.FindAllStringSubmatch(template, -1) {
		out = append(out, m[1])
	}
	return out
}

// eventTemplates returns the English templates. Package locale checks that the Chinese ones match.
func eventTemplates(t *testing.T) map[string]string {
	catalog, err := locale.LoadEvents("en")
	require.NoError(t, err)
	return catalog.Templates()
}

func TestTemplatesMatchDeclaredEvents(t *testing.T) {
	templates := eventTemplates(t)
	isSingular := func(key string) bool { return strings.HasSuffix(key, ".one") }
	require.Equal(t, events.Names(), slices.DeleteFunc(slices.Sorted(maps.Keys(templates)), isSingular))
	for key, template := range templates {
		name := strings.TrimSuffix(key, ".one")
		countsRecords := strings.Contains(template, " {records} ")
		assert.Equal(t, countsRecords, templates[key+".one"] != "", "the singular of %s", key)
		for _, argument := range placeholderNames(template) {
			if argument != "entity" {
				assert.NotNil(t, events.Type(name).Member(argument), "%s uses {%s}", name, argument)
			}
		}
	}
}

func TestLessonEventArguments(t *testing.T) {
	forEachRun(t, func(t *testing.T, _ *lesson.Lesson, _ lesson.Run, tr *trace.Trace) { checkArguments(t, tr) })
}

// The script emits events that the lessons rarely or never do.
func TestRareEventArguments(t *testing.T) {
	script, err := os.ReadFile("testdata/tour.txt")
	require.NoError(t, err)
	tr := recordRun(t, &lesson.Lesson{ID: "tour"}, lesson.Run{ID: "main", Script: string(script)})
	checkArguments(t, tr)
	seen := map[string]bool{}
	for _, event := range tr.Events {
		seen[event.Name()] = true
	}
	for _, e := range []events.Event{
		events.DeletionStarted{}, events.DeletionCompleted{}, events.ReassignmentCompleted{},
		events.PreferredElectionSucceeded{}, events.LeaderImbalanceChecked{}, events.ResignationCompleted{},
		events.NotificationFailed{}, events.NotificationPurged{}, events.SessionDisconnected{},
		events.SessionExpiryReceived{}, events.ZkResponseLost{}, events.StopReplicaRejected{},
		events.RequestRetried{}, events.PartitionStateChangeFailed{}, events.IsrProposalChecked{},
		events.ConnectionRefused{},
	} {
		assert.True(t, seen[events.Name(e)], "the script no longer emits %T", e)
	}
}

// checkArguments checks that each event has the optional arguments and the entity that its template
// uses.
func checkArguments(t *testing.T, tr *trace.Trace) {
	t.Helper()
	templates := eventTemplates(t)
	for _, event := range tr.Events {
		for _, name := range placeholderNames(templates[event.Name()]) {
			if name == "entity" {
				assert.NotEmpty(t, event.Entity, "%s uses {entity}", event.Name())
			} else {
				assert.NotNil(t, events.Args(event.Data).Get(name), "%s uses {%s}", event.Name(), name)
			}
		}
	}
}
