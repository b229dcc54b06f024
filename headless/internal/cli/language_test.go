package cli

// These tests check that errors about the user's input follow --lang.

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestErrorsFollowLang(t *testing.T) {
	const started = "cluster brokers=0\nbroker start 0\n"
	script := func(text string) string { return tempFile(t, "a.txt", text) }
	dir, valid := t.TempDir(), script(started)
	missing := filepath.Join(dir, "missing", "file")
	for want, args := range map[string][]string{
		"没有“bonce”这一课":              {"run", "bonce"},
		"文件或目录不存在":                  {"run", "-f", missing},
		"这是目录":                      {"run", "-f", dir},
		"--load: 无法打开":              {"run", "--load", missing},
		"--record .*: 文件或目录不存在":     {"run", "-f", valid, "--record", missing},
		"文件太大，properties 文件不能超过":    {"cluster", "--props", script(string(make([]byte, 2<<20)))},
		"文件第 2 行已损坏[^a-z]*Trace\n$": {"run", "--trace", script("{\n,")},
		`a.txt:1:1: \p{Han}`:        {"run", "-f", script("brokr start 0")},
		"a.txt:1:1: 未知的命令":          {"cluster", "-f", script("brokr start 0")},
		`a.txt:3: .*\p{Han}`:        {"run", "-f", script(started + "broker kill 9")},
		`--upto: .*\p{Han}`:         {"run", "-f", valid, "--upto", "1 ="},
		`--why: .*\p{Han}`:          {"run", "-f", valid, "--why", "zk["},
		`\p{Han}.*\n请缩短脚本`:          {"run", "bounce", "--limit", "1"},
		"只能在实时集群中使用":                {"run", "-f", script("status")},
		`a.txt.*\p{Han}`:            {"diagnose", script("Dear Ada")},
	} {
		code, _, stderr := runCLI(slices.Concat(args, []string{"--lang", "zh"})...)
		assert.Regexp(t, want, stderr, args)
		englishCode, _, _ := runCLI(args...)
		assert.Equal(t, englishCode, code, args)

		_, _, stderr = runCLI(slices.Concat(args, []string{"--lang", "zh", "--json"})...)
		assert.NotRegexp(t, `\p{Han}`, stderr, args)
	}
}

func TestChineseErrorsHideSecrets(t *testing.T) {
	file := tempFile(t, "a.txt", "cluster brokers=0 ssl.key.password=hunter2hunter2\nbroker kill hunter2hunter2\n")
	_, stdout, stderr := runCLI("run", "-f", file, "--lang", "zh")
	assert.Regexp(t, `第 1 行中的敏感信息已替换为占位符\n.*a.txt:2:\d+: .*\p{Han}`, stderr)
	assert.NotContains(t, stdout+stderr, "hunter2")

	file = tempFile(t, "a.txt", "cluster brokers=0 ssl.key.password=hunter2hunter2\n# hunter2hunter2\n")
	_, _, stderr = runCLI("run", "-f", file, "--lang", "zh", "--record", filepath.Join(t.TempDir(), "trace"))
	assert.Contains(t, stderr, "第 2 行可能含有密码")
}
