//go:build slow

package render

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
)

// These tests cover the automatic links from page text to the glossary, and the alternative names
// by which terms are recognized.

// TestGlossaryTermsAreLinked checks the rules for automatic glossary links: once per page, longest
// match first, whole words only, and never inside code, headings or other links.
func TestGlossaryTermsAreLinked(t *testing.T) {
	matcher := newTermMatcher(map[string]termTooltip{
		"session": {Aliases: []string{"session", "sessions"}},
		"expiry":  {Aliases: []string{"session expiry"}},
		"isr":     {Aliases: []string{"ISR"}},
		"watch":   {Aliases: []string{"监听"}},
	})
	link := func(id, word string) string {
		return `<a href="../glossary/#` + id + `" class="term">` + word + `</a>`
	}
	session, isr := link("session", "session"), link("isr", "ISR")
	for _, test := range []struct{ source, want string }{
		{"A session ends; sessions do.", "A " + session + " ends; sessions do."},
		{"Session expiry ends a session.", link("expiry", "Session expiry") + " ends a " + session + "."},
		{"obsessions, session_id, the ISR's end", "obsessions, session_id, the " + isr + "'s end"},
		{
			"`session` and [a session](x) and *the **session***",
			`<code>session</code> and <a href="x">a session</a> and ` +
				`<em>the <strong>` + session + `</strong></em>`,
		},
		{"控制器的监听，ISR里", "控制器的" + link("watch", "监听") + "，" + isr + "里"},
	} {
		linker := matcher.newLinker("../", nil)
		got, err := linker.Markdown(test.source)
		require.NoError(t, err)
		assert.Equal(t, "<p>"+test.want+"</p>", strings.TrimSpace(string(got)))
		again, err := linker.Markdown(test.source)
		require.NoError(t, err)
		assert.NotContains(t, string(again), "term", "a term is linked only once per page")
	}
	linker := matcher.newLinker("../", nil)
	got, err := linker.Markdown("# A session\n\n| ISR |\n|---|\n| a session |\n")
	require.NoError(t, err)
	assert.Contains(t, string(got), `<h1 id="a-session">A session</h1>`)
	assert.Contains(t, string(got), "<td>a "+link("session", "session")+"</td>")
}

func TestAliasesAreUniqueAndTranslated(t *testing.T) {
	languages := map[string]int{}
	for _, lang := range lesson.Languages() {
		all, err := readTooltips(lang)
		require.NoError(t, err)
		termIDs := map[string]string{}
		for id, term := range all.Terms {
			for _, word := range term.Aliases {
				lower := strings.ToLower(word)
				require.Empty(t, termIDs[lower], "%q is an alias of both %s and %s", word, termIDs[lower], id)
				require.Equal(t, strings.TrimSpace(word), word)
				termIDs[lower] = id
			}
			if len(term.Aliases) > 0 {
				languages[id]++
			}
		}
	}
	require.Greater(t, len(languages), 30)
	for id, n := range languages {
		require.Equal(t, len(lesson.Languages()), n, id)
	}
}
