//go:build slow

package render

// These tests generate the sites of instructors' courses.

import (
	"bytes"
	"html"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
)

// testCourse is a new course on disk, without the election lesson, whose slider takes long to draw.
type testCourse struct {
	t   *testing.T
	dir string
}

func newTestCourse(t *testing.T, lang string) testCourse {
	c := testCourse{t, t.TempDir()}
	require.NoError(t, load.CreateCourse(c.dir, lang))
	c.edit("course.yaml", `  - 03-election\n`, "")
	return c
}

// edit replaces the matches of a regular expression in a file.
func (c testCourse) edit(name, pattern, replacement string) {
	file := filepath.Join(c.dir, name)
	data, err := os.ReadFile(file)
	require.NoError(c.t, err)
	require.Regexp(c.t, pattern, string(data))
	require.NoError(c.t, os.WriteFile(file, regexp.MustCompile(pattern).ReplaceAll(data, []byte(replacement)), 0o600))
}

func (c testCourse) generate(options Options) Files {
	loaded, err := load.Course(c.dir)
	require.NoError(c.t, err)
	files, err := Generate(loaded, &Assets{}, options)
	require.NoError(c.t, err)
	return files
}

func assertNoBrokenLinks(t *testing.T, files Files) {
	anchor := regexp.MustCompile(`<a [^>]*href="([^"]*)"`)
	for name, data := range files {
		for _, match := range anchor.FindAllSubmatch(data, -1) {
			assert.NotEmpty(t, match[1], name)
			target, err := (&url.URL{Path: "/" + name}).Parse(html.UnescapeString(string(match[1])))
			require.NoError(t, err)
			if target.Host == "" && strings.HasSuffix(target.Path, "/") {
				assert.NotNil(t, files[target.Path[1:]+"index.html"], "%s links to %s", name, target)
			}
		}
	}
}

func TestCourseInOneLanguage(t *testing.T) {
	c := newTestCourse(t, "zh")
	c.edit("course.yaml", "00-intro", "$0\n  - 10-bounce")
	files := c.generate(Options{Variants: 2})
	assertNoBrokenLinks(t, files)
	assert.Regexp(t, `(?s)<html lang="zh">.*<h1>我的 Kafka 课程</h1>.*assignment=homework-1`,
		string(files["index.html"]))
	assert.Contains(t, string(files["lessons/20-failover/text/index.html"]), "要先选出新的 Controller。")
	for name, data := range files {
		assert.NotRegexp(t, `^(en/|zh/)`, name)
		assert.False(t, regexp.MustCompile(`hreflang|data-other="[^"]|lessons/03-election`).Match(data), name)
	}
}

func TestFirstLanguageIsAtTheRoot(t *testing.T) {
	c := newTestCourse(t, "en")
	c.edit("course.yaml", `(?s)languages:.*`, "languages: [zh, en]\nlessons: [00-intro]")
	files := c.generate(Options{})
	assertNoBrokenLinks(t, files)
	assert.Contains(t, string(files["index.html"]), `href="en/" hreflang="en"`)
	assert.Nil(t, files["exercises/index.html"])
	assert.Nil(t, files[sitemapFile], "the site's address is unknown")
	assert.NotRegexp(t, `og:image|canonical`, string(files["index.html"]))
}

func TestSolutionsAreNotPublished(t *testing.T) {
	c := newTestCourse(t, "en")
	c.edit("20-failover/exercise.yaml", `broker stop \{b\}`, "$0 # top-secret")
	files := c.generate(Options{})
	require.True(t, strings.Contains(string(files["exercises/index.html"]), "Move the leadership"))
	for name, data := range files {
		assert.False(t, strings.Contains(string(data), "top-secret"), name)
	}
}

func TestOnlyBuiltInSolutionsArePublished(t *testing.T) {
	c := newTestCourse(t, "en")
	c.edit("course.yaml", `(?s)lessons:.*`, "lessons: [20-failover]\nexercises: [10-bounce]\n")
	isPublished := func(text string) bool {
		for _, data := range c.generate(Options{}) {
			if strings.Contains(string(data), text) {
				return true
			}
		}
		return false
	}
	assert.True(t, isPublished("hold {controller}\\nbroker stop {b}"))

	c.edit("course.yaml", `\z`, "assignments: [{id: exam, title: Exam, exercises: [10-bounce], checking: false}]")
	assert.False(t, isPublished("publicSolutions"), "an exercise that cannot be practiced")

	c.edit("course.yaml", `assignments:.*`, "")
	require.NoError(t, os.CopyFS(filepath.Join(c.dir, "10-bounce"), os.DirFS("../../lessons/10-bounce")))
	c.edit("10-bounce/exercise.yaml", `solution: \|\n.*`, "$0 # top-secret")
	assert.False(t, isPublished("top-secret"), "an exercise that replaces a built-in one")
}

func TestAuthorsCannotInjectMarkup(t *testing.T) {
	const attack = `"></title><img/src=x/onerror=alert(1)>`
	c := newTestCourse(t, "en")
	c.edit("course.yaml", `(title|description|class): .*`, "$1: '"+attack+"'")
	c.edit("20-failover/lesson.yaml", `source: .*`, "source: KafkaController."+attack+"\n        command: x"+attack)
	for _, name := range []string{"en.md", "exercise.en.md"} {
		// Titles and descriptions lose their backticks, which gets the markup past the Markdown check.
		c.edit("20-failover/"+name, `(?m)^# .*| · .*|[.?]$`, "$0 `"+attack+"`")
	}
	files := c.generate(Options{})
	assert.Contains(t, string(files["index.html"]), "&lt;img/src")
	for name, data := range files {
		assert.False(t, path.Ext(name) == ".html" && strings.Contains(string(data), "<img/src"), name)
	}
}

func TestImages(t *testing.T) {
	c, options := newTestCourse(t, "en"), Options{Cache: &Cache{}}
	c.edit("course.yaml", `languages:.*`, "languages: [zh, en]")
	c.edit("20-failover/en.md", "loses power", "![Racks](racks.png)")
	c.edit("20-failover/exercise.en.md", "about to crash.", "![Racks](racks.png)")
	for _, lang := range []string{"zh.md", "exercise.zh.md"} {
		data, err := os.ReadFile("../../lessons/starter/20-failover/" + lang)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(c.dir, "20-failover", lang), data, 0o600))
	}
	_, err := load.Course(c.dir)
	assert.ErrorContains(t, err, `20-failover/en.md:12: image "racks.png": no such file`)
	assert.ErrorContains(t, err, `20-failover/exercise.en.md:`)

	source := regexp.MustCompile(`img src=\\?"([^"\\]+)`)
	for _, image := range []string{"\x89PNG draft", "\x89PNG final"} {
		require.NoError(t, os.WriteFile(filepath.Join(c.dir, "20-failover/racks.png"), []byte(image), 0o600))
		files := c.generate(options)
		for _, page := range []string{"en/lessons/20-failover/text/", "en/exercises/"} {
			match := source.FindStringSubmatch(html.UnescapeString(string(files[page+"index.html"])))
			require.NotNil(t, match, page)
			assert.Equal(t, image, string(files[path.Join(page, match[1])]), page)
		}
	}
}

func TestCachedBuildEqualsFreshBuild(t *testing.T) {
	c, inMemory, dir := newTestCourse(t, "en"), Options{Cache: &Cache{}}, t.TempDir()
	onDisk := func() Options { return Options{Cache: &Cache{Dir: dir}} } // as in a new process
	untouched := func() (*recordedStep, os.FileInfo) {
		entry, _ := inMemory.Cache.entries.Load("lesson-00-intro")
		file, err := os.Stat(filepath.Join(dir, "lesson-00-intro"))
		require.NoError(t, err)
		return &entry.(cacheEntry).result.(recording).Steps[0], file
	}
	c.edit("course.yaml", "00-intro", "$0\n  - 01-znodes")
	c.generate(inMemory)
	c.generate(onDisk())
	step, file := untouched()
	require.NoError(t, os.Truncate(filepath.Join(dir, "events-en"), 1000))
	for _, edit := range [][3]string{
		{"20-failover/en.md", "loses power", "fails"},
		{"20-failover/en.md", "# Replacing", "# Succeeding"},
		{"20-failover/lesson.yaml", "cluster .*", "$0 num.io.threads=3"},
		{"20-failover/exercise.en.md", "# Choose", "# Pick"},
		{"course.yaml", "- 01-znodes", ""},
	} {
		c.edit(edit[0], edit[1], edit[2])
		want := c.generate(Options{}).version()
		assert.Equal(t, want, c.generate(inMemory).version(), edit)
		assert.Equal(t, want, c.generate(onDisk()).version(), edit)
	}
	stepNow, fileNow := untouched()
	assert.Same(t, step, stepNow)
	assert.True(t, os.SameFile(file, fileNow) && file.ModTime().Equal(fileNow.ModTime()))
}

// As with "make run" and then "make test", the build that fills the cache has other scripts.
func TestSavedCourseEqualsFreshBuild(t *testing.T) {
	fresh, err := publishedSite()
	require.NoError(t, err)
	saved, err := publish("other.css", &Cache{Dir: sharedCache.Dir})
	require.NoError(t, err)
	require.ElementsMatch(t, fresh.names(), saved.names())
	for name, data := range fresh {
		if name != "offline.js" { // which has a hash of the others
			want := bytes.ReplaceAll(data, []byte(publishedStyle), []byte("other.css"))
			assert.True(t, bytes.Equal(want, saved[name]), name)
		}
	}
}
