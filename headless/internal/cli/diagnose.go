package cli

import (
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/core/diagnosis"
	"controllerscope/core/dump"
	"controllerscope/core/input"
	"controllerscope/core/locale"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/terminal"
)

// This file implements the diagnose command, which explains what is wrong with a real cluster.

// diagnoseOptions holds the flags of the diagnose command.
type diagnoseOptions struct {
	zk                     zkFlags
	load                   loadFlags
	describe, kafkaVersion string
	language               string
	all, json              bool
}

func (a *app) diagnoseCommand() *cobra.Command {
	var opts diagnoseOptions
	cmd := &cobra.Command{
		Use:        "diagnose {DUMP | LOG... | --zk ADDRESS}",
		SuggestFor: []string{"explain"},
		Short:      "Explain what is wrong with a real cluster, from its znodes or its logs",
		Long: `Explain what is wrong with a Kafka cluster. The command never writes to ZooKeeper
and never contacts a broker. It tells a dump from a log by its content. Either
may be gzipped, or come from standard input (a pipe, or "-").

For a dump or --zk, it lists the problems by root cause, worst first, with what
to check and which reactions would do harm. It recommends no changes. The exit
code is 1 if there are problems. It is 3 if the input cannot tell, and the
output then says what would settle the question. Risks do not change it.

For controller.log, state-change.log and server.log, as text or one JSON object
per line, it groups the lines by message, with possible data loss first. It says
what the worst messages mean and what to check, and gives the rest a line each
(--json explains all). Ctrl+C summarizes what has been read. Only --json and
--lang apply to logs. The exit code is 0 if everything could be read, because a
problem in a log may be over.`,
		Example: `  controllerscope diagnose --zk localhost:2181

  # Diagnose a dump, with a setting that ZooKeeper does not store.
  controllerscope dump --zk localhost:2181/kafka -o tree.txt
  controllerscope diagnose tree.txt --props min.insync.replicas=2

  # What do these messages mean?
  controllerscope diagnose controller.log* state-change.log*
  kubectl logs kafka-0 | controllerscope diagnose`,
		Args: func(cmd *cobra.Command, args []string) error {
			switch {
			case cmd.Flags().Changed("zk"):
				return exactArgs()(cmd, args)
			case len(args) == 0 && stdinIsTerminal():
				return usageErrorf(cmd, `missing argument DUMP, LOG or --zk; to paste lines, use "-"`)
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			for _, name := range []string{"describe", "kafka-version"} {
				if flag := cmd.Flags().Lookup(name); flag.Changed && flag.Value.String() == "" {
					return usageErrorf(cmd, "--%s needs a value", name)
				}
			}
			if cmd.Flags().Changed("zk") {
				return a.diagnoseCluster(opts, func() (dump.Dump, string, error) { return a.fetchCluster(opts) })
			}
			if len(args) == 0 {
				args = []string{"-"}
			}
			return a.diagnoseFiles(cmd, opts, args)
		},
	}
	flags := cmd.Flags()
	opts.zk.register(flags, "read from")
	opts.load.register(cmd)
	flags.StringVar(&opts.describe, "describe", "", "add the output of kafka-topics --describe in `FILE`")
	flags.StringVar(&opts.kafkaVersion, "kafka-version", "", "the `VERSION` of the brokers, such as 3.9.1")
	flags.BoolVar(&opts.all, "all", false, "print everything instead of a summary")
	flags.BoolVar(&opts.json, "json", false, "print everything as JSON")
	addLanguageFlag(cmd, &opts.language)
	return cmd
}

// diagnoseFiles diagnoses one dump, or any number of logs.
func (a *app) diagnoseFiles(cmd *cobra.Command, opts diagnoseOptions, names []string) error {
	opened := make([]io.Reader, len(names))
	for i, name := range names {
		file, err := a.openFile(name)
		if err != nil {
			return err
		}
		defer file.Close()
		opened[i] = file
	}
	ctx, stop := withInterrupt(cmd.Context()) // only now, because opening a named pipe can block
	defer stop()
	files := make([]sampledFile, len(names))
	for i, name := range names {
		files[i] = sampleFile(name, untilDone(ctx, opened[i]))
	}

	notLog := slices.IndexFunc(files, func(f sampledFile) bool { return !dump.MayBeLog(f.sample) })
	if notLog < 0 {
		for _, name := range []string{"all", "chroot", "describe", "kafka-version", "props"} {
			if cmd.Flags().Changed(name) {
				return usageErrorf(cmd, "--%s requires a dump or --zk, and %s is not a dump", name, files[0].name)
			}
		}
		return a.diagnoseLogs(ctx, opts, files)
	}
	if len(files) > 1 {
		return usageErrorf(cmd, "%s is not a log; specify one dump, or only logs", files[notLog].name)
	}
	whole, err := files[0].parseDump()
	if ctx.Err() != nil {
		return &exitError{code: exitInterrupted}
	}
	if err != nil {
		return err
	}
	stop() // the rest needs no cleanup, so Ctrl+C may simply kill the process
	return a.diagnoseCluster(opts, func() (dump.Dump, string, error) {
		cluster, err := opts.load.redactedCluster(whole)
		return cluster, "", err
	})
}

// diagnoseCluster diagnoses the znodes that read returns, along with the ZooKeeper servers that they
// came from, if any.
func (a *app) diagnoseCluster(opts diagnoseOptions, read func() (dump.Dump, string, error)) error {
	props, err := a.parseLoadProps(opts.load.props)
	if err != nil {
		return err
	}
	catalog, err := locale.Load(opts.language)
	if err != nil {
		return err
	}
	layout := reportLayout{catalog, a.style, opts.all}
	options := diagnosis.Options{Language: opts.language, Props: props, KafkaVersion: opts.kafkaVersion}
	if options.Description, err = readDescription(opts.describe); err != nil {
		return err
	}

	terminal.ShowProgress(a.stderr, "Examining the cluster")
	defer terminal.ClearProgress(a.stderr)
	var source dump.Dump
	if source, options.ZooKeeper, err = read(); err != nil {
		return err
	}
	report, err := diagnosis.Diagnose(source, options)
	if err != nil {
		return err
	}
	return a.printDiagnosis(opts, layout, report)
}

// readDescription reads the file of --describe. An empty name yields nil.
func readDescription(file string) (*dump.Description, error) {
	if file == "" {
		return nil, nil
	}
	text, err := readText(input.Description, file)
	if err != nil {
		return nil, locale.At("--describe", err)
	}
	return dump.ParseDescription(file, text)
}

// fetchCluster reads the cluster at --zk. It moves the chroot from the address to the dump, so that
// reports show the paths as they are on the servers.
func (a *app) fetchCluster(opts diagnoseOptions) (cluster dump.Dump, servers string, err error) {
	address, err := opts.zk.readOnlyAddress()
	if err != nil {
		return cluster, "", err
	}
	tree, unreadable, err := fetchTreeAt(address)
	if errors.Is(err, zk.NoNode) {
		err = withExitCode(exitUsage, err) // a mistyped chroot
	}
	if err != nil {
		return cluster, "", err
	}
	cluster, err = opts.load.selectCluster(dump.Dump{Tree: tree, Unreadable: unreadable})
	if len(unreadable) > 0 {
		terminal.ClearProgress(a.stderr)
		fmt.Fprintf(a.stderr, "ACLs hide part of the tree, such as %s: %s\n",
			path.Join(address.Chroot, unreadable[0]), address.Security.Advice(zk.NoAuth))
		if choice, ok := errors.AsType[*dump.ChrootError](err); ok && len(choice.Found) == 0 {
			err = withExitCode(exitEnvironment, err) // Kafka may be in the hidden part
		}
	}
	servers, chroot, _ := strings.Cut(opts.zk.connect, "/")
	cluster.Chroot = path.Join("/", chroot, cluster.Chroot)
	return cluster, servers, err
}

// printDiagnosis prints a report as JSON or as text, and turns its status into an exit code.
func (a *app) printDiagnosis(opts diagnoseOptions, layout reportLayout, report *diagnosis.Report) error {
	terminal.ClearProgress(a.stderr)
	if !opts.json {
		fmt.Fprintln(a.stdout, strings.Join(layout.report(report), "\n"))
	} else if err := a.printJSON(report); err != nil {
		return err
	}
	switch report.Status {
	case diagnosis.HasProblems:
		return errCheckFailed
	case diagnosis.CannotTell:
		return &exitError{code: exitEnvironment}
	}
	return nil
}
