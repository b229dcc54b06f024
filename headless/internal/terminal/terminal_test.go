package terminal

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests cover terminal output: escaping of untrusted text, progress lines and color.

// Untrusted text must not be able to move the cursor, change colors or reverse the text direction.
func TestEscape(t *testing.T) {
	for in, want := range map[string]string{
		"plain\ttext\n":        "plain\ttext\n",
		"名字，\u3000€ é\u00a0\n": "名字，\u3000€ é\u00a0\n",
		"a\x00b\x1b[2Jc\r":     `a\x00b\x1b[2Jc\x0d`,
		"\u009b1m\u202eabc":    `\u009b1m\u202eabc`,
		"\ufffd\xff\xfe":       "\ufffd" + `\xff\xfe`,
	} {
		assert.Equal(t, want, Escape(in))
		var b bytes.Buffer
		n, err := fmt.Fprint(NewEscaper(&b), in)
		require.NoError(t, err)
		assert.Equal(t, len(in), n)
		assert.Equal(t, want, b.String())
	}
}

func TestEscapeJSON(t *testing.T) {
	const text = "名\x7f\u009b\\\u202e\U000e0041😀\n"
	data, err := json.MarshalIndent([]string{text}, "", "\t")
	require.NoError(t, err)
	data = EscapeJSON(data)
	assert.Equal(t, "[\n\t"+`"名\u007f\u009b\\\u202e\udb40\udc41😀\n"`+"\n]", string(data))
	var decoded []string
	require.NoError(t, json.Unmarshal(data, &decoded))
	assert.Equal(t, []string{text}, decoded)
}

func TestProgressIsOnlyForTerminals(t *testing.T) {
	var b bytes.Buffer
	ShowProgress(&b, "1 of 2")
	ShowProgress(NewEscaper(&b), "1 of 2")
	assert.Empty(t, b.String())
}

func TestColor(t *testing.T) {
	device, err := os.Open(os.DevNull) // a character device, like a terminal
	require.NoError(t, err)
	defer device.Close()
	t.Setenv("TERM", "xterm")
	t.Setenv("NO_COLOR", "")
	assert.Equal(t, "\x1b[31mx\x1b[0m", StyleFor(device).Red("x"))
	assert.Equal(t, "x", StyleFor(&bytes.Buffer{}).Red("x"))
	t.Setenv("NO_COLOR", "1")
	assert.Equal(t, "x", StyleFor(device).Red("x"))
}
