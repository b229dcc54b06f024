package state_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

// These tests check that the schema describes all the cluster state that simulations record, and
// that every event survives a trace file.

func TestStateDescribesLessons(t *testing.T) {
	for _, name := range load.LessonIDs() {
		lesson, err := load.BuiltInLesson(name)
		require.NoError(t, err)
		for _, run := range lesson.Runs {
			t.Run(name+"/"+run.ID, func(t *testing.T) { checkRun(t, lesson.Inputs(run)) })
		}
	}
}

func TestStateDescribesRandomScripts(t *testing.T) {
	for seed := range testsize.Pick[uint64](5, 20, 20) {
		script, err := fuzz.Generator{}.Script(seed, zkmem.New(zkmem.Options{}))
		require.NoError(t, err)
		checkRun(t, scenario.Inputs{Name: "random", Script: script, Seed: seed})
	}
}

func TestSchemaCheckRejectsDrift(t *testing.T) {
	for want, change := range map[string]state.Change{
		`no field "Up"`:            {Path: state.Path{"broker", "0", "Up"}, After: true},
		"up: want true or false":   {Path: state.Broker("0").Up().Path, After: "yes"},
		`"zombie" is not one of`:   state.Session("session:0x1").State().Set("zombie"),
		`missing field "synonyms"`: {Path: state.Path{"brokerConfig", "0", "log.cleaner.threads", "value"}, After: "1"},
	} {
		require.ErrorContains(t, checkLeaf(change.Path, change.After), want)
	}
}

// checkRun runs a script and checks every value that its state document ever holds.
func checkRun(t *testing.T, inputs scenario.Inputs) {
	run, err := scenario.Start(inputs, scenario.Options{Record: true})
	require.NoError(t, err)
	defer run.Close()
	require.NoError(t, run.Finish())

	check := func(path state.Path, value any) bool {
		if err := checkLeaf(path, value); err != nil {
			t.Fatalf("%s = %s: %v", trace.PathText(path), trace.ValueText(value), err)
		}
		return true
	}
	recorded := run.Trace()
	recorded.Initial.Walk(check)
	for _, event := range recorded.Events {
		args := events.Args(event.Data)
		require.NoError(t, checkValue(args, events.Type(event.Name())), event.Name())
		decoded, err := events.Decode(event.Name(), args)
		require.NoError(t, err)
		require.Equal(t, args, events.Args(decoded))
		for _, diff := range event.Diff {
			if diff.After != nil {
				check(diff.Path, diff.After)
			}
		}
	}
}

// checkLeaf checks a document that consists of a single leaf.
func checkLeaf(path state.Path, value any) error {
	for _, segment := range slices.Backward(path) {
		value = state.Record{state.NewField(segment, value)}
	}
	return checkValue(value, state.Schema)
}

// checkValue is stricter than decoding: it rejects unknown fields, missing fields that are not
// optional, and strings that an enumeration does not list.
func checkValue(value any, typ *state.Type) error {
	record, isRecord := value.(state.Record)
	list, isList := value.([]any)
	text, isText := value.(string)
	_, isBool := value.(bool)
	_, isInt := value.(int64)
	switch kind := typ.Kind; {
	case kind == state.StructKind && isRecord:
		return checkStruct(record, typ)
	case kind == state.MapKind && isRecord, kind == state.ListKind && isList:
		for _, field := range record {
			list = append(list, field.Value)
		}
		for _, element := range list {
			if err := checkValue(element, typ.Elem); err != nil {
				return err
			}
		}
	case kind == state.StringKind && isText:
		if typ.Values != nil && !slices.Contains(typ.Values, text) {
			return fmt.Errorf("%q is not one of %s", text, typ.Values)
		}
	case kind != state.AnyKind && !(kind == state.BoolKind && isBool) && !(kind == state.IntKind && isInt):
		return fmt.Errorf("want %s, got %T", kind, value)
	}
	return nil
}

func checkStruct(record state.Record, typ *state.Type) error {
	for _, member := range typ.Members {
		if value := record.Get(member.Name); value != nil {
			if err := checkValue(value, member.Type); err != nil {
				return fmt.Errorf("%s: %w", member.Name, err)
			}
		} else if !member.Optional {
			return fmt.Errorf("missing field %q", member.Name)
		}
	}
	for _, field := range record {
		if typ.Member(field.Name) == nil {
			return fmt.Errorf("no field %q", field.Name)
		}
	}
	return nil
}
