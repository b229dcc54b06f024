// These tests check the sentences of trace events against the messages that the simulation emits.

package lessons

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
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

func TestTemplatesMatchDeclaredMessages(t *testing.T) {
	messages, templates := scenario.Messages(), eventTemplates(t)
	assert.Equal(t, slices.Sorted(maps.Keys(messages)), slices.Sorted(maps.Keys(templates)))
	for key, template := range templates {
		for _, name := range placeholderNames(template) {
			if name != "entity" {
				assert.Contains(t, messages[key].Args, name, "%s uses {%s}", key, name)
			}
		}
	}
}

func TestLessonEventArguments(t *testing.T) {
	forEachRun(t, func(t *testing.T, _ *lesson.Lesson, _ lesson.Run, tr *trace.Trace) { checkArguments(t, tr) })
}

// The script emits messages that the lessons rarely or never do.
func TestRareEventArguments(t *testing.T) {
	script, err := os.ReadFile("testdata/tour.txt")
	require.NoError(t, err)
	tr := recordRun(t, &lesson.Lesson{ID: "tour"}, lesson.Run{ID: "main", Seed: 1, Script: string(script)})
	checkArguments(t, tr)
	seen := map[string]bool{}
	for _, event := range tr.Events {
		seen[event.Msg] = true
	}
	for _, key := range []string{"deletion.start", "deletion.done", "reassign.done", "preferred.done",
		"rebalance.check", "resign.done",
		"dynconfig.notice.failed", "dynconfig.notice.purge", "zk.session.cut", "zk.session.learn",
		"world.reply-lost", "broker.stopRefused",
		"channel.retry", "psm.failed", "alterIsr.decide", "net.refused"} {
		assert.True(t, seen[key], "the script no longer emits %s", key)
	}
}

// checkArguments checks that each event has only declared arguments, including all that its
// template uses.
func checkArguments(t *testing.T, tr *trace.Trace) {
	t.Helper()
	messages, templates := scenario.Messages(), eventTemplates(t)
	for _, event := range tr.Events {
		declared, known := messages[event.Msg]
		require.True(t, known, "event %s: undeclared message %q", event.ID, event.Msg)
		var present []string
		for _, a := range event.Args {
			assert.Contains(t, declared.Args, a.Name, "%s", event.Msg)
			present = append(present, a.Name)
		}
		for _, name := range placeholderNames(templates[event.Msg]) {
			if name == "entity" {
				assert.NotEmpty(t, event.Entity, "%s uses {entity}", event.Msg)
			} else {
				assert.Contains(t, present, name, "%s", event.Msg)
			}
		}
	}
}
