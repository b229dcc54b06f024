package main

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSelectsWhatTheTagChanges(t *testing.T) {
	tests, err := slowTests(fstest.MapFS{
		"a/helpers_test.go": {Data: []byte(`package a
			var count = testsize.Pick(1, 2, 3)
			func (f fixture) seeds() int { return count }
			func plain() {}`)},
		"a/quick_test.go": {Data: []byte(`package a
			func TestDirect(t *testing.T) { testsize.SkipIfQuick(t, "") }
			func TestThroughHelpers(t *testing.T) { fixture{}.seeds() }
			func TestPlain(t *testing.T) { plain() }`)},
		"a/slow_test.go": {Data: []byte("//go:build slow && !js\n\npackage a\n" +
			"func TestTagged(t *testing.T) {}\nfunc FuzzTagged(f *testing.F) {}")},
		"b/quick_test.go": {Data: []byte("//go:build unix\n\npackage b\n" +
			"func TestInAnotherDirectory(t *testing.T) { fixture{}.seeds() }")},
	})
	require.NoError(t, err)
	assert.Equal(t, []string{"FuzzTagged", "TestDirect", "TestTagged", "TestThroughHelpers"}, tests)
}

func TestSelectingNothingIsAnError(t *testing.T) {
	_, err := slowTests(fstest.MapFS{"a/quick_test.go": {Data: []byte("package a\nfunc TestPlain(t *testing.T) {}")}})
	assert.EqualError(t, err, `no test depends on the build tag "slow"`)
}

func TestReportsAFileThatDoesNotParse(t *testing.T) {
	_, err := slowTests(fstest.MapFS{"a/broken_test.go": {Data: []byte("package a\nfunc {")}})
	assert.ErrorContains(t, err, "a/broken_test.go:2")
}
