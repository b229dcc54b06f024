// Command screenshot regenerates the picture in the README from the site in site/dist. Run it
// through "make screenshot".
package main

import (
	"context"
	"log"
	"net/http/httptest"
	"os"
	"time"

	"github.com/chromedp/chromedp"

	"controllerscope/headless/tools/chrome"
	"controllerscope/site/serve"
)

const (
	lessonStep = "/lessons/10-bounce/#s=12"
	output     = ".github/images/lesson.png"

	// settled resolves once the step is drawn and the page has not changed for a second.
	settled = `new Promise((resolve) => {
		let previous;
		setInterval(() => {
			const current = document.body.innerHTML;
			if (current === previous && document.querySelector('#headline')) resolve(true);
			previous = current;
		}, 1000);
	})`
)

func main() {
	log.SetFlags(0)
	if err := capture(); err != nil {
		log.Fatal("screenshot: ", err)
	}
	log.Print("Wrote ", output)
}

func capture() error {
	server := httptest.NewServer(serve.Handler(serve.Dir("site/dist")))
	defer server.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	tab, stop, err := chrome.Start(ctx)
	if err != nil {
		return err
	}
	defer stop()
	err = chromedp.Do(tab, chromedp.EmulateViewport(1600, 900), chromedp.Navigate(server.URL+lessonStep))
	if err != nil {
		return err
	}
	if _, err := chromedp.Run(tab, chromedp.Evaluate[bool](settled, chromedp.EvalAwaitPromise)); err != nil {
		return err
	}
	png, err := chromedp.Run(tab, chromedp.CaptureScreenshot())
	if err != nil {
		return err
	}
	return os.WriteFile(output, png, 0o644)
}
