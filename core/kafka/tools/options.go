package tools

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// This file is the option parser that all tools share. It mirrors JOpt Simple as Kafka configures
// it, and the checks of CommandLineUtils. It also completes options and their values.

// optionType says what argument an option takes.
type optionType int

const (
	flagOption optionType = iota
	textOption
	repeatedOption
	fileOption
	intOption
	longOption
)

// optionTypes declares a tool's options by name.
type optionTypes map[string]optionType

// usage lists the options.
func (types optionTypes) usage() string {
	lines := []string{"Options:"}
	placeholders := map[optionType]string{
		textOption: " <String>", repeatedOption: " <String>", fileOption: " <File>",
		intOption: " <Integer>", longOption: " <Long>",
	}
	for _, name := range slices.Sorted(maps.Keys(types)) {
		lines = append(lines, "  --"+name+placeholders[types[name]])
	}
	return strings.Join(lines, "\n")
}

type option struct{ name, value string }

// options is a parsed command line, in the order written.
type options []option

// parseOptions accepts one or two dashes, and a value either after = or in the next argument. As in
// Kafka, arguments that are not options are ignored.
func parseOptions(types optionTypes, args []string) (parsed options, err error) {
	for i := 0; i < len(args) && args[i] != "--"; i++ {
		word, isOption := strings.CutPrefix(args[i], "-")
		if !isOption || word == "" {
			continue
		}
		word, long := strings.CutPrefix(word, "-")
		name, value, assigned := strings.Cut(word, "=")
		kind, known := types[name]
		if !known && name != "help" && name != "version" {
			if !long {
				name = fmt.Sprintf("%.1s", name) // -abc then means -a -b -c
			}
			return nil, throw("joptsimple.UnrecognizedOptionException", "%s is not a recognized option", name)
		}
		if kind != flagOption && !assigned {
			i++
			if i == len(args) {
				return nil, throw("joptsimple.OptionMissingRequiredArgumentException",
					"Option %s requires an argument", name)
			}
			value = args[i]
		}
		parsed = append(parsed, option{name, value})
	}
	return parsed, nil
}

// checkValues rejects malformed numbers and repetitions of single-valued options.
func (o options) checkValues(types optionTypes) error {
	seen := map[string]bool{}
	for _, given := range o {
		kind := types[given.name]
		if seen[given.name] && kind != flagOption && kind != repeatedOption {
			return throw("joptsimple.MultipleArgumentsForOptionException",
				"Found multiple arguments for option %s, but you asked for only one", given.name)
		}
		seen[given.name] = true
		if bits, numeric := map[optionType]int{intOption: 32, longOption: 64}[kind]; numeric {
			if _, err := strconv.ParseInt(given.value, 10, bits); err != nil {
				return o.invalidValue(given.name)
			}
		}
	}
	return nil
}

func (o options) invalidValue(name string) error {
	return throw("joptsimple.OptionArgumentConversionException",
		"Cannot parse argument '%s' of option %s", o.value(name), name)
}

func (o options) values(name string) (values []string) {
	for _, given := range o {
		if given.name == name {
			values = append(values, given.value)
		}
	}
	return values
}

func (o options) value(name string) string { return append(o.values(name), "")[0] }

// number returns the value of a numeric option, or -1 if it is absent.
func (o options) number(name string) int64 {
	if n, err := strconv.ParseInt(o.value(name), 10, 64); err == nil {
		return n
	}
	return -1
}

// given returns those of the named options that are present.
func (o options) given(names ...string) []string {
	return filter(names, func(name string) bool { return o.values(name) != nil })
}

// has reports whether any of the named options is present.
func (o options) has(names ...string) bool { return o.given(names...) != nil }

// requireIf demands the named options if condition is true.
func (o options) requireIf(condition bool, names ...string) error {
	for _, name := range names {
		if condition && !o.has(name) {
			return terseError(fmt.Sprintf(`Missing required argument "[%s]"`, name))
		}
	}
	return nil
}

// exclude rejects the combination of the named option with any of the others.
func (o options) exclude(name string, others ...string) error {
	if found := without(o.given(others...), []string{name}); o.has(name) && found != nil {
		return terseError(fmt.Sprintf(`Option "[%s]" can't be used with option "[%s]"`, name, found[0]))
	}
	return nil
}

// Complete returns the sorted words that start with prefix and can follow the command's arguments.
func (c Command) Complete(prefix string, topics, brokers []string) []string {
	types, last := definitions[c.Name].options, ""
	if n := len(c.Args); n > 0 && strings.HasPrefix(c.Args[n-1], "-") {
		last = strings.TrimLeft(c.Args[n-1], "-")
	}
	var words []string
	switch types[last] {
	case flagOption:
		for name := range types {
			words = append(words, "--"+name)
		}
	case fileOption:
		words = slices.Collect(maps.Keys(c.Files))
	default:
		parsed, _ := parseOptions(types, c.Args[:len(c.Args)-1])
		words = map[string][]string{
			"bootstrap-server": {"localhost:9092"},
			"zookeeper":        {"localhost:2181"},
			"topic":            topics,
			"broker":           brokers,
			"entity-type":      entityTypes,
			"entity-name":      map[string][]string{"topics": topics, "brokers": brokers}[parsed.value("entity-type")],
			"election-type":    electionTypes,
		}[last]
	}
	words = filter(words, func(word string) bool { return strings.HasPrefix(word, prefix) })
	slices.Sort(words)
	return words
}
