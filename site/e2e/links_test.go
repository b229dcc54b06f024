//go:build slow

package e2e

// These tests check the site's internal links, its links to lesson steps and its short links.

import (
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
	"controllerscope/site/render/lessonjson"
)

var (
	linkPattern = regexp.MustCompile(`(?:href|src)="([^"]*)"`)
	idPattern   = regexp.MustCompile(` id="([^"]+)"`)
)

func TestNoBrokenLinks(t *testing.T) {
	t.Parallel()
	course, err := load.BuiltInCourse()
	require.NoError(t, err)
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
			if strings.HasPrefix(target, "data:") || strings.HasPrefix(target, "https:") {
				continue
			}
			target, _, _ = strings.Cut(target, "?")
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
			readByScript := strings.HasPrefix(fragment, "s=") || fragment == "example-dump"
			if topic, ok := strings.CutPrefix(fragment, "topic="); ok {
				require.Contains(t, html.UnescapeString(pages[target]), `"id":`+quote(topic), "%s: %s", path, m[1])
			} else if strings.HasSuffix(target, "exercises/") && fragment != "" {
				require.NotNil(t, course.Exercise(fragment), "%s: %s", path, m[1])
			} else if fragment != "" && !readByScript {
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

var stepLinkPattern = regexp.MustCompile(`lessons/([^/"]+)/#s=([\w-]+)`)

func TestStepLinksNameExistingStepsByID(t *testing.T) {
	t.Parallel()
	anchors := map[string][]string{}
	for _, id := range load.LessonIDs() {
		anchors[id] = lessonAnchors(builtLesson(t, id, "en"))
	}
	files := htmlPages(t)
	files["search.json"] = readSiteFile(t, "search.json")
	for path, text := range files {
		for _, m := range stepLinkPattern.FindAllStringSubmatch(text, -1) {
			require.Contains(t, anchors[m[1]], m[2], "%s links to %s", path, m[0])
		}
	}
}

func TestLinksOpenTheirStepInAFreshBrowser(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	steps := builtLesson(t, sampleLesson, "en").Steps
	last := steps[len(steps)-1]
	for _, link := range []string{"l/10/", sampleLessonPath + "?embed=1#s="} {
		for name, step := range map[string]lessonjson.Step{"3": steps[2], last.ID: last} {
			p.visit(link + name)
			require.Equal(t, step.Title, p.text("#headline"))
			require.Equal(t, "#s="+step.ID, eval[string](p, "location.hash"))
		}
	}
	p.visit(sampleLessonPath + "#s=summary")
	require.Equal(t, "Summary", p.text("#headline"))
}

func TestPresenterShortLinkOpensSameStep(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	for _, anchor := range []string{"bounced", "summary"} {
		p.visit("zh/" + sampleLessonPath + "?present=1#s=" + anchor)
		title := p.text("#headline")
		url := "http://" + p.text(".short-url b")
		require.Equal(t, p.base+"zh/l/10/"+anchor, url)
		p.navigate(url)
		p.waitForText("#headline", title)
	}
}

func TestShortLinksOpenAsTheyAreTyped(t *testing.T) {
	t.Parallel()
	// A static host knows only the exact names of its files, and sends the 404 page for any other.
	staticHost := func(w http.ResponseWriter, r *http.Request) bool {
		file := filepath.Join(shared.dir, r.URL.Path)
		if _, err := os.Stat(file); err == nil {
			return false
		}
		page, _ := os.ReadFile(filepath.Join(shared.dir, "404.html"))
		w.WriteHeader(http.StatusNotFound)
		w.Write(page)
		return true
	}
	for _, options := range []pageOptions{{prefix: "/Kafka/"}, {intercept: staticHost}} {
		p := newPage(t, options)
		if options.intercept != nil {
			p.expectErrors(notFoundError)
		}
		for typed, want := range map[string]string{
			"l/3":          "lessons/03-election/#s=no-controller",
			"L/3/":         "lessons/03-election/#s=no-controller",
			"l/3/Race":     "lessons/03-election/#s=race",
			"ZH/L/3/RACE/": "zh/lessons/03-election/#s=race",
		} {
			p.load("about/")
			p.execute("location.assign(" + quote(p.base+typed) + ")")
			p.waitUntil("location.href === "+quote(p.base+want), query(lessonRendered)+" !== null")
		}
	}
}

// TestEveryStepHasShortLink also checks that short links are left out of the offline cache.
func TestEveryStepHasShortLink(t *testing.T) {
	t.Parallel()
	all := htmlPages(t)
	for _, name := range load.LessonIDs() {
		l, err := load.BuiltInLesson(name)
		require.NoError(t, err)
		number := strings.TrimPrefix(name[:2], "0")
		for _, lang := range []string{"", "zh/"} {
			for _, step := range l.Steps() {
				redirect := fmt.Sprintf(`content="0; url=../../../lessons/%s/#s=%s"`, name, step.ID)
				for _, anchor := range []string{step.ID, strconv.Itoa(step.Number)} {
					path := fmt.Sprintf("%sl/%s/%s/", lang, number, anchor)
					require.Contains(t, all[path], redirect, path)
				}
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
