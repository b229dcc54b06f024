package cli

// This file implements the version command.

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"
)

// version overrides the version that the Go toolchain records in the binary. Release builds set it
// with -ldflags "-X MODULE/headless/internal/cli.version=v1.2.3".
var version string

// buildInfo is the output of the version command.
type buildInfo struct {
	Version  string `json:"version"`
	Kafka    string `json:"kafka"` // the release whose controller is reimplemented
	Go       string `json:"go"`
	Platform string `json:"platform"`
}

func readBuildInfo() buildInfo {
	var recorded string
	if info, ok := debug.ReadBuildInfo(); ok {
		recorded = strings.Trim(info.Main.Version, "()") // "(devel)" without version control data
	}
	return buildInfo{
		Version:  cmp.Or(version, recorded, "devel"),
		Kafka:    "2.8.2",
		Go:       runtime.Version(),
		Platform: runtime.GOOS + "/" + runtime.GOARCH,
	}
}

func (b buildInfo) String() string {
	return fmt.Sprintf("controllerscope %s (Kafka %s, %s, %s)", b.Version, b.Kafka, b.Go, b.Platform)
}

func (a *app) versionCommand() *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:     "version",
		Short:   "Print the version",
		Example: "  controllerscope version --json",
		Args:    exactArgs(),
		RunE: func(*cobra.Command, []string) error {
			if asJSON {
				return a.printJSON(readBuildInfo())
			}
			fmt.Fprintln(a.stdout, readBuildInfo())
			return nil
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON object")
	return cmd
}
