//go:build slow

package e2e

// These tests check the site's workarounds for Safari, by imitating it.

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEnterThatEndsACompositionIsIgnored(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	isHandled := func(field, keyCode string) bool {
		return !eval[bool](p, query(field)+`.dispatchEvent(
			new KeyboardEvent('keydown', {key: 'Enter', keyCode: `+keyCode+`, bubbles: true, cancelable: true}))`)
	}
	p.openSandbox("sandbox/")
	p.press("/")
	p.waitFor(commandInput)
	require.False(t, isHandled(commandInput, "229"))
	require.True(t, isHandled(commandInput, "13"))

	p.search("epoch")
	require.False(t, isHandled(searchField, "229"))
	require.True(t, isHandled(searchField, "13"))
}

func TestDownloadCanBeReadAfterTheClick(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: "e2e.captureExports(); URL.revokeObjectURL = () => (e2e.isRevoked = true)"})
	p.load("lessons/")
	p.click(":not([hidden]) > [data-action=export]")
	p.waitUntil("e2e.downloads.length === 1")
	require.False(t, eval[bool](p, "e2e.isRevoked === true"))
}
