//go:build slow

package cli

// This test covers the checks of cluster --ui. The browser tests in site/e2e cover the rest.

import (
	"io"
	"net"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOpenUI(t *testing.T) {
	t.Chdir(t.TempDir())
	a := &app{stderr: io.Discard}
	requireError := func(flags uiFlags, want string) {
		_, err := a.openUI(flags, "en")
		require.ErrorContains(t, err, want)
	}
	requireError(uiFlags{lan: true, port: defaultSitePort}, "need --ui")
	requireError(uiFlags{enabled: true, port: -1}, "invalid --port -1")
	requireError(uiFlags{enabled: true}, "no built site in site/dist")
	require.NoError(t, os.MkdirAll("site/dist/live", 0o755))
	writeFile(t, ".", "site/dist/index.html", nil)
	requireError(uiFlags{enabled: true}, "too old")

	writeFile(t, ".", "site/dist/live/index.html", nil)
	for _, lan := range []bool{false, true} {
		ui, err := a.openUI(uiFlags{enabled: true, lan: lan}, "zh")
		require.NoError(t, err)
		t.Cleanup(ui.close)
		require.Equal(t, !lan, ui.listener.Addr().(*net.TCPAddr).IP.IsLoopback())
		ui.start(nil, nil)
		require.Regexp(t, `^Control .*/zh/live/#token=\w{26}\n(View .*/zh/live/\n)+$`, ui.banner())
	}
}
