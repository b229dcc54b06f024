package cli

import (
	"cmp"
	"fmt"

	"github.com/spf13/cobra"

	"controllerscope/core/scenario"
)

// This file implements the help command and the errors for missing or unknown subcommands.

// addHelp adds the help command and its topics. Unlike Cobra's default, the command fails on an
// unknown topic.
func addHelp(root *cobra.Command) {
	root.AddCommand(&cobra.Command{Use: "script", Short: "Commands of the script language", Long: scenario.Help()})
	root.AddCommand(&cobra.Command{Use: "security", Short: "TLS and authentication for --zk", Long: securityHelp()})
	root.InitDefaultHelpCmd()
	subcommand(root, "help").RunE = func(_ *cobra.Command, args []string) error {
		cmd, rest, err := root.Find(args)
		if err != nil {
			return err
		}
		if len(rest) > 0 {
			return requireSubcommand(cmd, rest)
		}
		cmd.InitDefaultHelpFlag()
		return cmd.Help()
	}
}

// subcommand returns the child of parent with the given name, or nil.
func subcommand(parent *cobra.Command, name string) *cobra.Command {
	for _, cmd := range parent.Commands() {
		if cmd.Name() == name {
			return cmd
		}
	}
	return nil
}

// requireSubcommand is the RunE of a command that only groups others. Cobra calls it when the
// subcommand is missing or unknown.
func requireSubcommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		cmd.PrintErr(cmp.Or(cmd.Long, cmd.Short), "\n\n", cmd.UsageString())
		return &exitError{code: exitUsage}
	}
	if args[0] == "help" {
		return cmd.Help()
	}
	cmd.SuggestionsMinimumDistance = maxTypos
	return usageErrorf(cmd, "unknown command %q%s", args[0], didYouMean(cmd.SuggestionsFor(args[0])))
}

// usageErrorf formats an error that points to the help of cmd.
func usageErrorf(cmd *cobra.Command, format string, args ...any) error {
	return fmt.Errorf(`%s (see "%s --help")`, fmt.Sprintf(format, args...), cmd.CommandPath())
}
