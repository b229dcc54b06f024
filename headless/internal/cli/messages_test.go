package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

func TestOneRecordIsSingular(t *testing.T) {
	sentences, err := locale.LoadEvents("en")
	require.NoError(t, err)
	for records, want := range map[int64]string{1: "1 record fails with", 2: "2 records fail with"} {
		event := &trace.Event{Data: events.RecordsFailed{Write: events.Write{Producer: "p", Records: records}}}
		assert.Contains(t, describeEvent(event, sentences, sentences), want)
	}
}
