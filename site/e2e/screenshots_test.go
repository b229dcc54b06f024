package e2e

// This test saves screenshots of representative lesson steps for manual review and checks them for
// horizontal overflow.

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

var scenes = []struct {
	name, lesson string
	step         string
	prepare      func(p *page)
}{
	{"bounced", "10-bounce", "bounced", nil},
	{"without-epoch-check", "10-bounce", "museum", nil},
	{"failure", "10-bounce", "failure", nil},
	{"stale-request", "10-bounce", "refused", nil},
	{"missed-change", "10-bounce", "second", nil},
	{"election-multi", "03-election", "undone", nil},
	{"clients", "01-znodes", "lost", nil},
	{"charts", "10-bounce", "failure", func(p *page) { p.press("c") }},
}

func TestScreenshots(t *testing.T) {
	dir := screenshotDir(t)
	for i, size := range []viewport{desktop, tablet, phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.skipQuestions("10-bounce")
		p.skipQuestions("03-election")
		p.skipQuestions("01-znodes")
		for j, lang := range []string{"en", "zh"} {
			for _, s := range sample(scenes, 6, 2*i+j) {
				path := "lessons/" + s.lesson + "/#s=" + stepNumber(t, s.lesson, s.step)
				if lang == "zh" {
					path = "zh/" + path
				}
				p.visit(path)
				p.waitForHeadline(s.lesson, s.step, lang)
				if s.prepare != nil {
					s.prepare(p)
				}
				for _, theme := range sample(themes, 2, i+j) {
					p.setTheme(theme)
					p.screenshot(filepath.Join(dir,
						fmt.Sprintf("%s-%d-%s-%s.png", s.name, size.width, lang, theme)))
				}
				require.Equal(t, size.width, p.scrollWidth(), "%s %v: the page is wider than the window",
					s.name, size)
			}
		}
		p.requireNoErrors()
	}
}

// screenshotDir returns the output directory, which Git ignores.
func screenshotDir(t *testing.T) string {
	dir := filepath.Join(siteDir, "..", "out", "screens")
	require.NoError(t, os.MkdirAll(dir, 0o755))
	return dir
}

// screenshot saves the viewport as a PNG file.
func (p *page) screenshot(file string) {
	p.t.Helper()
	p.waitForRender()
	png, err := chromedp.Run(p.ctx, chromedp.CaptureScreenshot())
	require.NoError(p.t, err)
	require.NoError(p.t, os.WriteFile(file, png, 0o644))
}
