//go:build slow

package cli

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk/zktree"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/headless/testkit/zkensemble"
)

// These tests run the documented examples: those in the command help, and those in the "sh" code
// blocks of the repository's guides and of the instructors' page.
//
//   - A command is run if it invokes controllerscope, out/controllerscope or "go run ./headless", or
//     if it creates a file with cat > NAME <<'EOF'. Other commands, such as make, are skipped.
//   - It must exit with code 0, unless it has the comment "# exit code N".
//   - The examples of one document run in order, in a temporary directory that mirrors the
//     repository root and also contains script.txt, roster.csv, submissions/, two Kafka
//     logs, election.star, and a kubectl that prints a log.
//   - localhost:2181 and 127.0.0.1:2181 stand for an emulator with a Kafka cluster's tree in /kafka.
//   - The commands serve, zookeeper and cluster get free ports and are interrupted once they are up.
//   - A new course loses its election lesson, whose slider takes long to draw.
//   - Only an exhaustive run previews the built-in course, which "make test-site" has built too.
//
// To show a synopsis with placeholders, use a "text" code block.

var (
	shellBlock   = regexp.MustCompile("(?ms)^ *```sh\n(.*?)^ *```")
	shellCommand = regexp.MustCompile(`(?m)^.*<<'EOF'.*\n(?s:.*?)^EOF$|^(?:.*\\\n)*.+`)
	invocation   = regexp.MustCompile(
		`(^|\| |&& )((?:\w+=\S+ )*)(?:(?:\./)?(?:out/)?controllerscope|go run \./headless) `)
	createsFile     = regexp.MustCompile(`^cat > ?[\w.-]+ <<'EOF'`)
	exitCodeComment = regexp.MustCompile(`#.*exit code (\d+)`)
	trailingComment = regexp.MustCompile(` +# .*`)
	localZooKeeper  = regexp.MustCompile(`(localhost|127\.0\.0\.1):2181`)
	brokersFlag     = regexp.MustCompile(`--brokers[ =]\S+`)
	newCourse       = regexp.MustCompile(`^controllerscope course new (\S+)`)
	serverCommand   = regexp.MustCompile(`^controllerscope (serve|zookeeper|cluster)\b[^#&]*`)
)

// servers describes how to run each command that does not exit on its own.
var servers = map[string]struct{ freePortFlag, readyOutput string }{
	"serve":     {"--port 0", "http://"},
	"zookeeper": {"--listen 127.0.0.1:0", "ZooKeeper"},
	"cluster":   {"--listen-base 0", "now running"},
}

func TestHelpExamples(t *testing.T) {
	t.Parallel()
	for _, cmd := range allCommands() {
		if cmd.Example != "" {
			t.Run(cmd.CommandPath(), func(t *testing.T) { runExamples(t, parseExamples(cmd.Example)) })
		}
	}
}

func TestReadmeExamples(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{} // a translation usually has the same commands
	err := fs.WalkDir(os.DirFS(repositoryRoot), ".", func(file string, entry fs.DirEntry, err error) error {
		switch filepath.Base(file) {
		case ".git", "node_modules", "dist", "out", "testdata":
			if entry.IsDir() {
				return fs.SkipDir
			}
		case "README.md", "README.zh.md", "CONTRIBUTING.md", "command-line.md", "live-clusters.md", "diagnosis.md",
			"scripts.md", "teaching.md", "writing-lessons.md", "teach.en.md", "teach.zh.md":
			var commands []string
			for _, block := range shellBlock.FindAllSubmatch(readFile(t, filepath.Join(repositoryRoot, file)), -1) {
				commands = append(commands, parseExamples(string(block[1]))...)
			}
			all := strings.Join(commands, "\n")
			key := fmt.Sprint(trailingComment.ReplaceAllString(all, ""), exitCodeComment.FindAllString(all, -1))
			if len(commands) > 0 && !seen[key] {
				seen[key] = true
				t.Run(file, func(t *testing.T) { runExamples(t, commands) })
			}
		}
		return err
	})
	require.NoError(t, err)
	require.NotEmpty(t, seen)
}

// parseExamples returns the commands of a shell snippet that are to be run.
func parseExamples(snippet string) []string {
	var commands []string
	for _, command := range shellCommand.FindAllString(snippet, -1) {
		command = strings.TrimPrefix(strings.TrimSpace(command), "$ ")
		if invocation.MatchString(command) || createsFile.MatchString(command) {
			commands = append(commands, invocation.ReplaceAllString(command, "${1}${2}controllerscope "))
		}
	}
	return commands
}

func runExamples(t *testing.T, commands []string) {
	require.NotEmpty(t, commands)
	t.Parallel()
	if slices.ContainsFunc(commands, func(command string) bool { return strings.Contains(command, "scope zkcli ") }) {
		zkensemble.Need(t)
	}
	dir, zookeeper := newExampleDir(t), newExampleZooKeeper(t)
	for _, command := range commands {
		if strings.HasPrefix(command, "controllerscope serve --course lessons") && !testsize.IsExhaustive() {
			continue
		}
		if strings.HasPrefix(command, "controllerscope grade ") {
			writeExampleSubmission(t, dir, command)
		}
		runExample(t, dir, localZooKeeper.ReplaceAllString(command, zookeeper))
		if match := newCourse.FindStringSubmatch(command); match != nil {
			editFile(t, filepath.Join(dir, match[1], "course.yaml"), "  - 03-election\n", "")
		}
	}
}

func runExample(t *testing.T, dir, command string) {
	t.Log(command)
	wantCode := "0"
	if match := exitCodeComment.FindStringSubmatch(command); match != nil {
		wantCode = match[1]
	}
	var readyOutput string
	if match := serverCommand.FindStringSubmatch(command); match != nil {
		command = "exec " + match[0] + " " + servers[match[1]].freePortFlag
		readyOutput = servers[match[1]].readyOutput
	}
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	defer cancel()
	shell := exec.CommandContext(ctx, "bash", "-o", "pipefail", "-c", command)
	shell.Dir = dir
	shell.Env = append(os.Environ(), "PATH="+dir+":"+os.Getenv("PATH"))
	shell.WaitDelay = time.Minute
	var stderr strings.Builder
	shell.Stderr = &stderr
	if readyOutput != "" {
		interrupt := func() { assert.NoError(t, shell.Process.Signal(os.Interrupt)) }
		// As in Kafka, a broker that is still starting cannot shut down cleanly, so wait for all of
		// them.
		count := 1 + strings.Count(brokersFlag.FindString(command), ",")
		shell.Stdout = &outputWatcher{text: readyOutput, count: count, onMatch: sync.OnceFunc(interrupt)}
	}
	err := shell.Run()
	assert.Equal(t, wantCode, strconv.Itoa(shell.ProcessState.ExitCode()), "%s\n%v\n%s", command, err, &stderr)
}

// outputWatcher collects output and calls onMatch once text has appeared count times, and after
// every later write.
type outputWatcher struct {
	text    string
	count   int
	onMatch func()
	output  strings.Builder
}

func (w *outputWatcher) Write(data []byte) (int, error) {
	w.output.Write(data)
	if strings.Count(w.output.String(), w.text) >= w.count {
		w.onMatch()
	}
	return len(data), nil
}

func newExampleDir(t *testing.T) string {
	dir := t.TempDir()
	linkBinary(t, dir)
	require.NoError(t, os.Mkdir(filepath.Join(dir, "site"), 0o700))
	for _, name := range []string{"core", "headless", "lessons", "site/text"} {
		require.NoError(t, os.Symlink(filepath.Join(packageDir, repositoryRoot, name), filepath.Join(dir, name)))
	}
	for _, name := range []string{"site/dist/live", "submissions", "out"} {
		require.NoError(t, os.MkdirAll(filepath.Join(dir, name), 0o700))
	}
	writeFile(t, dir, "site/dist/index.html", nil)
	writeFile(t, dir, "site/dist/live/index.html", nil)
	writeFile(t, dir, "site/dist/assets.json", []byte("{}"))
	writeFile(t, dir, "script.txt", []byte(startScript+"broker start 1\nuntil idle\n"))
	for _, name := range []string{"controller.log", "state-change.log"} {
		writeFile(t, dir, name, readFile(t, exampleLog))
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kubectl"), []byte("#!/bin/sh\ncat controller.log\n"), 0o700))
	writeFile(t, dir, "election.star", readFile(t, electionFile("right-czxid")))
	return dir
}

// newExampleZooKeeper starts an emulator with a real cluster's znodes in /kafka and returns its
// address.
func newExampleZooKeeper(t *testing.T) string {
	cluster, err := readDump(kafkaTreeFile)
	require.NoError(t, err)
	tree := cluster.Tree
	for i := range tree {
		tree[i].Path = strings.TrimSuffix("/kafka"+tree[i].Path, "/")
	}
	return serveTree(t, append(zktree.Tree{{Path: "/", Creates: 1}}, tree...).String())
}
