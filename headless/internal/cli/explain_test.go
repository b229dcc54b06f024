package cli

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafkalog"
	"controllerscope/headless/internal/input"
)

// exampleLog has the controller.log and state-change.log of a real cluster whose replicas all failed.
var exampleLog = filepath.Join(repositoryRoot, "core/kafkalog/testdata/offline-partition.log")

func TestExplain(t *testing.T) {
	unknown := tempFile(t, "server.log", "[2026-12-27 20:31:00,000] WARN \x1b]0;title\a Plugin failed, password=x\n")
	assertGolden(t, "explain", mustRun(t, "explain", exampleLog, unknown))
	assert.Contains(t, mustRun(t, "explain", exampleLog, "--lang", "zh"), "1. 有问题 · 分区没有 Leader")
}

func TestExplainShortensLongReports(t *testing.T) {
	log := "ERROR Forcing the controller to resign\nERROR Exiting Kafka\nERROR Error processing event Startup\n" +
		"ERROR Shutdown broker because all log dirs have failed\nINFO Shrinking ISR from 1,2 to 1\n" +
		"ERROR One\nERROR Two\nERROR Three\nWARN Four\njava.io.IOException: " + strings.Repeat("long ", 30) + "\n" +
		"WARN Truncating t-0 to offset 2 below high watermark 5\n"
	assertGolden(t, "explain-long", mustRun(t, "explain", tempFile(t, "server.log", log)))
}

// A write to a pipe returns when it has been read, so the second one shows that the first was passed on.
func TestInterruptEndsAnOpenPipe(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	source, writer := io.Pipe()
	defer writer.Close()
	go func() {
		io.WriteString(writer, "INFO Resigned\n")
		io.WriteString(writer, "")
		interrupt()
	}()
	summary, err := kafkalog.Load().Explain("en", input.NewReader("-", untilDone(ctx, source)))
	require.NoError(t, err)
	require.Len(t, summary.Findings, 1)

	code, stdout, _ := runCLIContext(ctx, "explain", "--json", exampleLog)
	assert.Equal(t, exitInterrupted, code)
	assert.True(t, json.Valid([]byte(stdout)), stdout)
}

// The rotated logs in a support bundle are compressed, and would be skipped as junk.
func TestExplainRejectsTar(t *testing.T) {
	var archive bytes.Buffer
	writer := gzip.NewWriter(&archive)
	require.NoError(t, tar.NewWriter(writer).WriteHeader(&tar.Header{Name: "server.log.gz"}))
	require.NoError(t, writer.Close())
	code, _, stderr := runCLI("explain", tempFile(t, "logs.tgz", archive.String()))
	assert.Equal(t, 2, code)
	assert.Contains(t, stderr, "logs.tgz: unpack this tar archive first")
}

func TestExplainReadsGzip(t *testing.T) {
	var archive bytes.Buffer
	writer := gzip.NewWriter(&archive)
	_, err := writer.Write(readFile(t, exampleLog))
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	whole := tempFile(t, "whole.gz", archive.String())
	assert.Equal(t, mustRun(t, "explain", exampleLog), mustRun(t, "explain", whole))

	cut := tempFile(t, "cut.gz", archive.String()[:archive.Len()-8])
	code, stdout, stderr := runCLI("explain", "--json", tempFile(t, "header.gz", "\x1f\x8b"), cut, whole)
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, "header.gz: unexpected EOF; cut.gz: unexpected EOF")
	var summary kafkalog.Summary
	require.NoError(t, json.Unmarshal([]byte(stdout), &summary))
	assert.Equal(t, 2*3, summary.Findings[0].Count)
}

func TestExplainRejectsMissingFilesBeforeReading(t *testing.T) {
	for file, want := range map[string]string{"missing.log": "no such file", t.TempDir(): "is a directory"} {
		code, stdout, stderr := runCLI("explain", exampleLog, file)
		assert.Equal(t, exitUsage, code)
		assert.Empty(t, stdout)
		assert.Contains(t, stderr, want)
	}
}

func TestDiagnosePointsToExplain(t *testing.T) {
	code, _, stderr := runCLI("diagnose", exampleLog)
	assert.Equal(t, exitUsage, code)
	assert.True(t, strings.Contains(stderr, "controllerscope explain "+exampleLog), stderr)
}
