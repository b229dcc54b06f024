//go:build slow

package e2e

// This file lets a page use the native build of the simulator. Most tests are about the page, and loading and
// running the WASM would take more than half of their time. Package wasm checks that both builds give the same
// responses.

import (
	_ "embed"
	"io"
	"net/http"
	"path"
	"strings"
	"sync"
	"testing"

	"controllerscope/headless/testkit/testsize"
	"controllerscope/wasm/api"
)

//go:embed testdata/native-worker.js
var nativeWorker string

// usesWASM reports whether a test's pages run the simulator as a reader's do.
func usesWASM(t *testing.T, options pageOptions) bool {
	isJourney := strings.HasPrefix(t.Name(), "TestJourney")
	return options.wasm || options.serviceWorker || isJourney || testsize.IsExhaustive()
}

// withNativeSimulator serves testdata/native-worker.js in place of the site's worker, and answers its calls.
func withNativeSimulator(t *testing.T, site http.Handler) http.Handler {
	var mu sync.Mutex // A page makes one call at a time, but a closed page may have left one running.
	simulators := map[string]*api.API{}
	t.Cleanup(func() {
		mu.Lock()
		defer mu.Unlock()
		for _, simulator := range simulators {
			simulator.Close()
		}
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		switch {
		case !strings.HasPrefix(path.Base(r.URL.Path), "worker-") || query.Has("wasm"):
			site.ServeHTTP(w, r)
		case r.Method == http.MethodGet:
			w.Header().Set("Content-Type", "text/javascript")
			io.WriteString(w, nativeWorker)
		default:
			request, err := io.ReadAll(r.Body)
			if err != nil {
				return // The page has closed.
			}
			mu.Lock()
			defer mu.Unlock()
			worker := query.Get("worker")
			if simulators[worker] == nil {
				simulators[worker] = api.New()
			}
			io.WriteString(w, simulators[worker].Call(query.Get("method"), string(request)))
		}
	})
}
