// Command framesheet turns the animation of a step into sheets of frames, to see what it seems to say
// about cause and effect. It needs a site that was built with test hooks:
//
//	make test-site
//	go run ./site/tools/framesheet 'lessons/08-states/#s=elected' lessons/03-election/
//	go run ./site/tools/framesheet -contact -size 390x720 zh/lessons/03-election/
//
// An argument is a link, relative to the site, to any page with a player. Without "#s=", all its steps
// are drawn. The sheets have no narration. They go to out/frames.
//
// With -contact, a page becomes one sheet with the resting frame of each step, and the number of words in
// each picture is printed.
package main

import (
	"context"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"log"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/chromedp/chromedp"

	"controllerscope/site/serve"
	"controllerscope/site/tools/chrome"
)

//go:embed sheet.js
var sheetScript string

type options struct {
	contact       bool
	width, height int64 // of the window, in CSS pixels
}

// sheet describes what sheet.js has put on the screen.
type sheet struct {
	Name  string // empty after the last one
	Words []int  // in each picture of a contact sheet, as far as a lesson's main path goes
}

func main() {
	log.SetFlags(0)
	site := flag.String("site", "out/test-site", "`directory` of a site that was built with -test-hooks")
	output := flag.String("out", "out/frames", "`directory` to write to")
	o := options{width: 1440, height: 900}
	flag.BoolVar(&o.contact, "contact", false, "draw each page as one sheet of resting frames, and count their words")
	flag.Func("size", "the window, as `WxH` (default 1440x900)", func(size string) error {
		if _, err := fmt.Sscanf(size, "%dx%d", &o.width, &o.height); err != nil || min(o.width, o.height) < 1 {
			return errors.New("want a width and a height, such as 390x720")
		}
		return nil
	})
	flag.Parse()
	if flag.NArg() == 0 {
		log.Fatal("usage: framesheet [-contact] [-size WxH] [-site DIR] [-out DIR] LINK...")
	}
	if err := run(*site, *output, flag.Args(), o); err != nil {
		log.Fatal("framesheet: ", err)
	}
}

func run(site, output string, links []string, o options) error {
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
	var words []int
	for _, link := range links {
		page := link[:strings.IndexAny(link+"#", "?#")]
		if _, err := os.Stat(filepath.Join(site, page, "index.html")); err != nil {
			return fmt.Errorf("%s: no such page in %s", link, site)
		}
		name := strings.NewReplacer("lessons/", "", "#s=", "", "#", "", "/", "-").Replace(link)
		counts, err := drawPage(browser, server.URL+"/"+link, filepath.Join(output, strings.Trim(name, "-")), o)
		if err != nil {
			return fmt.Errorf("%s: %w", link, err)
		}
		words = append(words, counts...)
	}
	slices.Sort(words)
	if len(words) > 0 {
		fmt.Printf("Words per picture, without optional steps: median %d, largest %d\n",
			words[len(words)/2], slices.Max(words))
	}
	return nil
}

// drawPage writes the files PREFIX-SHEET.png, and returns their word counts.
func drawPage(browser context.Context, url, prefix string, o options) (words []int, err error) {
	tab, closeTab := chromedp.NewContext(browser)
	defer closeTab()
	tab, cancel := context.WithTimeout(tab, 10*time.Minute)
	defer cancel()
	if err := chromedp.Do(tab, chromedp.EmulateViewport(o.width, o.height), chromedp.Navigate(url)); err != nil {
		return nil, err
	}
	_, fragment, _ := strings.Cut(url, "#")
	// Each call puts the next sheet on the screen.
	next := fmt.Sprintf("globalThis.sheets ??= (%s)(%q, %t); sheets.next().then(({value}) => value ?? {})",
		sheetScript, fragment, o.contact)
	for {
		s, err := chromedp.Run(tab, chromedp.Evaluate[sheet](next, chromedp.EvalAwaitPromise))
		if err != nil || s.Name == "" {
			return words, err
		}
		data, err := chromedp.Run(tab, chromedp.Screenshot("#sheet"))
		if err != nil {
			return nil, err
		}
		file := prefix + "-" + s.Name + ".png"
		if err := os.WriteFile(file, data, 0o644); err != nil {
			return nil, err
		}
		fmt.Println(file, strings.Trim(fmt.Sprint(s.Words), "[]"))
		words = append(words, s.Words...)
	}
}
