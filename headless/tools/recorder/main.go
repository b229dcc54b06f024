//go:build unix

// Command recorder runs scenarios on a real Kafka 2.8.2 cluster and records what the controller
// does. Package kafkaplay replays the recordings to check the simulation against Kafka. It
// also runs experiments with the Java producer, which package producers repeats.
//
// Usage:
//
//	go run ./headless/tools/recorder [flags] SCENARIO.yaml|EXPERIMENT.txt...
//
// The recorder deliberately imports nothing from core, so that a bug in the simulation cannot also
// end up in the recordings. README.md describes scenarios and FORMAT.md describes the output.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"controllerscope/headless/testkit/kafkatest"
)

// options are the settings shared by all scenarios of a run.
type options struct {
	outputDir   string
	ports       portSlot
	quietPeriod time.Duration
	zookeeper   string // address of an external server, or "" to start one
	faketime    string // path of libfaketime.so.1
	verbose     bool
}

func main() {
	var opts options
	flag.StringVar(&opts.outputDir, "o", "out/recordings", "output `directory`")
	flag.IntVar((*int)(&opts.ports), "slot", 0, "port range (0-9); concurrent recorders need different slots")
	flag.DurationVar(&opts.quietPeriod, "quiet", 1200*time.Millisecond, "idle time that ends a step")
	flag.StringVar(&opts.zookeeper, "zookeeper", "", "use the empty ZooKeeper at `host:port` (one scenario only)")
	flag.StringVar(&opts.faketime, "faketime", findFaketime(), "`path` of libfaketime.so.1, for clock offsets")
	flag.BoolVar(&opts.verbose, "v", false, "print every step")
	printClasspath := flag.Bool("classpath", false, "download Kafka if necessary and print its class path")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: recorder [flags] SCENARIO.yaml|EXPERIMENT.txt...")
		flag.PrintDefaults()
	}
	flag.Parse()
	if flag.NArg() == 0 && !*printClasspath || flag.NArg() > 1 && opts.zookeeper != "" ||
		opts.ports < 0 || opts.ports > 9 {
		flag.Usage()
		os.Exit(2)
	}
	log.SetFlags(0)
	log.SetPrefix("recorder: ")

	var scenarios []*scenario
	for _, file := range flag.Args() {
		s, err := loadScenario(file)
		if err != nil {
			log.Fatalf("load scenario %s: %v", file, err)
		}
		scenarios = append(scenarios, s)
	}
	kafka, err := kafkatest.Install()
	if err != nil {
		log.Fatalf("install Kafka: %v", err)
	}
	if *printClasspath {
		fmt.Println(kafka.Classpath())
		return
	}
	if err := recordAll(kafka, opts, scenarios); err != nil {
		log.Fatal(err)
	}
}

// recordAll records the scenarios in order, continuing after a failure. SIGINT and SIGTERM kill the
// Java processes and end the run.
func recordAll(kafka kafkatest.Installation, opts options, scenarios []*scenario) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := os.MkdirAll(opts.outputDir, 0o755); err != nil {
		return err
	}
	if err := createClassArchive(ctx, kafka, opts.ports); err != nil {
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

func recordOne(ctx context.Context, kafka kafkatest.Installation, opts options, s *scenario) error {
	file := filepath.Join(opts.outputDir, s.baseName+".json")
	if s.script != nil {
		return runExperiment(ctx, kafka, opts, s, file)
	}
	recording, err := record(ctx, kafka, opts, s)
	if err != nil {
		return err
	}
	return writeRecording(file+".gz", recording)
}
