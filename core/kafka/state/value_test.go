package state_test

import (
	"testing"

	"controllerscope/core/kafka/state"

	"github.com/stretchr/testify/require"
)

// These tests check that a structured value in a trace does not depend on the order in which its
// fields were given.

// TestRecordFieldsAreSorted checks that a record does not depend on the order in which its fields
// were given, since records are compared and serialized field by field.
func TestRecordFieldsAreSorted(t *testing.T) {
	want := state.Record{{Name: "10", Value: "c"}, {Name: "9", Value: int64(2)}, {Name: "a", Value: true}}
	fields := []state.Field{state.NewField("a", true), state.NewField("9", int64(2)), state.NewField("10", "c")}
	r := state.NewRecord(fields...)
	require.Equal(t, want, r)
	require.Equal(t, state.NewField("a", true), fields[0], "the caller's list is not changed")
	require.Equal(t, want, append(state.Record{}, fields...).Sorted())
	require.Equal(t, int64(2), r.Get("9"))
	require.Nil(t, r.Get("1"))
}
