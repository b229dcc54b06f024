package zkdata

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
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

// bindReplica accepts only integers, which is a deliberate difference from Kafka. Type erasure lets
// Jackson put any value in a List[Int], such as "4" or 4.0. Kafka copies it into the topic's znode,
// and throws a ClassCastException wherever it later needs the number. The recordings plan-* in
// headless/verify/kafkaplay/testdata/divergent show the consequences.
func bindReplica(text string) (kafka.BrokerID, error) {
	value, _, err := firstValue(text)
	if err != nil {
		return 0, err
	}
	id, err := asInt32(value)
	if err != nil {
		return 0, fmt.Errorf("%w (unlike this model, Kafka accepts such a plan and fails on it later)", err)
	}
	return kafka.BrokerID(id), nil
}
