package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/zk/zktree"
)

func TestJSONEscapesControlCharacters(t *testing.T) {
	const text, escaped = "a\u202e\u009b\U000e0041", `a\u202e\u009b\udb40\udc41`
	file, _ := recordTrace(t, "zk create /note "+text+"\nuntil idle\n")
	for name, output := range map[string]string{
		"trace":  string(readFile(t, file)),
		"events": mustRun(t, "run", "--trace", file, "--json"), // it verifies the hashes
		"dump":   string(formatDumpJSON(zktree.Tree{{Path: "/note", Data: []byte(text)}}, nil)),
	} {
		assert.Contains(t, output, escaped, name)
		assert.NotContains(t, output, text, name)
	}
}
