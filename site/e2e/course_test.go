//go:build slow

package e2e

// This test follows an instructor who has only the release binary, from a new course to a gradebook.

import (
	"archive/zip"
	"bufio"
	"bytes"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
	"controllerscope/site/render"
	"controllerscope/site/serve"
)

// hostileMarkup goes wherever an author's text reaches the page. It must never become an element.
const hostileMarkup = "<img/src=x>"

func TestCourseWithReleaseBinary(t *testing.T) {
	t.Parallel()
	setUp(t)
	i := instructor{t: t, binary: releaseBinary(t), dir: t.TempDir()}
	i.run("course", "new", "course")
	i.edit("course/course.yaml", builtInLessons, "")
	i.previewEdits()
	i.edit("course/course.yaml", "Homework 1", "Homework "+hostileMarkup)
	i.edit("course/20-failover/exercise.yaml", "parts:", "  - {names: [x], of: ['"+hostileMarkup+"']}\nparts:")
	i.edit("course/20-failover/exercise.en.md", "about to crash.", "about to crash. {x}")
	i.edit("course/20-failover/exercise.yaml", "points: 2", "points: 9")
	i.run("course", "check", "course")

	host := httptest.NewServer(http.FileServer(http.Dir(i.dir)))
	t.Cleanup(host.Close)
	base := host.URL + "/public/"
	_, link, found := strings.Cut(i.run("course", "build", "course", "-o", "public", "--url", base), base)
	require.True(t, found)

	student := newTab(t, base, pageOptions{script: "e2e.captureExports();"})
	i.write("ada.json", solveStarterHomework(student, strings.TrimSpace(link)))
	i.write("roster.csv", "Name,Student ID\nAda Lovelace,1815\n")
	i.run("grade", "ada.json", "--course", "course", "--roster", "roster.csv", "-o", "grades")
	require.Contains(t, i.read("grades/gradebook.csv"), "Ada Lovelace,1815,10")
}

// previewEdits breaks a step while its page is open, and rewrites it after the server's read timeout has passed.
func (i instructor) previewEdits() {
	const text = "course/20-failover/en.md"
	base := i.serve("--course", "course")
	stalled := i.beginRequest(base)
	p := newTab(i.t, base, pageOptions{serviceWorker: true})
	p.visit("lessons/20-failover/")
	p.next()
	require.False(i.t, p.exists("[hreflang]"))
	i.edit(text, "loses power", "[fails](term:typo)")
	p.waitForText(".preview-problems", "20-failover/en.md:12: broken link term:typo")
	require.NoError(i.t, stalled.SetReadDeadline(time.Now().Add(time.Minute)))
	_, err := io.ReadAll(stalled)
	require.NoError(i.t, err, "the server must hang up on a request that never ends")
	i.edit(text, "[fails](term:typo)", "catches fire")
	p.waitForText(".step-text", "catches fire")
	require.Equal(i.t, 1, p.stepIndex())
	require.Empty(i.t, p.text(".preview-problems"))
	require.Empty(i.t, eval[[]string](p, "navigator.serviceWorker.ready.then(() => caches.keys())"))
	p.navigate("about:blank")
}

// solveStarterHomework works from what the page says, and returns the downloaded file.
func solveStarterHomework(p *page, link string) string {
	p.openAssignment(link, "Ada Lovelace")
	p.typeInto("#student-id", 0, "1815")
	require.False(p.t, p.exists("img"))
	p.click(`[data-id="20-failover"]`)
	p.waitForText(".exercise-task", hostileMarkup)
	require.False(p.t, p.exists("img"))
	replicas := regexp.MustCompile(`brokers (\d), (\d) and`).FindStringSubmatch(p.text(".exercise-task"))
	require.Len(p.t, replicas, 3)
	p.answerQuestion("leader", replicas[2])

	p.openPart("20-failover", "move")
	p.runCommand("broker stop " + replicas[1])
	p.runCommand("broker stop " + replicas[2])
	p.click(submitButton)
	p.click("[data-action=download]:enabled")
	p.waitUntil("e2e.downloads.length > 0")
	file := p.download("Ada-Lovelace-1815-homework-1.json")
	return string(file)
}

// releaseBinary returns the path of the binary, which is built on first use.
func releaseBinary(t *testing.T) string {
	shared.binaryOnce.Do(func() { shared.binary = buildReleaseBinary(t) })
	require.NotEmpty(t, shared.binary, "the build failed in an earlier test")
	return shared.binary
}

// buildReleaseBinary embeds the site as "make release" does. An overlay keeps the checkout clean.
func buildReleaseBinary(t *testing.T) string {
	var archive bytes.Buffer
	writer := zip.NewWriter(&archive)
	require.NoError(t, writer.AddFS(os.DirFS(shared.dir)))
	require.NoError(t, writer.Close())
	dir, err := os.MkdirTemp("", "release")
	require.NoError(t, err)
	shared.cleanups = append(shared.cleanups, func() { os.RemoveAll(dir) })
	site, overlay := filepath.Join(dir, "site.zip"), filepath.Join(dir, "overlay.json")
	require.NoError(t, os.WriteFile(site, archive.Bytes(), 0o600))
	replacements := `{"Replace": {"../embedded/site.zip": ` + mustJSON(t, site) + `}}`
	require.NoError(t, os.WriteFile(overlay, []byte(replacements), 0o600))

	binary := filepath.Join(dir, "controllerscope")
	build := exec.Command("go", "build", "-tags", "withsite", "-overlay", overlay, "-o", binary, "../../headless")
	out, err := build.CombinedOutput()
	require.NoError(t, err, "%s", out)
	return binary
}

// instructor runs the binary in a directory of its own, with nothing on the PATH.
type instructor struct {
	t           *testing.T
	binary, dir string
}

// builtInLessons is the part of a new course.yaml that takes longest to build, and that few tests need.
const builtInLessons = "  - 00-intro\n  - 03-election\n"

// newCourse returns an instructor whose directory is a new course with only its own lesson, for tests that need
// no binary.
func newCourse(t *testing.T) instructor {
	setUp(t)
	i := instructor{t: t, dir: t.TempDir()}
	require.NoError(t, load.CreateCourse(i.dir, "en"))
	i.edit("course.yaml", builtInLessons, "")
	return i
}

// site builds the course of newCourse.
func (i instructor) site() http.Handler {
	c, err := load.Course(i.dir)
	require.NoError(i.t, err)
	assets, err := render.ReadAssets(os.DirFS(shared.dir))
	require.NoError(i.t, err)
	files, err := render.Generate(c, assets, render.Options{})
	require.NoError(i.t, err)
	public := i.t.TempDir()
	require.NoError(i.t, files.Publish(public))
	return serve.Handler(os.DirFS(public))
}

func (i instructor) command(args ...string) *exec.Cmd {
	cmd := exec.CommandContext(i.t.Context(), i.binary, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = i.dir, []string{"PATH="}, i.t.Output()
	return cmd
}

func (i instructor) run(args ...string) string {
	out, err := i.command(args...).Output()
	require.NoError(i.t, err, "%v: %s", args, out)
	return string(out)
}

// serve starts a server for the rest of the test and returns its URL.
func (i instructor) serve(args ...string) string {
	cmd := i.command(append([]string{"serve", "--port", "0"}, args...)...)
	out, err := cmd.StdoutPipe()
	require.NoError(i.t, err)
	require.NoError(i.t, cmd.Start())
	i.t.Cleanup(func() { cmd.Wait() })
	line, err := bufio.NewReader(out).ReadString('\n')
	require.NoError(i.t, err)
	return strings.TrimSpace(line)
}

// beginRequest sends a server the first line of a request, and nothing more.
func (i instructor) beginRequest(base string) net.Conn {
	address, err := url.Parse(base)
	require.NoError(i.t, err)
	conn, err := net.Dial("tcp", address.Host)
	require.NoError(i.t, err)
	i.t.Cleanup(func() { conn.Close() })
	_, err = io.WriteString(conn, "GET / HTTP/1.1\r\n")
	require.NoError(i.t, err)
	return conn
}

func (i instructor) read(name string) string {
	data, err := os.ReadFile(filepath.Join(i.dir, name))
	require.NoError(i.t, err)
	return string(data)
}

// write replaces a file in one step. The preview could otherwise see two changes, and reload the page twice.
func (i instructor) write(name, text string) {
	draft := filepath.Join(i.dir, "draft")
	require.NoError(i.t, os.WriteFile(draft, []byte(text), 0o600))
	require.NoError(i.t, os.Rename(draft, filepath.Join(i.dir, name)))
}

func (i instructor) edit(name, old, replacement string) {
	require.Contains(i.t, i.read(name), old)
	i.write(name, strings.Replace(i.read(name), old, replacement, 1))
}
