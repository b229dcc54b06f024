//go:build slow

package e2e

// These tests cover the pages that play prebuilt steps: the map of the controller and the bugs.

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	cdpage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// waitForExample waits until the map has loaded the example of the entry with the given ID.
func (p *page) waitForExample(id string) {
	p.t.Helper()
	p.waitUntil(fmt.Sprintf(`Boolean(document.querySelector('.narration [href="#%s"][aria-current]'))`, id))
	p.waitForRender()
}

func TestMapPlaysTransitionsInItsMachines(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.reduceMotion()
	p.load("controller/#NewPartition-OnlinePartition")
	p.waitFor("#NewPartition-OnlinePartition > [aria-current]")
	p.waitForText(".narration-content > .map-facts dl", "LeaderAndIsr")
	p.click("[data-action=next]")
	p.waitFor(`.panel-taken[data-edge="NewPartition>OnlinePartition"]`)

	p.focus("#OfflinePartition-OnlinePartition a")
	p.typeKeys("\r")
	p.waitForExample("OfflinePartition-OnlinePartition")

	for _, size := range []viewport{phone, laptop} {
		p.resize(size)
		for i := range 22 {
			p.execute("location.hash = 'state-machines'")
			p.waitForCount(".panel-labeled[data-edge]", 22)
			edge := eval[string](p, fmt.Sprintf("e2e.all('[data-edge]')[%d].dataset.edge", i))
			p.execute(`const path = ` + query(fmt.Sprintf("[data-edge=%q] path", edge)) + `;
				const middle = path.getPointAtLength(path.getTotalLength() / 2);
				const {x, y} = middle.matrixTransform(path.getScreenCTM());
				path.ownerSVGElement.dispatchEvent(new MouseEvent('click', {bubbles: true, clientX: x, clientY: y}));`)
			p.waitForExample(strings.Replace(edge, ">", "-", 1))
		}
	}
	p.requireAccessible("a transition")
}

func TestJourneyBugGalleryPlaysBothRuns(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.load("bugs/")
	p.waitFor("#unclean-cancellation .bug-thumbnail svg")
	require.Contains(t, p.text("#unclean-cancellation .bug-thumbnail"), "5 of them lost")

	p.click("#retried-write .bug-card")
	p.waitForText("#headline", "A topic is created")
	require.Equal(t, "Lesson 7: Topic creation", p.text(".bug-introduction a"))
	for _, title := range []string{
		"A response is lost", "The retry fails", "The leader is not told", "The write is recognized",
	} {
		p.waitFor(".cluster-diagram:not([data-playing])")
		p.click("[data-action=next]")
		p.waitForText("#headline", title)
	}

	p.goTo(eval[int](p, "controllerscopePage.player.steps.value.length") - 1)
	p.waitForCount("figure svg", 2)
	require.Contains(t, p.text("figure:first-child figcaption"), "The leader is not told")
	require.Contains(t, p.text("figure:last-child figcaption"), "The leader is told")
	require.True(t, p.exists("figure:first-child .cluster-item.is-problem"))
	require.False(t, p.exists("figure:last-child .cluster-item.is-problem"))
	require.Equal(t, p.bounds("figure:first-child").Top, p.bounds("figure:last-child").Top)
	p.requireAccessible("the end of a bug")
}

func TestExampleRecoversFromFailedDownload(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("controller/")
	p.waitForExample("BrokerChange")
	p.execute("e2e.realFetch = fetch; window.fetch = () => Promise.reject(new TypeError('offline'))")
	p.clickButton(".map-featured a", "A topic is created")
	p.waitFor(".notice span")
	p.execute("window.fetch = e2e.realFetch")
	p.clickButton(".map-featured a", "A topic is created")
	p.waitForExample("TopicChange")
	require.False(t, p.exists(".notice span"))
}

func TestControllerMapPlaysEventsAndPrintsOnOneSheet(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit("lessons/16-purge/?path=short#s=summary")
	p.clickButton(".onward-links a", "Finish: The controller on one page")
	p.waitForText("#headline", "A broker dies")
	require.Equal(t, 6, p.count(".map-featured a"))
	require.False(t, p.exists(".map-guide details[open]"), "the other events are folded")

	p.focus(`[data-id="part:cache"]`)
	p.typeKeys("\r")
	p.waitForText(".map-parts [open]", "ControllerContext")

	p.click("#events > summary")
	p.focus("#LogDirEventNotification a")
	p.typeKeys("\r")
	p.waitForText("#headline", "A disk fails")
	p.waitForText(".step-position", "Step 2 of 2") // It plays by itself.
	require.Equal(t, "#LogDirEventNotification", eval[string](p, "location.hash"))

	for _, link := range []string{
		"controller/#IsrChangeNotification", "zh/controller/#IsrChangeNotification",
		"controller/#state-machines", "zh/controller/#state-machines",
	} {
		p.load(link)
		p.waitForExample(strings.Split(link, "#")[1])
		for paper, inches := range map[string][2]float64{"Letter": {8.5, 11}, "A4": {8.27, 11.7}} {
			pdf, err := chromedp.Call(p.ctx, cdpage.PrintToPDF,
				cdpage.PrintToPDFParams{PaperWidth: inches[0], PaperHeight: inches[1]})
			require.NoError(t, err)
			require.Equal(t, 1, bytes.Count(pdf.Data, []byte("/Type /Page\n")), link+" "+paper)
		}
	}
}

func TestButtonsAreInTheSamePlaceOnEveryPage(t *testing.T) {
	t.Parallel()
	const edges = `e2e.all('.player-controls > button').map(button => button.getBoundingClientRect())
		.map(({left, right, top}) => [left, right, top].map(Math.round).join())`
	for _, size := range []viewport{laptop, phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.visit(sampleLessonPath)
		want := eval[[]string](p, edges)
		require.Len(t, want, 4)
		for path, next := range map[string]string{
			"lessons/03-election/#s=standby": "Do it for me",
			"lessons/10-bounce/#s=how-long":  "Show the results",
			"bugs/retried-write/":            "Next",
			"controller/#cache":              "Next",
		} {
			p.load(path)
			p.waitForText("[data-action=next]", next)
			require.Equal(t, want, eval[[]string](p, edges), path)
		}
	}
}
