package main

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

const root = "../../.."

func TestFilesAreUpToDate(t *testing.T) {
	files, err := generate(root)
	require.NoError(t, err)
	for name, want := range files {
		got, err := os.ReadFile(filepath.Join(root, name))
		require.NoError(t, err)
		assert.True(t, string(want) == string(got), `%s is out of date; run "make generate"`, name)
	}
}

// The reference comes from source code, whereas expressions are checked by reflection.
func TestReferenceAgreesWithReflection(t *testing.T) {
	files, err := generate(root)
	require.NoError(t, err)
	text := string(files[referenceFile])

	argument := regexp.MustCompile("(?:^| |<br>)`(\\w+)` \\(")
	for _, name := range events.Names() {
		row := regexp.MustCompile("(?m)^\\| `" + name + "` \\| [A-Z/].* \\| (.*) \\|$").FindStringSubmatch(text)
		require.NotNil(t, row, name)
		var want, got []string
		for _, member := range events.Type(name).Members {
			want = append(want, member.Name)
		}
		for _, match := range argument.FindAllStringSubmatch(row[1], -1) {
			got = append(got, match[1])
		}
		assert.Equal(t, want, got, name)
	}

	var walk func(path string, typ *state.Type)
	walk = func(path string, typ *state.Type) {
		for _, member := range typ.Members {
			inner, elem := path+member.Name, member.Type
			for ; elem.Kind == state.MapKind && elem.Key != ""; elem = elem.Elem {
				inner += "[" + placeholder(elem.Key) + "]"
			}
			assert.Contains(t, text, "| `"+inner+"` |")
			walk(inner+".", elem)
		}
	}
	walk("", state.Schema)
}

func TestRunOutsideRepositoryFails(t *testing.T) {
	_, err := generate(t.TempDir())
	assert.ErrorContains(t, err, "run this from the repository's root")
}

func TestMissingTagsAreReported(t *testing.T) {
	for field, want := range map[string]string{
		"Retries int": `document.Retries needs a tag such as json:"retries,omitempty"`,
		"Seen map[string]map[string]bool `json:\"seen\" key:\"broker\"`": "document.Seen needs a tag for",
	} {
		dir := t.TempDir()
		source := "package state\n\ntype document struct {\n" + field + "\n}\n"
		require.NoError(t, os.WriteFile(filepath.Join(dir, "schema.go"), []byte(source), 0o644))
		declared, err := parsePackage(dir)
		require.NoError(t, err)
		assert.ErrorContains(t, checkTags(declared), "schema.go:3: "+want)
	}
}
