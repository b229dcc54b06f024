//go:build slow

package cli

import (
	"bytes"
	"context"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/testkit/zkensemble"
)

// These tests check that no command leaks secrets from a shared ZooKeeper or writes into another
// Kafka cluster's znodes.

// canary is part of every planted secret and must not appear in any output.
const canary = "CANARY"

// canaryCluster is a Kafka tree with secrets. The quota 424242 is not one and must survive.
var canaryCluster = map[string]string{
	"/brokers/ids":         "",
	"/admin/delete_topics": "",
	"/brokers/topics/t":    `{"version":1,"partitions":{"0":[1]}}`,
	"/config/users/alice": `{"version":1,"config":{"producer_byte_rate":"424242",` +
		`"SCRAM-SHA-256":"salt=CANARY,stored_key=CANARY,server_key=CANARY,iterations=4096"}}`,
	"/config/users/truncated": `{"version":1,"config":{"SCRAM-SHA-512":"CANARY`,
	"/config/users/duplicate": `{"config":{"SCRAM-SHA-512":"CANARY"},"config":{}}`,
	"/config/brokers/1": `{"version":1,"config":{"my.plugin":"CANARY",` +
		`"listener.name.a.ssl.key.password":"encryptedPassword:CANARY,salt:CANARY"}}`,
	"/config/topics/t":                         `{"version":1,"config":{"my.plugin":"CANARY"}}`,
	"/config/changes/config_change_0000000000": `{"config":{"my.plugin":"CANARY"}}`,
	"/delegation_token/tokens/id":              `{"version":1,"owner":"User:CANARY"}`,
}

// sharedZooKeeper is a server that other applications use too.
type sharedZooKeeper struct {
	*gozk.Conn
	t       *testing.T
	address string
}

// onSharedZooKeeper runs test on the emulator and on a real server.
func onSharedZooKeeper(t *testing.T, test func(*testing.T, sharedZooKeeper)) {
	run := func(t *testing.T, address string) {
		test(t, sharedZooKeeper{connect(t, address), t, address})
	}
	t.Run("emulator", func(t *testing.T) { run(t, serveTree(t, "zktree/1\n")) })
	t.Run("real", func(t *testing.T) { run(t, zkensemble.ForTest(t, zkensemble.Options{}).Connect()) })
}

// create creates a znode and its ancestors unless it exists.
func (s sharedZooKeeper) create(znode, data string) {
	_, err := s.Create(znode, []byte(data), 0, gozk.WorldACL(gozk.PermAll))
	if err == gozk.ErrNoNode {
		s.create(path.Dir(znode), "")
		s.create(znode, data)
	} else if err != gozk.ErrNodeExists {
		require.NoError(s.t, err)
	}
}

func (s sharedZooKeeper) plantCluster(chroot string) {
	for znode, data := range canaryCluster {
		s.create(chroot+znode, data)
	}
}

// protect puts a digest ACL on a znode and returns the ACL's hash.
func (s sharedZooKeeper) protect(znode string) string {
	acl := gozk.DigestACL(gozk.PermAll, "kafka", canary)
	_, err := s.SetACL(znode, acl, -1)
	require.NoError(s.t, err)
	return strings.TrimPrefix(acl[0].ID, "kafka:")
}

// worldReadableFile creates a file that an output is going to replace.
func worldReadableFile(t *testing.T) string {
	file := filepath.Join(t.TempDir(), "output")
	require.NoError(t, os.WriteFile(file, bytes.Repeat([]byte(canary), 1<<17), 0o644))
	require.NoError(t, os.Chmod(file, 0o644))
	return file
}

// readPrivateFile checks that file has mode 0600 and returns its content.
func readPrivateFile(t *testing.T, file string) string {
	t.Helper()
	info, err := os.Stat(file)
	require.NoError(t, err)
	assert.Equal(t, os.FileMode(0o600), info.Mode().Perm())
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	return string(data)
}

func assertNoCanary(t *testing.T, outputs ...string) {
	t.Helper()
	for line := range strings.Lines(strings.Join(outputs, "\n")) {
		assert.NotContains(t, line, canary)
	}
}

func TestDumpRedactsFromEveryRoot(t *testing.T) {
	t.Parallel()
	onSharedZooKeeper(t, func(t *testing.T, s sharedZooKeeper) {
		roots := map[string]bool{"/": true}
		for _, chroot := range []string{"", "/prod/kafka", "/prod/kafka/nested"} {
			s.plantCluster(chroot)
			for znode := range canaryCluster {
				for root := chroot + znode; root != "/"; root = path.Dir(root) {
					roots[root] = roots[root] || znode == "/config/users/alice"
				}
			}
		}
		for root, hasQuota := range roots {
			code, out, stderr := runDump("--zk", s.address+root)
			require.Equal(t, exitOK, code, stderr)
			assertNoCanary(t, out, stderr)
			assert.Equal(t, hasQuota, strings.Contains(out, "424242"), root)
			code, out, stderr = runDump("--zk", s.address+root, "--json")
			require.Equal(t, exitOK, code, stderr)
			assertNoCanary(t, out, stderr)
		}

		foreign := []string{"/app/db", "/app/controller", "/app/cluster/id", "/config/app/db", "/prod/kafka/notes"}
		for _, znode := range foreign {
			s.create(znode, "FOREIGN password="+canary)
			_, out, _ := runDump("--zk", s.address+znode)
			assert.Contains(t, out, "line.\n/ version=0 creates=0 data=(omitted)\n# end")
		}
		_, out, stderr := runDump("--zk", s.address)
		assert.NotContains(t, out, "FOREIGN")
		assert.Contains(t, stderr, "--all-data")
		file := worldReadableFile(t)
		code, _, stderr := runDump("--zk", s.address, "--all-data", "-o", file)
		require.Equal(t, exitOK, code, stderr)
		out = readPrivateFile(t, file)
		assert.Equal(t, len(foreign), strings.Count(out, "FOREIGN"))
		assertNoCanary(t, out, stderr)
	})
}

func TestDumpNamesUnreadableSubtrees(t *testing.T) {
	t.Parallel()
	onSharedZooKeeper(t, func(t *testing.T, s sharedZooKeeper) {
		s.plantCluster("/kafka")
		s.protect("/kafka/delegation_token")
		hash := s.protect("/kafka/config/users")
		code, out, stderr := runDump("--zk", s.address+"/kafka")
		assert.Equal(t, exitEnvironment, code)
		assert.Contains(t, out, canaryCluster["/brokers/topics/t"])
		for _, subtree := range []string{"/config/users ", "/delegation_token "} {
			assert.Contains(t, out, "cannot read "+subtree)
			assert.Contains(t, stderr, "cannot read /kafka"+subtree)
		}
		assert.NotContains(t, out+stderr, hash)
		dump := tempFile(t, "dump", out)
		code, _, _ = runDump("--zk", s.address+"/kafka/config/users")
		assert.Equal(t, exitEnvironment, code)

		code, _, stderr = runCLI("run", "--load", dump)
		assert.Equal(t, exitOK, code, stderr)
		assert.Contains(t, stderr, `an ACL hid "/config/users"`)
		assert.Contains(t, stderr, `an ACL hid "/delegation_token"`)
	})
}

// startAndStopCluster runs the cluster command with broker 1 until that broker has started.
func startAndStopCluster(args ...string) (code int, out, stderr string) {
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	stdout := &outputWatcher{text: "now running", count: 1, onMatch: stop}
	var errOutput bytes.Buffer
	code = execute(ctx, append([]string{"cluster", "--brokers", "1"}, args...), stdout, &errOutput)
	return code, stdout.output.String(), errOutput.String()
}

func TestClusterRedactsLogAndTrace(t *testing.T) {
	t.Parallel()
	onSharedZooKeeper(t, func(t *testing.T, s sharedZooKeeper) {
		address := zkreal.Address{Servers: []string{s.address}, Chroot: "/live"}
		require.NoError(t, zkreal.Prepare(address, nil))
		s.plantCluster("/live")
		file := worldReadableFile(t)
		code, out, stderr := startAndStopCluster("--zk", address.String(), "--record", file,
			"--props", "password.encoder.secret=CANARY", "my.plugin=CANARY", "num.partitions=7")
		require.Equal(t, exitOK, code, stderr)
		recording := readPrivateFile(t, file)
		assertNoCanary(t, out, stderr, recording)
		assert.Contains(t, recording, "424242")
		assert.Contains(t, recording, `"num.partitions":"7"`)

		code, _, stderr = runCLI("run", "--trace", file)
		assert.Equal(t, exitOK, code, stderr)
		data, _, err := s.Get("/live/config/users/alice")
		require.NoError(t, err)
		assert.Equal(t, canaryCluster["/config/users/alice"], string(data))
	})
}

func TestClusterRedactsCommands(t *testing.T) {
	t.Parallel()
	file, script := worldReadableFile(t), tempFile(t, "script", `cluster brokers=0 password.encoder.secret=CANARY
broker start 0
until idle
config set brokers/0 listener.name.a.ssl.key.password=CANARY my.plugin=CANARY # CANARY
zk create /app {"password":"CANARY"}
kafka-configs --bootstrap-server localhost:9092 --alter --broker 0 \
  --add-config listener.name.a.ssl.key.password=CANARY,my.plugin=CANARY
kafka-topics --bootstrap-server localhost:9092 --list --config my.plugin=CANARY
quit
`)
	_, out, stderr := runCLI("cluster", "-f", script, "--record", file, "--as-typed")
	recording := readPrivateFile(t, file)
	assertNoCanary(t, out, stderr, recording)
	assert.Contains(t, recording, "--config my.plugin=", stderr)
}

func TestClusterHidesAPasswordWithoutItsEqualsSign(t *testing.T) {
	t.Parallel()
	file, script := worldReadableFile(t), tempFile(t, "script", `cluster brokers=0
broker start 0
until idle
kafka-configs --bootstrap-server localhost:9092 --alter --broker 0 --add-config ssl.key.password CANARY
quit
`)
	_, out, stderr := runCLI("cluster", "-f", script, "--record", file, "--as-typed")
	recording := readPrivateFile(t, file)
	assertNoCanary(t, out, stderr, recording)
	assert.Contains(t, recording, "--add-config ssl.key.password (redacted)", stderr)
}

func TestRunRedactsLoadedTreeAndScript(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	tree, script, file := filepath.Join(dir, "tree"), filepath.Join(dir, "script"), worldReadableFile(t)
	require.NoError(t, os.WriteFile(tree, []byte(strings.ReplaceAll(secretTree, "hunter2", canary)), 0o600))
	require.NoError(t, os.WriteFile(script,
		[]byte("broker kill 1\nbroker config 1 password.encoder.secret=CANARY\nbroker start 1\nuntil idle\n"), 0o600))
	assertNoCanary(t, mustRun(t, "run", "--load", tree, "-f", script))
	code, out, stderr := runCLI("run", "--load", tree, "-f", script, "--json", "--record", file,
		"--props", "ssl.key.password="+canary, "my.plugin="+canary)
	require.Equal(t, exitOK, code, stderr)
	recording := readPrivateFile(t, file)
	assertNoCanary(t, out, stderr, recording)
	assert.Contains(t, recording, "password.encoder.secret=(redacted-1)")
}

func TestRunRefusesToSearchASecret(t *testing.T) {
	t.Parallel()
	script := tempFile(t, "s.txt",
		"config set brokers/0 a.password=CANARY1\nexpect zk[/config/brokers/0].data contains CANARY")
	code, out, stderr := runCLI("run", "-f", script)
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, "s.txt:2: expect: the result depends on the text of a secret")
	assert.Empty(t, out)
	assertNoCanary(t, stderr)
}

func TestRunAsksBeforeItWritesASuspectLine(t *testing.T) {
	t.Parallel()
	file, script := filepath.Join(t.TempDir(), "trace.json"), tempFile(t, "s.txt", `broker start 0
create /a {"password":"CANARY"}
until idle
kafka-configs --bootstrap-server k:9092 --alter --broker 0 --add-config ssl.key.password CANARY
get /a
`)
	for _, flag := range []string{"--json", "--record=" + file} {
		code, out, stderr := runCLI("run", "-f", script, flag)
		assert.Equal(t, exitUsage, code)
		assert.Empty(t, out)
		assert.Regexp(t, `s.txt: lines 2, 4 may hold a secret.*\n  found "password" in lines 2, 4\n.*--as-typed`,
			stderr)
		assertNoCanary(t, stderr)

		clusterCode, out, clusterStderr := runCLI("cluster", "-f", script, flag)
		assert.Equal(t, []any{exitUsage, "", stderr}, []any{clusterCode, out, clusterStderr})
	}
	assert.NoFileExists(t, file)

	assertNoCanary(t, mustRun(t, "run", "-f", script, "-vv", "--full", "--upto", "event.args.line contains password"),
		mustRun(t, "run", "-f", script, "-vv", "--why", "zk[/a].data"))
	assert.Contains(t, mustRun(t, "run", "-f", script), `{"password":"(redacted)"}`)
	_, _, stderr := runCLI("run", "--json", "-f", tempFile(t, "typo.txt", "brokr start 1 # a fencing token"))
	assert.Contains(t, stderr, "did you mean broker?")
	mustRun(t, "run", "-f", script, "--record", file, "--as-typed")
	assert.Contains(t, readPrivateFile(t, file), `create /a {\"password\":\"CANARY\"}`)
}

func TestClusterDoesNotAskAboutAComment(t *testing.T) {
	assert.NoError(t, checkForSecrets(scenario.Inputs{Script: "# no password is needed\nbroker start 0"}))
}

// pipeToCluster returns the events that "cluster --json" prints for its input, the trace that it records, and its
// standard error.
func pipeToCluster(t *testing.T, input string, flags ...string) (events, file, stderr string) {
	redirect(t, &os.Stdin, tempFile(t, "input", input+"until idle\nquit\n"))
	file = filepath.Join(t.TempDir(), "trace.jsonl")
	code, events, stderr := runCLI(append([]string{"cluster", "--brokers=0", "--json", "--record", file}, flags...)...)
	require.Equal(t, exitOK, code, stderr)
	return events, file, stderr
}

func TestClusterHidesTheValuesOfAPipedLine(t *testing.T) {
	const input = `zk create /plain visible
zk create /api_key CANARY
expect zk[/api_key].data = CANARY
zk set /api_key CANARY2
zk create-seq /token- x7CANARY9z
zk create /copy x7CANARY9z
zk create /repeat CANARY3
zk create /login password for OrdersV2Eu1
zk create /OrdersV2Eu1
zk create /secret yes
zk create /answer yes
zookeeper-shell localhost:2181 create /pw "password CANARY"
kafka-topics --bootstrap-server localhost:9092 --create --topic t --partitions 2 --config cleanup.policy=CANARY3
kafka-topics --bootstrap-server k:9092 --command-config jaas.properties --create --topic u --replication-factor 5
config notify {"pw":"CANARY"}
zk create /fence token=34
expect zk[/fence].data = "token=34"
`
	const props = "--props=ssl.key.password=CANARY3"
	events, file, stderr := pipeToCluster(t, input, props)
	assertNoCanary(t, events, readPrivateFile(t, file))
	assert.Equal(t, 1, strings.Count(stderr, "--as-typed"), stderr)
	assert.Contains(t, stderr, "note: standard input:2: this command may hold a secret")
	assert.NotContains(t, stderr, "expect:", "the commands run with their values")
	assert.Contains(t, events, `"--bootstrap-server (redacted) --create --topic t --partitions 2 --config (redacted)"`)
	assert.Contains(t, events, "Replication factor: 5 larger than available brokers")
	assert.Contains(t, events, `"created":"/OrdersV2Eu1"`, "a name stays, although it looks generated")
	for znode, data := range map[string]string{"/plain": "visible", "/secret": "(redacted)", "/answer": "yes"} {
		assert.Contains(t, events, `["zk","`+znode+`","data"],"after":"`+data+`"`)
	}
	mustRun(t, "run", "--trace", file) // which verifies the hashes

	events, _, stderr = pipeToCluster(t, "zk create /api_key CANARY\n", "--as-typed")
	assert.Contains(t, events, canary)
	assert.NotContains(t, stderr, "--as-typed")
}

func TestRunHidesARepeatOfAReplacedValue(t *testing.T) {
	t.Parallel()
	const text = "broker config 0 ssl.key.password=CANARY\nzk create /n CANARY\nuntil idle\nzk get /n\n"
	script := tempFile(t, "s.txt", text)
	assert.Contains(t, mustRun(t, "run", "-f", script), "\n(redacted)\n")
	state := mustRun(t, "run", "-f", script, "-vv", "--full", "--upto", "event.args.line = CANARY")
	assert.Contains(t, state, `zk[/n].data = "(redacted)"`)
	assertNoCanary(t, state, mustRun(t, "run", "-f", script, "-vv", "--why", "zk[/n].data@zk[/n].data = CANARY"))
	assert.Contains(t, mustRun(t, "run", "-f", script, "--as-typed"), "\nCANARY\n")

	code, _, stderr := runCLI("run", "-f", tempFile(t, "s.txt", text+"expect zk[/n].data != CANARY"))
	assert.Equal(t, exitFailed, code)
	assert.Contains(t, stderr, "zk[/n].data is (redacted)")
	assertNoCanary(t, stderr)
	for _, flag := range []string{"--full", "--json"} {
		code, _, stderr = runCLI("run", flag, "-f", tempFile(t, "s.txt", text+"zk creat /m CANARY"))
		assert.Equal(t, exitUsage, code)
		assert.Contains(t, stderr, "zk creat /m (redacted)")
	}

	code, _, stderr = runCLI("run", "--load", kafkaTreeFile, "-f", tempFile(t, "s.txt", "zk create /n CANARY"),
		"--json", "--props", "ssl.key.password=CANARY")
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, "line 1 may hold a secret")
}

func TestRunKeepsANameThatEqualsAReplacedValue(t *testing.T) {
	t.Parallel()
	script := tempFile(t, "s.txt", `cluster brokers=0,1 a.password=1 b.password=admin c.password=orders my.role=leader
broker start 0
broker start 1
until idle
topic create orders 2x2
until idle
broker kill 1 # the admin stops a leader
until idle
`)
	assert.Equal(t, mustRun(t, "run", "-f", script, "-v", "--as-typed"), mustRun(t, "run", "-f", script, "-v"))
}

func TestParseErrorsDoNotQuoteSecrets(t *testing.T) {
	t.Parallel()
	rejected := func(location string, args ...string) {
		t.Helper()
		code, out, stderr := runCLI(args...)
		assert.Equal(t, exitUsage, code, stderr)
		assert.Contains(t, stderr, location)
		assertNoCanary(t, out, stderr)
	}
	for _, entry := range []string{"ssl.key.password:CANARY", "ssl.key.password:CANARY==", "=CANARY"} {
		rejected("entry 2 of --props", "cluster", "--brokers", "1", "--props", "a=b", entry)
	}
	rejected("tree is not a dump", "run", "--load", tempFile(t, "tree", "password=CANARY"))
	for _, line := range []string{
		`"SCRAM-SHA-256":"salt=CANARY"`, `"CANARY`, `/a quoted="CANARY`, "/a version=CANARY",
		"/a owner=CANARY", "CANARY version=0 creates=0",
	} {
		rejected("tree:2", "run", "--load", tempFile(t, "tree", "zktree/1\n"+line+"\n"))
	}
	for _, line := range []string{"=CANARY", `password=CANARY\uCANARY`} {
		file := tempFile(t, "server.properties", "a=b\n"+line)
		rejected(file+":2", "run", "--load", kafkaTreeFile, "--props", file)
	}
}

func TestChrootInsideKafkaIsRefused(t *testing.T) {
	t.Parallel()
	const mark = "/" + zkreal.MarkerNode
	onSharedZooKeeper(t, func(t *testing.T, s sharedZooKeeper) {
		for _, chroot := range []string{"", "/prod/kafka", "/secure", "/ours"} {
			s.plantCluster(chroot)
		}
		s.protect("/secure")
		s.create("/unstarted/config/changes", "")
		s.create("/ours"+mark, `{"controllerscope":1}`)
		s.create("/brokers/ids/leftover"+mark, `{"controllerscope":1}`)
		s.create("/config/users"+mark, `{"controllerscope":1,"adopted":true}`)

		_, before, _ := runDump("--zk", s.address)
		for _, chroot := range []string{
			"/prod/kafka/brokers/ids/lab", "/prod/kafka/brokers/topics/a/b/c", "/prod/kafka/lab",
			"/brokers/ids", "/admin/delete_topics", "/admin/reassign_partitions", "/controller",
			"/kafka-acl/lab", "/brokers/ids/leftover", "/brokers/ids/leftover/lab",
			"/secure/brokers/ids/lab", "/unstarted/brokers/ids/lab", "/ours/brokers/ids/lab",
		} {
			refused := func(code int, _, stderr string) {
				require.Equal(t, exitUsage, code, "%s: %s", chroot, stderr)
				assert.Contains(t, stderr, chroot+" belongs to the Kafka cluster at /")
			}
			refused(runCLI("run", "01-znodes", "--zk", s.address+chroot))
			refused(startAndStopCluster("--zk", s.address+chroot))
		}
		code, _, stderr := runCLI("clean", "--zk", s.address+"/config/users")
		assert.Equal(t, exitUsage, code, stderr)
		_, after, _ := runDump("--zk", s.address)
		assert.Equal(t, before, after, "a refused command wrote to ZooKeeper")

		code, _, stderr = runCLI("clean", "--zk", s.address+"/brokers/ids/leftover")
		assert.Equal(t, exitOK, code, stderr)
		assert.Empty(t, children(t, s.address, "/brokers/ids"))

		for _, chroot := range []string{
			"/controllerscope", "/prod/kafka2", "/prod/config/lab", "/ours/lab", "/new/brokers/ids/lab",
		} {
			for range 2 { // the znodes created the first time must not be mistaken for Kafka's
				assert.NoError(t, zkreal.Prepare(zkreal.Address{Servers: []string{s.address}, Chroot: chroot}, nil))
			}
		}
	})
}

func TestDumpKeepsEverythingInARealKafkaTree(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile(kafkaTreeFile)
	require.NoError(t, err)
	code, out, stderr := runDump("--zk", serveTree(t, string(text)))
	require.Equal(t, exitOK, code, stderr)
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "/") {
			assert.Contains(t, out, line)
		}
	}
}

func TestCleanRefusesNestedKafka(t *testing.T) {
	t.Parallel()
	onSharedZooKeeper(t, func(t *testing.T, s sharedZooKeeper) {
		prepare := func(chroot string) {
			require.NoError(t, zkreal.Prepare(zkreal.Address{Servers: []string{s.address}, Chroot: chroot}, nil))
		}
		for _, chroot := range []string{"/ours", "/ours/a/nested"} {
			prepare(chroot)
			s.plantCluster(chroot)
			s.plantCluster(chroot + "/run-0000000007")
			s.create(chroot+"/brokers/topics/kafka-acl", "")
		}
		code, _, stderr := runCLI("clean", "--zk", s.address+"/ours")
		assert.Equal(t, exitOK, code, stderr)
		assert.NotContains(t, children(t, s.address, "/"), "ours")

		for chroot, foreign := range map[string]string{
			"/a": "/a/kafka", "/b": "/b/nested/prod/kafka", "/c": "/c/run-prod", "/d": "/d/cluster",
		} {
			prepare(chroot)
			prepare(chroot + "/nested")
			s.plantCluster(foreign)
			_, before, _ := runDump("--zk", s.address)
			code, _, stderr := runCLI("clean", "--zk", s.address+chroot)
			assert.Equal(t, exitUsage, code, stderr)
			assert.Contains(t, stderr, "the Kafka cluster at "+foreign+"; nothing was removed")
			_, after, _ := runDump("--zk", s.address)
			assert.Equal(t, before, after)
		}
	})
}
