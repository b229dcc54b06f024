package scenario_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
)

// The "order" command controls the order of partitions in a LeaderAndIsr request. For this topic,
// Scala's hash order is descending.
func TestOrderOfRequests(t *testing.T) {
	for order, want := range map[string][]string{"sorted": {"t-0", "t-1"}, "scala": {"t-1", "t-0"}} {
		r := runToEnd(t,
			scenario.Inputs{Script: "cluster brokers=1\norder " + order +
				"\nbroker start 1\nuntil idle\ntopic create t [1] [1]\nuntil idle\n"})
		var sent []string
		for _, s := range r.Trace().Events {
			if queued, _ := s.Data.(events.RequestQueued); queued.API != request.LeaderAndIsrAPI {
				continue
			}
			for _, d := range s.Diff {
				body, _ := d.After.(state.Record)
				list, _ := body.Get("partitions").([]any)
				for _, p := range list {
					sent = append(sent, p.(state.Record).Get("partition").(string))
				}
			}
		}
		require.Equal(t, want, sent, order)
	}
}
