package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"controllerscope/core/course/lesson"
)

// This file contains the flag and argument handling that all commands share.

// normalizeFlags rewrites flags to their long form, so that one dash and two are interchangeable
// (-zk, --f) as in Go's flag package. Flag values and everything after "--" are left alone.
func normalizeFlags(cmd *cobra.Command, args []string) []string {
	args = append([]string{}, args...) // never nil, or Cobra would read os.Args
	if len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd) {
		return args
	}
	for i := 0; i < len(args) && args[i] != "--"; i++ {
		body, isFlag := strings.CutPrefix(args[i], "-")
		if !isFlag {
			cmd = cmp.Or(subcommand(cmd, args[i]), cmd)
			continue
		}
		body = strings.TrimPrefix(body, "-")
		name, _, hasValue := strings.Cut(body, "=")
		if flag := lookupFlag(cmd, name); flag != nil {
			args[i] = "--" + flag.Name + body[len(name):]
			if !hasValue && flag.NoOptDefVal == "" {
				i++ // the next argument is the value
			}
		} else if len(name) > 1 && !isShorthandGroup(cmd, name) {
			args[i] = "--" + body // report -olny as a typo instead of reading it as -o lny
		}
	}
	return args
}

// lookupFlag returns the flag of cmd with the given name or shorthand, or nil.
func lookupFlag(cmd *cobra.Command, name string) *pflag.Flag {
	cmd.InitDefaultHelpFlag() // also merges inherited flags into cmd.Flags
	if len(name) == 1 {
		return cmd.Flags().ShorthandLookup(name)
	}
	return cmd.Flags().Lookup(name)
}

// isShorthandGroup reports whether name is shorthands and an optional number, as in -vf or -j8.
func isShorthandGroup(cmd *cobra.Command, name string) bool {
	return !strings.ContainsFunc(strings.TrimRight(name, "0123456789"), func(letter rune) bool {
		return lookupFlag(cmd, string(letter)) == nil
	})
}

// explainFlagError adds suggestions to an unknown flag and replaces strconv's error messages.
func explainFlagError(cmd *cobra.Command, err error) error {
	if args := cmd.Flags().Args(); cmd.HasSubCommands() && len(args) > 0 {
		return requireSubcommand(cmd, args) // the flag belongs to a mistyped subcommand
	}
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		var names []string
		cmd.Flags().VisitAll(func(flag *pflag.Flag) { names = append(names, flag.Name) })
		names = similar(unknown.GetSpecifiedName(), names)
		for i := range names {
			names[i] = "--" + names[i]
		}
		return usageErrorf(cmd, "%v%s", err, didYouMean(names))
	}
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		flag := invalid.GetFlag()
		expected := map[string]string{
			"int": "an integer", "count": "an integer", "uint64": "a non-negative integer", "bool": "true or false",
		}
		if want, ok := expected[flag.Value.Type()]; ok {
			return fmt.Errorf("invalid --%s %q (want %s)", flag.Name, invalid.GetValue(), want)
		}
	}
	return usageErrorf(cmd, "%v", err)
}

// checkFlags applies the checks that all commands share.
func checkFlags(cmd *cobra.Command, _ []string) error {
	return cmp.Or(rejectEmptyFlags(cmd), rejectSecurityWithoutZK(cmd))
}

// allowEmpty is the key of a command annotation that exempts one flag from rejectEmptyFlags.
const allowEmpty = "allowEmpty"

// rejectEmptyFlags rejects flags that were set to "", typically by an unset shell variable.
// Otherwise --zk "$ZK" would silently use the emulator, and --listen "$ADDR" every interface.
func rejectEmptyFlags(cmd *cobra.Command) (err error) {
	cmd.Flags().Visit(func(flag *pflag.Flag) {
		if flag.Value.String() == "" && flag.Name != cmd.Annotations[allowEmpty] {
			err = fmt.Errorf("--%s must not be empty", flag.Name)
		}
	})
	return err
}

// hasOnlyFlags reports whether every flag on the command line is among the given ones.
func hasOnlyFlags(cmd *cobra.Command, names ...string) bool {
	only := true
	cmd.Flags().Visit(func(flag *pflag.Flag) { only = only && slices.Contains(names, flag.Name) })
	return only
}

// exactArgs requires one positional argument for each of the given names.
func exactArgs(names ...string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		switch {
		case len(args) < len(names):
			return usageErrorf(cmd, "missing argument %s", names[len(args)])
		case len(args) > len(names):
			return usageErrorf(cmd, "unexpected argument %q", args[len(names)])
		}
		return nil
	}
}

// addLanguageFlag adds --lang to cmd, with completion and a PreRunE that validates it.
func addLanguageFlag(cmd *cobra.Command, language *string) {
	supported := strings.Join(lesson.Languages(), " or ")
	cmd.Flags().StringVar(language, "lang", "en", "output `LANGUAGE`: "+supported)
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("lang",
		cobra.FixedCompletions(lesson.Languages(), cobra.ShellCompDirectiveNoFileComp)))
	cmd.PreRunE = func(*cobra.Command, []string) error {
		if !slices.Contains(lesson.Languages(), *language) {
			return fmt.Errorf("invalid --lang %q (want %s)", *language, supported)
		}
		return nil
	}
}
