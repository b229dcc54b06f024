// Package chrome locates and launches Chrome or Chromium for the browser tests and the
// maintainer tools. The controllerscope binary does not link it.
package chrome

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"

	"github.com/chromedp/chromedp"
)

// candidates lists command names and install locations in order of preference.
var candidates = []string{
	"chromium-headless-shell", // takes a quarter less CPU time than the whole browser
	"chromium",
	"chromium-browser",
	"google-chrome",
	"google-chrome-stable",
	"chrome",
	"/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
	"/Applications/Chromium.app/Contents/MacOS/Chromium",
}

// Find returns the path of the browser executable. The CHROME environment variable takes
// precedence; otherwise Find searches PATH and the macOS Applications folder.
func Find() (string, error) {
	if name := os.Getenv("CHROME"); name != "" {
		path, err := exec.LookPath(name)
		if err != nil {
			return "", fmt.Errorf("invalid CHROME environment variable: %w", err)
		}
		return path, nil
	}
	for _, name := range candidates {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", errors.New("cannot find Chrome or Chromium (install one, or set CHROME to its path)")
}

// Options returns the launch options for a headless browser that can reach only 127.0.0.1.
func Options(executable string) []chromedp.ExecAllocatorOption {
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(executable),
		chromedp.DisableGPU,
		// Even in headless mode, Chrome would render the address bar popups of every new window.
		chromedp.Flag("disable-features", "Translate,WebUIOmniboxPopup,WebUIOmniboxAimPopup"),
		chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND , EXCLUDE 127.0.0.1"),
	)
	if os.Geteuid() == 0 {
		// Chrome refuses to run as root with its sandbox enabled.
		options = append(options, chromedp.NoSandbox)
	}
	return options
}

// Start launches a browser with a temporary profile and returns its chromedp context. Call stop to
// close the browser and remove the profile.
func Start(ctx context.Context, extra ...chromedp.ExecAllocatorOption) (
	browser context.Context, stop func(), err error,
) {
	executable, err := Find()
	if err != nil {
		return nil, nil, err
	}
	allocator, stopAllocator := chromedp.NewExecAllocator(ctx, append(Options(executable), extra...)...)
	browser, stopBrowser := chromedp.NewContext(allocator)
	stop = func() {
		stopBrowser()
		stopAllocator()
	}
	if err := chromedp.Do(browser); err != nil {
		stop()
		return nil, nil, fmt.Errorf("start %s: %w", executable, err)
	}
	return browser, stop, nil
}
