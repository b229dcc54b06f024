package preview

// This test follows a preview through failed and successful builds.

import (
	"encoding/json"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/site/render"
)

func TestServesLatestSuccessfulBuild(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "course.yaml")
	s := New(dir, func() (render.Files, error) {
		text, err := os.ReadFile(file)
		return render.Files{"index.html": append([]byte("</head>"), text...), "offline.js": nil}, err
	})
	get := func(url string) string {
		response := httptest.NewRecorder()
		s.ServeHTTP(response, httptest.NewRequest("GET", url, nil))
		return response.Body.String()
	}
	poll := func() (current status) {
		s.rebuildIfChanged()
		require.NoError(t, json.Unmarshal([]byte(get("/preview.json")), &current))
		return current
	}
	require.Contains(t, poll().Problems, "course.yaml")
	require.Contains(t, get("/lessons/any/"), "/preview.js")

	require.NoError(t, os.WriteFile(file, []byte("first"), 0o600))
	first := poll()
	require.Empty(t, first.Problems)
	require.Contains(t, get("/"), first.Version+`"></script></head>first`)
	require.Contains(t, get("/offline.js"), "skipWaiting")
	require.Equal(t, first, poll(), "nothing has changed")

	require.NoError(t, os.Remove(file))
	require.NotEmpty(t, poll().Problems)
	require.Contains(t, get("/"), first.Version+`"></script></head>first`)

	require.NoError(t, os.WriteFile(file, []byte("second"), 0o600))
	require.NotEqual(t, first.Version, poll().Version)
	require.Contains(t, get("/"), "second")
}

func TestSavingAnImageIsAChange(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(dir, "20-racks/art"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "20-racks/en.md"), nil, 0o600))
	before := fingerprint(dir)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "20-racks/art/racks.png"), nil, 0o600))
	require.NotEqual(t, before, fingerprint(dir))
}
