package trace

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"controllerscope/core/kafka/state"
)

// This file converts the values recorded in a trace to and from JSON.

// encodeValue converts a document value to the types that encoding/json expects.
func encodeValue(value any) any {
	switch value := value.(type) {
	case string, int64, bool:
		return value
	case []any:
		list := make([]any, len(value))
		for i, element := range value {
			list[i] = encodeValue(element)
		}
		return list
	case state.Record:
		object := make(map[string]any, len(value))
		for _, field := range value {
			object[field.Name] = encodeValue(field.Value)
		}
		return object
	}
	return nil
}

// decodeValue converts a value produced by newDecoder to a document value, reusing its slices.
func decodeValue(raw any) (any, error) {
	switch raw := raw.(type) {
	case json.Number:
		n, err := raw.Int64()
		if err != nil {
			return nil, fmt.Errorf("%s is not a 64-bit integer", raw)
		}
		return n, nil
	case []any:
		for i, element := range raw {
			value, err := decodeValue(element)
			if err != nil {
				return nil, err
			}
			raw[i] = value
		}
	case map[string]any:
		record := make(state.Record, len(raw))
		for i, name := range slices.Sorted(maps.Keys(raw)) {
			value, err := decodeValue(raw[name])
			if err != nil {
				return nil, err
			}
			record[i] = state.NewField(name, value)
		}
		return record, nil
	}
	return raw, nil
}

// argsJSON encodes an event's arguments as a JSON object. Unlike a map, it preserves their order.
type argsJSON []state.Field

// MarshalJSON implements json.Marshaler.
func (args argsJSON) MarshalJSON() ([]byte, error) {
	buf := bytes.NewBufferString("{")
	encoder := newEncoder(buf)
	for i, arg := range args {
		if i > 0 {
			buf.WriteByte(',')
		}
		if err := encoder.Encode(arg.Name); err != nil {
			return nil, err
		}
		buf.WriteByte(':')
		if err := encoder.Encode(encodeValue(arg.Value)); err != nil {
			return nil, err
		}
	}
	buf.WriteByte('}')
	return buf.Bytes(), nil
}

// UnmarshalJSON implements json.Unmarshaler.
func (args *argsJSON) UnmarshalJSON(data []byte) error {
	decoder := newDecoder(data)
	if token, err := decoder.Token(); err != nil || token != json.Delim('{') {
		return errors.New("field args: want an object")
	}
	for decoder.More() {
		name, err := decoder.Token()
		if err != nil {
			return err
		}
		var raw any
		if err := decoder.Decode(&raw); err != nil {
			return err
		}
		value, err := decodeValue(raw)
		if err != nil {
			return fmt.Errorf("field args.%v: %w", name, err)
		}
		*args = append(*args, state.NewField(name.(string), value))
	}
	return nil
}

// newEncoder returns an encoder that leaves channel names such as "0>1" unescaped.
func newEncoder(buf *bytes.Buffer) *json.Encoder {
	encoder := json.NewEncoder(buf)
	encoder.SetEscapeHTML(false)
	return encoder
}

// newDecoder returns a decoder that keeps the full precision of 64-bit integers.
func newDecoder(data []byte) *json.Decoder {
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	return decoder
}

// marshal encodes one of this package's JSON types, which cannot fail.
func marshal(value any) []byte {
	var buf bytes.Buffer
	if err := newEncoder(&buf).Encode(value); err != nil {
		panic(err)
	}
	return bytes.TrimSuffix(buf.Bytes(), []byte("\n"))
}

// unmarshal is json.Unmarshal with the numbers of newDecoder and the errors of JSONError.
func unmarshal(data []byte, target any) error {
	decoder := newDecoder(data)
	if err := decoder.Decode(target); err != nil {
		return JSONError(err)
	}
	if !isBlank(data[decoder.InputOffset():]) {
		return errors.New("unexpected data after the JSON value")
	}
	return nil
}

func isBlank(data []byte) bool { return len(bytes.TrimSpace(data)) == 0 }

// JSONError rewords a json.UnmarshalTypeError without Go type names, as in "field seed: got string,
// want integer". It returns other errors unchanged.
func JSONError(err error) error {
	mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err)
	if !ok {
		return err
	}
	err = fmt.Errorf("got %s, want %s", mismatch.Value, jsonTypeName(mismatch.Type))
	if mismatch.Field != "" {
		return fmt.Errorf("field %s: %w", mismatch.Field, err)
	}
	return err
}

func jsonTypeName(t reflect.Type) string {
	switch t.Kind() {
	case reflect.Pointer:
		return jsonTypeName(t.Elem())
	case reflect.Struct, reflect.Map:
		return "object"
	case reflect.Slice, reflect.Array:
		return "array"
	case reflect.String:
		return "string"
	case reflect.Bool:
		return "bool"
	case reflect.Float32, reflect.Float64:
		return "number"
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return "unsigned integer"
	}
	return "integer"
}
