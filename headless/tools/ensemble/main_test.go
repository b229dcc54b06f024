package main

// This test starts the ensemble, uses the address that it prints and stops it.

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/tools/zkensemble"
)

func TestEnsembleAvoidsATakenPortAndCleansUp(t *testing.T) {
	if testing.Short() {
		t.Skip("needs Java")
	}
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer taken.Close()
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	output, writer := io.Pipe()
	go func() { writer.CloseWithError(serve(ctx, taken.Addr().(*net.TCPAddr).Port, writer)) }()

	var connect string
	_, err = fmt.Fscanf(output, "ZooKeeper: %s", &connect)
	require.NoError(t, err)
	require.Len(t, strings.Split(connect, ","), 3)
	require.NotContains(t, connect, taken.Addr().String())
	shell, err := zkensemble.Shell(connect, "ls", "/")
	require.NoError(t, err)
	listing, err := shell.CombinedOutput()
	require.NoError(t, err, "%s", listing)
	require.Contains(t, string(listing), "[zookeeper]")

	interrupt()
	_, err = io.ReadAll(output)
	require.NoError(t, err)
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Empty(t, left)
}
