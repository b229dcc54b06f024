package view_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk/zkmem"
	"controllerscope/lessons"
)

// These tests check that the State type describes all the cluster state that simulations record.
// The site's TypeScript types are generated from State, so it must not drift.

func TestStateDescribesLessons(t *testing.T) {
	for _, name := range lessons.Names() {
		lesson, err := lessons.Embedded(name)
		require.NoError(t, err)
		for _, run := range lesson.Runs {
			t.Run(name+"/"+run.ID, func(t *testing.T) { checkRun(t, lesson.Inputs(run)) })
		}
	}
}

func TestStateDescribesRandomScripts(t *testing.T) {
	for seed := range uint64(20) {
		script, err := fuzz.Generator{}.Script(seed, zkmem.New(zkmem.Options{}))
		require.NoError(t, err)
		checkRun(t, scenario.Inputs{Name: "random", Script: script, Seed: seed})
	}
}

func TestSchemaCheckRejectsDrift(t *testing.T) {
	for want, change := range map[string]env.Change{
		`no field "Up"`:          env.Set(true, "broker", "0", "Up"),
		"got string, want bool":  env.Set("yes", "broker", "0", "up"),
		`"zombie" is not one of`: env.Set("zombie", "session", "session:0x1", "state"),
		`missing field "layers"`: env.Set("1", "layers", "0", "log.cleaner.threads", "value"),
	} {
		require.ErrorContains(t, checkLeaf(change.Path, change.After), want)
	}
}

// checkRun runs a script and checks every value that its state document ever holds.
func checkRun(t *testing.T, inputs scenario.Inputs) {
	run, err := scenario.Start(inputs, scenario.Options{Store: zkmem.New(zkmem.Options{}), Record: true})
	require.NoError(t, err)
	defer run.Close()
	require.NoError(t, run.Finish())

	check := func(path env.Path, value any) bool {
		if err := checkLeaf(path, value); err != nil {
			t.Fatalf("%s = %s: %v", trace.PathText(path), trace.ValueText(value), err)
		}
		return true
	}
	recorded := run.Trace()
	recorded.Initial.Walk(check)
	for _, event := range recorded.Events {
		for _, diff := range event.Diff {
			if diff.After != nil {
				check(diff.Path, diff.After)
			}
		}
	}
}

// checkLeaf checks a document that consists of a single leaf.
func checkLeaf(path env.Path, value any) error {
	for _, segment := range slices.Backward(path) {
		value = env.Record{env.Arg(segment, value)}
	}
	return checkValue(value, reflect.TypeFor[view.State](), "")
}

// checkValue checks that value decodes into typ. It is stricter than encoding/json: names are case
// sensitive, fields without omitempty are required, and strings must be listed in the enum tag.
func checkValue(value any, typ reflect.Type, enum string) error {
	record, isRecord := value.(env.Record)
	list, isList := value.([]any)
	switch kind := typ.Kind(); {
	case kind == reflect.Struct && isRecord:
		return checkStruct(record, typ)
	case kind == reflect.Map && isRecord, kind == reflect.Slice && isList:
		for _, field := range record {
			list = append(list, field.Value)
		}
		for _, element := range list {
			if err := checkValue(element, typ.Elem(), enum); err != nil {
				return err
			}
		}
	case kind != reflect.Interface && reflect.TypeOf(value) != typ:
		return fmt.Errorf("got %T, want %s", value, typ)
	case enum != "" && !slices.Contains(strings.Split(enum, ","), value.(string)):
		return fmt.Errorf("%q is not one of %s", value, enum)
	}
	return nil
}

func checkStruct(record env.Record, typ reflect.Type) error {
	var names []string
	for field := range typ.Fields() {
		name, optional := strings.CutSuffix(field.Tag.Get("json"), ",omitempty")
		names = append(names, name)
		if value := record.Get(name); value != nil {
			if err := checkValue(value, field.Type, field.Tag.Get("enum")); err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
		} else if !optional {
			return fmt.Errorf("missing field %q of %s", name, typ)
		}
	}
	for _, field := range record {
		if !slices.Contains(names, field.Name) {
			return fmt.Errorf("%s has no field %q", typ, field.Name)
		}
	}
	return nil
}
