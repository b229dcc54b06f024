// These tests check the templates in messages/ against the trace messages that the simulation
// emits.

package lessons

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
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// valueTemplates are the entries that format argument values rather than messages.
var valueTemplates = []string{"value.no", "value.none", "value.yes"}

var placeholder = regexp.MustCompile(`\{([^}]*)\}`)

// placeholderNames returns the argument names that a template uses.
func placeholderNames(template string) []string {
	var out []string
	for _, m := range placeholder.FindAllStringSubmatch(template, -1) {
		out = append(out, m[1])
	}
	return out
}

func TestTemplatesMatchDeclaredMessages(t *testing.T) {
	messages := scenario.Messages()
	for _, lang := range lesson.Languages() {
		templates, err := MessageTemplates(lang)
		require.NoError(t, err)
		for _, key := range append(slices.Sorted(maps.Keys(messages)), valueTemplates...) {
			if _, ok := templates[key]; !ok {
				assert.Fail(t, "lessons/messages/"+lang+".yaml has no template for "+key)
			}
		}
		for key := range templates {
			if _, known := messages[key]; !known && !slices.Contains(valueTemplates, key) {
				assert.Fail(t, "lessons/messages/"+lang+".yaml has a template for "+key+", which is not declared")
			}
		}
	}
	_, err := MessageTemplates("xx")
	assert.EqualError(t, err, `no messages in language "xx"; want one of [en zh]`)
}

func TestTemplatesUseDeclaredArguments(t *testing.T) {
	messages := scenario.Messages()
	for _, lang := range lesson.Languages() {
		templates, err := MessageTemplates(lang)
		require.NoError(t, err)
		for key := range templates {
			template := templates[key]
			assert.NotEmpty(t, strings.TrimSpace(template), "%s %s", lang, key)
			for _, name := range placeholderNames(template) {
				if name != "entity" {
					assert.Contains(t, messages[key].Args, name, "%s %s uses {%s}", lang, key, name)
				}
			}
		}
	}
}

func TestBothLanguagesUseTheSameArguments(t *testing.T) {
	en, err := MessageTemplates("en")
	require.NoError(t, err)
	zh, err := MessageTemplates("zh")
	require.NoError(t, err)
	for key := range en {
		assert.ElementsMatch(t, placeholderNames(en[key]), placeholderNames(zh[key]), key)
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
	messages := scenario.Messages()
	en, err := MessageTemplates("en")
	require.NoError(t, err)
	for _, event := range tr.Events {
		declared, known := messages[event.Msg]
		require.True(t, known, "event %s: undeclared message %q", event.ID, event.Msg)
		var present []string
		for _, a := range event.Args {
			assert.Contains(t, declared.Args, a.Name, "%s", event.Msg)
			present = append(present, a.Name)
		}
		for _, name := range placeholderNames(en[event.Msg]) {
			if name == "entity" {
				assert.NotEmpty(t, event.Entity, "%s uses {entity}", event.Msg)
			} else {
				assert.Contains(t, present, name, "%s", event.Msg)
			}
		}
	}
}
