// Command framesheet turns the animation of a step into sheets of frames, to see what it seems to say
// about cause and effect. It needs a site that was built with test hooks:
//
//	make test-site
//	go run ./site/tools/framesheet 'lessons/08-broker-dies/#s=elected' lessons/03-election/
//
// An argument is a link, relative to the site, to any page with a player. Without "#s=", all its steps
// are drawn. The sheets have no narration. They go to out/frames.
package main

import (
	"context"
	_ "embed"
	"flag"
	"fmt"
	"log"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"github.com/chromedp/chromedp"

	"controllerscope/site/serve"
	"controllerscope/site/tools/chrome"
)

//go:embed sheet.js
var sheetScript string

func main() {
	log.SetFlags(0)
	site := flag.String("site", "out/test-site", "`directory` of a site that was built with -test-hooks")
	output := flag.String("out", "out/frames", "`directory` to write to")
	if flag.Parse(); flag.NArg() == 0 {
		log.Fatal("usage: framesheet [-site DIR] [-out DIR] LINK...")
	}
	if err := run(*site, *output, flag.Args()); err != nil {
		log.Fatal("framesheet: ", err)
	}
}

func run(site, output string, links []string) error {
	if err := os.MkdirAll(output, 0o755); err != nil {
		return err
	}
	server := httptest.NewServer(serve.Handler(serve.Dir(site)))
	defer server.Close()
	browser, stop, err := chrome.Start(context.Background())
	if err != nil {
		return err
	}
	defer stop()
	for _, link := range links {
		page, _, _ := strings.Cut(link, "#")
		if err := drawPage(browser, server.URL+"/"+link, filepath.Join(output, path.Base(page))); err != nil {
			return fmt.Errorf("%s: %w", link, err)
		}
	}
	return nil
}

// drawPage writes the files PREFIX-STEP-SHEET.png.
func drawPage(browser context.Context, url, prefix string) error {
	tab, closeTab := chromedp.NewContext(browser)
	defer closeTab()
	tab, cancel := context.WithTimeout(tab, 10*time.Minute)
	defer cancel()
	if err := chromedp.Do(tab, chromedp.EmulateViewport(1440, 900), chromedp.Navigate(url)); err != nil {
		return err
	}
	// Each call puts the next sheet on the screen and returns its name.
	next := fmt.Sprintf("globalThis.sheets ??= (%s)(%t); sheets.next().then(({value}) => value ?? '')",
		sheetScript, strings.Contains(url, "#s="))
	for {
		name, err := chromedp.Run(tab, chromedp.Evaluate[string](next, chromedp.EvalAwaitPromise))
		if err != nil || name == "" {
			return err
		}
		data, err := chromedp.Run(tab, chromedp.Screenshot("#sheet"))
		if err != nil {
			return err
		}
		file := prefix + "-" + name + ".png"
		if err := os.WriteFile(file, data, 0o644); err != nil {
			return err
		}
		fmt.Println(file)
	}
}
