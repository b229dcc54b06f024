package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/core/diagnosis"
	"controllerscope/core/dump"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/locale"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/terminal"
)

// This file implements the diagnose command, which explains what is wrong with a real cluster.

// diagnoseOptions holds the flags of the diagnose command.
type diagnoseOptions struct {
	zk                     zkFlags
	load                   loadFlags
	whatIf                 []string
	describe, kafkaVersion string
	language, remedy       string
	all, json              bool
}

func (a *app) diagnoseCommand() *cobra.Command {
	var opts diagnoseOptions
	cmd := &cobra.Command{
		Use:   "diagnose {DUMP | --zk ADDRESS}",
		Short: "Explain what is stuck in a real cluster and what would fix it",
		Long: `List a Kafka cluster's problems by root cause, worst first, with remedies that
are tried on a simulated copy. The command never writes to ZooKeeper and never
contacts a broker.

The exit code is 1 if there are problems, or if --what-if would cause any other
than under-replication. It is 3 if the input cannot tell, and the output then
says what would settle the question. Risks do not change the exit code.`,
		Example: `  controllerscope diagnose --zk localhost:2181

  # Is it safe to stop broker 1?
  controllerscope dump --zk localhost:2181/kafka -o tree.txt
  controllerscope diagnose tree.txt --props min.insync.replicas=1 --what-if 'broker stop 1'`,
		Args: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("zk") {
				return exactArgs()(cmd, args)
			}
			return exactArgs("DUMP or --zk")(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if opts.remedy != "" && (opts.json || len(opts.whatIf) > 0) {
				return usageErrorf(cmd, "--remedy cannot be combined with --json or --what-if")
			}
			for _, name := range []string{"describe", "kafka-version"} {
				if flag := cmd.Flags().Lookup(name); flag.Changed && flag.Value.String() == "" {
					return usageErrorf(cmd, "--%s needs a value", name)
				}
			}
			return a.diagnose(opts, args)
		},
	}
	flags := cmd.Flags()
	opts.zk.register(flags, "read from")
	opts.load.register(cmd)
	flags.StringVar(&opts.describe, "describe", "", "add the output of kafka-topics --describe in `FILE`")
	flags.StringVar(&opts.kafkaVersion, "kafka-version", "", "the `VERSION` of the brokers, such as 3.9.1")
	flags.StringArrayVar(&opts.whatIf, "what-if", nil, "predict the effect of a script `COMMAND` (repeatable)")
	flags.StringVar(&opts.remedy, "remedy", "", "print only the commands of remedy `N.M`, as a shell script")
	flags.BoolVar(&opts.all, "all", false, "print everything instead of a summary")
	flags.BoolVar(&opts.json, "json", false, "print everything as JSON")
	addLanguageFlag(cmd, &opts.language)
	return cmd
}

// whatIfGCPercent trades some speed for memory. A simulated copy of a large cluster takes hundreds
// of megabytes, and by default the garbage collector lets the heap grow to twice that.
const whatIfGCPercent = 35

func (a *app) diagnose(opts diagnoseOptions, args []string) error {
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
	if options.Description, err = readDescription(opts.describe, opts.language); err != nil {
		return err
	}

	terminal.ShowProgress(a.stderr, "Examining the cluster")
	defer terminal.ClearProgress(a.stderr)
	var source dump.Dump
	if len(args) > 0 {
		source, err = opts.load.read(args[0])
	} else {
		source, options.ZooKeeper, err = a.fetchCluster(opts)
	}
	if wrongFile, ok := errors.AsType[*dump.FileError](err); ok {
		return errors.New(wrongFile.Text(opts.language))
	}
	if errors.Is(err, fs.ErrNotExist) && len(args) > 0 && strings.Contains(args[0], ":") {
		return fmt.Errorf("%w; to read from a ZooKeeper server, pass --zk %s", err, args[0])
	}
	if err != nil {
		return err
	}
	if len(opts.whatIf) > 0 {
		if os.Getenv("GOGC") == "" {
			defer debug.SetGCPercent(debug.SetGCPercent(whatIfGCPercent))
		}
		prediction, err := diagnosis.WhatIf(source, strings.Join(opts.whatIf, "\n"), options)
		if err != nil {
			return errors.New(redact.Text(err.Error())) // it quotes the command
		}
		return a.printDiagnosis(opts, prediction, layout.prediction(prediction), prediction.Status)
	}
	report, err := diagnosis.Diagnose(source, options)
	if err != nil {
		return err
	}
	return a.printDiagnosisReport(opts, layout, report)
}

// readDescription reads the file of --describe. An empty name yields nil.
func readDescription(file, language string) (*dump.Description, error) {
	if file == "" {
		return nil, nil
	}
	text, err := readText(file)
	if err != nil {
		return nil, fmt.Errorf("--describe: %w", err)
	}
	description, err := dump.ParseDescription(file, text)
	if invalid, ok := errors.AsType[*dump.DescriptionError](err); ok {
		err = errors.New(invalid.Text(language))
	}
	return description, err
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

func (a *app) printDiagnosisReport(opts diagnoseOptions, layout reportLayout, report *diagnosis.Report) error {
	if opts.remedy != "" {
		lines, err := layout.remedyScript(report, opts.remedy)
		if err != nil {
			return err
		}
		return a.printDiagnosis(opts, nil, lines, diagnosis.OK)
	}
	return a.printDiagnosis(opts, report, layout.report(report), report.Status)
}

// printDiagnosis prints a result as JSON or as the given lines, and turns its status into an exit code.
func (a *app) printDiagnosis(opts diagnoseOptions, result any, lines []string, status diagnosis.Status) error {
	terminal.ClearProgress(a.stderr)
	if !opts.json {
		fmt.Fprintln(a.stdout, strings.Join(lines, "\n"))
	} else if err := a.printJSON(result); err != nil {
		return err
	}
	switch status {
	case diagnosis.HasProblems:
		return errCheckFailed
	case diagnosis.CannotTell:
		return &exitError{code: exitEnvironment}
	}
	return nil
}
