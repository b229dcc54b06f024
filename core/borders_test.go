package core_test

import (
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// This test enforces the borders in README.md, for the whole module: the product does not depend on the
// add-ons, and the add-ons do not depend on each other.

// addOns lists the folders of each add-on. Everything else is the product, which anything may import.
var addOns = map[string][]string{
	"the operator tools": {"core/diagnosis", "core/dump", "core/kafkalog"},
	"verification": {
		"core/scenario/cases", "core/scenario/fuzz", "core/zk/zktest", "site/fidelity", "headless/verify",
	},
}

// exceptions lists, for each package of an add-on, the packages that import it from across a border.
// Entries may be removed, but not added.
var exceptions = map[string][]string{
	// The command line tool and the sandbox offer the add-ons to users.
	"core/diagnosis": {"headless/internal/cli", "wasm/api"},
	// The simulator can start from a dump.
	"core/dump": {"core/sim", "headless/internal/cli", "wasm/api"},
	// Steps show the lines that Kafka would log, and the search finds them.
	"core/kafkalog": {
		"headless/internal/cli", "headless/internal/live/feed", "headless/internal/live/liveui",
		"headless/verify/recorder", "site/render", "site/render/lessonjson", "wasm/api",
	},
	// The sandbox injects random faults, and the Fidelity page publishes the results of verification.
	"core/scenario/fuzz": {"site/render", "wasm/api"},
	"site/fidelity":      {"site/render"},
}

// addOnOf returns the add-on that contains a package, or "".
func addOnOf(pkg string) string {
	for name, folders := range addOns {
		if slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(pkg+"/", folder+"/") }) {
			return name
		}
	}
	return ""
}

// importers returns the packages that import each package of the module. Tests and their helpers may import
// anything, so they are left out.
func importers(t *testing.T) map[string][]string {
	skipped := []string{"node_modules", "testdata", "testkit", "out", "dist", ".git"}
	module, found := modulePath(t), map[string][]string{}
	err := filepath.WalkDir("..", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains(skipped, entry.Name()):
			return fs.SkipDir
		case !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go"):
			return nil
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		pkg := strings.TrimPrefix(path.Dir(filepath.ToSlash(file)), "../")
		for _, spec := range parsed.Imports {
			imported, ok := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), module+"/")
			if ok && !slices.Contains(found[imported], pkg) {
				found[imported] = append(found[imported], pkg)
			}
		}
		return nil
	})
	require.NoError(t, err)
	return found
}

func TestOnlyListedImportsCrossABorder(t *testing.T) {
	all := importers(t)
	for _, imported := range slices.Sorted(maps.Keys(all)) {
		addOn := addOnOf(imported)
		isAllowed := func(pkg string) bool { return addOn == "" || addOnOf(pkg) == addOn }
		crossing := slices.DeleteFunc(all[imported], isAllowed)
		assert.ElementsMatch(t, exceptions[imported], crossing,
			"%s is part of %s. List A has the packages that may import it, and list B those that do.", imported, addOn)
	}
	for imported := range exceptions {
		assert.NotEmpty(t, all[imported], "nothing imports %s any more", imported)
	}
	for _, folder := range slices.Concat(slices.Collect(maps.Values(addOns))...) {
		assert.DirExists(t, filepath.Join("..", folder))
	}
}
