package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// loadModule loads a module m with the given files.
func loadModule(t *testing.T, files map[string]string, patterns ...string) ([]testPackage, error) {
	module := fstest.MapFS{"go.mod": {Data: []byte("module m\n")}}
	for name, text := range files {
		module[name] = &fstest.MapFile{Data: []byte(text)}
	}
	t.Chdir(t.TempDir())
	require.NoError(t, os.CopyFS(".", module))
	return load(patterns)
}

func TestEachTestIsSelectedOnce(t *testing.T) {
	packages, err := loadModule(t, map[string]string{
		"mixed/a_test.go":    "package mixed\nfunc TestUnit()\n// Soak.\n//\n//tier:slow for hours\nfunc TestSoak()",
		"unit/a_test.go":     "package unit_test\nfunc TestUnit()",
		"untested/a.go":      "package untested",
		"browser/a_test.go":  "package browser\nfunc TestLayout()\n//tier:quick\nfunc TestJourney()",
		"browser/b_test.go":  "//tier:slow\npackage browser",
		"ensemble/a_test.go": "//tier:slow\npackage ensemble\nfunc TestSoak()",
	}, "./unit", "./...")
	require.NoError(t, err)
	for tiers, want := range map[[2]string]string{
		{quick, quick}: "-skip ^(TestSoak)$ m/unit m/mixed",
		{quick, slow}:  "-run ^(TestSoak)$ m/mixed",
		{slow, quick}:  "-run ^(TestJourney)$ m/browser",
		{slow, slow}:   "-skip ^(TestJourney)$ m/browser m/ensemble",
	} {
		args, err := arguments(packages, tiers[0], tiers[1])
		require.NoError(t, err)
		assert.Equal(t, want, strings.Join(args, " "), tiers)
	}
}

func TestNamesakeCannotChangeTier(t *testing.T) {
	packages, err := loadModule(t, map[string]string{
		"a/a_test.go": "package a\n//tier:slow\nfunc TestSoak()",
		"b/b_test.go": "package b\nfunc TestSoak()",
	}, "./...")
	require.NoError(t, err)
	_, err = arguments(packages, quick, quick)
	assert.EqualError(t, err, "TestSoak has different tiers in m/a and m/b; rename one")
}

func TestIneffectiveDirectiveIsRejected(t *testing.T) {
	for _, text := range []string{
		"//tier:slwo\nfunc TestSoak()", "//tier:slow\n\nfunc TestSoak()", "//tier:slow\nfunc helper()",
	} {
		_, err := loadModule(t, map[string]string{"a_test.go": "package a\n" + text}, ".")
		assert.ErrorContains(t, err, "a_test.go:2:1: want //tier:quick or //tier:slow above a test")
	}
}
