package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// Flags may be spelled with one dash or two, but their values are never rewritten.
func TestNormalizeFlags(t *testing.T) {
	t.Parallel()
	for given, want := range map[string]string{
		"run -zk h/x -json -lang=zh a": "run --zk h/x --json --lang=zh a",
		"run --f - -v":                 "run --file - --verbose",
		"run -vf a":                    "run -vf a",
		"run -- -json":                 "run -- -json",
		"grade -class -json -j8":       "grade --class -json -j8",
		"run -limit -12":               "run --limit -12",
		"course build a -url u --o b":  "course build a --url u --output b",
	} {
		assert.Equal(t, strings.Fields(want), normalizeFlags(new(app).rootCommand(), strings.Fields(given)))
	}
}
