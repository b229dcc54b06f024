//go:build unix

package recorder

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"controllerscope/headless/testkit/kafkatest"
)

// This file runs experiments: scripts in which Kafka's Java producer writes while brokers fail.
// Their result is what happened to the records, not the controller's traffic.

// kafkaDefaults undoes the entries of baseConfig that affect how long a producer waits.
var kafkaDefaults = map[string]string{
	"auto.leader.rebalance.enable": "true",
	"zookeeper.session.timeout.ms": "18000",
	"replica.fetch.backoff.ms":     "1000",
}

// clientExitTimeout exceeds the default delivery.timeout.ms, for which close() may block.
const clientExitTimeout = 3 * time.Minute

// parseExperiment parses a script in the simulator's language. The first command must be
// "cluster brokers=IDS [K=V...]".
func parseExperiment(script string) (*scenario, error) {
	s := &scenario{Config: maps.Clone(kafkaDefaults), Start: []int{}}
	for line := range strings.Lines(script) {
		line, _, _ = strings.Cut(line, "#")
		if line = strings.TrimSpace(line); line != "" {
			s.script = append(s.script, line)
		}
	}
	if len(s.script) == 0 || !strings.HasPrefix(s.script[0], "cluster brokers=") {
		return nil, errors.New(`an experiment must start with "cluster brokers=IDS"`)
	}
	settings := strings.Fields(s.script[0])[1:]
	for id := range strings.SplitSeq(strings.TrimPrefix(settings[0], "brokers="), ",") {
		s.Brokers = append(s.Brokers, brokerSpec{ID: atoi(id)})
	}
	for _, setting := range settings[1:] {
		key, value, _ := strings.Cut(setting, "=")
		s.Config[key] = value
	}
	for _, line := range s.script[1:] {
		s.Steps = append(s.Steps, step{Do: line})
	}
	return s, nil
}

// An experimentResult is the content of an experiment's JSON file. All numbers count records,
// except that Retried counts attempts.
type experimentResult struct {
	Script        []string       `json:"script"`
	Acknowledged  int            `json:"acknowledged"`
	Lost          int            `json:"lost"`       // acknowledged, but not in the log at the end
	Duplicated    int            `json:"duplicated"` // in the log more than once
	Failed        map[string]int `json:"failed"`     // by the exception that the callback received
	Retried       map[string]int `json:"retried"`    // by the error that the producer logged
	LongestWaitMS int            `json:"longestWaitMs"`
	// Log has an example of each message of package kafkalog that a broker logged.
	Log []string `json:"log"`
}

// runExperiment runs an experiment on a new cluster and writes its result to file. Unlike in a
// recording, a command that fails is an error.
func runExperiment(ctx context.Context, kafka kafkatest.Installation, opts Options, s *scenario, file string) error {
	c, err := startCluster(ctx, kafka, opts, s)
	if err != nil {
		return err
	}
	defer c.close()
	for _, step := range s.Steps {
		if opts.Verbose {
			fmt.Printf("  %s %s\n", time.Now().Format(time.TimeOnly), step.Do)
		}
		if err := errors.Join(c.run(step.Do), ctx.Err()); err != nil {
			return fmt.Errorf("%s: %w (see the logs in %s)", step.Do, err, c.dir)
		}
	}
	result := experimentResult{Script: s.script, Failed: map[string]int{}, Retried: map[string]int{}}
	for _, id := range slices.Sorted(maps.Keys(c.brokers)) {
		result.Log = append(result.Log, c.brokers[id].logExamples(c.Ports)...)
	}
	for name, producer := range c.producers {
		if !producer.stopped {
			return fmt.Errorf("producer %s is still running at the end", name)
		}
		consumer, err := c.startClient("consumer-"+name, "consume", producer.partition)
		if err != nil {
			return err
		}
		if err := consumer.awaitExit(); err != nil {
			return fmt.Errorf("read %s: %w", producer.partition, err)
		}
		result.add(producer.read("out"), producer.read("server.log"), consumer.read("out"))
	}
	data, err := json.MarshalIndent(result, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(file, append(data, '\n'), 0o644)
}

var (
	resultPattern = regexp.MustCompile(`(?m)^result (\S+) (\d+) (\w+)$`)
	recordPattern = regexp.MustCompile(`(?m)^record (\S+)$`)
	// retryPattern matches the warning of Sender.completeBatch.
	retryPattern = regexp.MustCompile(`Got error produce response .* retrying .*? Error: ([A-Z_]+)`)
)

// add counts the records of one producer from its output, its log and the consumer's output.
func (r *experimentResult) add(producerOutput, producerLog, consumerOutput string) {
	copies := map[string]int{}
	for _, match := range recordPattern.FindAllStringSubmatch(consumerOutput, -1) {
		copies[match[1]]++
	}
	for _, match := range resultPattern.FindAllStringSubmatch(producerOutput, -1) {
		value, waitedMS, outcome := match[1], atoi(match[2]), match[3]
		r.LongestWaitMS = max(r.LongestWaitMS, waitedMS)
		if copies[value] > 1 {
			r.Duplicated++
		}
		if outcome != "ok" {
			r.Failed[outcome]++
			continue
		}
		r.Acknowledged++
		if copies[value] == 0 {
			r.Lost++
		}
	}
	for _, match := range retryPattern.FindAllStringSubmatch(producerLog, -1) {
		r.Retried[match[1]]++
	}
}

// A client is a process that runs Clients.java.
type client struct {
	*process
	dir       string
	partition string
	stopped   bool
}

// read returns a file of the client, or "" if it does not exist yet.
func (c *client) read(name string) string {
	data, _ := os.ReadFile(c.dir + "/" + name)
	return string(data)
}

// startClient starts Clients.java with the running brokers as its bootstrap servers.
func (c *cluster) startClient(name, mode, partition string, args ...string) (*client, error) {
	var bootstrap []string
	for _, id := range slices.Sorted(maps.Keys(c.brokers)) {
		if c.brokers[id].process != nil {
			bootstrap = append(bootstrap, localAddress(c.Ports.advertised(id)))
		}
	}
	dir := c.dir + "/" + name
	if err := os.Mkdir(dir, 0o755); err != nil {
		return nil, err
	}
	topic, index := splitPartition(partition)
	p, err := c.startJava(dir+"/out", nil, slices.Concat(
		[]string{"-Xmx128m", "-Dklog=" + dir, "-Dlog4j.configuration=file:" + c.kafka.Path("java/log4j.properties")},
		[]string{"Clients", mode, topic, strconv.Itoa(index)},
		args, []string{"bootstrap.servers=" + strings.Join(bootstrap, ",")})...)
	return &client{process: p, dir: dir, partition: partition}, err
}

// awaitExit waits for a client to exit, and returns an error unless it completed its work.
func (c *client) awaitExit() error {
	select {
	case <-c.exited:
	case <-time.After(clientExitTimeout):
		c.kill()
	}
	if !strings.HasSuffix(c.read("out"), "done\n") {
		return fmt.Errorf("the client did not finish (see %s)", c.dir)
	}
	return nil
}

// startProducer starts a producer and waits for its first result, so that the JVM's startup does
// not count toward the next wait. The arguments are NAME T-P [every=TIME] [K=V...].
func (c *cluster) startProducer(args []string) (err error) {
	name, interval := args[0], time.Second
	var settings []string
	for _, arg := range args[2:] {
		if every, ok := strings.CutPrefix(arg, "every="); !ok {
			settings = append(settings, arg)
		} else if interval, err = time.ParseDuration(every); err != nil {
			return err
		}
	}
	producer, err := c.startClient("producer-"+name, "produce", args[1],
		append([]string{name, fmt.Sprint(interval.Milliseconds())}, settings...)...)
	if err != nil {
		return err
	}
	c.producers[name] = producer
	if !c.poll(startTimeout, func() bool { return resultPattern.MatchString(producer.read("out")) }) {
		return fmt.Errorf("no result after %v", startTimeout)
	}
	return nil
}

// stopProducer closes a producer, which waits until every record has a result.
func (c *cluster) stopProducer(args []string) error {
	producer := c.producers[args[0]]
	if producer == nil {
		return fmt.Errorf("no producer %s", args[0])
	}
	producer.stopped = true
	producer.Signal(syscall.SIGTERM)
	return producer.awaitExit()
}
