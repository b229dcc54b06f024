package scenario_test

// These tests check that an error keeps its translation on the way out of a run.

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/zk/zktree"
)

func TestRejectedCommandsInChinese(t *testing.T) {
	r := start(t, scenario.Inputs{Setup: ordersOnTwoBrokers}, scenario.Options{})
	for line, want := range map[string]string{
		"broker kill 7":                        "Broker 7 不存在，集群中的 Broker 有 [0 1 2]",
		"broker start 0":                       "Broker 0 已经在运行",
		"hold 0.nope":                          "没有名为“nope”的线程",
		"client pause A":                       "请先执行 client open A",
		"produce orders-0 acks=2":              "acks 的值“2”无效",
		"producer start p orders-0 interval=1": "不支持的生产者配置“interval”",
		"cluster brokers=0":                    "cluster 必须是第一条命令",
		"# nothing":                            "请输入一条命令",
	} {
		err := r.Append(line)
		require.Error(t, err, line)
		assert.Contains(t, locale.Describe(err, "zh"), want)
	}
}

func TestFailuresInChinese(t *testing.T) {
	for text, want := range map[string]string{
		"expect broker[7].up":                   `^script:1: expect broker\[7\].up: 表达式不成立\n.*\p{Han}`,
		"until broker[7].up":                    `表达式始终不成立（t=\d+ ms，\d+ 个动作在排队`,
		"never not broker[1].up\nbroker kill 1": `不该成立的表达式成立了（事件 \d+，`,
	} {
		assert.Regexp(t, want, locale.Describe(failureOf(t, text), "zh"))
	}
}

func TestInvalidFilesAndLimitsInChinese(t *testing.T) {
	describe := func(text, tree string, options scenario.Options) string {
		inputs, err := scenario.ReadFile("f", text)
		inputs.Tree, options.Record = tree, true
		if err == nil {
			var r *scenario.Run
			if r, err = scenario.Start(inputs, options); err == nil {
				defer r.Close()
				err = r.Finish()
			}
		}
		require.Error(t, err, text)
		return locale.Describe(err, "zh")
	}
	var unlimited scenario.Options
	assert.Contains(t, describe("#@seed x", "", unlimited), "f:1: #@seed: 随机种子“x”无效")
	assert.Contains(t, describe("broker kill 0\n#@end-setup", "", unlimited), "Broker 0 没有在运行")
	assert.Equal(t, "f tree:2: 必须包含 version=N 和 creates=N", describe("", zktree.Format+"\n/a", unlimited))
	for want, options := range map[string]scenario.Options{
		"集群仍未空闲": {MaxActions: 3}, "事件超过了 3 个": {MaxEvents: 3}, "共有 9 个分区": {MaxPartitions: 3},
	} {
		assert.Contains(t, describe("broker start 0\nuntil idle\ntopic create t 9x1", "", options), want)
	}
}
