// Package kafkatest runs real Kafka brokers and command line tools for tests. It needs a JDK
// and Maven, and downloads Kafka on first use.
package kafkatest

import (
	"context"
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	"controllerscope/headless/testkit/testsize"
	"controllerscope/headless/testkit/zkensemble"
)

// The main classes behind kafka-topics.sh, kafka-configs.sh and so on.
const (
	Topics             = "kafka.admin.TopicCommand"
	Configs            = "kafka.admin.ConfigCommand"
	ReassignPartitions = "kafka.admin.ReassignPartitionsCommand"
	LeaderElection     = "kafka.admin.LeaderElectionCommand"
	ConsumerGroups     = "kafka.admin.ConsumerGroupCommand"
	ConsoleProducer    = "kafka.tools.ConsoleProducer"
	ConsoleConsumer    = "kafka.tools.ConsoleConsumer"
)

// Timeout limits each wait for a broker or a tool. It is generous enough for a busy machine.
const Timeout = 3 * time.Minute

// Kafka starts Java processes that end with a test.
type Kafka struct {
	t            testing.TB
	installation Installation
}

// ForTest installs the Modeled release if necessary. It skips the test unless CONTROLLERSCOPE_TEST_ALL is set.
func ForTest(t testing.TB) *Kafka {
	t.Helper()
	return ReleaseForTest(t, Modeled)
}

// ReleaseForTest is like ForTest for any release. Only the Modeled one has the tools.
func ReleaseForTest(t testing.TB, release string) *Kafka {
	t.Helper()
	if !testsize.IsExhaustive() || testing.Short() {
		t.Skip("needs real Kafka: set CONTROLLERSCOPE_TEST_ALL and omit -short")
	}
	installation, err := Install(release)
	if err != nil {
		t.Fatal(err)
	}
	return &Kafka{t: t, installation: installation}
}

// Java returns a command that runs a JVM with Kafka's class path until ctx is done.
func (k *Kafka) Java(ctx context.Context, args ...string) *exec.Cmd {
	flags := []string{
		"-Xmx400m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
		"-XX:SharedArchiveFile=" + k.installation.Path(ClassArchive),
		"-cp", k.installation.Classpath(),
	}
	cmd := exec.CommandContext(ctx, "java", append(flags, args...)...)
	zkensemble.KillWithParent(cmd)
	return cmd
}

// Run runs a tool and returns its standard output. The test fails if the tool does.
func (k *Kafka) Run(class string, args ...string) string {
	k.t.Helper()
	out, err := k.Try("", class, args...)
	if err != nil {
		k.t.Fatal(err)
	}
	return out
}

// Try runs a tool with the given standard input and returns its standard output. An error includes
// everything that the tool printed.
func (k *Kafka) Try(input, class string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(k.t.Context(), Timeout)
	defer cancel()
	var stderr strings.Builder
	cmd := k.Java(ctx, append([]string{class}, args...)...)
	cmd.Stdin, cmd.Stderr = strings.NewReader(input), &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("%s %s: %w\n%s%s", class, strings.Join(args, " "), err, out, &stderr)
	}
	return string(out), err
}
