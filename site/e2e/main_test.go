//go:build slow

package e2e

// This file builds the site and starts the browser that all tests share.

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/need"
	"controllerscope/site/tools/chrome"
)

// siteDir is the site's source directory, relative to this package.
const siteDir = ".."

// shared holds the built site and the browser.
var shared struct {
	sync.Once
	dir      string
	browser  context.Context
	cleanups []func()
	err      error

	binaryOnce sync.Once
	binary     string
}

func TestMain(m *testing.M) {
	code := m.Run()
	for i := len(shared.cleanups) - 1; i >= 0; i-- {
		shared.cleanups[i]()
	}
	os.Exit(code)
}

// setUp builds the site and starts the browser on first use.
func setUp(t *testing.T) {
	t.Helper()
	need.NodeModules(t, siteDir)
	need.Tool(t, func() error {
		_, err := chrome.Find()
		return err
	})
	shared.Do(func() { shared.err = errors.Join(buildSite(), startBrowser()) })
	require.NoError(t, shared.err)
}

// needFont is like [need.Tool] for the font of a test that measures text. prefix is "" or "zh/".
func needFont(t *testing.T, prefix string) {
	t.Helper()
	if prefix == "zh/" {
		need.Tool(t, chrome.FindChineseFont)
	}
}

// buildSite builds the site, unless CONTROLLERSCOPE_TEST_SITE names a build made with -test-hooks.
func buildSite() error {
	if shared.dir = os.Getenv("CONTROLLERSCOPE_TEST_SITE"); shared.dir != "" {
		return nil
	}
	dir, err := os.MkdirTemp("", "site")
	if err != nil {
		return err
	}
	shared.cleanups = append(shared.cleanups, func() { os.RemoveAll(dir) })
	shared.dir = filepath.Join(dir, "dist")
	cmd := exec.Command("go", "run", "./site/build", "-fast", "-test-hooks", "-out", shared.dir)
	cmd.Dir = filepath.Join(siteDir, "..")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	return nil
}

func startBrowser() error {
	browser, stop, err := chrome.Start(context.Background(),
		// A test closes its tab before the optimizing WebAssembly compiler has paid for itself.
		chromedp.Flag("js-flags", "--liftoff-only"),
		// The tests load thousands of pages, and each file would pass through one more process.
		chromedp.Flag("enable-features", "NetworkServiceInProcess2"),
	)
	if err != nil {
		return err
	}
	shared.browser = browser
	shared.cleanups = append(shared.cleanups, stop)
	return nil
}

// readSiteFile returns a file of the built site.
func readSiteFile(t *testing.T, url string) string {
	data, err := os.ReadFile(filepath.Join(shared.dir, filepath.FromSlash(url)))
	require.NoError(t, err)
	return string(data)
}

// htmlPages returns the HTML of every built page by URL path.
func htmlPages(t *testing.T) map[string]string {
	t.Helper()
	setUp(t)
	out := map[string]string{}
	require.NoError(t,
		fs.WalkDir(os.DirFS(shared.dir), ".", func(name string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || filepath.Ext(name) != ".html" {
				return err
			}
			text, err := os.ReadFile(filepath.Join(shared.dir, name))
			out[strings.TrimSuffix(name, "index.html")] = string(text)
			return err
		}))
	return out
}
