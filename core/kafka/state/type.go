package state

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"controllerscope/core/kafka"
	"controllerscope/core/zk"
)

// This file describes Go types in terms of the values that a trace holds.

// Schema describes the whole state document.
var Schema = TypeOf(document{})

// Kind is the shape of a [Type].
type Kind int

// The kinds of types.
const (
	AnyKind Kind = iota // free-form data
	BoolKind
	IntKind
	StringKind
	ListKind
	MapKind
	StructKind
)

// Type describes how the values of a Go type appear in the state document and in trace events.
type Type struct {
	Kind Kind
	// Values lists what a string can be. It is nil if it can be anything.
	Values []string
	// Key says what the keys of a map are, such as "broker" or "partition", or what a string names. It
	// comes from the key tag of a struct field, which has one entry for each level of nested maps.
	Key string
	// Elem is the type of the elements of a list or map.
	Elem *Type
	// Members holds the fields of a struct in declaration order.
	Members []Member

	// parse is set for a type that is stored as the text that fmt prints for it.
	parse func(text string) (any, error)
}

// Member is a field of a struct.
type Member struct {
	Name string
	Type *Type
	// Optional is set by the omitempty option. Such a field is left out if it has the zero value.
	Optional bool

	index []int
}

// Member returns the type of a struct's field, or nil if there is no such field.
func (t *Type) Member(name string) *Type {
	for _, member := range t.Members {
		if member.Name == name {
			return member.Type
		}
	}
	return nil
}

// Enum is a string type with a fixed set of values.
type Enum interface{ Values() []string }

// Names converts the constants of an [Enum] to the result of its Values method.
func Names[T any](values ...T) []string {
	names := make([]string, len(values))
	for i, value := range values {
		names[i] = fmt.Sprint(value)
	}
	return names
}

// textTypes holds the types that are easier to read as text than as numbers or records.
var textTypes = map[reflect.Type]*Type{
	reflect.TypeFor[kafka.Error]():            named(kafka.Errors()...),
	reflect.TypeFor[kafka.PartitionState]():   named(kafka.PartitionStates()...),
	reflect.TypeFor[kafka.ReplicaState]():     named(kafka.ReplicaStates()...),
	reflect.TypeFor[kafka.TopicPartition]():   parsed(parsePartition),
	reflect.TypeFor[kafka.PartitionReplica](): parsed(kafka.ParseReplica),
	reflect.TypeFor[zk.Code]():                named(zk.Codes()...),
	reflect.TypeFor[zk.Kind]():                named(zk.Kinds()...),
	reflect.TypeFor[zk.WatchKind]():           named(zk.DataWatch, zk.ChildWatch),
	reflect.TypeFor[zk.Outcome]():             parsed(zk.ParseOutcome),
	reflect.TypeFor[zk.EventType](): named(
		zk.NodeCreated, zk.NodeDeleted, zk.NodeDataChanged, zk.NodeChildrenChanged),
}

// named describes an integer type whose constants have names. A real server can return an error
// code that we have no name for, such as "ERROR_104", so a trailing number is accepted too.
func named[T ~uint8 | ~int16 | ~int32](values ...T) *Type {
	names := Names(values...)
	_, errorCodes := any(values[0]).(error)
	t := parsed(func(text string) (T, error) {
		if i := slices.Index(names, text); i >= 0 {
			return values[i], nil
		}
		_, digits, _ := strings.Cut(text, "_")
		if n, err := strconv.Atoi(digits); err == nil && errorCodes {
			return T(n), nil
		}
		return 0, fmt.Errorf("invalid value %q", text)
	})
	t.Values = names
	return t
}

// parsePartition also accepts an empty topic, which a hand-written znode or a request can name.
func parsePartition(text string) (kafka.TopicPartition, error) {
	if topic, number := kafka.SplitPartition(text); topic == "" && number != text {
		if n, err := strconv.ParseInt(number, 10, 32); err == nil {
			return kafka.TopicPartition{Partition: int32(n)}, nil
		}
	}
	return kafka.ParseTopicPartition(text)
}

func parsed[T any](parse func(string) (T, error)) *Type {
	return &Type{Kind: StringKind, parse: func(text string) (any, error) { return parse(text) }}
}

// TypeOf describes the type of value. It panics if the type contains a pointer, a float or anything
// else that a trace cannot hold.
//
// A struct field is named by its json tag or, if there is none, by [FieldName]. The fields of an
// embedded struct count as those of the outer one.
func TypeOf(value any) *Type { return describe(reflect.TypeOf(value), "") }

func describe(t reflect.Type, keys string) *Type {
	if text := textTypes[t]; text != nil {
		return text
	}
	switch zero := reflect.Zero(t); {
	case t.Kind() == reflect.Interface, t == reflect.TypeFor[Record]():
		return &Type{Kind: AnyKind}
	case t.Kind() == reflect.Bool:
		return &Type{Kind: BoolKind}
	case zero.CanInt():
		return &Type{Kind: IntKind}
	case t.Kind() == reflect.String:
		if enum, ok := zero.Interface().(Enum); ok {
			return &Type{Kind: StringKind, Values: enum.Values()}
		}
		return &Type{Kind: StringKind, Key: keys}
	case t.Kind() == reflect.Slice:
		return &Type{Kind: ListKind, Elem: describe(t.Elem(), "")}
	case t.Kind() == reflect.Map && t.Key().Kind() == reflect.String:
		key, rest, _ := strings.Cut(keys, ",")
		return &Type{Kind: MapKind, Key: key, Elem: describe(t.Elem(), rest)}
	case t.Kind() == reflect.Struct:
		return &Type{Kind: StructKind, Members: members(t)}
	}
	panic("state: unsupported type " + t.String())
}

func members(t reflect.Type) []Member {
	var all []Member
	for _, field := range reflect.VisibleFields(t) {
		if field.IsExported() && !field.Anonymous {
			name, option, _ := strings.Cut(field.Tag.Get("json"), ",")
			all = append(all, Member{
				Name:     cmp.Or(name, FieldName(field.Name)),
				Type:     describe(field.Type, field.Tag.Get("key")),
				Optional: option == "omitempty",
				index:    field.Index,
			})
		}
	}
	return all
}

var initialisms = strings.NewReplacer("API", "Api", "ID", "Id", "ISR", "Isr", "MS", "Ms", "OK", "Ok")

// FieldName spells the name of a Go field as Kafka would: ISRBefore is isrBefore, and TimeoutMS is
// timeoutMs.
func FieldName(goName string) string {
	name := initialisms.Replace(goName)
	return string(unicode.ToLower(rune(name[0]))) + name[1:]
}
