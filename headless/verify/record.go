//go:build unix

package main

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"controllerscope/headless/testkit/kafkatest"
	"controllerscope/headless/verify/recorder"
)

// This file implements "verify record", which runs scenarios and experiments on real Kafka.

func recordCommand() *cobra.Command {
	var options recorder.Options
	var printClasspath bool
	cmd := &cobra.Command{
		Use:   "record {SCENARIO.yaml | EXPERIMENT.txt}...",
		Short: "Record scenarios and producer experiments on real Kafka 2.8.2",
		RunE: func(cmd *cobra.Command, files []string) error {
			switch {
			case printClasspath:
				kafka, err := kafkatest.Install(kafkatest.Modeled)
				if err == nil {
					fmt.Fprintln(cmd.OutOrStdout(), kafka.Classpath())
				}
				return err
			case len(files) == 0:
				return errors.New("missing scenario or experiment")
			case len(files) > 1 && options.ZooKeeper != "":
				return errors.New("--zookeeper takes only one scenario")
			case options.Ports < 0 || options.Ports > 9:
				return fmt.Errorf("invalid --slot %d (want 0 to 9)", options.Ports)
			}
			return recorder.Record(files, options)
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&options.OutputDir, "output", "o", "out/recordings", "write the results to `DIR`")
	flags.IntVar((*int)(&options.Ports), "slot", 0, "port range (0-9); concurrent recorders need different slots")
	flags.DurationVar(&options.QuietPeriod, "quiet", 1200*time.Millisecond, "idle time that ends a step")
	flags.StringVar(&options.ZooKeeper, "zookeeper", "", "use the empty ZooKeeper at `HOST:PORT` (one scenario only)")
	flags.StringVar(&options.Faketime, "faketime", recorder.FindFaketime(),
		"`PATH` of libfaketime.so.1, for clock offsets")
	flags.BoolVarP(&options.Verbose, "verbose", "v", false, "print every step")
	flags.BoolVar(&printClasspath, "classpath", false, "download Kafka if necessary and print its class path")
	return cmd
}
