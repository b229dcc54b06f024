package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestEventField checks the event fields that script expressions can refer to.
func TestEventField(t *testing.T) {
	event := sampleTrace(0x10).Events[5]
	for _, c := range []struct {
		segments []string
		want     any
	}{
		{[]string{"i"}, int64(5)}, {[]string{"id"}, "0.controller#2"}, {[]string{"vtime_ms"}, int64(8)},
		{[]string{"lane"}, "0.controller"}, {[]string{"kind"}, "ctx.set"}, {[]string{"entity"}, "broker 1"},
		{[]string{"msg"}, "ctx.dead"}, {[]string{"args", "text"}, "was <zxid:0x11>"}, {[]string{"args", "none"}, nil},
		{[]string{"causes"}, []any{int64(4), int64(1), int64(3)}}, {[]string{"invariants"}, []any{}},
		{[]string{"ids", "zxid"}, nil}, {[]string{"args"}, nil}, {nil, nil}, {[]string{"else"}, nil},
	} {
		got, rest := event.Field(c.segments...)
		assert.Equal(t, c.want, got, c.segments)
		assert.Empty(t, rest)
	}
	value, rest := sampleTrace(0x10).Events[1].Field("ids", "session", "x")
	assert.Equal(t, "session:0x100", value)
	assert.Equal(t, []string{"x"}, rest)
}
