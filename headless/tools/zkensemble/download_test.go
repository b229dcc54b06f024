package zkensemble

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestFetch checks that a jar is cached only if its checksum matches, that a damaged copy is
// replaced, and that a good copy needs no network.
func TestFetch(t *testing.T) {
	const sumOfABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad" // FIPS 180-2
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		io.WriteString(w, r.URL.Path[1:])
	}))
	defer server.Close()
	file := filepath.Join(t.TempDir(), "a.jar")

	require.ErrorContains(t, fetch(server.URL+"/tampered", sumOfABC, file), "checksum")
	require.NoFileExists(t, file)

	require.NoError(t, os.WriteFile(file, []byte("ab"), 0o644))
	require.NoError(t, fetch(server.URL+"/abc", sumOfABC, file))
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, "abc", string(data))

	server.Close()
	require.NoError(t, fetch(server.URL+"/abc", sumOfABC, file))
}
