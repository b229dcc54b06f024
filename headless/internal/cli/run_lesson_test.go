//go:build slow

package cli

// These tests step through lessons on a pseudoterminal, while a client of their own reads the real ZooKeeper.
// They quote only the sample lesson, so that editing the course does not break them.

import (
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/testkit/zkensemble"
	"controllerscope/lessons/load"
)

var titlePattern = regexp.MustCompile(`(?m)^\d+/\d+  (.*)$`)

// readTree describes each znode below path by its data, its version and whether it is ephemeral.
func readTree(t *testing.T, conn *gozk.Conn, root, path string, tree map[string]string) map[string]string {
	names, _, err := conn.Children(root + path)
	require.NoError(t, err)
	for _, name := range names {
		data, stat, err := conn.Get(root + path + "/" + name)
		require.NoError(t, err)
		tree[path+"/"+name] = fmt.Sprintln(string(data), stat.Version, stat.EphemeralOwner != 0)
		readTree(t, conn, root, path+"/"+name, tree)
	}
	return tree
}

// emulatedTrees returns the znodes at the end of each step of a lesson, as readTree would. They are
// grouped by the step's title, which need not be unique.
func emulatedTrees(t *testing.T, l *lesson.Lesson) map[string][]map[string]string {
	trees := map[string][]map[string]string{}
	for _, definition := range l.Runs {
		run, err := scenario.Start(l.Inputs(definition), lesson.RecordingOptions())
		require.NoError(t, err)
		require.NoError(t, run.Finish())
		require.NoError(t, run.Close())
		steps, err := l.Resolve(definition, run.Trace())
		require.NoError(t, err)
		cursor := trace.NewCursor(run.Trace())
		for _, step := range steps {
			cursor.Seek(step.To)
			tree, doc := map[string]string{}, cursor.Doc()
			for _, path := range state.Znodes.Names(doc) {
				znode := state.Znode(path)
				tree[path] = fmt.Sprintln(znode.Data().Get(doc), znode.Version().Get(doc),
					znode.EphemeralOwner().Exists(doc))
			}
			title := l.Texts["en"].Steps[step.ID].Title
			trees[title] = append(trees[title], tree)
		}
	}
	return trees
}

var shellPattern = regexp.MustCompile(`(?m)  (?:get -s|get|ls) (/\S*)$((?:\n +\w+ = .*)*)`)

// requireShellLines checks that the znodes of the zkCli commands on a screen have the fields printed below them.
func requireShellLines(t *testing.T, conn *gozk.Conn, root, screen string) (fields int) {
	for _, command := range shellPattern.FindAllStringSubmatch(screen, -1) {
		_, stat, err := conn.Get(root + strings.TrimSuffix(command[1], "/"))
		require.NoError(t, err, command[0])
		want := map[string]string{
			"cZxid":          fmt.Sprintf("0x%x", stat.Czxid),
			"mZxid":          fmt.Sprintf("0x%x", stat.Mzxid),
			"ctime":          time.UnixMilli(stat.Ctime).Format("Mon Jan 02 15:04:05 MST 2006"),
			"ephemeralOwner": fmt.Sprintf("0x%x", uint64(stat.EphemeralOwner)),
		}
		if strings.Contains(command[1], "/brokers/ids/") {
			want["cZxid"] += fmt.Sprintf(": broker epoch %d", stat.Czxid)
		}
		for _, line := range strings.Split(command[2], "\n")[1:] {
			name, _, _ := strings.Cut(strings.TrimSpace(line), " = ")
			require.Contains(t, want, name)
			require.Contains(t, line, name+" = "+want[name])
			fields++
		}
	}
	return fields
}

func TestRealZooKeeperIsAtEachStep(t *testing.T) {
	t.Parallel()
	server := zkensemble.ForTest(t, zkensemble.Options{}).Connect()
	const orders0 = "/brokers/topics/orders/partitions/0/state"
	// A znode must contain the text at a step, or else be missing.
	type fact struct{ title, znode, text string }
	for name, facts := range map[string][]fact{
		sampleLesson: {
			{"Broker 2 crashes", "/brokers/ids/2", "endpoints"},
			{"The controller notices", "/brokers/ids/2", ""},
			{"The controller notices", orders0, `"leader":2`},
			{"Broker 1 takes over", orders0, `"leader":1`},
		},
		"bounce":   {{"A restart that is too quick to see", "/brokers/ids/2", "endpoints"}},
		"election": nil, "purge": nil, // compared only with the emulator
	} {
		t.Run(filepath.Base(name), func(t *testing.T) {
			l, err := openLesson(name)
			require.NoError(t, err)
			conn, chroot, emulated := connect(t, server), "/"+l.ID, emulatedTrees(t, l)
			seen, steps, fields := map[string]map[string]string{}, 0, 0
			r := startReader(t, "run", name, "--zk", server+chroot)
			root := r.root
			require.Contains(t, r.screen, " "+server+chroot+root+"\n")
			for title := ""; !r.ended; r.press("\n") {
				if titles := titlePattern.FindAllStringSubmatch(r.screen, -1); titles != nil {
					require.Len(t, titles, 1, "one step for each Enter")
					title = titles[0][1]
					steps++
				}
				require.Equal(t, root, r.root, "one zkCli serves the whole lesson")
				owner := strings.Replace(r.root, "/run-", "owner-", 1)
				require.ElementsMatch(t, []string{zkreal.MarkerNode, r.root[1:], owner}, children(t, server, chroot))
				seen[title] = readTree(t, conn, chroot+r.root, "", map[string]string{})
				require.Contains(t, emulated[title], seen[title], title)
				require.NotContains(t, r.screen, "  $ ", "a command for a real Kafka cluster")
				fields += requireShellLines(t, conn, chroot+root, r.screen)
				if title == "A restart that is too quick to see" {
					_, stat, err := conn.Get(chroot + r.root + "/brokers/ids/2")
					require.NoError(t, err)
					cached := fmt.Sprintf("Cached broker epochs: .* broker 2: %d In zkCli", stat.Czxid)
					require.Regexp(t, cached, singleSpaced(r.screen))
				}
			}
			r.requireExit(exitOK)
			assert.Regexp(t, `answered \d{2,} requests, and every response matched`, r.screen)
			assert.Equal(t, []string{zkreal.MarkerNode}, children(t, server, chroot))
			assert.GreaterOrEqual(t, steps, l.MainPathLength())
			assert.True(t, fields > 0 || name != sampleLesson)
			for _, f := range facts {
				require.Contains(t, seen, f.title)
				data, exists := seen[f.title][f.znode]
				assert.True(t, exists == (f.text != "") && strings.Contains(data, f.text), "%v: %s", f, data)
			}
		})
	}
}

func TestReaderAnswersAndChooses(t *testing.T) {
	t.Parallel()
	r := startReader(t, "run", sampleLesson)
	assert.Contains(t, r.press("2\n"), "1/1  The leader stays")
	assert.Contains(t, r.screen, "Back to your choice at step 1")
	assert.Contains(t, r.press("1\n"), "2/4  Broker 2 crashes")
	r.skipTo("Which broker becomes the leader?")
	assert.NotContains(t, r.screen, "✓")
	assert.NotContains(t, r.press("z\n"), "✓", "no option has that letter")
	assert.Contains(t, r.press("b\n"), "Not quite.\n  ✓ A. Broker 1, the next replica")
	r.skipTo("How many partitions does broker 2 serve?")
	assert.Contains(t, r.press("0\n"), "Correct.")
	r.requireExit(exitOK)

	r = startReader(t, "run", sampleLesson)
	r.skipTo("Which broker becomes the leader?")
	assert.Contains(t, r.press("A\n"), "Correct.")
	r.press("q\n")
	r.requireExit(exitOK)

	r = startReader(t, "run", sampleLesson, "--no-wait")
	r.requireExit(exitOK)
	assert.Equal(t, mustRun(t, "run", sampleLesson), r.screen)
}

// The sample lesson has no slider. The answer to this one is Kafka's limit of 15 minutes, however it is worded.
func TestReaderGuessesAtASlider(t *testing.T) {
	for guess, verdict := range map[string]string{"16": "Correct.", "14": "Not quite.", "": ""} {
		r := startReader(t, "run", "16-purge")
		r.skipTo("Guess a whole number")
		assert.NotContains(t, r.screen, "Result")
		assert.Contains(t, r.press(guess+"\n"), "Result")
		assert.Contains(t, r.unwrapped(), verdict+" The answer is 15 min or 16 min. Exactly 15 min is a tie")
		r.press("q\n")
		r.requireExit(0)
	}
}

func TestLeavingALessonCleansUp(t *testing.T) {
	t.Parallel()
	server := zkensemble.ForTest(t, zkensemble.Options{}).Connect()
	const ctrlC, ctrlD, hangUp = "\x03", "\x04", ""
	codes := map[string]int{"q\n": exitOK, ctrlD: exitOK, ctrlC: exitInterrupted, hangUp: exitInterrupted}
	if signal.Ignored(syscall.SIGHUP) { // under nohup, which the lesson inherits
		delete(codes, hangUp)
	}
	for keys, code := range codes {
		r := startReader(t, "run", sampleLesson, "--zk", server+"/lab")
		require.Len(t, children(t, server, "/lab"+r.root+"/brokers/ids"), 3)
		if keys == hangUp {
			require.NoError(t, r.cmd.Process.Signal(syscall.SIGHUP))
		}
		r.press(keys)
		r.requireExit(code)
		assert.Equal(t, []string{zkreal.MarkerNode}, children(t, server, "/lab"), "%q", keys)
	}
}

func TestLessonReplaysAfterAnEditOrALostConnection(t *testing.T) {
	t.Parallel()
	ensemble := zkensemble.ForTest(t, zkensemble.Options{})
	server := ensemble.Connect()
	r := startReader(t, "run", sampleLesson, "--zk", server+"/lab")
	first := r.root
	require.NoError(t, ensemble.Kill(0))
	require.NoError(t, ensemble.Restart(0))
	r.press("\n")
	assert.Regexp(t, `The connection to ZooKeeper was lost.* Open zkCli .* `+server+"/lab"+r.root+` .*2/4 `,
		r.unwrapped())
	assert.NotEqual(t, first, r.root)
	r.skipTo("Answer\n")

	require.NoError(t, ensemble.Kill(0))
	assert.Contains(t, r.press("\n"), "ZooKeeper does not answer")
	assert.Contains(t, r.press("\n"), "Enter: try again")
	require.NoError(t, ensemble.Restart(0))
	r.press("\n")
	assert.Regexp(t, `The connection to ZooKeeper was lost.* 3/4 `, r.unwrapped())
	r.skipTo("Answer\n")

	const znode = "/brokers/topics/orders/partitions/0/state"
	edited := r.root
	_, err := connect(t, server).Set("/lab"+edited+znode, []byte("mine"), -1)
	require.NoError(t, err)
	r.press("\n")
	assert.Regexp(t, `A replay will now reset .* A znode was changed from outside .*`+znode+`.* 4/4 `, r.unwrapped())
	assert.Contains(t, r.screen, "controllerscope cluster --zk "+server+"/lab\n")
	assert.Equal(t, edited, r.root)
	tree := readTree(t, connect(t, server), "/lab"+r.root, "", map[string]string{})
	assert.Contains(t, tree[znode], `"leader":1`)
	r.press("q\n")
	r.requireExit(exitOK)
	assert.Contains(t, r.screen, "Apart from the changes made from outside")
	assert.Equal(t, []string{zkreal.MarkerNode}, children(t, server, "/lab"))
}

func TestWatchSeesWhatTheLessonSays(t *testing.T) {
	t.Parallel()
	server := zkensemble.ForTest(t, zkensemble.Options{}).Connect()
	l, err := openLesson("election")
	require.NoError(t, err)
	title := func(step string) string { return "  " + l.Texts["en"].Steps[step].Title + "\n" }
	conn, r := connect(t, server), startReader(t, "run", "election", "--zk", server+"/lab")
	// A notification arrives before any response that reflects its change.
	read := func() (string, <-chan gozk.Event) {
		data, _, watch, err := conn.GetW("/lab" + r.root + "/controller")
		require.NoError(t, err)
		return string(data), watch
	}
	r.skipTo(title("standby"))
	assert.Regexp(t, `(?m)  get (-s )?/controller$`, r.screen)
	_, watch := read()
	r.skipTo(title("gap"))
	data, _ := read()
	assert.Contains(t, data, `"brokerid":0`)
	assert.Empty(t, watch, "the crash leaves the znode in place")
	r.skipTo(title("expiry"))
	assert.Equal(t, gozk.EventNodeDeleted, (<-watch).Type)

	r.skipTo(title("restart"))
	_, watch = read()
	r.skipTo("The next step starts a new run")
	data, _ = read()
	assert.Contains(t, data, `"brokerid":2`)
	assert.Empty(t, watch, "the announcement comes first")
	assert.Contains(t, r.press("\n"), title("overlap"))
	assert.Equal(t, gozk.EventNodeDeleted, (<-watch).Type)
	r.press("q\n")
	r.requireExit(exitOK)
}

func TestOnlyAChoiceOfAnotherRunIsAnnounced(t *testing.T) {
	t.Parallel()
	const announcement = "The next step starts a new run"
	server := serveTree(t, "zktree/1\n")
	for keys, count := range map[string]int{"1\n": 0, "2\n": 1} {
		r := startReader(t, "run", sampleLesson, "--zk", server+"/lab")
		assert.NotContains(t, r.screen, announcement)
		assert.Equal(t, count, strings.Count(r.press(keys), announcement))
		r.press("q\n")
		r.requireExit(exitOK)
	}
	assert.NotContains(t, mustRun(t, "run", sampleLesson), announcement, "nobody can watch the emulator")
}

func TestClusterCommandLineConnectsAsTheLessonDoes(t *testing.T) {
	p := &lessonPlayer{runner: &runner{
		language: "zh",
		address:  &zkreal.Address{Servers: []string{"a:1", "b:2"}, Chroot: "/lab"},
		zk:       zkFlags{tls: true, saslFile: "my login"},
	}}
	assert.Equal(t, binaryName()+" cluster --zk a:1,b:2/lab --zk-sasl-file='my login' --zk-tls=true --lang zh",
		p.clusterCommandLine())
}

func TestLessonOnItsOwnEnsemble(t *testing.T) {
	zkensemble.Need(t)
	r := startReader(t, "run", sampleLesson, "--ensemble", "3")
	servers := regexp.MustCompile(` (\S+:\d+)/controllerscope`).FindStringSubmatch(r.screen)
	require.NotNil(t, servers, r.screen)
	addresses := strings.Split(servers[1], ",")
	require.Len(t, addresses, 3)
	r.skipTo("Broker 2 crashes")
	conn := connect(t, addresses[2])
	_, err := conn.Sync("/")
	require.NoError(t, err)
	assert.Positive(t, requireShellLines(t, conn, zkreal.DefaultChroot+r.root, r.screen))
	r.press("q\n")
	r.requireExit(exitOK)
}

func TestLessonFillsTheTerminal(t *testing.T) {
	t.Parallel()
	for _, columns := range []int{60, 100} {
		r := startReaderAt(t, uint16(columns), "run", sampleLesson, "--no-wait")
		r.requireExit(exitOK)
		widest := 0
		for _, line := range lines(r.screen) {
			widest = max(widest, locale.Columns(line))
		}
		assert.True(t, columns-10 < widest && widest <= columns, "%d of %d columns:\n%s", widest, columns, r.screen)
	}
}

func TestLessonIsFoundByItsTitle(t *testing.T) {
	t.Parallel()
	want, err := openLesson("8")
	require.NoError(t, err)
	title := want.Texts["en"].Title
	for _, name := range []string{title, strings.ReplaceAll(strings.ToLower(title), " ", "-"), want.Texts["zh"].Title} {
		l, err := openLesson(name)
		require.NoError(t, err)
		assert.Equal(t, want.ID, l.ID)
	}
	_, err = openLesson(title + "s")
	assert.ErrorContains(t, err, "did you mean "+want.ID+"?")
}

func TestClosedPipeIsNoError(t *testing.T) {
	t.Parallel()
	server := serveTree(t, "zktree/1\n")
	closed, stdout, err := os.Pipe()
	require.NoError(t, err)
	defer stdout.Close()
	require.NoError(t, closed.Close())
	var stderr strings.Builder
	cmd := exec.Command(filepath.Join(newExampleDir(t), "controllerscope"), "run", sampleLesson, "--zk", server+"/lab")
	cmd.Stdout, cmd.Stderr = stdout, &stderr
	assert.NoError(t, cmd.Run())
	assert.Empty(t, stderr.String())
	assert.Equal(t, []string{zkreal.MarkerNode}, children(t, server, "/lab"))
}

func TestInstalledZkCliIsUsed(t *testing.T) {
	dir := t.TempDir()
	script := "#!/bin/sh\necho \"$@\" > \"$0.args\"\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "zkCli.sh"), []byte(script), 0o755))
	t.Setenv("PATH", dir) // which has no Java, so that nothing can be downloaded
	t.Setenv("ZOOKEEPER_HOME", "")
	mustRun(t, "zkcli", "localhost:2181/lab", "ls", "/")
	args, err := os.ReadFile(filepath.Join(dir, "zkCli.sh.args"))
	require.NoError(t, err)
	assert.Equal(t, "-server localhost:2181/lab ls /\n", string(args))

	server := serveTree(t, "zktree/1\n") + "/lab"
	out := mustRun(t, "run", sampleLesson, "--zk", server)
	assert.Contains(t, out, "Open zkCli  zkCli.sh -server "+server+rootPattern.FindString(out)+"\n  Sim")
}

func TestEveryLessonFits80Columns(t *testing.T) {
	t.Parallel()
	server := serveTree(t, "zktree/1\n")
	untranslated := regexp.MustCompile(`\{\w+\}|\b(change|terminal|scene)\.[a-z]\w+\b[^.]`)
	picture := regexp.MustCompile(`(?i)\b(picture|diagram|drawn|arrows?|cards?)\b|图中|图上|箭头|卡片|方块`)
	for i, name := range load.LessonIDs() {
		// Half of the lessons in each language, because their sliders take a while.
		out := mustRun(t, "run", name, "--zk", server+"/lab", "--lang", lesson.Languages()[i%2])
		assert.Empty(t, untranslated.FindAllString(strings.ReplaceAll(out, "state-change.log", ""), -1), name)
		assert.Empty(t, picture.FindAllString(out, -1), name)
		isCommand := false // one to paste, or output to recognize
		assert.Empty(t, slices.DeleteFunc(lines(out), func(line string) bool {
			isCommand = strings.HasPrefix(line, "  $ ") || isCommand && line != ""
			return isCommand || strings.Contains(line, server) || locale.Columns(line) <= 80
		}), name)
	}
}
