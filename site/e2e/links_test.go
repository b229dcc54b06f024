package e2e

// These tests check the site's internal links, its links to lesson steps and its short links.

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/lessons"
)

var (
	linkPattern = regexp.MustCompile(`(?:href|src)="([^"]*)"`)
	idPattern   = regexp.MustCompile(` id="([^"]+)"`)
)

func TestNoBrokenLinks(t *testing.T) {
	pages := htmlPages(t)
	ids := map[string][]string{}
	for path, text := range pages {
		for _, m := range idPattern.FindAllStringSubmatch(text, -1) {
			ids[path] = append(ids[path], m[1])
		}
	}
	for path, text := range pages {
		for _, m := range linkPattern.FindAllStringSubmatch(text, -1) {
			target, fragment, _ := strings.Cut(strings.ReplaceAll(m[1], "&amp;", "&"), "#")
			if strings.HasPrefix(target, "data:") {
				continue
			}
			if target == "" {
				target = path
			} else if strings.HasPrefix(target, "/") { // Only the 404 page has absolute links.
				target = cleanURLPath(strings.TrimPrefix(target, "/"))
			} else {
				target = cleanURLPath(path[:strings.LastIndex(path, "/")+1] + target)
			}
			_, isPage := pages[target]
			_, err := os.Stat(filepath.Join(shared.dir, target))
			require.True(t, isPage || err == nil && !strings.HasSuffix(target, "/"),
				"%s: link %s points to missing %s", path, m[1], target)
			if fragment != "" && !strings.HasPrefix(fragment, "s=") {
				require.Contains(t, ids[target], fragment, "%s: %s", path, m[1])
			}
		}
	}
}

// cleanURLPath resolves "." and ".." in a path and keeps its trailing slash.
func cleanURLPath(path string) string {
	out := strings.TrimPrefix(filepath.ToSlash(filepath.Clean("/"+path)), "/")
	if strings.HasSuffix(path, "/") && out != "" {
		out += "/"
	}
	return out
}

var permalink = regexp.MustCompile(`lessons/([^/"]+)/#s=(\d+)&amp;c=([0-9a-f]+)`)

// TestStepLinksHaveCurrentStateHash relies on the page rewriting the URL and warning when a link's
// state hash is stale.
func TestStepLinksHaveCurrentStateHash(t *testing.T) {
	links := map[string]map[string]bool{}
	for _, text := range htmlPages(t) {
		for _, m := range permalink.FindAllStringSubmatch(text, -1) {
			if links[m[1]] == nil {
				links[m[1]] = map[string]bool{}
			}
			links[m[1]]["#s="+m[2]+"&c="+m[3]] = true
		}
	}
	require.NotEmpty(t, links)
	p := newPage(t, pageOptions{})
	for _, lessonID := range sample(slices.Sorted(maps.Keys(links)), 3, 2) {
		p.visit("lessons/" + lessonID + "/")
		p.waitForTraces(loadLesson(t, lessonID))
		for _, hash := range sample(slices.Sorted(maps.Keys(links[lessonID])), 3, 0) {
			eval[bool](p, fmt.Sprintf(`location.hash === %[1]q || new Promise(resolve => {
				addEventListener('hashchange', () => resolve(true), {once: true});
				location.hash = %[1]q;
			})`, hash))
			p.waitForRender()
			require.Equal(t, hash, eval[string](p, "location.hash"), lessonID)
			require.Empty(t, p.visibleText(".notice"), lessonID+hash)
		}
	}
	p.requireNoErrors()
}

func TestLinksOpenTheirStepInAFreshBrowser(t *testing.T) {
	p := newPage(t, pageOptions{})
	steps := loadLesson(t, "10-bounce").Steps()
	for _, n := range []int{6, 9, len(steps)} {
		p.load(fmt.Sprintf("l/10/%d", n))
		p.waitForStep(n, steps[n-1].Question != nil)
		p.load(fmt.Sprintf("lessons/10-bounce/?embed=1#s=%d", n))
		p.waitForStep(n, false)
	}
	p.visit("")
	p.click(`a[href*="10-bounce/#s="]`)
	p.waitForHeadline("10-bounce", "bounced", "en")

	// The address bar reproduces a question, its outcome, and the trace event after that.
	p.visit("lessons/10-bounce/#s=6")
	for range 3 {
		const state = "controllerscopePage.at() + document.querySelector('#headline').textContent"
		want := eval[string](p, state)
		p.visit("lessons/10-bounce/" + eval[string](p, "location.hash"))
		require.Equal(t, want, eval[string](p, state))
		p.press("Shift+ArrowRight")
		require.NotEqual(t, want, eval[string](p, state))
	}
	p.requireNoErrors()
}

func TestPresenterShortLinkOpensSameStep(t *testing.T) {
	for _, lang := range sample([]string{"", "zh/"}, 2, 1) {
		p := newPage(t, pageOptions{})
		p.visit(lang + "lessons/10-bounce/")
		p.press("p")
		p.press("ArrowRight")
		p.press("ArrowRight")
		p.waitUntil("document.querySelector('.presenter-bar .where code')?.textContent.endsWith('/" +
			lang + "l/10/3') === true")
		require.Equal(t, eval[string](p, "location.host"),
			eval[string](p, "document.querySelector('.presenter-bar .where code').lastChild.data.split('/')[0]"))
		shown := eval[string](p,
			"document.querySelector('.presenter-bar .where code').lastChild.data.replace(location.host + '/', '')")
		require.True(t, eval[bool](p, `e2e.all('.presenter-bar')
			.some(e => e.scrollWidth <= e.clientWidth && e.scrollHeight <= e.clientHeight)`))
		p.requireNoErrors()

		student := newPage(t, pageOptions{viewport: phone})
		student.load(shown[strings.Index(shown, lang+"l/"):])
		student.waitUntil("location.pathname.endsWith('/"+lang+"lessons/10-bounce/')",
			"document.querySelector('.top .count b')?.textContent.trim() === '3'")
		student.load(lang + "l/10/8")
		student.waitUntil("location.pathname.endsWith('/"+lang+"lessons/10-bounce/')",
			"document.querySelector('.top .count b')?.textContent.trim() === '8'")
		student.requireNoErrors()
	}
}

// TestEveryStepHasShortLink also checks that short links are left out of the offline cache.
func TestEveryStepHasShortLink(t *testing.T) {
	all := htmlPages(t)
	for _, name := range lessons.Names() {
		l, err := lessons.Embedded(name)
		require.NoError(t, err)
		number := strings.TrimLeft(name[:2], "0")
		for _, lang := range []string{"", "zh/"} {
			for i := range l.Steps() {
				path := fmt.Sprintf("%sl/%s/%d/", lang, number, i+1)
				require.Contains(t, all[path],
					fmt.Sprintf(`content="0; url=../../../lessons/%s/#s=%d"`, name, i+1), path)
			}
			require.NotContains(t, all, fmt.Sprintf("%sl/%s/%d/", lang, number, len(l.Steps())+1))
		}
	}
	var cached []string
	data, err := os.ReadFile(filepath.Join(shared.dir, "offline.json"))
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &cached))
	require.Contains(t, cached, "./lessons/10-bounce/")
	for _, file := range cached {
		require.NotContains(t, file, "/l/")
	}
}
