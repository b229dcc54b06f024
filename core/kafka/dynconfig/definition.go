package dynconfig

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
)

// This file provides the type and range checks for config values.

// definition is the type and range of a config. It mirrors ConfigDef.ConfigKey.
type definition struct {
	// parse validates a value, and returns it as ConfigDef.convertToString would format it.
	parse func(key, text string) (string, error)
}

// definitions maps config names to their definitions. It mirrors ConfigDef.
type definitions map[string]definition

// validate returns the error for the first invalid value, in key order. It ignores unknown keys. It
// mirrors ConfigDef.parse.
func (d definitions) validate(config map[string]string) error {
	for _, key := range slices.Sorted(maps.Keys(config)) {
		if def, found := d[key]; found {
			if _, err := def.parse(key, config[key]); err != nil {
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

// integerAtLeast defines a config of type INT or LONG with a lower bound.
func integerAtLeast(typeName string, parse func(string) (int64, bool), minimum int64) definition {
	return definition{func(key, text string) (string, error) {
		n, ok := parse(text)
		switch value := strconv.FormatInt(n, 10); {
		case !ok:
			return "", invalid(key, text, "Not a number of type "+typeName)
		case n < minimum:
			return "", invalid(key, value, fmt.Sprintf("Value must be at least %d", minimum))
		default:
			return value, nil
		}
	}}
}

// noMinimum is the lower bound of a config that accepts any integer.
const noMinimum = math.MinInt64

func integer(minimum int64) definition { return integerAtLeast("INT", configdef.Int, minimum) }
func long(minimum int64) definition    { return integerAtLeast("LONG", configdef.Long, minimum) }

// double defines a config of type DOUBLE. As in ConfigDef.Range, NaN is within any bounds.
func double(minimum, maximum float64) definition {
	return definition{func(key, text string) (string, error) {
		f, ok := configdef.Double(text)
		switch {
		case !ok:
			return "", invalid(key, text, "Not a number of type DOUBLE")
		case f < minimum:
			return "", invalid(key, JavaDouble(f), fmt.Sprintf("Value must be at least %g", minimum))
		case f > maximum:
			return "", invalid(key, JavaDouble(f), fmt.Sprintf("Value must be no more than %g", maximum))
		}
		return JavaDouble(f), nil
	}}
}

var anyDouble = double(math.Inf(-1), math.Inf(1))

var boolean = definition{func(key, text string) (string, error) {
	value, ok := configdef.Boolean(text)
	if !ok {
		return "", invalid(key, text, "Expected value to be either true or false")
	}
	return strconv.FormatBool(value), nil
}}

var anyString = definition{func(_, text string) (string, error) { return configdef.String(text), nil }}

// oneOf defines a config that accepts one of the allowed strings. It mirrors ValidString.in.
func oneOf(allowed ...string) definition {
	return definition{func(key, text string) (string, error) {
		value := configdef.String(text)
		return value, checkAllowed(key, allowed, value)
	}}
}

// listOf defines a config that accepts a comma-separated list of the allowed strings. It mirrors
// ValidList.in.
func listOf(allowed ...string) definition {
	return definition{func(key, text string) (string, error) {
		items := configdef.List(text)
		return strings.Join(items, ","), checkAllowed(key, allowed, items...)
	}}
}

func checkAllowed(key string, allowed []string, values ...string) error {
	for _, value := range values {
		if !slices.Contains(allowed, value) {
			return invalid(key, value, "String must be one of: "+strings.Join(allowed, ", "))
		}
	}
	return nil
}

var apiVersion = definition{func(key, text string) (string, error) {
	value := configdef.String(text)
	if _, err := kafka.ParseAPIVersion(value); err != nil {
		return "", invalid(key, value, err.Error())
	}
	return value, nil
}}

// canonical returns a value as Kafka reports it after parsing, or unchanged if it is unknown or invalid.
func (d definitions) canonical(key, text string) string {
	if def, found := d[key]; found {
		if value, err := def.parse(key, text); err == nil {
			return value
		}
	}
	return text
}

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
