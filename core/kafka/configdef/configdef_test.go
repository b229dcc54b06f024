package configdef

// The expected values are those of ConfigDef.parseType in kafka-clients 2.8.2.

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

// check compares the formatted results of a parser, and requires it to reject some other texts.
func check[T any](t *testing.T, parse func(string) (T, bool), valid map[string]string, invalid ...string) {
	t.Helper()
	for text, want := range valid {
		value, ok := parse(text)
		assert.True(t, ok, "%q", text)
		assert.Equal(t, want, fmt.Sprint(value), "%q", text)
	}
	for _, text := range invalid {
		value, ok := parse(text)
		assert.False(t, ok, "%q", text)
		assert.Zero(t, value, "%q", text)
	}
}

func TestBoolean(t *testing.T) {
	check(t, Boolean, map[string]string{"True": "true", " TRUE\t": "true", "\x00true": "true", "False": "false"},
		"", "1", "yes", "true\u00a0")
}

func TestIntegers(t *testing.T) {
	check(t, Int, map[string]string{
		" 2 ": "2", "+2": "2", "007": "7", "-0": "0", "２": "2", "٢٣": "23",
		"2147483647": "2147483647", "-2147483648": "-2147483648",
	}, "", "+", "2147483648", "2.0", "1e3", "0x10", "1_000", "2L", "2\u00a0", "𝟐")
	check(t, Long, map[string]string{"9223372036854775807": "9223372036854775807"}, "9223372036854775808")
}

func TestDouble(t *testing.T) {
	check(t, Double, map[string]string{
		" .5 ": "0.5", "5.": "5", "+1e3": "1000", "0.5f": "0.5", "1D": "1", "0x1p-1": "0.5", "0x1.8p1d": "3",
		"1e999": "+Inf", "-Infinity": "-Inf", "NaN": "NaN", "-NaN": "NaN",
	}, "", ".", "1e", "0x10", "nan", "inf", "infinity", "Infinityd", "1_0", "0x1_0p0", "２")
}

func TestList(t *testing.T) {
	for text, want := range map[string][]string{
		"": nil, " ": nil, "a , b": {"a", "b"}, "a,,b,": {"a", "", "b", ""}, "a b,c": {"a b", "c"},
	} {
		assert.Equal(t, want, List(text), "%q", text)
	}
}

func TestScalaConversionsDoNotTrim(t *testing.T) {
	check(t, ToBoolean, map[string]string{"True": "true"}, " true")
	check(t, ToInt, map[string]string{"+2": "2"}, "2 ")
	check(t, ToLong, map[string]string{"+2": "2"}, "2 ")
}
