//go:build slow

package render

import (
	"log"
	"os"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/trace"
	"controllerscope/lessons/load"
)

// This file builds the built-in course once for all the tests in this package.

// sharedCache lets sharedBuilder and publishedSite record each lesson only once. It starts empty.
var sharedCache Cache

func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "render")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	sharedCache.Dir = dir
	m.Run()
}

// sharedBuilder has run every built-in lesson.
var sharedBuilder = sync.OnceValues(func() (*builder, error) {
	c, err := load.BuiltInCourse()
	if err != nil {
		return nil, err
	}
	b, err := newBuilder(c, &Assets{}, Options{Cache: &sharedCache})
	if err != nil {
		return nil, err
	}
	err = b.traceLessons()
	b.options.Cache = nil // Only the recordings are independent of the assets and options.
	return b, err
})

const (
	publishedRoot  = "https://example.edu/a%20b/"
	publishedStyle = "published.css"
)

// publish returns the site of the built-in course at publishedRoot.
func publish(style string, cache *Cache) (Files, error) {
	c, err := load.BuiltInCourse()
	if err != nil {
		return nil, err
	}
	address, err := ParseAddress(publishedRoot)
	if err != nil {
		return nil, err
	}
	assets := &Assets{AppStyle: style, Files: Files{PreviewFile: []byte("picture")}}
	return Generate(c, assets, Options{Address: address, Cache: cache})
}

// publishedSite is a build that has read nothing from disk.
var publishedSite = sync.OnceValues(func() (Files, error) { return publish(publishedStyle, &sharedCache) })

// testBuilder returns a builder for the built-in course that has not generated any files.
func testBuilder(t *testing.T) *builder {
	t.Helper()
	shared, err := sharedBuilder()
	require.NoError(t, err)
	return shared.fork()
}

// tracesOf returns the trace of each of a lesson's runs.
func tracesOf(t *testing.T, l *tracedLesson) (traces []*trace.Trace) {
	for _, run := range l.Runs {
		recorded, err := traceScenario(l.Inputs(run))
		require.NoError(t, err)
		traces = append(traces, recorded)
	}
	return traces
}
