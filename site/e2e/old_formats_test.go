//go:build slow

package e2e

// These tests check that links and saved work from an earlier release get a clear message in
// both languages, and that nothing of the reader's is lost. That release wrote the inputs.

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// oldLink is a sandbox session with the command "fix.never-led on".
const oldLink = "#v=3&seed=1&k=XY6xDsIwDER_xfLsoiRiYOFL0gwlMVJElCAnRXw-LgyolW7wye989oiEsax9sMBN2oOlXw1ZcnP9WehjkQFm" +
	"rmsduUBOhQ87e_Buz472zBGi8DIYmiStAG_IkQ3gLekU9gEk7ydLqu27TYE0cLYXwnt-nyq_WKbCCZqy-I9-0aB3Pw&c=ba82d4df"

func TestOldSandboxSessionStaysInTheAddressBar(t *testing.T) {
	t.Parallel()
	for lang, want := range map[string]string{"": "older version", "zh/": "旧版"} {
		// A session that survives a reload is in the history entry, where the next run replaces it.
		saved := newPage(t, pageOptions{script: "if (location.host) history.replaceState(" + quote(oldLink) + ", '')"})
		for p, fragment := range map[*page]string{saved: "", newPage(t, pageOptions{}): oldLink} {
			p.openSandbox(lang + "sandbox/" + fragment)
			require.Contains(t, p.text(".notice"), want)
			p.runCommand("broker kill 1")
			p.waitUntil("history.state?.startsWith('#v=5&')")
			require.Equal(t, oldLink, eval[string](p, "location.hash"))
			p.requireNoErrors()
		}
	}
}

func TestOldExerciseCommandsAreKept(t *testing.T) {
	t.Parallel()
	for _, old := range []string{
		"notice write topics/orders", "client silent A", "fix.never-led on",
		"until step.msg = brokers.changed", "until ctl[0].isActive",
	} {
		saved := []string{"hold 0", old, "release 0"}
		script := seedCommands(t, saved)
		p := openSample(t, "bounce", pageOptions{script: script})
		p.waitForText(".restore-error", "still saved")
		p.tryCommand("broker kill 1")
		p.click(undoButton)
		require.Equal(t, saved, p.submittedPart("bounce").Commands, old)
		p.click("a[hreflang=zh]")
		p.waitForText(".restore-error", "仍然保留")
		require.JSONEq(t, mustJSON(t, saved), eval[string](p, savedCommands), old)
		p.requireNoErrors()
	}
}
