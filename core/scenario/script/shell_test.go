// This file tests the parsing and formatting of commands with shell syntax.

package script_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

// shellForms maps canonical commands to other ways of writing them.
var shellForms = map[string][]string{
	"kafka-topics --list": {
		"$ ./bin/kafka-topics.sh --list;",
		"  > bin/kafka-topics.sh\t--list 2>/dev/null",
		"[root@node1 kafka]# sh ${KAFKA_HOME}/bin/kafka-topics.sh --list",
		`me@host:~/kafka$ sudo "/opt/my kafka/kafka-topics.sh" --list`,
		`C:\kafka>.\bin\windows\kafka-topics.bat ^` + "\r\n --list\r\n",
		"docker exec -it kafka kafka-topics\u00a0--list",
		"docker compose exec kafka \\\n  kafka-topics --list",
		"kafka-topics\\\n --li\\\nst",
		"kafka-topics \\ \n>   --list",
	},
	`echo 'it'\''s' 'a "b" \.' '' > f # note`: {`echo it\'s "a \"b\" \." "">f # note`},
	"echo '{\n# a\n}' >> f":                   {"echo \"{\r\n# a\r\n}\" >>f"},
	"cat > f <<'EOF'\n{\n\"it's\": 1}\nEOF": {
		"cat>f<<END\n{\n\"it's\": 1}\nEND",
		"$ cat << \"EOF\" > f\r\n> {\r\n> \"it's\": 1}\r\n> EOF\r\n",
		"cat <<-EOF > f\n\t{\n\t\"it's\": 1}\n\tEOF",
		"> cat f\n{\n\"it's\": 1}",
	},
	"cat > f <<'EOFEOF'\nEOF\nEOFEOF":       {"cat > f <<< EOF"},
	`set -v 1 /a {"b":"#"} & # note`:        {`[zk: host:2181/kafka(CONNECTED) 12] set -v 1 /a {"b":"#"}  &  # note`},
	"ls /":                                  {"ls /\n[admin, brokers]", "[zkshell: 0] ls /\n\nNode does not exist: /"},
	"deleteall /a":                          {"zk deleteall /a"},
	"[zk: localhost:2181] quit":             {"quit"},
	"zookeeper-shell zk <<'EOF'\nls /\nEOF": {"echo -n ls / | bin/zookeeper-shell.sh zk"},
	"# bin/kafka-topics.sh it's":            nil,
	"topic delete cat":                      nil,
}

func TestShellForms(t *testing.T) {
	for want, forms := range shellForms {
		for _, form := range append(forms, want) {
			parsed, err := scenario.Parse("f", form)
			if assert.NoError(t, err, form) {
				assert.Equal(t, want+"\n", parsed.String(), form)
			}
		}
	}
}

func TestSplitKeepsEachCommandWhole(t *testing.T) {
	commands := []string{
		"$ bin/kafka-reassign-partitions.sh --execute \\\n  --file '{\n  1 }\n' # it's",
		"hold zk.0'1",
		"cat <<-'END' > a\n# it's\n\nrun\n\tEND",
		"> cat plan.json\n{\"a\": {\"b\": \"}\"}\n}",
		"echo \"a\\\"\nb\" > c",
		"kafka-topics.bat ^\n --list",
		"$ zookeeper-shell.sh zk\nConnecting to zk\n\nWATCHER::\n\nWatchedEvent state:SyncConnected",
		"ls /brokers/ids\n[0, 1]",
		"brokr kill 1",
		"[zk: zk(CONNECTED) 0] get -s /a\nhello\ncZxid = 0x2",
		"[zk: zk(CONNECTED) 1] create /b\nCreated /b",
		"zkCli.sh <<EOF\nls /\nEOF",
		"kafka-acls.sh \\\n --list",
		"run",
	}
	for _, separator := range []string{"\n", "\n\n", "\n# a 'comment\n  "} {
		pasted := separator + strings.Join(commands, separator) + separator
		assert.Equal(t, commands, scenario.Commands().Split(pasted), "%q", separator)
		assert.Equal(t, commands, scenario.Commands().Split(strings.ReplaceAll(pasted, "\n", "\r\n")), "%q", separator)
	}
}

func TestShellErrorPositions(t *testing.T) {
	for text, want := range map[string]string{
		"cat > f <<EOF\na\nEOF\nkafka-topics \\\n --list\noops": "f:6:1: unknown command",
		"run\nkafka-topics \\\n --topic 'a\nrun":                "f:3:10: unterminated string",
		"run\ncat > f <<EOF\na":                                 "f:2:9: unterminated heredoc",
		"kafka-topics \\\n --list | grep a":                     "f:2:9: pipes are not supported",
		"kafka-topics --topic <name>":                           "f:1:22: unexpected <",
		"echo a && echo b":                                      "f:1:8: put each command on a line",
		"$ bin/kafka-acls.sh \\\n --list":                       `f:1:3: unsupported tool "kafka-acls"`,
	} {
		_, err := scenario.Parse("f", text)
		if assert.ErrorContains(t, err, want) {
			assert.NotContains(t, err.Error(), "\nf:", "one mistake causes one error")
		}
	}
}

func TestUnsupportedLinesPointToAnEquivalent(t *testing.T) {
	for text, want := range map[string]string{
		"$ bin/kafka-console-producer.sh \\\n --topic t":              `"produce T-P [COUNT]"`,
		"seq 10 | kafka-console-producer --topic t":                   `"producer start NAME T-P"`,
		"echo a | docker exec -i kafka kafka-console-producer":        `"produce T-P [COUNT]"`,
		"kafka-producer-perf-test.sh --num-records 5":                 "throughput is not simulated",
		"docker exec kafka kafka-console-consumer \\\n --topic t":     "there is no equivalent",
		"nohup bin/kafka-server-start.sh config/server.properties &":  `"broker start N"`,
		`.\bin\windows\kafka-server-stop.bat`:                         `"broker stop N"`,
		"> bin/zookeeper-server-start.sh config/zookeeper.properties": "already running",
		"zookeeper-server-stop":                                       `"zk lose-quorum"`,
		"create topic t":                                              `"create"; did you mean topic create?`,
		"kill 1":                                                      `"kill"; did you mean broker kill?`,
		"topic list":                                                  `"topic list"; did you mean kafka-topics --`,
		"topics create t 1x1":                                         `"topics"; did you mean topic?`,
		"brokers":                                                     `"brokers"; did you mean broker?`,
		"ls /\nbrokr kill 1\nls /":                                    "did you mean broker?",

		"stop 1":     "did you mean broker stop, producer stop or zk lose-quorum?",
		"shutdown 1": "did you mean broker stop or request shutdown?",
	} {
		_, err := scenario.Parse("f", text)
		if assert.ErrorContains(t, err, want) {
			assert.NotContains(t, err.Error(), "\nf:", "one mistake causes one error")
		}
	}
}

func FuzzShellRoundTrip(f *testing.F) {
	for _, forms := range shellForms {
		for _, form := range forms {
			f.Add(form)
		}
	}
	f.Fuzz(func(t *testing.T, text string) {
		line, err := scenario.ParseLine("f", 1, text)
		if err != nil || line.Shell == nil || strings.Contains(line.String(), "\r") {
			return
		}
		again, err := scenario.ParseLine("f", 1, line.String())
		require.NoError(t, err)
		assert.Equal(t, line.Shell, again.Shell)
	})
}
