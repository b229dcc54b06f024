package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/headless/internal/live"
	"controllerscope/headless/internal/zookeeper/zkconn"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// This file implements the cluster command, which runs brokers in real time over TCP.

// clusterOptions holds the flags of the cluster command, which runs brokers in real time.
type clusterOptions struct {
	zk                            zkFlags
	ui                            uiFlags
	brokers, recordFile, language string
	zkListen, scriptFile          string
	listenBase, ensemble          int
	properties                    []string // see parseProps
	controllerOnly, json, asTyped bool
}

// guardsSecrets reports whether a trace is written, and must not have a line that may hold a secret.
func (o clusterOptions) guardsSecrets() bool { return (o.json || o.recordFile != "") && !o.asTyped }

const maxListenBase = math.MaxUint16 - live.MaxBrokerID

func (a *app) clusterCommand() *cobra.Command {
	var opts clusterOptions
	cmd := &cobra.Command{
		Use:   "cluster [--brokers IDS] [--ensemble N | --zk ADDRESS] [-f SCRIPT]",
		Short: "Run the controller and brokers in real time",
		Long: `Run brokers in real time, over real connections, and narrate what they do.
By default they use an embedded ZooKeeper, which real clients can connect to.
"--ensemble 3" starts three real ZooKeeper servers instead, and stops them at
the end. It needs Java, and downloads ZooKeeper unless $ZOOKEEPER_HOME is set.

The brokers listen on ports 9092, 9093 and so on if those are all free.
Otherwise they pick free ports, as does a single broker with --zk.

Processes that share a --zk address form one cluster. To use the
server.properties of another machine, add --listen-base: it overrides their
listeners. These brokers store no records, so if a real Kafka broker is in the
cluster or joins it, they leave and the exit code is 3; see --controller-only.

Script commands are read from -f and then from standard input; type "help" for
a list. The end of the input does not stop the cluster. "quit", Ctrl+C, SIGTERM
or SIGHUP starts a controlled shutdown; a second Ctrl+C exits immediately.

With --json, standard output has only the trace events, one per line, and the
rest goes to standard error. The cluster shuts down if their reader closes the
pipe. Events come in bursts, and up to 20,000 are buffered. If a burst does not
fit within 5 seconds, the cluster shuts down with exit code 3. After "quit", it
stops the brokers and then waits for the reader to take the remaining events.
Ctrl+C, SIGTERM, SIGHUP or closing the pipe ends that wait.`,
		Example: `  controllerscope cluster

  # Watch and control the cluster in a browser
  controllerscope cluster --ui

  # Start one process per broker, then kill the controller to watch a failover
  controllerscope cluster --brokers 1 --zk localhost:2181/lab \
    --props zookeeper.session.timeout.ms=6000

  # Follow the elections in another program
  printf 'broker kill 0\nuntil idle\nquit\n' | \
    controllerscope cluster --json | grep ControllerElected

  # Be the controller of real Kafka brokers (for labs, not production)
  controllerscope cluster --controller-only --zk localhost:2181/mixed`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 && len(opts.properties) == 0 && !strings.Contains(args[0], "=") {
				return usageErrorf(cmd, `unexpected argument %q; pass a lesson to "run", or a script to -f`, args[0])
			}
			opts.properties = append(opts.properties, args...) // --props A=1 B=2
			return a.runCluster(cmd.Context(), opts)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&opts.brokers, "brokers", "", "comma-separated `IDS` of the brokers to run (default 0,1,2)")
	flags.IntVar(&opts.ensemble, "ensemble", 0, "start `N` real ZooKeeper servers: 1, 3, 5 or 7")
	opts.zk.register(flags, "use")
	flags.IntVar(&opts.listenBase, "listen-base", 0, "broker N listens on 127.0.0.1:`PORT`+N")
	flags.BoolVar(&opts.json, "json", false, "print one JSON object per trace event, and the rest on standard error")
	flags.StringVar(&opts.recordFile, "record", "", "stream the trace to `FILE` (mode 0600)")
	flags.BoolVar(&opts.asTyped, "as-typed", false, "write the commands that may hold a secret to the trace")
	flags.StringVar(&opts.zkListen, "zk-listen", "", "serve the embedded ZooKeeper or --ensemble on `HOST:PORT`")
	flags.StringVarP(&opts.scriptFile, "file", "f", "", "run the commands in `SCRIPT` first")
	opts.ui.register(flags)
	flags.BoolVar(&opts.controllerOnly, "controller-only", false,
		"control real Kafka brokers and host no replicas (default ID 1000)")
	addPropsFlag(cmd, &opts.properties)
	addLanguageFlag(cmd, &opts.language)
	return cmd
}

// runCluster runs the brokers until the user stops them.
func (a *app) runCluster(ctx context.Context, opts clusterOptions) (err error) {
	ctx, shutDown := context.WithCancel(ctx)
	defer shutDown()
	console, printer := a.useConsole(ctx, shutDown, opts.json)
	var stopErr error
	hasStopped := false
	defer func() { // last, so that Ctrl+C during a long wait for the reader leaves nothing running
		if hasStopped && printer != nil {
			stopErr = cmp.Or(stopErr, printer.wait())
		}
		err = locale.Join(err, withExitCode(exitEnvironment, stopErr))
		err = adviseOnRealBrokers(err, opts.controllerOnly)
	}()
	config, commands, err := a.liveConfig(opts)
	if err != nil {
		return err
	}
	sources := slices.Concat([]source{scriptSource(opts.scriptFile), standardInput}, // the prompt reads the latter
		toolSources(commands), sourcesAt("--props", opts.properties...), opts.zk.sources())
	if err := checkWritable("--record", opts.recordFile, sources); err != nil {
		return err
	}
	ui, err := a.openUI(opts.ui, opts.language)
	if err != nil {
		return err
	}
	defer ui.close() // after the log, whose end tells viewers that the cluster has stopped
	log, err := a.newClusterLog(opts, opts.ui.enabled)
	if err != nil {
		return err
	}
	defer log.close()
	config.ShutDown = func(error) { shutDown() } // Stop reports the cause
	config.Record = func() (*live.Recorder, error) {
		recorder, err := log.newRecorder(config)
		if err == nil && (opts.guardsSecrets() || opts.ui.enabled && !opts.asTyped) {
			recorder.HideSuspectValues(config.Props, a.noteHiddenValues)
		}
		if err == nil && printer != nil {
			printer.start(recorder)
		}
		return recorder, err
	}
	ctx, stop := withInterrupt(ctx)
	defer stop()
	context.AfterFunc(ctx, shutDown)
	if opts.ensemble != 0 {
		if err := a.startEnsemble(ctx, opts, &config); err != nil {
			return err
		}
		defer func() { err = locale.Join(err, withExitCode(exitEnvironment, config.Ensemble.Stop())) }()
	}
	cluster, err := live.Open(config)
	switch {
	case errors.Is(err, zkreal.ErrUnavailable), zkconn.IsRejection(err), errors.Is(err, live.ErrListen):
		return withExitCode(exitEnvironment, err)
	case err != nil:
		return err
	}
	ui.start(log.feed, cluster)
	operator := &prompt{app: a, cluster: cluster, console: console, ui: ui}
	err = operator.operate(ctx, config, commands)
	if printer != nil && operator.hasQuit {
		printer.bePatient()
	}
	stop() // from here on, Ctrl+C exits immediately
	log.beginShutdown()
	if printer != nil && printer.isBehind.Load() {
		fmt.Fprintf(a.stderr, "Shutting down because %v.\n", live.ErrSlowReader)
	}
	stopErr, hasStopped = cluster.Stop(), true
	return err
}

// adviseOnRealBrokers adds the way out to an error that real Kafka brokers have caused, or may have.
func adviseOnRealBrokers(err error, controllerOnly bool) error {
	isForeign := errors.Is(err, zkreal.ErrForeignChroot)
	switch {
	case isForeign && controllerOnly:
		return fmt.Errorf("%w, and start Kafka's brokers there after this process", err)
	case !errors.Is(err, live.ErrRealBroker):
		return err
	case isForeign: // --controller-only would refuse this chroot too
		err = fmt.Errorf("%w; to control real brokers, start with --controller-only in a new chroot before them", err)
	default:
		err = fmt.Errorf("%w; to control real brokers, pass --controller-only", err)
	}
	return withExitCode(exitEnvironment, err)
}

// liveConfig returns the cluster's configuration and its script. Flags override the script's cluster
// command.
func (a *app) liveConfig(o clusterOptions) (config live.Config, commands []*script.Line, err error) {
	config = live.DefaultConfig()
	config.ZKListen, config.UsualPorts, config.ListenBase = o.zkListen, o.zkListen == "", o.listenBase
	if o.controllerOnly {
		// Configured IDs are usually small, and generated ones start above this one.
		config.ControllerOnly, config.Brokers = true, []kafka.BrokerID{live.MaxBrokerID}
	}
	switch {
	case o.recordFile == "-":
		err = errors.New("--record needs a file; to print the events on standard output, use --json")
	case o.listenBase < 0 || o.listenBase > maxListenBase:
		err = fmt.Errorf("invalid --listen-base %d (want 0 to %d)", o.listenBase, maxListenBase)
	case o.ensemble != 0:
		err = checkEnsembleFlags(o)
	case o.zk.connect != "" && o.zkListen != "":
		err = errors.New("--zk-listen is for the embedded ZooKeeper and cannot be combined with --zk")
	case o.zk.connect != "":
		config.ZK, err = o.zk.address()
	}
	var text string
	if err == nil && o.scriptFile != "" {
		text, err = readScript(o.scriptFile)
	}
	if err == nil {
		commands, err = a.loadClusterScript(text, o, &config)
	}
	if err == nil {
		err = a.applyBrokerFlags(o, &config)
	}
	if err == nil && o.guardsSecrets() {
		err = checkForSecrets(scenario.Inputs{Name: scriptName(o.scriptFile), Script: text, Props: config.Props})
	}
	if err == nil && o.listenBase != 0 {
		a.dropAddresses(config.Props)
	}
	if err == nil {
		err = a.secureCluster(&config)
	}
	if err == nil && o.controllerOnly && len(config.Brokers) > 1 {
		err = errors.New("--controller-only runs one node; pass --brokers one ID that no real broker uses, or omit it")
	}
	return config, commands, err
}

// applyBrokerFlags applies --props and --brokers.
func (a *app) applyBrokerFlags(o clusterOptions, config *live.Config) error {
	props, err := a.parseProps(o.properties)
	if err != nil {
		return err
	}
	if props["zookeeper.connect"] != "" && o.zk.connect == "" {
		fmt.Fprintln(a.stderr, "warning: zookeeper.connect is ignored; pass --zk to use a real ZooKeeper")
	}
	maps.Copy(config.Props, props)
	source, list := "--brokers", o.brokers
	if id, found := config.Props["broker.id"]; found {
		if list != "" && list != id {
			return errors.New("broker.id conflicts with --brokers; remove one of them")
		}
		source, list = "broker.id", id
		delete(config.Props, "broker.id")
	}
	if list != "" {
		if config.Brokers, err = parseBrokerIDs(list); err != nil {
			return &configdef.Error{Key: source, Value: list, Err: fmt.Errorf("%s %s: %w", source, list, err)}
		}
	}
	return nil
}

// addressProps are the properties that say where a broker listens, or that name one of its listeners.
var addressProps = []string{
	"listeners", "host.name", "port", "advertised.listeners", "advertised.host.name", "advertised.port",
	"listener.security.protocol.map", "inter.broker.listener.name", "control.plane.listener.name",
	"security.inter.broker.protocol",
}

// dropAddresses makes way for --listen-base, so that the server.properties of another machine work here.
func (a *app) dropAddresses(props map[string]string) {
	var dropped []string
	for _, key := range addressProps {
		if props[key] != "" {
			dropped = append(dropped, key)
		}
		delete(props, key)
	}
	if dropped != nil {
		fmt.Fprintf(a.stderr, "warning: --listen-base overrides %s\n", strings.Join(dropped, ", "))
	}
}

func parseBrokerIDs(list string) ([]kafka.BrokerID, error) {
	var ids []kafka.BrokerID
	for _, field := range scenario.SplitNumbers(list) {
		n, err := strconv.ParseInt(strings.TrimSpace(field), 10, 32)
		if err != nil {
			return nil, fmt.Errorf("invalid broker ID %q (want 0 to %d)", field, live.MaxBrokerID)
		}
		ids = append(ids, kafka.BrokerID(n))
	}
	return ids, live.CheckBrokerIDs(ids)
}
