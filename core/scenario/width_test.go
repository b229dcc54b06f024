package scenario_test

// These tests cover lists of brokers that are typed with a Chinese input method.

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/sim"
)

func TestFullWidthListsAreConverted(t *testing.T) {
	for typed, want := range map[string]string{
		"reassign orders-0 [0，2，3]":                "reassign orders-0 [0,2,3]",
		"reassign a-0 ［０，　１２］ b-0 [1、2］ # ［，］":     "reassign a-0 [0,12] b-0 [1,2] # ［，］",
		"topic create 【t】 【0， 1】 2x1 config k=a，b": "topic create 【t】 [0,1] 2x1 config k=a，b",
		"topic add-partitions t ［0，1］ ［1，2］":       "topic add-partitions t [0,1] [1,2]",
		"decide brokers ［1］ ［］ 【2，3】":              "decide brokers [1] [] [2,3]",
		"alterisr 0 1 t-0 0 0 ［1，2］ E1.1":          "alterisr 0 1 t-0 0 0 [1,2] E1.1",
		"request leader-and-isr 0 t-0 ［1，2］ 1 1":   "request leader-and-isr 0 t-0 [1,2] 1 1",
		"expect zk[/a].data.isr = ［２，　10］":         "expect zk[/a].data.isr = [2,10]",
		"until zk[/，].data.isr in [[0，1], 【2】]":    "until zk[/，].data.isr in [[0,1],[2]]",
	} {
		line, err := scenario.ParseLine("script", 1, typed)
		require.NoError(t, err, typed)
		assert.Equal(t, want, line.String())
	}
}

func TestEveryKindOfSpaceSeparatesWords(t *testing.T) {
	for _, plain := range []string{
		" topic create orders [0, 1] [1,0] config retention.ms=5 ",
		"until idle",
		"expect not zk[/a].data.isr in [[0, 1], none] and count(zk[/a]) > 1",
		"zk create /a data",
		"$ sudo bin/kafka-topics.sh --zookeeper z:2181 \\ \n  --list > f",
		"[zk: localhost:2181(CONNECTED)] create -e /a b",
		"zk ls -R /",
		"cat > f <<EOF\n EOF ",
	} {
		want, err := scenario.ParseLine("script", 1, plain)
		require.NoError(t, err)
		for _, space := range []string{"\u00a0", "\u202f", "\u3000"} {
			typed := strings.ReplaceAll(plain, " ", space)
			got, err := scenario.ParseLine("script", 1, typed)
			require.NoError(t, err, "%q", typed)
			assert.Equal(t, want.String(), got.String())
		}
	}
}

func TestUnusualSpacesInPastedSessions(t *testing.T) {
	for _, text := range []string{
		"zookeeper-shell z:2181 <<EOF\ncreate /a b\nEOF",
		`zkCli.sh -server z:2181 <<< "create /a b"`,
		"create /a b\nCreated /a\nstat /a\ncZxid = 0x1",
		"root@k:~# kafka-topics.sh --zookeeper z:2181 --list 2> /dev/null # all ",
		"zk create /a b ",
	} {
		want, err := scenario.Parse("script", text)
		require.NoError(t, err)
		for _, space := range []string{"\u00a0", "\u3000"} {
			got, err := scenario.Parse("script", strings.ReplaceAll(text, " ", space))
			require.NoError(t, err)
			assert.Equal(t, want.String(), strings.ReplaceAll(got.String(), "#"+space, "# "))
		}
	}
}

func TestFullWidthDataIsKept(t *testing.T) {
	for _, typed := range []string{
		"zk set /a ［0，1］",
		"client open ［0，1］",
		"zk set /a 甲\u3000乙",
		"set /a '甲\u3000乙'",
		"config set topics/t k='甲\u3000乙'",
		"expect zk[/a].data = '甲\u3000乙'",
		"config set topics/t k=［0，1］",
		"expect zk[/a].data = '［0，1］'",
		"expect zk[/a].data in [甲，乙]",
	} {
		line, err := scenario.ParseLine("script", 1, typed)
		require.NoError(t, err, typed)
		assert.Equal(t, typed, line.String())
	}
}

func TestFullWidthClusterDefinition(t *testing.T) {
	line, err := scenario.ParseLine("script", 1, "cluster brokers=0，１、2 logdirs=1，2，1 racks=a，b,c,d")
	require.NoError(t, err)
	setup, err := scenario.ClusterSetup(line)
	require.NoError(t, err)
	assert.Equal(t, []sim.BrokerSetup{
		{ID: 0, LogDirs: 1, Rack: "a，b"}, {ID: 1, LogDirs: 2, Rack: "c"}, {ID: 2, LogDirs: 1, Rack: "d"},
	}, setup.Brokers)
}
