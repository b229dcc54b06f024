//go:build unix

// Package recorder runs scenarios on a real Kafka 2.8.2 cluster and records what the controller
// does. Package kafkaplay replays the recordings to check the simulation against Kafka. It
// also runs experiments with the Java producer, which package producers repeats.
//
// From core, it deliberately imports only the list of Kafka's log messages, so that a bug in the
// simulation cannot also end up in the recordings. README.md describes scenarios and FORMAT.md
// describes the output.
package recorder

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"controllerscope/headless/testkit/kafkatest"
)

// Options are the settings shared by all scenarios of a run.
type Options struct {
	OutputDir   string
	Ports       PortSlot
	QuietPeriod time.Duration // idle time that ends a step
	ZooKeeper   string        // address of an external server, or "" to start one
	Faketime    string        // path of libfaketime.so.1
	Verbose     bool
}

// Record records the scenarios and experiments in files. It downloads Kafka on first use.
func Record(files []string, opts Options) error {
	var scenarios []*scenario
	for _, file := range files {
		s, err := loadScenario(file)
		if err != nil {
			return fmt.Errorf("load scenario %s: %w", file, err)
		}
		scenarios = append(scenarios, s)
	}
	kafka, err := kafkatest.Install(kafkatest.Modeled)
	if err != nil {
		return fmt.Errorf("install Kafka: %w", err)
	}
	return recordAll(kafka, opts, scenarios)
}

// recordAll records the scenarios in order, continuing after a failure. SIGINT and SIGTERM kill the
// Java processes and end the run.
func recordAll(kafka kafkatest.Installation, opts Options, scenarios []*scenario) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := os.MkdirAll(opts.OutputDir, 0o755); err != nil {
		return err
	}
	if err := createClassArchive(ctx, kafka, opts.Ports); err != nil {
		log.Printf("continuing without a class archive: %v", err)
	}
	failed := 0
	for i, s := range scenarios {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		fmt.Printf("[%d/%d] %s\n", i+1, len(scenarios), s.Name)
		if err := recordOne(ctx, kafka, opts, s); err != nil {
			log.Printf("record %s: %v", s.Name, err)
			failed++
		}
	}
	if failed > 0 {
		return fmt.Errorf("%d of %d scenarios failed", failed, len(scenarios))
	}
	return nil
}

func recordOne(ctx context.Context, kafka kafkatest.Installation, opts Options, s *scenario) error {
	file := filepath.Join(opts.OutputDir, s.baseName+".json")
	if s.script != nil {
		return runExperiment(ctx, kafka, opts, s, file)
	}
	recording, err := record(ctx, kafka, opts, s)
	if err != nil {
		return err
	}
	return writeRecording(file+".gz", recording)
}
