//go:build slow

package e2e

// These tests hide features from the browser, to check what an older one gets.

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// withoutCSS returns an interceptor that renames a CSS feature in every style sheet, so that it is unknown.
func withoutCSS(t *testing.T, feature string) func(http.ResponseWriter, *http.Request) bool {
	return func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.HasSuffix(r.URL.Path, ".css") {
			return false
		}
		w.Header().Set("Content-Type", "text/css")
		io.WriteString(w, strings.ReplaceAll(readSiteFile(t, r.URL.Path), feature, "unknown-"+feature))
		return true
	}
}

func TestBrowserWithoutLightDarkGetsTheLightTheme(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{intercept: withoutCSS(t, "light-dark(")})
	for _, path := range []string{sampleLessonPath, sampleLessonPath + "text/"} {
		p.load(path)
		p.click("[popovertarget=main-menu]")
		p.setTheme("dark")
		require.Equal(t, []string{"rgb(245, 247, 250)", "light"}, eval[[]string](p,
			"['backgroundColor', 'colorScheme'].map((name) => getComputedStyle(document.body)[name])"), path)
		require.NotContains(t, p.words("#main-menu"), "theme", path)
		require.Contains(t, p.words("#main-menu"), "Lessons", path)
	}
}

func TestOldBrowserGetsTheOnePageLessons(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{
		viewport: phone, script: "delete HTMLElement.prototype.popover;", intercept: withoutCSS(t, "popover-open"),
	})
	p.expectErrors("the player needs the Popover API")
	for path, want := range map[string]string{
		"sandbox/":               "You can still read each lesson as one page. Lessons",
		"exercises/#10-bounce":   "at least Chrome or Edge 114, Firefox 125, or Safari 17",
		"bugs/broker-epoch/":     "This browser is too old",
		"zh/" + sampleLessonPath: "各课的“单页阅读”仍可使用。 单页阅读",
	} {
		logged := len(p.loggedErrors())
		p.load(path)
		p.poll("the page's script to give up", func() bool { return len(p.loggedErrors()) > logged })
		require.Contains(t, p.words(".load-failure"), want, path)
		require.NotContains(t, p.words(".load-failure"), downloadFailed, path)
		require.False(t, p.exists("#app *"), path)
	}
	p.load(sampleLessonPath)
	p.click(".load-failure [rel=alternate]")
	p.waitFor(".handout-step .cluster-diagram")
	require.False(t, eval[bool](p, loadFailureShown))
	require.NotContains(t, p.words(".app-header"), "Menu")
	require.Contains(t, p.words(".app-header"), "Lessons Controller map")
	require.Equal(t, phone.width, p.scrollWidth())
}
