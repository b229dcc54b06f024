package cli

import (
	"context"
	"errors"
	"fmt"
	"net"

	"github.com/spf13/cobra"

	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/zookeeper/zkserver"
)

// This file implements the zookeeper command, which serves the ZooKeeper emulator over TCP.

// zookeeperOptions holds the flags of the zookeeper command, which serves the emulator over TCP.
type zookeeperOptions struct {
	listen               string
	tickMS, maxSessionMS int
	extendedTypes        bool
}

// These limits keep session timeouts within the protocol's int32.
const (
	tickLimitMS    = 1_000_000
	sessionLimitMS = 1_000_000_000
)

func (a *app) zookeeperCommand() *cobra.Command {
	var opts zookeeperOptions
	cmd := &cobra.Command{
		Use:        "zookeeper",
		SuggestFor: []string{"zk"},
		Short:      "Serve the ZooKeeper emulator to any client",
		Long: `Serve the ZooKeeper emulator until interrupted. It speaks ZooKeeper's wire
protocol, starts empty and keeps everything in memory.`,
		Example: `  controllerscope zookeeper
  controllerscope zookeeper --listen 127.0.0.1:2182 --tick 500`,
		Args: exactArgs(),
		RunE: func(cmd *cobra.Command, _ []string) error { return a.serveZooKeeper(cmd.Context(), opts) },
	}
	flags := cmd.Flags()
	flags.StringVar(&opts.listen, "listen", "127.0.0.1:2181", "accept clients on `HOST:PORT`")
	flags.IntVar(&opts.tickMS, "tick", 2000, "tickTime in `MS`")
	flags.IntVar(&opts.maxSessionMS, "max-session", 0, "maxSessionTimeout in `MS` (default 20 ticks)")
	flags.BoolVar(&opts.extendedTypes, "extended-types", false, "allow TTL znodes (zookeeper.extendedTypesEnabled)")
	return cmd
}

func (a *app) serveZooKeeper(ctx context.Context, opts zookeeperOptions) error {
	if opts.tickMS < 1 || opts.tickMS > tickLimitMS {
		return fmt.Errorf("invalid --tick %d (want 1 to %d ms)", opts.tickMS, tickLimitMS)
	}
	if opts.maxSessionMS < 0 || opts.maxSessionMS > sessionLimitMS {
		return fmt.Errorf("invalid --max-session %d (want 0 to %d ms)", opts.maxSessionMS, sessionLimitMS)
	}
	ctx, stop := withInterrupt(ctx)
	defer stop()
	listener, err := net.Listen("tcp", opts.listen)
	if err != nil {
		code := exitEnvironment
		if _, malformed := errors.AsType[*net.AddrError](err); malformed {
			code = exitUsage
		}
		return withExitCode(code, fmt.Errorf("%w; choose another address with --listen", err))
	}
	store := zkmem.New(zkmem.Options{TickMS: int32(opts.tickMS), ExtendedTypes: opts.extendedTypes})
	server := zkserver.New(store, zkserver.Options{TickMS: int32(opts.tickMS), MaxSessionMS: int32(opts.maxSessionMS)})
	fmt.Fprintf(a.stdout, "ZooKeeper %s on %s\n", zkserver.Version, listener.Addr())
	done := make(chan error, 1)
	go func() { done <- server.Serve(listener) }()
	select {
	case <-ctx.Done():
	case err = <-done:
	}
	return withExitCode(exitEnvironment, errors.Join(err, server.Close()))
}
