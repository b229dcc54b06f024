package zkdata

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"controllerscope/core/kafka"
)

// This file adapts encoding/json to the behavior of Jackson, Kafka's JSON library, and provides the
// typed field accessors of kafka.utils.json.

// errNotJSON corresponds to Jackson's JsonProcessingException.
var errNotJSON = errors.New("invalid JSON")

var errNoData = errors.New("znode has no data")

// Quote returns s as a JSON string, escaped as Jackson does it. encoding/json differs: it writes
// lowercase hex digits and always escapes U+2028 and U+2029.
func Quote(s string) string {
	b := []byte{'"'}
	for _, r := range s {
		switch {
		case r == '"' || r == '\\':
			b = append(b, '\\', byte(r))
		case r == '\b':
			b = append(b, `\b`...)
		case r == '\t':
			b = append(b, `\t`...)
		case r == '\n':
			b = append(b, `\n`...)
		case r == '\f':
			b = append(b, `\f`...)
		case r == '\r':
			b = append(b, `\r`...)
		case r < 0x20:
			b = fmt.Appendf(b, `\u%04X`, r)
		default:
			b = utf8.AppendRune(b, r)
		}
	}
	return string(b) + `"`
}

// join formats items and separates them with commas.
func join[T any](items []T, format func(T) string) string {
	parts := make([]string, len(items))
	for i, item := range items {
		parts[i] = format(item)
	}
	return strings.Join(parts, ",")
}

// formatList returns a JSON array. format must return JSON.
func formatList[T any](items []T, format func(T) string) string {
	return "[" + join(items, format) + "]"
}

// formatObject returns a JSON object with its fields in the order of keys. value must return JSON.
func formatObject(keys []string, value func(key string) string) string {
	return "{" + join(keys, func(key string) string { return Quote(key) + ":" + value(key) }) + "}"
}

// firstValue decodes the JSON value at the start of text and returns the remaining input. Numbers
// are decoded as json.Number, because Kafka distinguishes 7 from 7.0.
func firstValue(text string) (value any, rest string, err error) {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	if err := decoder.Decode(&value); err != nil {
		return nil, "", err
	}
	return value, text[decoder.InputOffset():], nil
}

// object is a parsed JSON object.
type object map[string]any

// parse decodes the first JSON value in data and, like Jackson, ignores the rest. Nil data is an
// error. Empty data yields a nil value.
func parse(data []byte) (any, error) {
	value, _, err := parseWithText(data)
	return value, err
}

// parseWithText is like parse and also returns the source text of the value.
func parseWithText(data []byte) (value any, text string, err error) {
	const whitespace, byteOrderMark = " \t\r\n", "\ufeff"
	if data == nil {
		return nil, "", errNoData
	}
	text = strings.TrimLeft(strings.TrimPrefix(string(data), byteOrderMark), whitespace)
	if text == "" {
		return nil, "", nil
	}
	value, rest, err := firstValue(text)
	text = text[:len(text)-len(rest)]
	if err != nil || !utf8.ValidString(text) {
		return nil, "", errNotJSON
	}
	// Jackson looks one character past a number or keyword to check that the token has ended.
	if next, size := utf8.DecodeRuneInString(rest); size > 0 {
		switch value.(type) {
		case json.Number:
			if !strings.ContainsRune(whitespace, next) {
				return nil, "", errNotJSON
			}
		case nil, bool:
			if unicode.IsLetter(next) || unicode.IsDigit(next) || next == '_' {
				return nil, "", errNotJSON
			}
		}
	}
	return value, text, nil
}

// parseObject decodes a JSON object. For invalid JSON it sets ok to false without an error, like
// Kafka's Json.parseBytes.
func parseObject(data []byte) (o object, ok bool, err error) {
	v, err := parse(data)
	if errors.Is(err, errNotJSON) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}
	m, isObject := v.(map[string]any)
	if !isObject {
		return nil, false, errors.New("expected a JSON object")
	}
	return m, true, nil
}

// requireObject is like parseObject but treats invalid JSON as an error.
func requireObject(data []byte) (object, error) {
	o, ok, err := parseObject(data)
	if !ok && err == nil {
		return nil, errNotJSON
	}
	return o, err
}

func (o object) int32(key string) (int32, error) {
	v, found := o[key]
	if !found {
		return 0, fmt.Errorf("missing field %q", key)
	}
	n, err := asInt32(v)
	if err != nil {
		return 0, fmt.Errorf("field %q: %w", key, err)
	}
	return n, nil
}

func (o object) string(key string) (string, error) {
	v, found := o[key]
	if !found {
		return "", fmt.Errorf("missing field %q", key)
	}
	s, isString := v.(string)
	if !isString {
		return "", fmt.Errorf("field %q: expected a string", key)
	}
	return s, nil
}

// object returns the nested object at key, or nil if the field is missing.
func (o object) object(key string) (object, error) {
	v, found := o[key]
	if !found {
		return nil, nil
	}
	m, isObject := v.(map[string]any)
	if !isObject {
		return nil, fmt.Errorf("field %q: expected an object", key)
	}
	return m, nil
}

func (o object) list(key string) ([]any, error) {
	l, isList := o[key].([]any)
	if !isList {
		return nil, fmt.Errorf("field %q: expected a list", key)
	}
	return l, nil
}

func asInt32(v any) (int32, error) {
	n, isNumber := v.(json.Number)
	if isNumber {
		if i, err := strconv.ParseInt(string(n), 10, 32); err == nil {
			return int32(i), nil
		}
	}
	return 0, errors.New("expected a 32-bit integer")
}

func asBrokers(v any) ([]kafka.BrokerID, error) {
	l, isList := v.([]any)
	if !isList {
		return nil, errors.New("expected a list of broker IDs")
	}
	ids := make([]kafka.BrokerID, len(l))
	for i, x := range l {
		n, err := asInt32(x)
		if err != nil {
			return nil, fmt.Errorf("broker ID: %w", err)
		}
		ids[i] = kafka.BrokerID(n)
	}
	return ids, nil
}
