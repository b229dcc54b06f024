// This file tests syntax errors in Chinese, their carets after wide characters, and the masking of secrets in them.

package script_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
)

func syntaxErrorLines(t *testing.T, text, language string) []string {
	t.Helper()
	_, err := scenario.Commands().Parse("f", text)
	require.Error(t, err, text)
	return strings.Split(locale.Describe(err, language), "\n")
}

func TestErrorsInChinese(t *testing.T) {
	for text, want := range map[string]string{
		"brokr stop 1":            "f:1:1: 未知的命令“brokr”；是不是想输入 broker？",
		"broker stop x":           "f:1:13: 此处应为 Broker ID（如 1）；用法：broker stop N",
		"expect broker[0].upp":    "f:1:18: 未知的字段“upp”；是不是想输入 up？",
		"expect broker[0].up = 3": "f:1:23: broker[0].up 是布尔值，不能与 3 比较",
		"kafka-server-start.sh":   "f:1:1: 不支持 kafka-server-start；请改用“broker start N”",
	} {
		assert.Equal(t, want, syntaxErrorLines(t, text, "zh")[0])
	}
	lines := syntaxErrorLines(t, strings.Repeat("x\n", 30), "zh")
	assert.Equal(t, "错误太多，已在第 20 行停止检查", lines[len(lines)-1])
}

func TestExplanationInChinese(t *testing.T) {
	expr, err := script.ParseExpr("broker[0].up or count(broker) > 1")
	require.NoError(t, err)
	assert.Contains(t, expr.Explain(&script.Scope{}).Text("zh"), "\n    count(broker) 的值为 0\n")
}

func TestCaretCountsTerminalColumns(t *testing.T) {
	for text, want := range map[string]struct{ before, width int }{
		"topic create 订单 x":                               {18, 1},
		"broker stop 一号":                                  {12, 4},
		"broker\u3000stop\u3000１":                         {14, 2},
		"topic create 订单":                                 {17, 1},
		"topic create cafe\u0301 x":                       {18, 1},
		"topic create " + strings.Repeat("长", 200) + " x": {1 + 2*79 + 1, 1},
	} {
		for _, language := range []string{"en", "zh"} {
			underline := strings.Repeat(" ", 4+want.before) + strings.Repeat("^", want.width)
			assert.Equal(t, underline, syntaxErrorLines(t, text, language)[2], text)
		}
	}
}

func TestSecretsAreMaskedInBothLanguages(t *testing.T) {
	for _, text := range []string{
		`password=hush`,
		`fix.password="hush" on`,
		`expect event.name = "password=hush"`,
		`expect event.name = 'password="hush"'`,
		`expect event.index = "password=hush"`,
		`expect event.index = 'password=hush'`,
		`expect event.index = [1, "password=hush"]`,
		`expect broker[password=hush].up`,
	} {
		for _, language := range []string{"en", "zh"} {
			lines := syntaxErrorLines(t, text, language)
			assert.Contains(t, lines[0], "****", text)
			assert.NotContains(t, strings.Join(lines, "\n"), "hush")
		}
	}
}
