//go:build slow

package e2e

// These smoke tests play one lesson in Firefox and WebKit. They run only in "make test-all".

import (
	_ "embed"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/testsize"
	"controllerscope/site/serve"
)

//go:embed testdata/smoke.js
var smokeScript string

func TestFirefox(t *testing.T) {
	t.Parallel()
	runSmokeTest(t, "firefox-esr", func(program, url string) *exec.Cmd {
		return exec.Command(program, "--headless", "--no-remote", "--profile", t.TempDir(), url)
	})
}

// TestWebKit runs WebKitGTK under Xvfb because it has no headless mode.
func TestWebKit(t *testing.T) {
	t.Parallel()
	runSmokeTest(t, "xvfb-run", func(program, url string) *exec.Cmd {
		browsers, err := filepath.Glob("/usr/lib/*/webkit2gtk-4.*/MiniBrowser")
		require.NoError(t, err)
		require.NotEmpty(t, browsers,
			"MiniBrowser not found; run: apt-get install -y webkit2gtk-driver")
		return exec.Command(program, "-a", "-s", "-screen 0 1440x900x24", browsers[0], url)
	})
}

// runSmokeTest serves a lesson with smokeScript added, starts a browser with command, and checks
// the report that the script posts.
func runSmokeTest(t *testing.T, name string, command func(program, url string) *exec.Cmd) {
	t.Helper()
	if !testsize.IsExhaustive() {
		t.Skip("browsers other than Chromium run in make test-all")
	}
	setUp(t)
	report := make(chan []byte, 1)
	files := serve.Handler(os.DirFS(shared.dir))
	script := helperScript(t) + smokeScript
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/report":
			body, _ := io.ReadAll(r.Body)
			report <- body
		case "/smoke.js":
			w.Header().Set("Content-Type", "text/javascript")
			io.WriteString(w, script)
		case "/lessons/10-bounce/":
			w.Header().Set("Content-Type", "text/html; charset=utf-8")
			io.WriteString(w, strings.Replace(readSiteFile(t, r.URL.Path+"index.html"), "</head>",
				`<script type="module" src="/smoke.js"></script></head>`, 1))
		default:
			files.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(server.Close)
	program, err := exec.LookPath(name)
	require.NoError(t, err, "run: make test-all")
	cmd := command(program, server.URL+"/lessons/10-bounce/")
	cmd.Env = append(os.Environ(), "HOME="+t.TempDir(), "MOZ_DISABLE_CONTENT_SANDBOX=1")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Lets the cleanup kill its children too.
	require.NoError(t, cmd.Start())
	t.Cleanup(func() { syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL); cmd.Wait() })
	var result struct {
		Headlines       []string
		EngineStarted   bool
		MissingFeatures []string
		Errors          []string
	}
	select {
	case body := <-report:
		require.NoError(t, json.Unmarshal(body, &result))
	case <-time.After(2 * hangTimeout):
		t.Fatal(name + " timed out without a report")
	}
	require.Equal(t, []string{"navigator.share", "long tasks"}, result.MissingFeatures)
	require.Empty(t, result.Errors)
	require.True(t, result.EngineStarted)
	require.Equal(t, playerTitles(builtLesson(t, sampleLesson, "en")), result.Headlines)
}
