package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/core/kafka"
	"controllerscope/headless/internal/live"
	"controllerscope/headless/internal/redact"
	"controllerscope/headless/internal/zkreal"
	"controllerscope/lessons"
)

// This file implements the cluster command, which runs brokers in real time over TCP.

// clusterOptions holds the flags of the cluster command, which runs brokers in real time.
type clusterOptions struct {
	zk                            zkFlags
	brokers, recordFile, language string
	zkListen                      string
	listenBase                    int
	properties                    []string // KEY=VALUE
}

const (
	maxBrokerID   = 1000 // Kafka's default reserved.broker.max.id
	maxListenBase = math.MaxUint16 - maxBrokerID
)

func (a *app) clusterCommand() *cobra.Command {
	var opts clusterOptions
	cmd := &cobra.Command{
		Use:   "cluster --brokers IDS [--props KEY=VALUE...]",
		Short: "Run live brokers until interrupted",
		Long: `Run brokers in real time, over real connections, and log one line for each
controller event. Without --zk they use an in-process ZooKeeper emulator.
Processes that share a --zk address form one cluster.

Ctrl+C starts a controlled shutdown; a second Ctrl+C exits immediately.`,
		Example: `  controllerscope cluster --brokers 1,2,3

  # Start one process per broker, then kill the controller to watch a failover
  controllerscope cluster --brokers 1 --zk localhost:2181/lab \
    --props zookeeper.session.timeout.ms=6000`,
		RunE: func(cmd *cobra.Command, args []string) error {
			opts.properties = append(opts.properties, args...) // --props A=1 B=2
			return a.runCluster(cmd.Context(), opts)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&opts.brokers, "brokers", "", "comma-separated `IDS` of the brokers to run (default 0,1,2)")
	opts.zk.register(flags, "use")
	flags.IntVar(&opts.listenBase, "listen-base", 0, "broker N listens on 127.0.0.1:`PORT`+N (default: free ports)")
	flags.StringVar(&opts.recordFile, "record", "", "stream the trace to `FILE` (mode 0600)")
	flags.StringVar(&opts.zkListen, "zk-listen", "", "serve the embedded ZooKeeper on `HOST:PORT`")
	addPropsFlag(cmd, &opts.properties)
	addLanguageFlag(cmd, &opts.language)
	return cmd
}

// runCluster runs the brokers until an interrupt arrives.
func (a *app) runCluster(ctx context.Context, opts clusterOptions) error {
	config, err := a.liveConfig(opts)
	if err != nil {
		return err
	}
	if err := checkWritable("--record", opts.recordFile); err != nil {
		return err
	}
	templates, err := lessons.MessageTemplates(opts.language)
	if err != nil {
		return err
	}
	ctx, stop := withInterrupt(ctx)
	defer stop()
	log := a.newClusterLog(templates, opts.language)
	defer log.close()
	config.Observe = log.observe

	if opts.recordFile != "" {
		setup := map[string]any{"brokers": config.Brokers, "zk": opts.zk.connect, "props": redact.Properties(config.Props)}
		var file io.WriteCloser
		defer func() {
			if file != nil {
				file.Close()
			}
		}()
		// The file is created on demand, so a cluster that fails to start leaves none behind.
		config.Record = func() (recorder *live.Recorder, err error) {
			if file, err = createPrivate(opts.recordFile); err == nil {
				recorder, err = live.NewRecorder(file, map[string]any{"cluster": setup})
			}
			return recorder, withExitCode(exitEnvironment, outputError("--record", opts.recordFile, err))
		}
	}
	cluster, err := live.Open(config)
	switch {
	case errors.Is(err, zkreal.ErrUnavailable), errors.Is(err, live.ErrListen):
		return withExitCode(exitEnvironment, err)
	case err != nil:
		return err
	}
	err = a.operateCluster(ctx, cluster, config, opts)
	return errors.Join(err, withExitCode(exitEnvironment, stopCluster(cluster)))
}

// operateCluster starts the brokers and returns when it is time to stop them.
func (a *app) operateCluster(ctx context.Context, cluster *live.Cluster, config live.Config, opts clusterOptions) error {
	if err := cluster.StartBrokers(ctx, config.Brokers...); err != nil && ctx.Err() == nil {
		return withExitCode(exitEnvironment, err)
	}
	<-ctx.Done()
	return nil
}

// stopCluster shuts a cluster down and reports whether that or the recorder failed.
func stopCluster(cluster *live.Cluster) error {
	err := cluster.Stop()
	if recordErr := cluster.Recorder.Err(); recordErr != nil {
		err = errors.Join(err, fmt.Errorf("the trace is incomplete: %w", recordErr))
	}
	return err
}

func (a *app) liveConfig(o clusterOptions) (config live.Config, err error) {
	config = live.Config{
		ZKListen:   o.zkListen,
		UsualPorts: o.zkListen == "",
		ListenBase: o.listenBase,
		// With Kafka's default of 5 s, stopping a whole cluster is spent waiting for a controller.
		Props: map[string]string{"controlled.shutdown.retry.backoff.ms": "500"},
	}
	if o.zk.connect != "" {
		if config.ZK, err = o.zk.address(); err != nil {
			return config, err
		}
	}
	props, err := a.parseProps(o.properties)
	if err != nil {
		return config, err
	}
	if _, found := props["broker.id"]; found {
		return config, errors.New("broker.id cannot be set with --props; use --brokers")
	}
	maps.Copy(config.Props, props)
	if o.listenBase < 0 || o.listenBase > maxListenBase {
		return config, fmt.Errorf("invalid --listen-base %d (want 0 to %d)", o.listenBase, maxListenBase)
	}
	config.Brokers, err = parseBrokerIDs(o.brokers)
	return config, err
}

func parseBrokerIDs(list string) ([]kafka.BrokerID, error) {
	if list == "" {
		return []kafka.BrokerID{0, 1, 2}, nil
	}
	var ids []kafka.BrokerID
	for _, field := range strings.Split(list, ",") {
		n, err := strconv.Atoi(strings.TrimSpace(field))
		if err != nil || n < 0 || n > maxBrokerID {
			return nil, fmt.Errorf("--brokers %s: invalid broker ID %q (want 0 to %d)", list, field, maxBrokerID)
		}
		if slices.Contains(ids, kafka.BrokerID(n)) {
			return nil, fmt.Errorf("--brokers %s: duplicate broker ID %d", list, n)
		}
		ids = append(ids, kafka.BrokerID(n))
	}
	return ids, nil
}
