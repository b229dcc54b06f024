package cli

// These tests give each command its files as Windows saves them, and files that are too large.

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

var healthyCluster = filepath.Join(packageDir, repositoryRoot, "core/diagnosis/testdata/kafka-3.9/healthy")

func TestEveryFileMayHaveAByteOrderMark(t *testing.T) {
	healthy := func(name string) string { return string(readFile(t, filepath.Join(healthyCluster, name))) }
	trace, _ := recordTrace(t, startScript)
	files := map[string]string{
		"script": "# 中文\n" + startScript, "trace": string(readFile(t, trace)),
		"dump": healthy("cluster.tree"), "describe": healthy("cluster.describe.txt"),
		"properties": "min.insync.replicas=4\n",
		"log":        "[2026-12-27 20:31:00,000] WARN 插件 failed (kafka.server.KafkaServer)\n",
		"code":       "def choose_leader(assignment, isr, live, unclean):\n    return -1\n",
		"ada.json":   string(solvedSubmission(t, "李娜")), "roster": "Name\n李娜\n",
	}
	for _, name := range []string{"course.yaml", "failover/exercise.yaml", "failover/exercise.en.md",
		"offline/exercise.yaml", "offline/exercise.en.md"} {
		files["course/"+name] = string(readFile(t, filepath.Join(gradingCourse, name)))
	}
	commands := []string{
		"run -f script", "run --trace trace", "diagnose dump", "diagnose log", "diagnose dump --describe describe",
		"diagnose dump --props properties", "check write-controller/leader code",
		"grade ada.json --course course --roster roster",
	}
	outputs := func(e encoding.Encoding) (all []string) {
		t.Chdir(t.TempDir())
		for name, text := range files {
			data, err := e.NewEncoder().Bytes([]byte(text))
			require.NoError(t, err)
			writeFile(t, ".", name, data)
		}
		for _, command := range commands {
			code, stdout, stderr := runCLI(strings.Fields(command)...)
			require.NotEqual(t, exitUsage, code, "%s: %s", command, stderr)
			all = append(all, stdout+stderr)
		}
		return all
	}
	want := outputs(unicode.UTF8)
	require.NotEqual(t, want[2], want[5], "the first property must matter")
	for _, e := range []encoding.Encoding{
		unicode.UTF8BOM,
		unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	} {
		assert.Equal(t, want, outputs(e), "%s", e)
	}
}

func TestGradebookKeepsTheEncodingOfACompressedRoster(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, "export", "ada.json", solvedSubmission(t, "李娜"))
	for _, e := range []encoding.Encoding{unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)} {
		roster, err := e.NewEncoder().Bytes([]byte("Name\n李娜\n"))
		require.NoError(t, err)
		_, _, want := gradeExport(t, string(roster))
		_, _, got := gradeExport(t, string(compressed(t, roster)))
		assert.Equal(t, want, got)
		assert.Equal(t, string(roster[:3]), got[:3])
	}
}

func TestTraceWhoseScriptHadAByteOrderMarkOpens(t *testing.T) {
	t.Parallel()
	file, printed := recordTrace(t, startScript)
	marked := strings.Replace(string(readFile(t, file)), `"script":"`, `"script":"\ufeff`, 1)
	assert.Equal(t, printed, mustRun(t, "run", "--trace", tempFile(t, "trace.json", marked)))
}

func TestHugeFilesAreRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "huge", nil)
	require.NoError(t, os.Truncate("huge", 1<<31)) // a sparse file takes no space
	for command, want := range map[string]string{
		"run --load huge":                    "huge looks like a binary file, not a dump",
		"run -f huge":                        "huge: the file is larger than 16 MiB, which is the limit for a script",
		"check write-controller/leader huge": "the limit for a file of code",
		"grade . --roster huge":              "the limit for a roster",
		"cluster --props huge":               "the limit for a properties file",
		"dump --zk x --zk-ca huge":           "the limit for credentials",
	} {
		code, _, stderr := runCLI(strings.Fields(command)...)
		assert.Equal(t, exitUsage, code, command)
		assert.Contains(t, stderr, want)
	}
}

func TestErrorInAPropertiesFileHasItsLine(t *testing.T) {
	t.Parallel()
	tree := filepath.Join(healthyCluster, "cluster.tree")
	const hint = `("#" starts a comment only at the start of a line)`
	for line, args := range map[string][]string{
		"num.partitions=1 #每个主题的分区数":                 {"diagnose", tree},
		"num.partitions = 1 #comment":                {"run", "--load", tree},
		"num.partitions=1 #comment":                  {"cluster"},
		"broker.id=1 #comment":                       {"cluster"},
		"listeners=PLAINTEXT://127.0.0.1:0 #comment": {"cluster", "--brokers", "1"},
	} {
		file := tempFile(t, "server.properties", "num.partitions=2\r\n\r\n"+line+"\r\n")
		code, _, stderr := runCLI(append(args, "--props", file)...)
		assert.Equal(t, exitUsage, code, line)
		assert.Regexp(t, `(?m)^controllerscope: \S+server.properties:3: [ -~…]+\n$`, stderr)
		assert.Contains(t, stderr, hint)
	}
}
