package trace

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file writes and reads the compact ("packed") file format for traces.

// Pack encodes the trace in the packed format, a smaller but lossless form of JSON that omits
// whatever a reader can compute. It differs from the plain format as follows:
//
//   - The header has "packed":1.
//   - The initial state is a tree of objects. A leaf that is a list or a record is wrapped in a
//     one-element array to distinguish it from an inner node.
//   - Events have no index or ID. Times are relative to the previous event, and causes count
//     backward from the current one.
//   - A diff is [path, new value], or [path] for a removal. A path may start with a number, which
//     stands for that many leading segments of the previous path in the same event.
func (t *Trace) Pack() []byte {
	events := make([]packedEventJSON, len(t.Events))
	var previousMS int64
	for i, event := range t.Events {
		events[i] = packEvent(event, previousMS)
		previousMS = event.TimeMS
	}
	initial := cmp.Or(t.Initial, NewDocument())
	out := t.header(packTree(&initial.root))
	out.Packed, out.Events, out.Hash = packedVersion, events, new(t.Hash().String())
	return marshal(out)
}

// packedVersion is the packed format that this package writes and the newest that it reads.
const packedVersion = 1

type packedEventJSON struct {
	Thread       string       `json:"thread"`
	ElapsedMS    int64        `json:"timeMs,omitempty"`
	Name         string       `json:"name"`
	Entity       string       `json:"entity,omitempty"`
	Args         argsJSON     `json:"args,omitempty"`
	Diff         [][]any      `json:"diff,omitempty"`
	CauseOffsets []int        `json:"causes,omitempty"`
	Reads        []state.Path `json:"reads,omitempty"`
	IDs          idsJSON      `json:"ids,omitzero"`
	Violations   []string     `json:"violations,omitempty"`
	Idle         bool         `json:"idle,omitempty"`
	Hash         string       `json:"hash"`
}

func packEvent(event *Event, previousMS int64) packedEventJSON {
	packed := packedEventJSON{
		Thread:     event.Thread,
		ElapsedMS:  event.TimeMS - previousMS,
		Name:       event.Name(),
		Entity:     event.Entity,
		Args:       argsJSON(events.Args(event.Data)),
		Reads:      event.Reads,
		IDs:        idsJSON(event.IDs),
		Violations: event.Violations,
		Idle:       event.Idle,
		Hash:       event.Hash.String(),
	}
	for _, cause := range event.Causes {
		packed.CauseOffsets = append(packed.CauseOffsets, event.Index-cause)
	}
	var previous state.Path
	for _, diff := range event.Diff {
		packed.Diff = append(packed.Diff, packDiff(diff, previous))
		previous = diff.Path
	}
	return packed
}

func packDiff(diff Diff, previous state.Path) []any {
	shared := 0
	for shared < min(len(diff.Path), len(previous)) && diff.Path[shared] == previous[shared] {
		shared++
	}
	path := state.Encode([]string(diff.Path[shared:])).([]any)
	if shared > 0 {
		path = append([]any{shared}, path...)
	}
	if diff.After == nil {
		return []any{path}
	}
	return []any{path, encodeValue(diff.After)}
}

func packTree(n *node) any {
	switch n.value.(type) {
	case nil:
		object := make(map[string]any, len(n.children))
		for name, child := range n.children {
			object[name] = packTree(child)
		}
		return object
	case []any, state.Record:
		return []any{encodeValue(n.value)}
	}
	return n.value
}

// UnpackDocument decodes a state document in the form that a packed trace uses for its initial
// state: nested objects, with each list or record wrapped in an array.
func UnpackDocument(data []byte) (*Document, error) {
	var object map[string]any
	if err := unmarshal(data, &object); err != nil || object == nil {
		return nil, errors.New("want an object")
	}
	tree, err := decodeValue(object)
	if err != nil {
		return nil, err
	}
	doc := NewDocument()
	return doc, unpackTree(tree, nil, doc)
}

func unpackTree(tree any, path state.Path, doc *Document) error {
	switch tree := tree.(type) {
	case nil:
		return fmt.Errorf("%s has no value", PathText(path))
	case state.Record:
		for _, child := range tree {
			if err := unpackTree(child.Value, append(path, child.Name), doc); err != nil {
				return err
			}
		}
	case []any:
		if len(tree) != 1 || tree[0] == nil {
			return fmt.Errorf("%s: want an array of exactly one value", PathText(path))
		}
		doc.Set(tree[0], path...)
	default:
		doc.Set(tree, path...)
	}
	return nil
}

// unpacker restores the omitted fields of packed events by replaying them in order. It leaves
// consistency checks to Trace.Verify.
type unpacker struct {
	doc    *Document
	ids    idSequence
	index  int
	timeMS int64
}

func newUnpacker(t *Trace) *unpacker {
	return &unpacker{doc: NewCursor(t).Doc(), ids: idSequence{}}
}

func (u *unpacker) readEvent(data []byte) (*Event, error) {
	var packed packedEventJSON
	if err := unmarshal(data, &packed); err != nil {
		return nil, err
	}
	u.timeMS += packed.ElapsedMS
	plain := eventJSON{
		Index:      u.index,
		ID:         u.ids.next(packed.Thread),
		TimeMS:     &u.timeMS,
		Thread:     packed.Thread,
		Name:       packed.Name,
		Entity:     packed.Entity,
		Args:       packed.Args,
		Reads:      packed.Reads,
		IDs:        packed.IDs,
		Violations: packed.Violations,
		Idle:       packed.Idle,
		Hash:       packed.Hash,
	}
	u.index++
	event, err := plain.decode()
	if err != nil {
		return nil, err
	}
	for _, offset := range packed.CauseOffsets {
		event.Causes = append(event.Causes, event.Index-offset)
	}
	var previous state.Path
	for i, entry := range packed.Diff {
		diff, err := unpackDiff(entry, previous)
		if err != nil {
			return nil, fmt.Errorf("diff %d: %w", i, err)
		}
		diff.Before = u.doc.Get(diff.Path...)
		u.doc.Set(diff.After, diff.Path...)
		event.Diff = append(event.Diff, diff)
		previous = diff.Path
	}
	return event, nil
}

// unpackDiff is the inverse of packDiff. It does not set Before.
func unpackDiff(entry []any, previous state.Path) (Diff, error) {
	var segments []any
	if len(entry) == 1 || len(entry) == 2 {
		segments, _ = entry[0].([]any)
	}
	if len(segments) == 0 {
		return Diff{}, errors.New("want [path] or [path, value]")
	}
	var diff diffJSON
	if number, ok := segments[0].(json.Number); ok {
		shared, err := strconv.Atoi(number.String())
		if err != nil || shared < 1 || shared > len(previous) {
			return Diff{}, fmt.Errorf("invalid prefix length %s (the previous path has %d segments)",
				number, len(previous))
		}
		diff.Path, segments = slices.Clone(previous[:shared]), segments[1:]
	}
	for _, segment := range segments {
		name, ok := segment.(string)
		if !ok {
			return Diff{}, fmt.Errorf("path segment %s is not a string", marshal(segment))
		}
		diff.Path = append(diff.Path, name)
	}
	if len(entry) == 2 {
		diff.After = entry[1]
	}
	return diff.decode()
}
