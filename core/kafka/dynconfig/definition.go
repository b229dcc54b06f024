package dynconfig

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
)

// This file provides the type and range checks for config values.

// definition validates the type and range of a config value. It mirrors ConfigDef.ConfigKey.
type definition struct {
	parse func(key, value string) error
}

// definitions maps config names to their definitions. It mirrors ConfigDef.
type definitions map[string]definition

// validate returns the error for the first invalid value, in key order. It ignores unknown keys. It
// mirrors ConfigDef.parse.
func (d definitions) validate(config map[string]string) error {
	for _, key := range slices.Sorted(maps.Keys(config)) {
		if def, found := d[key]; found {
			if err := def.parse(key, config[key]); err != nil {
				return err
			}
		}
	}
	return nil
}

func invalid(key, value, reason string) error {
	//lint:ignore ST1005 This is Kafka's message.
	return fmt.Errorf("Invalid value %s for configuration %s: %s", value, key, reason)
}

// integerAtLeast defines a config of type INT (32 bits) or LONG (64 bits) with a lower bound.
func integerAtLeast(bits int, minimum int64) definition {
	kind := map[int]string{32: "INT", 64: "LONG"}[bits]
	return definition{func(key, value string) error {
		n, err := strconv.ParseInt(strings.TrimSpace(value), 10, bits)
		switch {
		case err != nil:
			return invalid(key, value, "Not a number of type "+kind)
		case n < minimum:
			return invalid(key, value, fmt.Sprintf("Value must be at least %d", minimum))
		}
		return nil
	}}
}

// noMinimum is the lower bound of a config that accepts any integer.
const noMinimum = math.MinInt64

func integer(minimum int64) definition { return integerAtLeast(32, minimum) }
func long(minimum int64) definition    { return integerAtLeast(64, minimum) }

func double(minimum, maximum float64) definition {
	return definition{func(key, value string) error {
		f, err := strconv.ParseFloat(strings.TrimSpace(value), 64)
		switch {
		case err != nil:
			return invalid(key, value, "Not a number of type DOUBLE")
		case f < minimum:
			return invalid(key, JavaDouble(f), fmt.Sprintf("Value must be at least %g", minimum))
		case f > maximum:
			return invalid(key, JavaDouble(f), fmt.Sprintf("Value must be no more than %g", maximum))
		}
		return nil
	}}
}

var boolean = definition{func(key, value string) error {
	switch strings.ToLower(strings.TrimSpace(value)) {
	case "true", "false":
		return nil
	}
	return invalid(key, value, "Expected value to be either true or false")
}}

var anyString = definition{func(string, string) error { return nil }}

// oneOf defines a config that accepts one of the allowed strings. It mirrors ValidString.in.
func oneOf(allowed ...string) definition {
	return definition{func(key, value string) error {
		if slices.Contains(allowed, strings.TrimSpace(value)) {
			return nil
		}
		return invalid(key, value, "String must be one of: "+strings.Join(allowed, ", "))
	}}
}

// listOf defines a config that accepts a comma-separated list of the allowed strings. It mirrors
// ValidList.in.
func listOf(allowed ...string) definition {
	one := oneOf(allowed...)
	return definition{func(key, value string) error {
		for _, item := range strings.Split(value, ",") {
			if one.parse(key, item) != nil {
				return invalid(key, value, "String must be one of: "+strings.Join(allowed, ", "))
			}
		}
		return nil
	}}
}

var apiVersion = definition{func(key, value string) error {
	if _, err := kafka.ParseAPIVersion(value); err != nil {
		return invalid(key, value, err.Error())
	}
	return nil
}}

// listDefaults holds the defaults of the dynamic configs of type LIST.
var listDefaults = map[string]string{
	"cleanup.policy":                         "delete",
	LeaderThrottledReplicas:                  "",
	FollowerThrottledReplicas:                "",
	"log.cleanup.policy":                     "delete",
	"metric.reporters":                       "",
	"ssl.cipher.suites":                      "",
	"ssl.enabled.protocols":                  "TLSv1.2,TLSv1.3",
	"sasl.enabled.mechanisms":                "GSSAPI",
	"sasl.kerberos.principal.to.local.rules": "DEFAULT",
}

// ListValue returns config[key], or else the key's default, and whether the key is of type LIST.
func ListValue(config map[string]string, key string) (value string, isList bool) {
	value, isList = listDefaults[key]
	if stored, found := config[key]; found {
		value = stored
	}
	return value, isList
}
