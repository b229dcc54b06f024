package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/lessons"
)

// everyWord is all that a page says, to eyes and to screen readers.
const everyWord = `[document.title, document.body.innerText, document.getElementById('live').textContent, ...[...document.querySelectorAll('[title],[aria-label],[aria-valuetext]')].flatMap(e => [e.title ?? '', e.getAttribute('aria-label') ?? '', e.getAttribute('aria-valuetext') ?? '']), ...[...document.querySelectorAll('#app .hidden')].map(e => e.textContent)].join('\n').replace(/\s+/g, ' ')`

// TestNothingGivesAPredictionAway comes to every question of every lesson and looks for its answer
// on the page: until it is committed nothing says the stop's headline or sentence, why a choice is
// right, what the rest of its section is called, or what differs.
func TestNothingGivesAPredictionAway(t *testing.T) {
	for _, name := range lessons.Names() {
		t.Run(name, func(t *testing.T) {
			l := embedded(t, name)
			text := l.Texts["en"]
			p := open(t, setting{})
			p.visit("lessons/" + name + "/")
			p.until(fmt.Sprintf("controllerscopePage.runs() === %d", len(l.Runs)))
			all := l.Steps()
			for n, stop := range all {
				if stop.Ask == nil {
					continue
				}
				p.clickOutline(n + 1)
				p.until("document.querySelector('form.predict') !== null")
				where := fmt.Sprintf("%s, before stop %d (%s)", name, n+1, stop.ID)
				require.Contains(t, eval[string](p, "document.querySelector('form.predict legend').textContent"),
					text.Stops[stop.ID].Question, where)

				// What the question itself says is no secret.
				said := strings.ReplaceAll(eval[string](p, everyWord),
					strings.ReplaceAll(text.Stops[stop.ID].Question, "`", ""), "")
				secrets := []string{text.Stops[stop.ID].Headline, text.Stops[stop.ID].Sentence}
				for _, c := range text.Stops[stop.ID].Choices {
					secrets = append(secrets, c.Why)
				}
				for _, later := range all[n+1:] {
					if later.Act == stop.Act {
						secrets = append(secrets, text.Stops[later.ID].Headline)
					}
				}
				for _, secret := range secrets {
					require.NotContains(t, said,
						strings.Join(strings.Fields(strings.ReplaceAll(secret, "`", "")), " "), where)
				}
				titles := eval[[]string](p, "[...document.querySelectorAll('.rail li .title')].map(e => e.textContent)")
				require.Len(t, titles, len(all))
				for i := n; i < len(all); i++ {
					require.Equal(t, all[i].Act == stop.Act, titles[i] == "···", where)
				}
				for _, hidden := range []string{".ne", ".wrong", ".row.now", ".rep.now", ".tok.now",
					".notice-of.now", ".clock.now", ".edge.now", ".token.now", ".card.changed", ".refusal", ".unseen"} {
					require.Zero(t, eval[int](p, "document.querySelectorAll("+quote(hidden)+").length"),
						"%s: %s", where, hidden)
				}
				require.Equal(t, "Predict first",
					eval[string](p, "document.querySelector('#pane').innerText.trim()"), where)
				p.click("form.predict .row2 button[type=button]")
			}
			p.press("End", false)
			require.False(t, eval[bool](p, "document.querySelector('form.predict') !== null"))
			p.clean()
		})
	}
}
