package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/lessons/load"
)

// This file sets up shell completion, including that of lesson names.

// addCompletion adds Cobra's completion command, which generates shell completion scripts.
func addCompletion(root *cobra.Command) {
	root.InitDefaultCompletionCmd()
	cmd := subcommand(root, "completion")
	cmd.Short = "Generate a shell completion script"
	cmd.Example = "  controllerscope completion bash > controllerscope.bash"
	cmd.Args, cmd.RunE = cobra.ArbitraryArgs, requireSubcommand
}

// completeLesson completes the name of a built-in lesson or, if none matches, of a directory.
func completeLesson(_ *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	var names []string
	for _, name := range load.LessonIDs() {
		if strings.HasPrefix(name, prefix) {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return nil, cobra.ShellCompDirectiveFilterDirs
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}
