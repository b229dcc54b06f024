//go:build slow

package e2e

// This test checks that the WASM engine in the browser returns the same bytes as the native engine. It takes only
// a sample, because package wasm compares every run under Node.js.

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/wasm/api"
	"controllerscope/wasm/wasmtest"
)

// workerPage calls the engine through the site's worker, without the UI. Its format arguments are
// the quoted URLs of the worker and the WASM module.
const workerPage = `<!doctype html>
<link rel="icon" href="data:,">
<script>
  const worker = new Worker(%s, { type: 'module' });
  const pending = [];
  worker.onmessage = ({ data }) => pending[data.id - 1]?.(data.json); // A progress report has no ID.
  const call = (op, args) =>
    new Promise((resolve) => worker.postMessage({ id: pending.push(resolve), op, args }));
  const ready = call('init', JSON.stringify({ wasm: %s }));
  const responseHash = (op, args) => ready.then(() => call(op, args)).then(e2e.sha256);
</script>`

func TestWASMMatchesNativeEngine(t *testing.T) {
	t.Parallel()
	setUp(t)
	assetURL := func(pattern string) string {
		files, err := filepath.Glob(filepath.Join(shared.dir, "a", pattern))
		require.NoError(t, err)
		require.Len(t, files, 1)
		return "/a/" + filepath.Base(files[0])
	}
	p := newPage(t, pageOptions{wasm: true, intercept: func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/probe" {
			return false
		}
		w.Header().Set("Content-Type", "text/html")
		fmt.Fprintf(w, workerPage, quote(assetURL("worker-*.js")), quote(assetURL("core-*.wasm")))
		return true
	}})
	p.load("probe")
	all, err := wasmtest.LessonRuns()
	require.NoError(t, err)
	for seed := range testsize.Pick[uint64](1, 1, 50) {
		text, err := fuzz.Generator{}.Script(seed, zkmem.New(zkmem.Options{}))
		require.NoError(t, err)
		all = append(all,
			scenario.Inputs{Name: fmt.Sprintf("random/%d", seed), Script: text, Seed: seed})
	}
	native := api.New()
	for _, inputs := range sample(all, 20, len(all)-1) {
		request := mustJSON(t,
			map[string]any{"setup": inputs.Setup, "script": inputs.Script, "seed": inputs.Seed})
		want := sha256.Sum256([]byte(native.Call("load", request)))
		require.Equal(t, hex.EncodeToString(want[:]),
			eval[string](p, "responseHash('load', "+quote(request)+")"), inputs.Name)
	}
}
