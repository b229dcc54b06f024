package dump

import (
	"errors"
	"regexp"
	"strings"

	"controllerscope/core/zk/zktree"
)

// This file recognizes the files that are likely to be mistaken for a dump.

// FileError reports that a file is not a complete dump. It quotes nothing from the file, which may
// hold secrets.
type FileError struct {
	File string
	Kind string // what the file looks like, such as "truncated" or "snapshot"
}

func (e *FileError) Error() string { return e.Text("en") }

// Text says, in a language, what the file looks like and how to produce a dump.
func (e *FileError) Text(language string) string {
	text := translate(language, "file."+e.Kind, "file", e.File) + "\n"
	if isLog(e.Kind) {
		text += translate(language, "explain", "file", e.File) + "\n"
	}
	return text + translate(language, "howTo")
}

// Kinds of file that can accompany a dump.
const (
	DescribeOutput   = "describe"
	ServerProperties = "properties"
)

// SecondDump is the kind of a dump that was given along with another.
const SecondDump = "second"

// Kinds of file that have nothing to diagnose.
const (
	Empty             = "empty"
	NeitherDumpNorLog = "neither"
)

// Kinds of file that another reader may understand.
const (
	Trace   = "trace"
	Unknown = "unknown"
)

const truncated = "truncated"

func isLog(kind string) bool {
	return kind == "serverLog" || kind == "controllerLog" || kind == "stateChangeLog" || kind == "log"
}

// magicNumbers identify binary files by their first bytes.
var magicNumbers = []struct{ kind, prefix string }{
	{"snapshot", "ZKSN"},       // FileSnap.SNAP_MAGIC
	{"transactionLog", "ZKLG"}, // FileTxnLog.TXNLOG_MAGIC
	{"zip", "PK\x03\x04"},
}

const topicRow = `(?m)^\s*Topic: ?\S+\s.*Partition(Count)?: ?\d`

// patterns identify other files. The first match wins. The output of a tool often includes log
// lines, and a container's log may include that of a tool, so only a broker's loggers come before the tools.
var patterns = []struct{ kind, expression string }{
	{Empty, `\A\s*\z`},
	{"binary", `\x00`},
	{"headless", `(?m)^/\S* version=\d+ creates=\d+`},
	{"json", `\A\{"(base64|creates)":`},
	{"log", `"logger(_name|Name)?": ?"(kafka\.|state\.change\.)`}, // in JSON, whose other keys can be anything
	{Trace, `(?s)\A\s*\{.*"(seed|causes|steps)":`},
	{"serverLog", `\(kafka\.(server|log|cluster|coordinator)\.`},
	{"controllerLog", `\(kafka\.controller\.`},
	{"stateChangeLog", `\(state\.change\.logger\)`},
	{DescribeOutput, topicRow + "|" + toolError},
	{"zkCli", `(?m)^(\[zk: |WATCHER::|Welcome to ZooKeeper|\s*cZxid = |/\S*brokers/ids\r?$)`},
	{"log", `\d\d:\d\d:\d\d.*\b(TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b`},
	{ServerProperties, `(?m)^(broker\.id|node\.id|zookeeper\.connect|log\.dirs|min\.insync\.replicas)\s*=`},
}

// SampleBytes is how much of a file is needed to recognize it.
const SampleBytes = 64 << 10

// HasHeader reports whether the start of a file is that of a dump.
func HasHeader(sample string) bool {
	_, err := zktree.Read("", sample)
	return !errors.Is(err, zktree.ErrHeader)
}

// MayBeLog reports whether the start of a file could be that of a log. Logs have no fixed layout, so that
// is any text except a dump, a damaged dump, and the other kinds of file that this package recognizes.
func MayBeLog(sample string) bool {
	if HasHeader(sample) {
		return false
	}
	kind := identify(sample)
	switch kind {
	case Unknown:
		return true
	case DescribeOutput: // a broker that cannot start prints the same exceptions as the tool
		return !regexp.MustCompile(topicRow).MatchString(sample)
	case "binary": // a crash or a rotation can leave NUL bytes in a log
		kind = identify(strings.ReplaceAll(sample, "\x00", " "))
	}
	return kind == Empty || isLog(kind)
}

// identify returns the kind of a file that does not start with the header of a dump.
func identify(text string) string {
	if text != "" && strings.HasPrefix(zktree.Format, text) {
		return truncated
	}
	for _, magic := range magicNumbers {
		if strings.HasPrefix(text, magic.prefix) {
			return magic.kind
		}
	}
	for _, pattern := range patterns {
		if regexp.MustCompile(pattern.expression).MatchString(text[:min(len(text), SampleBytes)]) {
			return pattern.kind
		}
	}
	return Unknown
}
