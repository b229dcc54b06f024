package e2e

// These tests cover the view that shows the age of each config change notification according to
// each broker's clock. A broker purges the notifications that it considers older than 15 minutes.

import (
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

func TestAgesFollowEachBrokersClock(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.skipQuestions("16-purge")
	p.visitStep("16-purge", "gone0")
	p.waitForHeadline("16-purge", "gone0", "en")
	p.waitFor(".ages")
	require.Equal(t, [][]string{
		{"00", "*16:11", "*16:11", "*16:11"},
		{"01", "*15:01", "*15:01", "*15:01"},
		{"02", "2:11", "2:11", "2:11"},
		{"03", "0:00", "0:00", "0:00"},
	}, eval[[][]string](p, "e2e.notificationAges()"))
	require.Equal(t, "15:00", p.text(".axis b"))

	p.visitStep("16-purge", "early")
	p.waitForHeadline("16-purge", "early", "en")
	p.waitForCount(".notification", 2)
	require.Equal(t, [][]string{{"00", "*20:00", "0:00", "0:00"}, {"01", "*20:00", "0:00", "0:00"}},
		eval[[][]string](p, "e2e.notificationAges()"))
	require.Equal(t, [][]string{
		{"09:37:00", "skew +20:00", "1", "7000"},
		{"09:17:00", "skew ±0:00", "0", "≠ 3000"},
		{"09:17:00", "skew ±0:00", "1", "7000"},
	}, eval[[][]string](p, "e2e.brokerClocks()"))
	p.requireAccessible("ages")

	p.click(".ages .toggle") // Switch to the znode table and back.
	require.True(t, p.exists(".znode-table"))
	require.False(t, p.exists(".ages"))
	p.click(".charts .toggle")
	require.True(t, p.exists(".ages"))
	p.requireNoErrors()
}

func TestClockJumpAnimatesHands(t *testing.T) {
	p := newPage(t, pageOptions{script: "e2e.logAgeAnimations()"})
	p.skipQuestions("16-purge")
	p.visitStep("16-purge", "lost")
	p.waitForHeadline("16-purge", "lost", "en")
	p.waitFor(".motion")
	p.waitFor(".ages")
	p.press("ArrowRight")
	p.waitForHeadline("16-purge", "hour", "en")
	animations := eval[[]string](p, "e2e.animations")
	require.Contains(t, animations, "hand 600")
	require.NotContains(t, animations, "hand 0")
	p.requireNoErrors()
}

// agesWithoutSkew returns the expected rows when all three brokers agree on the time.
func agesWithoutSkew(ages ...string) [][]string {
	var out [][]string
	for i, age := range ages {
		out = append(out, []string{"0" + strconv.Itoa(i), age, age, age})
	}
	return out
}

func TestAdvanceClockByFifteenMinutes(t *testing.T) {
	for _, size := range []viewport{desktop, phone} {
		p := newPage(t, pageOptions{
			viewport: size,
			script:   "e2e.logAgeAnimations()",
		})
		p.skipQuestions("16-purge")
		p.visitStep("16-purge", "line")
		p.waitFor(".motion")
		p.waitFor(".clock-controls button:not([disabled])")
		require.Equal(t, agesWithoutSkew("*16:00", "14:50", "2:00"),
			eval[[][]string](p, "e2e.notificationAges()"))
		waitForAges := func(want [][]string) {
			p.waitUntil("JSON.stringify(e2e.notificationAges()) === " + quote(mustJSON(t, want)))
		}
		p.press("z")
		waitForAges(agesWithoutSkew("*31:00", "*29:50", "*17:00"))
		require.Equal(t, "clock +11s until step.i >= 0\nclock +15m\nuntil idle\n",
			p.requireMatchesNativeRun().Script)
		require.Contains(t, eval[[]string](p, "e2e.animations"), "01 2 600",
			"notification 1 on broker 2")
		require.Contains(t, p.text(".caption"), "900000 ms have passed")
		require.Contains(t, p.text(".caption"), "Forked at step 0",
			"the branches differ even though their next events have equal IDs and no changes")
		require.Equal(t, "09:48:00", eval[[][]string](p, "e2e.brokerClocks()")[2][0])
		p.requireAccessible("fifteen minutes later")

		p.click(".clock-controls button:last-child")
		waitForAges(agesWithoutSkew("*46:00", "*44:50", "*32:00"))
		require.Equal(t,
			"clock +11s until step.i >= 0\nclock +15m\nuntil idle\nclock +15m\nuntil idle\n",
			p.requireMatchesNativeRun().Script)
		p.press("ArrowLeft")
		waitForAges(agesWithoutSkew("*31:00", "*29:50", "*17:00"))
		p.requireNoErrors()
	}
}

// TestClockSkewSlider checks that skew affects only one broker, that each adjustment replaces the
// previous one, and that the broker then purges notifications early.
func TestClockSkewSlider(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.skipQuestions("16-purge")
	p.visit("zh/lessons/16-purge/#s=" + stepNumber(t, "16-purge", "line"))
	p.waitFor(".skew input:not([disabled])")
	slider := `document.querySelector('.clock[data-b="1"] .skew input')`
	waitForSlider := func(value, label string) {
		p.waitUntil(slider+".value === '"+value+"'",
			slider+".getAttribute('aria-valuetext') === '"+label+"'")
	}
	waitForSlider("0", "准时")
	p.execute(slider + ".focus()")
	p.typeKeys(kb.ArrowRight)
	p.waitUntil("controllerscopePage.inputs().includes('skew 1 +1m')")
	waitForSlider("1", "快 1 分钟")
	p.typeKeys(kb.ArrowLeft)
	p.typeKeys(kb.ArrowLeft)
	p.waitUntil("controllerscopePage.inputs().includes('skew 1 -1m')")
	waitForSlider("-1", "慢 1 分钟")
	p.typeKeys(kb.End)
	p.waitUntil("controllerscopePage.inputs().includes('skew 1 +30m')")
	waitForSlider("30", "快 30 分钟")
	require.Equal(t, "clock +11s until step.i >= 0\nskew 1 +30m\nuntil idle\n",
		p.requireMatchesNativeRun().Script)
	require.Equal(t, [][]string{
		{"00", "*16:00", "*46:00", "*16:00"},
		{"01", "14:50", "*44:50", "14:50"},
		{"02", "2:00", "*32:00", "2:00"},
	}, eval[[][]string](p, "e2e.notificationAges()"))
	require.True(t, eval[bool](p, "document.activeElement === "+slider))

	p.press("f")
	p.waitFor(".inspector input[name=line]")
	p.submitText(".inspector input[name=line]", "config set topics/orders retention.ms=9000")
	p.waitUntil("controllerscopePage.inputs().includes('9000')")
	p.requireMatchesNativeRun()
	p.press("End")
	p.waitForCount(".notification.gone", 4)
	require.Equal(t, []string{"*46:00", "*44:50", "*32:00", "*30:00"},
		eval[[]string](p, "e2e.notificationAges().map(n => n[2])"),
		"broker 1 considers even the new notification expired")
	require.NotContains(t, eval[string](p, "controllerscopePage.dump()"),
		"/config/changes/config_change")
	p.requireNoErrors()
}
