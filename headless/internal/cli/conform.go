package cli

import (
	"fmt"

	"github.com/spf13/cobra"
)

// This file defines "controllerscope conform", whose subcommands compare this project with real
// Kafka and ZooKeeper, and helpers for those subcommands.

// conformCommand returns the parent of the commands that check conformance with real servers.
func (a *app) conformCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "conform",
		Short:   "Check conformance with real Kafka and ZooKeeper",
		Example: "  controllerscope conform kafka " + exampleRecording,
		RunE:    requireSubcommand,
	}
	cmd.AddCommand(a.conformKafkaCommand())
	return cmd
}

const exampleRecording = "headless/internal/conform/kafkaplay/testdata/14-bounce.json.gz"

// printTotals prints the last line of a conformance report.
func (a *app) printTotals(passed, failed, inconclusive int) {
	line := fmt.Sprintf("%d passed, %d failed", passed, failed)
	if inconclusive > 0 {
		line += fmt.Sprintf(", %d inconclusive", inconclusive)
	}
	color := a.style.Green
	if failed+inconclusive > 0 {
		color = a.style.Red
	}
	fmt.Fprintln(a.stdout, color(line))
}
