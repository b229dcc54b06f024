//go:build slow

package render

// This test checks that the front end formats templates as package locale does.

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/locale"
)

// formatScript prints the text for each input, after adding the input's templates.
const formatScript = `
import { readFileSync } from 'node:fs';
import { addCatalog, tDynamic } from './src/lib/i18n.ts';
for (const line of readFileSync(0, 'utf8').split('\n')) {
  const { templates, keys, params } = JSON.parse(line);
  addCatalog(templates);
  console.log(JSON.stringify(keys.map((key) => tDynamic(key, params))));
}`

func TestFrontEndFormatsTheSameText(t *testing.T) {
	catalog, err := locale.Load("en") // it has singular forms
	require.NoError(t, err)
	templates := catalog.Templates()
	keys := append(slices.Sorted(maps.Keys(templates)), "unknown.{count}")
	for _, count := range []any{0, 1, "1", 2} {
		// Values are not expanded, and most placeholders get none.
		params := map[string]any{"count": count, "name": "{count} $&", "broker": ""}
		var want []string
		for _, key := range keys {
			want = append(want, catalog.Format(key, "count", count, "name", params["name"], "broker", ""))
		}
		input := toJSON(map[string]any{"templates": templates, "keys": keys, "params": params})
		require.JSONEq(t, string(toJSON(want)), runTypeScript(t, formatScript, input)[0])
	}
}
