package zkdata

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
)

// Kafka reads /admin/reassign_partitions with Jackson's data binding, which coerces scalars and
// rejects unknown fields. The other znodes go through kafka.utils.json, which does neither. The
// functions in this file mirror Jackson 2.10. Each takes the text of one valid JSON value.

// ErrNullInPlan reports a reassignment plan that Jackson accepts but that has a null where Kafka
// needs a value. Kafka ignores a plan that does not bind; this error fails the whole event instead.
var ErrNullInPlan = errors.New("missing or null value")

// bindObject calls bind for each field in order, including repeated fields. Null has no fields.
func bindObject(text string, bind func(name, value string) error) error {
	if text == "null" {
		return nil
	}
	decoder := json.NewDecoder(strings.NewReader(text))
	if token, err := decoder.Token(); err != nil || token != json.Delim('{') {
		return errors.New("expected a JSON object")
	}
	for decoder.More() {
		name, err := decoder.Token()
		if err != nil {
			return err
		}
		var value json.RawMessage
		if err := decoder.Decode(&value); err != nil {
			return err
		}
		if err := bind(name.(string), string(value)); err != nil {
			return fmt.Errorf("field %q: %w", name, err)
		}
	}
	return nil
}

// bindList binds each element of a list. The result is nil only for null.
func bindList[T any](text string, bind func(string) (T, error)) (list []T, err error) {
	if text == "null" {
		return nil, nil
	}
	var items []json.RawMessage
	if json.Unmarshal([]byte(text), &items) != nil {
		return nil, errors.New("expected a list")
	}
	list = make([]T, len(items))
	for i, item := range items {
		if list[i], err = bind(string(item)); err != nil {
			return nil, fmt.Errorf("entry %d: %w", i+1, err)
		}
	}
	return list, nil
}

// bindString accepts any scalar. Numbers and booleans keep their spelling; null becomes "".
func bindString(text string) (string, error) {
	value, _, err := firstValue(text)
	switch value := value.(type) {
	case nil:
		return "", err
	case string:
		return value, nil
	case bool, json.Number:
		return text, nil
	}
	return "", errors.New("expected a string")
}

// bindInt truncates fractions and parses strings. Null, "null" and blank strings become 0.
func bindInt(text string) (int32, error) {
	value, _, err := firstValue(text)
	switch value := value.(type) {
	case nil:
		return 0, err
	case string:
		value = strings.TrimFunc(value, func(r rune) bool { return r <= ' ' })
		if value == "" || value == "null" {
			return 0, nil
		}
		return asInt32(json.Number(value))
	case json.Number:
		if f, err := value.Float64(); err == nil && f >= math.MinInt32 && f <= math.MaxInt32 {
			return int32(f), nil
		}
	}
	return 0, errors.New("expected a 32-bit integer")
}

// bindReplica accepts any value; see kafka.BoxedReplica.
func bindReplica(text string) (kafka.BoxedReplica, error) {
	text, err := bindUntyped(text)
	return kafka.BoxedReplica(text), err
}

// bindUntyped returns a value as Jackson writes it after binding it to java.lang.Object.
func bindUntyped(text string) (string, error) {
	value, _, err := firstValue(text)
	switch value := value.(type) {
	case []any:
		items, err := bindList(text, bindUntyped)
		return "[" + strings.Join(items, ",") + "]", err
	case map[string]any:
		return bindUntypedObject(text)
	case string:
		return quote(value), nil
	case json.Number:
		if strings.ContainsAny(text, ".eE") {
			f, _ := value.Float64() // overflows to infinity, as in Java
			return formatDouble(f), nil
		}
		if text == "-0" {
			return "0", nil
		}
	}
	return text, err
}

// bindUntypedObject is bindUntyped for objects. Jackson binds them to a LinkedHashMap, so a
// repeated field keeps its first position and its last value.
func bindUntypedObject(text string) (string, error) {
	var names []string
	values := map[string]string{}
	err := bindObject(text, func(name, value string) (err error) {
		if _, seen := values[name]; !seen {
			names = append(names, name)
		}
		values[name], err = bindUntyped(value)
		return err
	})
	return formatObject(names, func(name string) string { return values[name] }), err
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

func formatReplicas(list kafka.BoxedReplicas) string {
	return formatList(list, func(r kafka.BoxedReplica) string { return string(r) })
}
