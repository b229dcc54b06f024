package main

// These tests check what the production JavaScript bundle includes and omits.

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/need"
)

// bundleContains bundles the front end and reports whether any output file contains text.
func bundleContains(t *testing.T, testHooks bool, text string) bool {
	t.Helper()
	need.NodeModules(t, "..")
	assets, err := bundle("..", testHooks)
	require.NoError(t, err)
	for _, data := range assets.Files {
		if strings.Contains(string(data), text) {
			return true
		}
	}
	return false
}

func TestProductionBundleHasNoTestHooks(t *testing.T) {
	require.False(t, bundleContains(t, false, "controllerscopePage"))
	require.True(t, bundleContains(t, true, "controllerscopePage"))
}

func TestBundleKeepsLicenseComments(t *testing.T) {
	require.True(t, bundleContains(t, false, "SPDX-License-Identifier: BSD-3-Clause"))
}
