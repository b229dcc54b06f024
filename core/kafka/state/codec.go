package state

import (
	"fmt"
	"reflect"
)

// This file converts between Go values and the values that a trace holds.

// commonTypes saves describing the types of frequent values again. It is never modified, so that it
// is safe for concurrent use.
var commonTypes = describeAll(leafValues...)

func describeAll(values ...any) map[reflect.Type]*Type {
	types := map[reflect.Type]*Type{}
	for _, value := range values {
		types[reflect.TypeOf(value)] = TypeOf(value)
	}
	return types
}

func lookupType(t reflect.Type) *Type {
	if known := commonTypes[t]; known != nil {
		return known
	}
	return describe(t, "")
}

// Encode converts a Go value to the form in which a trace holds it. A slice becomes a []any, and a
// struct or map becomes a [Record]. A Record or []any must already be encoded and is not copied.
func Encode(value any) any {
	switch value.(type) {
	case nil, string, bool, int64, Record, []any:
		return value
	}
	return lookupType(reflect.TypeOf(value)).encode(reflect.ValueOf(value))
}

func (t *Type) encode(v reflect.Value) any {
	if t.parse != nil {
		return fmt.Sprint(v.Interface())
	}
	switch t.Kind {
	case BoolKind:
		return v.Bool()
	case IntKind:
		return v.Int()
	case StringKind:
		return v.String()
	case ListKind:
		list := make([]any, v.Len())
		for i := range list {
			list[i] = t.Elem.encode(v.Index(i))
		}
		return list
	case MapKind:
		record := make(Record, 0, v.Len())
		for entry := v.MapRange(); entry.Next(); {
			record = append(record, Field{entry.Key().String(), t.Elem.encode(entry.Value())})
		}
		return record.Sorted()
	case StructKind:
		return Record(t.Fields(v.Interface())).Sorted()
	}
	return Encode(v.Interface())
}

// Fields encodes the fields of a struct of type t, in declaration order.
func (t *Type) Fields(value any) []Field {
	v, fields := reflect.ValueOf(value), make([]Field, 0, len(t.Members))
	for _, member := range t.Members {
		if field := v.FieldByIndex(member.index); !member.Optional || !field.IsZero() {
			fields = append(fields, Field{member.Name, member.Type.encode(field)})
		}
	}
	return fields
}

// Decode is the inverse of [Encode]. It ignores the fields of a record that T lacks. A trace file can
// hold anything, so a value of the wrong type counts as missing: ok is false.
func Decode[T any](value any) (decoded T, ok bool) {
	if same, ok := value.(T); ok || value == nil {
		return same, ok
	}
	target := new(T)
	if lookupType(reflect.TypeFor[T]()).Decode(value, target) != nil {
		return decoded, false
	}
	return *target, true
}

// Decode stores an encoded value in the variable of type t that target points to. Empty lists and
// maps become nil. An error names the field that has the wrong type.
func (t *Type) Decode(value, target any) error {
	return t.decode(value, reflect.ValueOf(target).Elem())
}

func (t *Type) decode(value any, v reflect.Value) error {
	switch value := value.(type) {
	case bool:
		if t.Kind == BoolKind {
			v.SetBool(value)
			return nil
		}
	case int64:
		if t.Kind == IntKind && !v.OverflowInt(value) {
			v.SetInt(value)
			return nil
		}
	case string:
		if t.Kind == StringKind {
			return t.decodeString(value, v)
		}
	case []any:
		if t.Kind == ListKind {
			return t.decodeList(value, v)
		}
	case Record:
		if t.Kind == MapKind || t.Kind == StructKind {
			return t.decodeRecord(value, v)
		}
	}
	if t.Kind != AnyKind || value == nil || !reflect.TypeOf(value).AssignableTo(v.Type()) {
		return fmt.Errorf("want %s", t.Kind)
	}
	v.Set(reflect.ValueOf(value))
	return nil
}

func (t *Type) decodeString(text string, v reflect.Value) error {
	if t.parse == nil {
		v.SetString(text)
		return nil
	}
	value, err := t.parse(text)
	if err == nil {
		v.Set(reflect.ValueOf(value))
	}
	return err
}

func (t *Type) decodeList(list []any, v reflect.Value) error {
	v.Grow(len(list))
	v.SetLen(len(list))
	for i, element := range list {
		if err := t.Elem.decode(element, v.Index(i)); err != nil {
			return fmt.Errorf("element %d: %w", i, err)
		}
	}
	return nil
}

func (t *Type) decodeRecord(record Record, v reflect.Value) error {
	for _, member := range t.Members {
		if value := record.Get(member.Name); value != nil {
			if err := member.Type.decode(value, v.FieldByIndex(member.index)); err != nil {
				return fmt.Errorf("%s: %w", member.Name, err)
			}
		}
	}
	if t.Kind == MapKind && len(record) > 0 {
		v.Set(reflect.MakeMapWithSize(v.Type(), len(record)))
		for _, field := range record {
			element := reflect.New(v.Type().Elem()).Elem()
			if err := t.Elem.decode(field.Value, element); err != nil {
				return fmt.Errorf("%s: %w", field.Name, err)
			}
			v.SetMapIndex(reflect.ValueOf(field.Name), element)
		}
	}
	return nil
}

// String describes the kind for an error message, as in "an integer".
func (k Kind) String() string {
	return [...]string{
		"free-form data", "true or false", "an integer", "a string", "a list", "an object", "an object",
	}[k]
}
