package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/core/course/query"
	"controllerscope/core/dump"
	"controllerscope/core/input"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/live"
	"controllerscope/headless/internal/terminal"
	"controllerscope/headless/internal/tracefile"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/lessons/load/prose"
)

// This file implements "controllerscope run": it validates the flags, runs a lesson or script or
// loads a saved run, and outputs the events.

// maxTracedPartitions keeps a run from exhausting memory. Tracing takes about 80 KB per partition.
const maxTracedPartitions = 25_000

// runner implements the run command, which simulates a lesson or script, or prints a saved trace.
type runner struct {
	*app

	// Flags.
	scriptFile, traceFile, treeFile, recordFile  string
	zk                                           zkFlags
	load                                         loadFlags
	language, upto, why, only                    string
	json, full, scenes, noWait, hasSeed, asTyped bool
	seed                                         uint64
	limit, verbose, ensemble                     int

	// Derived from the flags by prepare.
	address   *zkreal.Address // nil on the emulator
	uptoExpr  *script.Expr    // nil without --upto
	whyPath   []string
	whyExpr   *script.Expr    // nil to explain the final value
	sentences *locale.Catalog // of trace events
	catalog   *locale.Catalog

	cluster dump.Dump // read from --load
	// These are nil unless a line of the script may hold a secret, which must not be printed.
	secrets      *redact.Redactor
	suspectLines []string

	answered  int  // the requests that a real ZooKeeper has answered
	wasEdited bool // whether another client has made one of its responses differ
}

func (a *app) runCommand() *cobra.Command {
	r := &runner{app: a}
	cmd := &cobra.Command{
		Use:        "run [LESSON | -f SCRIPT | --load TREE | --trace FILE]",
		SuggestFor: []string{"play", "lessons", "list", "ls"},
		Short:      "List or play the lessons, or run a script, on the emulator or real ZooKeeper",
		Long: `Step through a lesson, run a script, or print a recorded trace. Without
arguments, list the built-in lessons (as an array, with --json).

LESSON is a name, number or title from that list, or a lesson directory.
On a terminal, it plays one step for each Enter. With --zk or --ensemble, a real
ZooKeeper is at that step while the lesson waits, so you can look at its znodes
with zkCli. They are under the chroot, /controllerscope by default, and are
removed at the end.

A script or trace is narrated automatically. For the script language, see
"controllerscope help script".

-v adds every trace event with its name, as used in "until event.name = NAME".
-vv also prints each event as an expression with all of its arguments, which you
can paste into a script, a lesson or --upto. headless/docs/events-and-state.md in the
repository lists all events and state paths.

A lesson may have several runs. --record, --upto and --why use only the first,
or the one selected with --only, and never wait.`,
		Example: `  controllerscope run
  controllerscope run bounce
  controllerscope run 3 -v --lang zh

  # Step through a lesson on your own ZooKeeper
  controllerscope run bounce --zk localhost:2181

  # Show the expression that matches each event
  controllerscope run 10-bounce -vv

  # Stop at an event and print the cluster state
  controllerscope run 10-bounce --upto 'event.name = BrokersChanged'

  # Trace a value in the controller's cache back to its causes
  controllerscope run 10-bounce --why 'context[0].liveBrokerEpochs[2]'

  # Run your own script on a real ZooKeeper and save the trace
  controllerscope run -f script.txt --zk localhost:2181/lab --record trace.json`,
		ValidArgsFunction: completeLesson,
		RunE: func(cmd *cobra.Command, args []string) error {
			if r.treeFile != "" && len(r.load.props) > 0 { // --props A=1 B=2
				r.load.props, args = append(r.load.props, args...), nil
			}
			if len(args) == 0 && hasOnlyFlags(cmd, "json", "lang") {
				return r.listLessons()
			}
			if err := r.checkCombination(cmd, args); err != nil {
				return err
			}
			r.hasSeed = cmd.Flags().Changed("seed")
			if err := r.prepare(args); err != nil {
				return err
			}
			if r.traceFile != "" {
				return r.replayTrace()
			}
			run, err := r.readInput(args)
			switch {
			case err != nil:
				return err
			case r.address == nil && r.ensemble == 0:
				return run(cmd.Context()) // needs no cleanup, so Ctrl+C may simply kill the process
			}
			return r.withRealZooKeeper(cmd.Context(), run)
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&r.scriptFile, "file", "f", "", "run the script in `FILE` (- for standard input)")
	flags.StringVar(&r.traceFile, "trace", "", "print the recorded trace in `FILE`")
	flags.StringVar(&r.treeFile, "load", "", "start from the running cluster that was dumped to `FILE`")
	r.load.register(cmd)
	r.zk.register(flags, "use")
	flags.IntVar(&r.ensemble, "ensemble", 0, "start and use `N` real ZooKeeper servers: 1, 3, 5 or 7 (needs Java)")
	flags.BoolVar(&r.noWait, "no-wait", false, "print the whole lesson at once, as when the output is piped")
	flags.StringVar(&r.recordFile, "record", "", "write the trace to `FILE` (mode 0600)")
	flags.BoolVar(&r.json, "json", false, "print one JSON object per trace event, and then per incident")
	flags.BoolVar(&r.asTyped, "as-typed", false, "write and print the lines of a script that may hold a secret")
	flags.BoolVar(&r.full, "full", false, "add a lesson's notes, or a script's setup and repeated explanations")
	flags.CountVarP(&r.verbose, "verbose", "v", "also print every trace event; twice, with its arguments")
	flags.BoolVar(&r.scenes, "scenes", false, "print the diagram of each lesson step as text")
	flags.StringVar(&r.upto, "upto", "", "stop at the first event where `EXPR` is true and print the state")
	flags.StringVar(&r.why, "why", "", "explain the value at `PATH[@EXPR]`, at the end or once EXPR is true")
	flags.StringVar(&r.only, "only", "", "select the lesson's run with this `ID`")
	flags.IntVar(&r.limit, "limit", scenario.RecordedActionLimit, "fail a run after `N` scheduler actions")
	flags.Uint64Var(&r.seed, "seed", scenario.DefaultSeed, "random `SEED` for a script, overriding its #@seed")
	addLanguageFlag(cmd, &r.language)
	return cmd
}

// checkCombination requires exactly one input and rejects flags that would have no effect on it.
func (r *runner) checkCombination(cmd *cobra.Command, args []string) error {
	var kind any = locale.NewMessage("cli.aLesson")
	inputs, inapplicable := len(args), []string{"seed", "as-typed"}
	if r.scriptFile != "" || r.treeFile != "" {
		inputs++
		kind, inapplicable = input.Script.Name, []string{"scenes", "only", "no-wait"}
	}
	if r.traceFile != "" {
		inputs++
		kind = locale.NewMessage("file.recordedTrace")
		inapplicable = []string{"scenes", "only", "no-wait", "seed", "limit", "zk", "ensemble", "as-typed"}
	}
	if len(args) > 1 {
		title := strings.Join(args, " ")
		return usageErrorf(cmd, "specify one input; to name a lesson by its title, quote it: %q", title)
	}
	if inputs != 1 {
		return usageErrorf(cmd, "specify one input: a lesson, a script (-f, --load) or --trace")
	}
	if r.treeFile != "" {
		kind, inapplicable = "--load", append(inapplicable, "zk", "ensemble")
	} else if r.load.chroot != "" {
		return locale.NewMessage("cli.chrootNeedsLoad")
	} else if len(r.load.props) > 0 {
		return locale.NewMessage("cli.propsNeedsLoad")
	}
	for _, name := range inapplicable {
		if cmd.Flags().Changed(name) {
			return locale.NewMessage("cli.inapplicableFlag", "flag", "--"+name, "other", kind)
		}
	}
	switch {
	case r.scenes && r.json:
		return errors.New("--scenes cannot be used with --json")
	case r.full && r.json:
		return errors.New("--full cannot be used with --json")
	case r.why != "" && r.json:
		return errors.New("--why cannot be used with --json")
	}
	return nil
}

// prepare validates and parses the flag values, so that mistakes are reported before anything runs.
func (r *runner) prepare(args []string) (err error) {
	if r.limit < 1 {
		return locale.NewMessage("cli.invalidLimit", "limit", r.limit)
	}
	if r.seed > trace.MaxSeed {
		return locale.NewMessage("cli.invalidSeed", "seed", r.seed, "max", uint64(trace.MaxSeed))
	}
	if r.recordFile != "" {
		if err = checkWritable("--record", r.recordFile, r.sources(args)); err != nil {
			return err
		}
		r.outliveReader() // the trace is written last
	}
	if r.ensemble != 0 {
		if err := checkEnsembleSize(r.ensemble, r.zk); err != nil {
			return err
		}
	}
	if r.zk.connect != "" {
		address, err := r.zk.address()
		if err != nil {
			return err
		}
		r.address = &address
	}
	if r.upto != "" {
		if r.uptoExpr, err = script.ParseExpr(r.upto); err != nil {
			return locale.At("--upto", err)
		}
	}
	if r.why != "" {
		path, condition, hasCondition := cutCondition(r.why)
		if r.whyPath, err = script.ParsePath(path); err == nil && hasCondition {
			r.whyExpr, err = script.ParseExpr(condition)
		}
		if err != nil {
			return locale.At("--why", err)
		}
	}
	if r.sentences, err = locale.LoadEvents(r.language); err != nil {
		return err
	}
	r.catalog, err = locale.Load(r.language)
	return err
}

// sources returns what the trace must not replace. That includes any file in a lesson's folder except an
// earlier trace.
func (r *runner) sources(args []string) []source {
	lesson := sourcesAt("lesson", args...)
	if !isRecordedTrace(r.recordFile) {
		lesson = withContents(lesson)
	}
	return slices.Concat([]source{scriptSource(r.scriptFile), {"--trace", r.traceFile}, {"--load", r.treeFile}},
		lesson, sourcesAt("--props", r.load.props...), r.zk.sources())
}

// isRecordedTrace reports whether a regular file starts like one that --record writes.
func isRecordedTrace(name string) bool {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return false // opening a pipe would block
	}
	file, err := os.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()
	const want = `{"schema":`
	start, _ := io.ReadAll(io.LimitReader(file, int64(len(want))))
	return string(start) == want
}

// cutCondition splits the value of --why at the first @ outside brackets. One inside them belongs to
// the path, as in context[0].replicaStates[orders-0@1].
func cutCondition(why string) (path, condition string, found bool) {
	inBrackets := false
	for i := 0; i < len(why); i++ {
		switch why[i] {
		case '\\':
			i++
		case '[', ']':
			inBrackets = why[i] == '['
		case '@':
			if !inBrackets {
				return why[:i], why[i+1:], true
			}
		}
	}
	return why, "", false
}

// supersede reports both errors, either of which may be nil. The later one decides the exit code.
func supersede(earlier, later error) error {
	if later == nil || earlier == nil || earlier.Error() == "" {
		return cmp.Or(later, earlier)
	}
	return withExitCode(exitCode(later), locale.Join(earlier, later))
}

// readInput reads the lesson or script, and returns the function that runs it.
func (r *runner) readInput(args []string) (run func(context.Context) error, err error) {
	if len(args) == 0 {
		inputs, err := r.scriptInputs()
		return func(ctx context.Context) error { return r.runScript(ctx, inputs) }, err
	}
	l, err := openLesson(args[0])
	if err == nil && l.Texts[r.language] == nil {
		err = locale.NewMessage("cli.noTranslation",
			"lesson", args[0], "language", r.language, "other", l.Languages()[0])
	}
	return func(ctx context.Context) error { return r.runLesson(ctx, l) }, err
}

func (r *runner) runScript(ctx context.Context, inputs scenario.Inputs) (err error) {
	var run *scenario.Run
	tr, runErr := r.simulate(ctx, inputs, func(started *scenario.Run) { run = started })
	if tr == nil {
		_, printableError := r.printable(nil)
		return printableError(runErr)
	}
	if runErr == nil {
		if len(tr.Events) == 0 && r.treeFile == "" && inputs.Setup == "" {
			r.notify(locale.NewMessage("cli.noEvents", "file", inputs.Name))
		}
		if tr, err = r.applyUpto(tr); err != nil {
			return err
		}
	}
	wait := run.MissingWait()
	run = nil // lets the simulated cluster be collected while its trace is narrated
	printed, printableError := r.printable(tr)
	r.printRun(printed)
	if r.treeFile != "" && r.narrates() {
		r.printLoadNotes(tr)
	}
	return supersede(r.adviseWaiting(tr, wait, printableError(runErr)), r.finish(tr, printed))
}

// adviseWaiting says where a script lacks "until idle". The prompt of a cluster and the sandbox let each command play
// out, so a first script usually has none. It returns the error of the run, with the advice that concerns it.
func (r *runner) adviseWaiting(tr *trace.Trace, wait scenario.MissingWait, runErr error) error {
	out := r.stderr // standard output is for the JSON or the answer
	if r.narrates() {
		out = r.stdout
	}
	advise := func(key string) { fmt.Fprintln(out, prose.Wrap(r.catalog.Format(key), r.width())) }
	switch {
	case wait == scenario.WaitBeforeLastLine:
		return locale.Join(runErr, locale.NewMessage("cli.waitBeforeLine"))
	case wait == scenario.WaitBetweenCommands && runErr != nil:
		return locale.Join(runErr, locale.NewMessage("cli.waitAfterEach"))
	case runErr != nil, r.upto != "": // the output stops before the script does
		return runErr
	case wait == scenario.WaitBetweenCommands:
		advise("terminal.script.tooEarly")
	}
	if events := tr.Events; len(events) > 0 && !events[len(events)-1].Idle {
		advise("terminal.script.pending")
	}
	return nil
}

// scriptInputs reads the files named by --load and --file.
func (r *runner) scriptInputs() (inputs scenario.Inputs, err error) {
	if r.scriptFile != "" {
		if inputs, err = readInputs(r.scriptFile); err != nil {
			return inputs, err
		}
	}
	if r.scriptFile == "" || r.hasSeed {
		inputs.Seed = r.seed
	}
	if r.treeFile != "" {
		if err = r.loadCluster(&inputs); err != nil {
			return inputs, err
		}
	}
	return r.withoutSecrets(inputs)
}

// readInputs reads a script file, with its setup and seed.
func readInputs(file string) (scenario.Inputs, error) {
	text, err := readScript(file)
	if err != nil {
		return scenario.Inputs{}, err
	}
	if trace.IsJSON(text) {
		return scenario.Inputs{}, locale.NewMessage("cli.scriptIsJSON", "file", scriptName(file))
	}
	return scenario.ReadFile(scriptName(file), text)
}

func (r *runner) replayTrace() error {
	tr, err := tracefile.Read(r.traceFile)
	if err != nil {
		return err
	}
	if tr, err = r.applyUpto(tr); err != nil {
		return err
	}
	r.printRun(tr)
	if tr.Truncated {
		r.notify(locale.NewMessage("cli.incompleteTrace"))
	}
	return r.finish(tr, tr)
}

// simulate runs a script to its end. If a check or a command fails, it returns both the error and
// the trace, which shows what led to the failure. The trace is nil if the script could not start or
// ZooKeeper failed. The function observe is as in simulateOn.
func (r *runner) simulate(
	ctx context.Context, inputs scenario.Inputs, observe func(*scenario.Run),
) (*trace.Trace, error) {
	defer terminal.ClearProgress(r.stderr)
	var tr *trace.Trace
	err := r.withStore(ctx, func(store zk.Store) (err error) {
		terminal.ShowProgress(r.stderr, "Running %s", inputs.Name)
		tr, err = r.simulateOn(store, inputs, func(err error) error { return err }, observe)
		return err
	})
	return usableTrace(tr, err)
}

// usableTrace drops the trace of a run that ZooKeeper or an interrupt has ended.
func usableTrace(tr *trace.Trace, err error) (*trace.Trace, error) {
	if err != nil && exitCode(err) != exitFailed && exitCode(err) != exitUsage {
		return nil, err
	}
	return tr, err
}

// simulateOn makes one attempt at a run. The function locate adds a source position to errors. If
// observe is not nil, it is called after the setup and after each trace event.
func (r *runner) simulateOn(
	store zk.Store, inputs scenario.Inputs, locate func(error) error, observe func(*scenario.Run),
) (*trace.Trace, error) {
	var run *scenario.Run
	options := scenario.Options{
		Store: store, Record: true, MaxActions: r.limit, MaxTotalActions: r.limit, MaxPartitions: maxTracedPartitions,
	}
	if observe != nil {
		options.OnEvent = func(*trace.Event, *trace.Document) { observe(run) }
	}
	run, err := scenario.Start(inputs, options)
	if err != nil {
		if syntax, ok := errors.AsType[*script.Error](err); ok && live.Supports(syntax.UnknownCommand) {
			syntax.SetMessage(locale.NewMessage("cli.realTimeOnly", "command", syntax.UnknownCommand))
		}
		return nil, simulationError(locate(err))
	}
	if observe != nil {
		observe(run)
	}
	if err = run.Finish(); err != nil {
		err = simulationError(locate(err))
	}
	// On a real ZooKeeper, Close compares the final tree with the emulator's and deletes it.
	if closeErr := run.Close(); closeErr != nil {
		err = supersede(err, simulationError(locate(closeErr)))
	}
	return run.Trace(), err
}

// simulationError attaches an exit code to an error from package scenario.
func simulationError(err error) error {
	var (
		failure    *scenario.Failure
		limit      sim.ActionLimitError
		difference *zkreal.Difference
	)
	switch {
	case errors.As(err, &failure):
		return withExitCode(exitFailed, err)
	case errors.As(err, &limit):
		// The margin covers an error in the estimate, and a few more commands.
		higher := max(2*limit.Limit, limit.Estimate+limit.Estimate/10)
		return withExitCode(exitFailed, locale.Join(err, locale.NewMessage("cli.raiseLimit", "limit", higher)))
	case errors.As(err, &difference):
		return zookeeperError(err)
	}
	return err
}

// applyUpto truncates a trace as --upto requests.
func (r *runner) applyUpto(tr *trace.Trace) (*trace.Trace, error) {
	if r.uptoExpr == nil {
		return tr, nil
	}
	if tr = truncateTrace(tr, r.uptoExpr); tr == nil {
		return nil, locale.At("--upto "+r.upto, locale.NewMessage("cli.uptoNeverTrue"))
	}
	return tr, nil
}

// truncateTrace returns the trace up to and including the first event at which condition is true,
// or nil if there is no such event.
func truncateTrace(tr *trace.Trace, condition *script.Expr) *trace.Trace {
	evaluator := query.New(tr)
	for i := range tr.Events {
		if condition.True(evaluator.Scope(i)) {
			prefix := *tr
			prefix.Events = tr.Events[:i+1]
			return &prefix
		}
	}
	return nil
}

// finish produces the output of --upto, --why and --record, which follows the events. It prints only from
// printed, which is the trace without its secrets.
func (r *runner) finish(tr, printed *trace.Trace) (err error) {
	if r.upto != "" {
		r.printState(printed)
	}
	if r.why != "" {
		err = r.printCauses(tr, printed)
	}
	if r.recordFile != "" {
		err = supersede(err, writeOutput("--record", r.recordFile, terminal.EscapeJSON(tr.JSON()), privateMode))
	}
	return err
}
