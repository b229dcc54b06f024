//go:build slow

package e2e

// This file checks that the simulator's errors follow the page's language.

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestChinesePagesExplainMistakesInChinese(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	screenshot := func(name string) { p.screenshot(filepath.Join(screenshotDir(t), "zh-error-"+name+".png")) }

	p.openSandbox("zh/sandbox/")
	p.tryCommand(`expect "订单主题的分区" = = 1`)
	p.waitForText(".command-output", "^")
	require.NotContains(t, p.visibleText(".command-output"), "script:")
	screenshot("typo")
	p.tryCommand("brokr kill 1")
	p.waitForText(".command-output", "“brokr”")

	p.dropFile("run.json", "{\"schema\":3,\n,")
	p.waitForText(".notice", "run.json: 文件第 2 行已损坏")
	screenshot("file")

	p.openAssignment("zh/exercises/?assignment=pair", "Ada")
	p.openPart(sampleExercise, "bounce")
	p.tryCommand("broker kill x")
	p.waitForText("body", "命令无法执行：")
	require.Regexp(t, `命令无法执行：.*\p{Han}`, p.visibleText("body"))
	screenshot("exercise")
}
