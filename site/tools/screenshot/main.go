// Command screenshot makes the pictures of the README (a lesson's leader failover and the state machines) and of
// the diagnosis guide. Run it through "make screenshot".
package main

import (
	"bytes"
	"context"
	_ "embed"
	"flag"
	"fmt"
	"image"
	"image/gif"
	"image/png"
	"log"
	"net/http/httptest"
	"os"
	"path/filepath"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"controllerscope/site/serve"
	"controllerscope/site/tools/chrome"
)

const (
	width, height = 1000, 600 // in CSS pixels; a README on GitHub shrinks that a little
	pixelRatio    = 1.25      // more would exceed maxBytes
	frameTime     = 90 * time.Millisecond
	endTime       = 3 * time.Second // for reading the outcome
	maxBytes      = 1_500_000
)

//go:embed recorder.js
var recorderScript string

func main() {
	log.SetFlags(0)
	site := flag.String("site", "site/dist", "`directory` of the built site")
	output := flag.String("out", ".github/images", "`directory` to write to")
	flag.Parse()
	if err := run(*site, *output); err != nil {
		log.Fatal("screenshot: ", err)
	}
	log.Print("Wrote ", *output)
}

func run(site, output string) error {
	server := httptest.NewServer(serve.Handler(serve.Dir(site)))
	defer server.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Minute)
	defer cancel()
	tab, stop, err := chrome.Start(ctx)
	if err != nil {
		return err
	}
	defer stop()
	if err := saveDiagnosis(tab, server.URL, filepath.Join(output, "diagnosis.png")); err != nil {
		return err
	}
	for name, home := range map[string]string{"machines.en.png": "/", "machines.zh.png": "/zh/"} {
		if err := saveMachines(tab, server.URL+home, filepath.Join(output, name)); err != nil {
			return err
		}
	}
	return saveAnimation(tab, server.URL+"/lessons/08-states/#s=dead", filepath.Join(output, "failover.gif"))
}

// saveDiagnosis captures the sandbox with the findings for the example dump.
func saveDiagnosis(tab context.Context, url, output string) error {
	err := chromedp.Do(tab,
		chromedp.EmulateViewport(1200, 720, chromedp.EmulateScale(2)),
		chromedp.Navigate(url+"/sandbox/#example-dump"),
		chromedp.WaitVisible("main:has(.finding) #stage[aria-busy=false]"))
	if err != nil {
		return err
	}
	data, err := chromedp.Run(tab, chromedp.CaptureScreenshot())
	if err != nil {
		return err
	}
	return os.WriteFile(output, data, 0o644)
}

// saveMachines captures the figure of the state machines on a home page.
func saveMachines(tab context.Context, url, output string) error {
	const figure = "[data-path=short] [data-lesson='08-states'] svg > g:has(.panel-card)"
	err := chromedp.Do(tab,
		chromedp.EmulateViewport(1366, 2400, chromedp.EmulateScale(2)), // tall enough to need no scrolling
		chromedp.Navigate(url),
		chromedp.WaitVisible(figure))
	if err != nil {
		return err
	}
	// The margin keeps the outer strokes whole.
	clip, err := chromedp.Run(tab, chromedp.Evaluate[page.Viewport](fmt.Sprintf(`{
		const { x, y, width, height } = document.querySelector(%q).getBoundingClientRect();
		({ x: x - 8, y: y - 8, width: width + 16, height: height + 16, scale: 1 })
	}`, figure)))
	if err != nil {
		return err
	}
	shot, err := chromedp.Call(tab, page.CaptureScreenshot, page.CaptureScreenshotParams{Clip: &clip})
	if err != nil {
		return err
	}
	return os.WriteFile(output, shot.Data, 0o644)
}

func saveAnimation(tab context.Context, url, output string) error {
	if err := open(tab, url); err != nil {
		return err
	}
	recorded, err := record(tab)
	if err != nil {
		return err
	}
	var encoded bytes.Buffer
	if err := gif.EncodeAll(&encoded, &recorded.GIF); err != nil {
		return err
	}
	if encoded.Len() > maxBytes {
		return fmt.Errorf("the GIF has %d bytes, want at most %d", encoded.Len(), maxBytes)
	}
	return os.WriteFile(output, encoded.Bytes(), 0o644)
}

// open loads a lesson under the control of recorder.js.
func open(tab context.Context, url string) error {
	params := page.AddScriptToEvaluateOnNewDocumentParams{Source: recorderScript}
	if _, err := chromedp.Call(tab, page.AddScriptToEvaluateOnNewDocument, params); err != nil {
		return err
	}
	viewport := chromedp.EmulateViewport(width, height, chromedp.EmulateScale(pixelRatio))
	return chromedp.Do(tab, viewport, chromedp.Navigate(url))
}

// record captures the controller's reaction to a crash.
func record(tab context.Context) (*animation, error) {
	type status struct {
		Changed bool `json:"changed"`
		Ended   bool `json:"ended"`
	}
	advance := fmt.Sprintf("advanceAnimation(%d)", frameTime.Milliseconds())
	recorded := &animation{}
	for {
		now, err := chromedp.Run(tab, chromedp.Evaluate[status](advance, chromedp.EvalAwaitPromise))
		if err != nil {
			return nil, err
		}
		if now.Ended {
			recorded.hold(endTime)
			return recorded, nil
		}
		if now.Changed {
			frame, err := capture(tab)
			if err != nil {
				return nil, err
			}
			recorded.add(frame)
		}
		recorded.hold(frameTime)
	}
}

func capture(tab context.Context) (image.Image, error) {
	data, err := chromedp.Run(tab, chromedp.CaptureScreenshot())
	if err != nil {
		return nil, err
	}
	return png.Decode(bytes.NewReader(data))
}
