package env_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
)

// These tests check that a structured value in a trace does not depend on the order in which its
// fields were given.

// TestRecordFieldsAreSorted checks that a record does not depend on the order in which its fields
// were given, since records are compared and serialized field by field.
func TestRecordFieldsAreSorted(t *testing.T) {
	want := env.Record{{Name: "10", Value: "c"}, {Name: "9", Value: int64(2)}, {Name: "a", Value: true}}
	fields := []env.Field{env.Arg("a", true), env.Arg("9", int64(2)), env.Arg("10", "c")}
	r := env.NewRecord(fields...)
	require.Equal(t, want, r)
	require.Equal(t, env.Arg("a", true), fields[0], "the caller's list is not changed")
	require.Equal(t, want, append(env.Record{}, fields...).Sorted())
	require.Equal(t, int64(2), r.Get("9"))
	require.Nil(t, r.Get("1"))
	require.Equal(t, 3, r.Len())
	name, value := r.Field(0)
	require.Equal(t, env.Arg("10", "c"), env.Arg(name, value))
}
