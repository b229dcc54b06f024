// Command pagetiming opens built sites in Chrome and reports the figures that users notice: time
// to a lesson's first step, playback frame rate, sandbox response time and the size of the WASM
// download.
//
//	go run ./site/tools/pagetiming [-only REGEXP] site/dist [OTHER_BUILD...]
//
// Times vary a lot between machines, so compare builds by passing them to the same run. Use -only
// to select the measurements that an older build supports.
package main

import (
	"bytes"
	"compress/flate"
	"context"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"controllerscope/site/serve"
	"controllerscope/site/tools/chrome"
)

//go:embed measure.js
var measureScript string

// A measurement is a JavaScript expression that yields one number on a freshly opened page.
type measurement struct {
	name, unit string
	path       string
	expression string
	throttled  bool
}

const lessonPath = "/lessons/10-bounce/"

var measurements = []measurement{
	{"first step (9 Mbit/s, 4x slower CPU)", "ms", lessonPath, "measure.firstStep", true},
	{"home page (9 Mbit/s, 4x slower CPU)", "ms", "/", "measure.firstDiagram", true},
	{"lesson playback", "fps", lessonPath, "measure.frameRate()", false},
	{"running sandbox", "fps", "/sandbox/", "measure.sandboxFrameRate()", false},
	{"running sandbox: open a menu", "ms", "/sandbox/", "measure.crashAt(5, 'menu')", false},
	{"running sandbox: a click is echoed", "ms", "/sandbox/", "measure.crashAt(5, 'echo')", false},
	{"running sandbox: crash a broker", "ms", "/sandbox/", "measure.crashAt(5, 'crash')", false},
	{"running sandbox: the animation goes on", "ms", "/sandbox/", "measure.crashAt(5, 'motion')", false},
	{"running sandbox: the crash is narrated", "ms", "/sandbox/", "measure.crashAt(5, 'title')", false},
	{"running sandbox: the crash plays out", "ms", "/sandbox/", "measure.crashAt(5, 'outcome')", false},
	{"after 5 minutes: a click is echoed", "ms", "/sandbox/", "measure.crashAt(300, 'echo')", false},
	{"after 5 minutes: crash a broker", "ms", "/sandbox/", "measure.crashAt(300, 'crash')", false},
	{"after 5 minutes: the crash is narrated", "ms", "/sandbox/", "measure.crashAt(300, 'title')", false},
	{"after 20 minutes: a second crash", "ms", oldSandbox(), "measure.secondCrash()", false},
	{"home page: crash a broker", "ms", "/", "measure.crashAtHome('crash')", false},
	{"home page: the animation goes on", "ms", "/", "measure.crashAtHome('motion')", false},
	{"home page: the crash is narrated", "ms", "/", "measure.crashAtHome('title')", false},
	{"default sandbox: first command", "ms", "/sandbox/", "measure.killAfterRestarts(0)", false},
	{"default sandbox: 31st command", "ms", "/sandbox/", "measure.killAfterRestarts(15)", false},
	{"sandbox, 10 x 200: create a znode", "ms", largeSandbox(), "measure.command('zk create /a')", false},
	{"sandbox, 10 x 200: kill a broker", "ms", largeSandbox(), "measure.command('broker kill 9')", false},
}

func main() {
	log.SetFlags(0)
	flag.Func("only", "take only the measurements whose names match this `regexp`", func(pattern string) error {
		wanted, err := regexp.Compile(pattern)
		if err == nil {
			isUnwanted := func(m measurement) bool { return !wanted.MatchString(m.name) }
			measurements = slices.DeleteFunc(measurements, isUnwanted)
		}
		return err
	})
	flag.Parse()
	if flag.NArg() == 0 {
		log.Fatal("usage: pagetiming [-only REGEXP] BUILT_SITE...")
	}
	if err := run(flag.Args()); err != nil {
		log.Fatal("pagetiming: ", err)
	}
}

func run(sites []string) error {
	const row = "%-40s %7.0f %-4s %s\n"
	for _, site := range sites {
		size, err := wasmSize(site)
		if err != nil {
			return err
		}
		fmt.Printf(row, "WASM with Brotli", float64(size)/1000, "kB", site)
	}
	browser, stop, err := chrome.Start(context.Background())
	if err != nil {
		return err
	}
	defer stop()
	for _, m := range measurements {
		for _, site := range sites {
			samples := make([]float64, 3)
			for i := range samples {
				if samples[i], err = m.take(browser, site); err != nil {
					return fmt.Errorf("%s: %s: %w", site, m.name, err)
				}
			}
			slices.Sort(samples)
			fmt.Printf(row, m.name, samples[len(samples)/2], m.unit, site)
		}
	}
	return nil
}

func wasmSize(site string) (int, error) {
	files, _ := filepath.Glob(filepath.Join(site, "*", "*.wasm.br"))
	if len(files) != 1 {
		return 0, fmt.Errorf(`%s is not a compressed build of the site (run "make site")`, site)
	}
	data, err := os.ReadFile(files[0])
	return len(data), err
}

// take measures once, in a new tab and from a new server so that nothing is cached.
func (m measurement) take(browser context.Context, site string) (float64, error) {
	server := httptest.NewServer(serve.Handler(serve.Dir(site)))
	defer server.Close()
	tab, closeTab := chromedp.NewContext(browser)
	defer closeTab()
	_, err := chromedp.Call(tab, page.AddScriptToEvaluateOnNewDocument,
		page.AddScriptToEvaluateOnNewDocumentParams{Source: measureScript})
	if err != nil {
		return 0, err
	}
	// The server sends today's Content Security Policy, which an older build may violate.
	if _, err := chromedp.Call(tab, page.SetBypassCSP, page.SetBypassCSPParams{Enabled: true}); err != nil {
		return 0, err
	}
	if m.throttled {
		if err := throttle(tab); err != nil {
			return 0, err
		}
	}
	err = chromedp.Do(tab, chromedp.EmulateViewport(1440, 900), chromedp.Navigate(server.URL+m.path))
	if err != nil {
		return 0, err
	}
	return chromedp.Run(tab, chromedp.Evaluate[float64](m.expression, chromedp.EvalAwaitPromise))
}

// throttle emulates a modest laptop on classroom Wi-Fi.
func throttle(tab context.Context) error {
	const bytesPerSecond = 9_000_000 / 8
	wifi := []*network.Conditions{
		{Latency: 60, DownloadThroughput: bytesPerSecond, UploadThroughput: bytesPerSecond},
	}
	_, enableErr := chromedp.Call(tab, network.Enable, network.EnableParams{})
	_, networkErr := chromedp.Call(tab, network.EmulateNetworkConditionsByRule,
		network.EmulateNetworkConditionsByRuleParams{MatchedNetworkConditions: wifi})
	_, cpuErr := chromedp.Call(tab, emulation.SetCPUThrottlingRate,
		emulation.SetCPUThrottlingRateParams{Rate: 4})
	return errors.Join(enableErr, networkErr, cpuErr)
}

// largeSandbox returns a share link to a running cluster of 10 brokers and 200 partitions.
func largeSandbox() string {
	setup := "cluster brokers=0,1,2,3,4,5,6,7,8,9\n"
	for id := range 10 {
		setup += fmt.Sprintf("broker start %d\nuntil idle\n", id)
	}
	return sandboxLink(setup+"topic create orders 200x3\nuntil idle\n", "zk create /warm-up\nuntil idle\n")
}

// oldSandbox returns a share link to the default sandbox after its producer has written for 20 minutes.
func oldSandbox() string {
	return sandboxLink("", "cluster brokers=0,1,2\nbroker start 0\nuntil idle\nbroker start 1\nbroker start 2\n"+
		"until idle\ntopic create orders [0,2,1] [1,0,2]\nuntil idle\n"+
		"producer start app orders-0 acks=all\nplay 1200s\n")
}

func sandboxLink(setup, script string) string {
	// None of these calls can fail: the level is valid and the output is in memory.
	var compressed bytes.Buffer
	w, _ := flate.NewWriter(&compressed, flate.DefaultCompression)
	_ = json.NewEncoder(w).Encode([]string{setup, script})
	_ = w.Close()
	return "/sandbox/#v=5&seed=1&k=" + base64.RawURLEncoding.EncodeToString(compressed.Bytes())
}
