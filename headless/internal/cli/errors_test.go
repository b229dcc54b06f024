//go:build slow

package cli

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// This test checks the error message and exit code for invalid input to each command.

// invalidCommands lists command lines that must be rejected with exit code 2 and no output. Their
// error messages are in testdata/errors.golden.
const invalidCommands = `rnu
rnu --zk x
help nosuch
cluster 03-election
diagnose localhost:2181
run bounce --ensemble 3 --zk localhost
run -f script.txt --no-wait
completion nosuch
lessons
explain server.log --json
run --zk localhost
run 10-bounce 03-election
run 10-bounce -f script.txt
run 10-bounce --load tree.txt
run 10-bounce --recrod x
run 10-bounce -jsno
run 10-bounce --seed 2
run 10-bounce --lang xx
run 10-bounce --scenes --json
run 10-bounce --zk=
run 10-bonuce
run bounse
run 99-nowhere
run script.txt
run empty
run -f
run -f=
run -f missing.txt
run -f typo.txt
run -f unknown-broker.txt
run -f bracket.txt
run -f script.txt --seed x
run -f script.txt --seed 9223372036854775808
run -f script.txt --limit 0
run -f script.txt --limit -1
run -f script.txt --scenes
run -f script.txt --json=maybe
run -f script.txt --record=
run -f script.txt --lang=
run -f script.txt --upto=
run -f script.txt --upto 'event.index ='
run -f script.txt --upto 'event.index = 9999'
run -f script.txt --upto 'event.name = BrokerChanged'
run -f script.txt --upto 'event.name = BrokersChanged and event.args.deed contains 1'
run -f script.txt --why 'context[0].epoc'
run -f script.txt --why 'context[0].epoch@controller[0].isActiv'
run -f script.txt --why=
run -f script.txt --why zk[
run -f script.txt --why zk[/x] --json
run --load tree.txt
run --load missing.txt
run --trace t.json --load tree.txt
run --trace t.json --zk 127.0.0.1:1/x
run --trace t.json --seed 2
run --trace t.json --limit 2
run --trace t.json --only main
run --trace empty.json
run --trace corrupt.gz
serve --port 65536
grade missing
grade empty
grade empty --lang fr
grade empty -j 0
grade
grade empty --roster missing
grade empty --column Lab
grade empty --gradescope results.json
cluster --ensemble 2
cluster --ensemble 3 --zk localhost
cluster --ensemble 3 --zk-listen 0.0.0.0:2181
cluster --ensemble 3 --zk-listen 127.0.0.1:65534
zkcli
cluster --brokers 1 --zk=
cluster --brokers 1 --props broker.id=7
cluster --brokers 1 --props num.io.threads=abc
cluster --brokers 1 --props num.partitions=0
zookeeper --listen
zookeeper --listen=
zookeeper --listen here
zookeeper --listen 127.0.0.1:99999
zookeeper --listen 127.0.0.1:port:2
zookeeper --tick 0
dump --zk=
dump --zk localhost:port
clean
clean --zk ''
clean --zk :
clean --zk h:1/a//b
clean --zk h:99999/x`

func TestInvalidInput(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("empty", 0o700))
	for name, content := range map[string]string{
		"script.txt":         startScript,
		"typo.txt":           "cluster brokers=0\nbrker start 0\n",
		"unknown-broker.txt": "cluster brokers=0\nbroker start 5\n",
		"bracket.txt":        "cluster brokers=0\nexpect broker[0\n",
		"tree.txt":           "zktree/1\n/a creates=1\n",
		"empty.json":         "",
		"corrupt.gz":         "\x1f\x8bx",
	} {
		writeFile(t, ".", name, []byte(content))
	}
	word := regexp.MustCompile(`'[^']*'|\S+`)
	var transcript strings.Builder
	for _, command := range lines(invalidCommands) {
		args := word.FindAllString(command, -1)
		for i := range args {
			args[i] = strings.Trim(args[i], "'")
		}
		code, out, stderr := runCLI(args...)
		assert.Equal(t, exitUsage, code, command)
		assert.Empty(t, out, command)
		fmt.Fprintf(&transcript, "$ %s\n%s", command, stderr)
	}
	assertGolden(t, "errors", transcript.String())
}
