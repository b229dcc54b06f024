package program

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFullWidth(t *testing.T) {
	for source, want := range map[string][2]string{
		"def f()：\n  pass":        {"：", ":"},
		"x = len（[]）":             {"（", "("},
		"x = “a”":                 {"“", `"`},
		"x = 【1】":                 {"【", "["},
		"def f():\n\u3000\u3000x": {"\u3000", " "},
		"x =\u00a01":              {},
		"x = 1 $ 2":               {},
		"x = '，' +  # 注释：，":       {},
	} {
		_, err := Load(source, nil)
		require.NotNil(t, err, source)
		found, meant := err.FullWidth()
		assert.Equal(t, want, [2]string{found, meant}, "%s: %s", source, err.Detail)
	}
}
