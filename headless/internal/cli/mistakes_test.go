package cli

// These tests make a beginner's mistakes wherever commands are typed, and read the errors in Chinese.

import (
	"encoding/json"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/lessons/load"
	"controllerscope/wasm/api"
)

const beginnersCluster = "cluster brokers=0,1,2\nbroker start 0\nbroker start 1\nuntil idle\n" +
	"topic create orders [0,1]\nuntil idle\n"

// beginnersMistakes has a part of each error in English and in Chinese.
var beginnersMistakes = []struct{ line, en, zh string }{
	{"brokr kill 0", `unknown command "brokr"; did you mean broker?`, "未知的命令“brokr”；是不是想输入 broker？"},
	{"broker kil 0", "did you mean broker kill?", "是不是想输入 broker kill？"},
	{"重启 0", `unknown command "重启"; expected`, "未知的命令“重启”；可以输入"},
	{"broker", "after broker", "broker 后面应为"},
	{"broker kill", "expected a broker ID (such as 1); usage: broker kill N", "Broker ID（如 1）；用法：broker kill N"},
	{"broker kill one", "expected a broker ID", "此处应为 Broker ID"},
	{"broker pause 0 now please", "the end of the line", "行尾"},
	{"broker kill 9", "no broker 9; the cluster has [0 1 2]", "Broker 9 不存在，集群中的 Broker 有 [0 1 2]"},
	{"broker kill 2", "broker 2 is not running; start it first", "Broker 2 没有在运行，请先启动它"},
	{"broker start 0", "broker 0 is already running", "Broker 0 已经在运行"},
	{"broker resume 0", "broker 0 is not paused", "Broker 0 没有被暂停"},
	{"broker reconnect 0", "broker 0 is not isolated", "Broker 0 没有被隔离"},
	{"cluster brokers=0,1", "the cluster is already defined", "集群已经定义过了"},
	{"topic create t [0,1", "unterminated list", "列表没有闭合"},
	{"topic create t three", "a list of broker IDs (such as [1,2,0])", "Broker ID 列表（如 [1,2,0]）"},
	{"reassign orders [0,2]", "a partition (such as orders-0)", "分区（如 orders-0）"},
	{"produce orders-0 0", "invalid record count 0", "消息条数 0 无效"},
	{"produce orders-0 acks=2", `invalid acks "2" (want 0, 1 or all)`, "acks 的值“2”无效（应为 0、1 或 all）"},
	{"produce orders-0 ack=1", `unknown option "ack"`, "没有“ack”这个选项"},
	{"producer stop app", "producer app is not running", "生产者 app 没有在运行"},
	{"producer start 1 orders-0", `invalid producer name "1"`, "生产者名称“1”无效"},
	{"producer start app orders-0 every=fast", `invalid interval "fast"`, "发送间隔“fast”无效"},
	{"producer start app orders-0 speed=1", `unsupported producer config "speed"`, "不支持的生产者配置“speed”"},
	{"lag 0 orders-0", "broker 0 does not follow orders-0", "Broker 0 不是 orders-0 的 Follower"},
	{"lag 2 ordres-0", "broker 2 has no replica of ordres-0", "Broker 2 上没有 ordres-0 的副本"},
	{"net cut 0 0", "a link needs two brokers", "链路的两端必须是不同的 Broker"},
	{"net heal 0 1", "is not cut", "之间的链路没有断开"},
	{"clock 30", "a duration (such as 4s, +15m or 250ms)", "时长（如 4s、+15m 或 250ms）"},
	{"clock -5s", "cannot move time backward", "时间不能倒退"},
	{"zk get controller", "a znode path (such as /controller)", "znode 路径（如 /controller）"},
	{"zk regain-quorum", "the quorum is not lost", "ZooKeeper 没有失去多数派"},
	{"hold 0.main", `unknown thread "main"`, "没有名为“main”的线程"},
	{"release 0", "is not held", "没有被挂起"},
	{"logdir fail 0 3", "broker 0 has no log directory 3", "Broker 0 没有日志目录 3"},
	{"client close alice", "client alice is not open", "客户端 alice 尚未打开"},
	{"expect broker[0].up == true", `expected "=" instead of "=="`, "判断相等请用“=”，而不是“==”"},
	{"expect broker[0].upp", `unknown field "upp"; did you mean up?`, "未知的字段“upp”；是不是想输入 up？"},
	{"expect brokers[0].up", `unknown name "brokers"`, "未知的名称“brokers”"},
	{"expect broker[0.up", "unterminated bracket", "方括号没有闭合"},
	{"expect broker[0].up = 1", "cannot compare broker[0].up", "broker[0].up 是布尔值，不能与 1 比较"},
	{"expect context[0].epoch = 2", "context[0].epoch is 1", "context[0].epoch 的值为 1"},
	{"until broker[2].up", "idle", "表达式始终不成立"},
	{"kafka-topics --list | grep orders", "pipes are not supported", "不支持管道"},
	{"kafka-topics --describe --topic <topic>", "replace a <placeholder> with a value", "请把 <占位符> 换成实际的值"},
	{`kafka-topics --describe --topic "orders`, "unterminated string", "字符串没有闭合"},
	{"kafka-console-consumer.sh --topic orders", "is not supported", "模拟器不模拟消费者"},
	{"kafka-server-start.sh config/server.properties", "broker start N", "请改用“broker start N”"},
	{"cat plan.json", "no such file", "文件不存在"},
}

// englishProse matches words that no command, config or path has.
var englishProse = regexp.MustCompile(`(?i)\b(the|is|has|no|such|expected|unknown|invalid|cannot|want|usage|you)\b`)

func callAPI(t *testing.T, a *api.API, method string, request any) (response struct {
	Error, Failure, Problem string
	EventCount              int
}) {
	data, err := json.Marshal(request)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal([]byte(a.Call(method, string(data))), &response))
	return response
}

func TestMistakesInATerminal(t *testing.T) {
	t.Parallel()
	for _, mistake := range beginnersMistakes {
		file := tempFile(t, "a.txt", beginnersCluster+mistake.line+"\n")
		code, _, english := runCLI("run", "-f", file)
		assert.Contains(t, english, mistake.en)
		chineseCode, _, chinese := runCLI("run", "-f", file, "--lang", "zh")
		assert.Contains(t, chinese, mistake.zh)
		assert.NotRegexp(t, englishProse, chinese)
		assert.Contains(t, []int{exitFailed, exitUsage}, code, mistake.line)
		assert.Equal(t, code, chineseCode, mistake.line)
	}
}

func TestMistakesInTheSandbox(t *testing.T) {
	t.Parallel()
	for _, mistake := range beginnersMistakes {
		a := api.New()
		require.Empty(t, callAPI(t, a, "configure", map[string]any{"language": "zh"}).Error)
		loaded := callAPI(t, a, "load", map[string]any{"script": beginnersCluster, "omitTrace": true})
		require.Empty(t, loaded.Error)
		response := callAPI(t, a, "act", map[string]any{"base": loaded.EventCount - 1, "command": mistake.line})
		assert.Contains(t, response.Error+response.Failure, mistake.zh)
		assert.NotRegexp(t, englishProse, response.Error+response.Failure)
	}
}

// The exercise has a cluster of its own, and forbids some commands, so its errors may be others.
func TestMistakesInAnExercise(t *testing.T) {
	t.Parallel()
	c, err := load.Course(gradingCourse)
	require.NoError(t, err)
	refused := 0
	for _, mistake := range beginnersMistakes {
		response := callAPI(t, api.New(), "exercise", map[string]any{
			"exercise": c.Exercise("offline"), "student": "Ada", "class": "fall", "part": "offline", "language": "zh",
			"work": exercise.PartWork{Commands: []string{mistake.line}},
		})
		require.Empty(t, response.Error)
		if response.Problem != "" {
			assert.Regexp(t, `\p{Han}`, response.Problem)
			assert.NotRegexp(t, englishProse, response.Problem, mistake.line)
			refused++
		}
	}
	assert.GreaterOrEqual(t, refused, 40)
}

func TestGradeSpeaksChinese(t *testing.T) {
	t.Parallel()
	submission := tempFile(t, "ada.json", string(solvedSubmission(t, "Ada")))
	for roster, want := range map[string]string{
		"甲,乙\n1,2\n":           "第 1 行没有“姓名”“学号”或“邮箱”之类的列名",
		"姓名\n":                 "第 1 行的表头下面没有学生",
		"姓名\n\xd5\xc5\n":       "请在 Excel 中另存为“CSV UTF-8”",
		"姓名\n\"Ada\n":          "第 2 行有位置不对或未闭合的引号",
		"姓名,Week 1\nAda,\n":    "名单：“Week 1”列没有注明满分，请用 --out-of 指定（这份作业满分 3 分）",
		"姓名,成绩,姓名\nAda,,Bob\n": "第 1 行的列名“姓名”重复出现",
		"姓名\nAda\n":            "已将 gradebook.csv、report.html 和反馈文件写入",
	} {
		_, _, stderr := runCLI("grade", submission, "--course", gradingCourse, "--lang", "zh", "-o", t.TempDir(),
			"--roster", tempFile(t, "roster.csv", roster))
		assert.Contains(t, stderr, want)
		assert.NotRegexp(t, englishProse, stderr)
	}
}
