package zkdata

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/jsonvalue"
)

// Kafka reads /admin/reassign_partitions with Jackson's data binding, which coerces scalars and
// rejects unknown fields. The other znodes go through kafka.utils.json, which does neither. The
// functions in this file mirror Jackson 2.10. Each takes the text of one valid JSON value.

// ErrNullInPlan reports a reassignment plan that Jackson accepts but that has a null where Kafka
// needs a value. Kafka ignores a plan that does not bind; this error fails the whole event instead.
var ErrNullInPlan = errors.New("missing or null value")

// bindObject calls bind for each field in order, including repeated fields. Null has no fields.
func bindObject(text string, bind func(name, value string) error) error {
	members, ok := jsonvalue.Members(text)
	if !ok && text != "null" {
		return errors.New("expected a JSON object")
	}
	for _, m := range members {
		if err := bind(m.Name, m.Text); err != nil {
			return fmt.Errorf("field %q: %w", m.Name, err)
		}
	}
	return nil
}

// bindList binds each element of a list. The result is nil only for null.
func bindList[T any](text string, bind func(string) (T, error)) (list []T, err error) {
	if text == "null" {
		return nil, nil
	}
	items, ok := jsonvalue.Items(text)
	if !ok {
		return nil, errors.New("expected a list")
	}
	list = make([]T, len(items))
	for i, item := range items {
		if list[i], err = bind(item); err != nil {
			return nil, fmt.Errorf("entry %d: %w", i+1, err)
		}
	}
	return list, nil
}

// bindString accepts any scalar. Numbers and booleans keep their spelling; null becomes "".
func bindString(text string) (string, error) {
	value, err := jsonvalue.Parse(text)
	switch value := value.(type) {
	case nil:
		return "", err
	case string:
		return value, nil
	case bool, jsonvalue.Number:
		return text, nil
	}
	return "", errors.New("expected a string")
}

// bindInt truncates fractions and parses strings. Null, "null" and blank strings become 0.
func bindInt(text string) (int32, error) {
	value, err := jsonvalue.Parse(text)
	switch value := value.(type) {
	case nil:
		return 0, err
	case string:
		value = strings.TrimFunc(value, func(r rune) bool { return r <= ' ' })
		if value == "" || value == "null" {
			return 0, nil
		}
		return asInt32(jsonvalue.Number(value))
	case jsonvalue.Number:
		if f, err := value.Float64(); err == nil && f >= math.MinInt32 && f <= math.MaxInt32 {
			return int32(f), nil
		}
	}
	return 0, errors.New("expected a 32-bit integer")
}

// bindReplica accepts any value; see kafka.BoxedReplica.
func bindReplica(text string) (kafka.BoxedReplica, error) {
	return kafka.BoxedReplica(appendUntyped(nil, text)), nil
}

// appendUntyped appends a value as Jackson writes it after binding it to java.lang.Object.
func appendUntyped(b []byte, text string) []byte {
	if items, ok := jsonvalue.Items(text); ok {
		return appendList(b, '[', ']', items, appendUntyped)
	}
	if members, ok := jsonvalue.Members(text); ok {
		var names []string
		values := map[string]string{}
		for _, m := range members {
			if _, seen := values[m.Name]; !seen {
				names = append(names, m.Name)
			}
			values[m.Name] = m.Text
		}
		return appendList(b, '{', '}', names, func(b []byte, name string) []byte {
			return appendUntyped(append(appendString(b, name), ':'), values[name])
		})
	}
	switch value, _ := jsonvalue.Parse(text); value := value.(type) {
	case string:
		return appendString(b, value)
	case jsonvalue.Number:
		if strings.ContainsAny(text, ".eE") {
			f, _ := value.Float64() // overflows to infinity, as in Java
			text = formatDouble(f)
		} else if text == "-0" {
			text = "0"
		}
	}
	return append(b, text...)
}

// formatDouble mirrors Java's Double.toString, with infinities quoted as Jackson quotes them.
func formatDouble(f float64) string {
	withFraction := func(digits string) string {
		if strings.Contains(digits, ".") {
			return digits
		}
		return digits + ".0"
	}
	switch size := math.Abs(f); {
	case math.IsInf(f, 1):
		return `"Infinity"`
	case math.IsInf(f, -1):
		return `"-Infinity"`
	case size == 0 || 1e-3 <= size && size < 1e7:
		return withFraction(strconv.FormatFloat(f, 'f', -1, 64))
	}
	mantissa, padded, _ := strings.Cut(strconv.FormatFloat(f, 'E', -1, 64), "E")
	exponent, _ := strconv.Atoi(padded)
	return withFraction(mantissa) + "E" + strconv.Itoa(exponent)
}

func appendBoxed(b []byte, list kafka.BoxedReplicas) []byte {
	return appendList(b, '[', ']', list, func(b []byte, r kafka.BoxedReplica) []byte {
		return append(b, r...)
	})
}
