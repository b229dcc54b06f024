//tier:slow renders every lesson and page
package render

import (
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/lessons/load"
)

// This file sets up the site builder that the tests in this package use.

// sharedBuilder runs every built-in lesson once and shares the traces among all tests.
var sharedBuilder = sync.OnceValues(func() (*builder, error) {
	c, err := load.BuiltInCourse()
	if err != nil {
		return nil, err
	}
	b, err := newBuilder(c, &Assets{}, Options{})
	if err != nil {
		return nil, err
	}
	return b, b.traceLessons()
})

// testBuilder returns a builder for the built-in course that has not generated any files.
func testBuilder(t *testing.T) *builder {
	t.Helper()
	shared, err := sharedBuilder()
	require.NoError(t, err)
	b := *shared
	b.files = Files{}
	return &b
}
