package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/state"
)

func TestLastChangeLooksOnlyAtTheSelectedPart(t *testing.T) {
	data, live := state.Znode("/state").Data(), state.Context("0").LiveBrokers()
	log := state.Broker("0").Log("orders-0")
	r := NewRecorder()
	for _, change := range []state.Change{
		0: data.Set(`{"leader":1,"isr":[1,2,3]}`),
		1: data.Set(`{"leader":1,"isr":[1,3]}`),
		2: data.Set(`{"leader":1,"isr":[1]}`),
		3: live.At("1").Set(state.BrokerInfo{Rack: "a"}),
		4: live.At("1").Set(state.BrokerInfo{Rack: "b"}),
		5: log.Set(9),
		6: log.Set(5),
		7: log.Set(6),
	} {
		r.Record(0, "main", nil, env.TraceEvent{Data: filler, Changes: state.Changes{change}})
	}
	last := func(paths ...state.Path) int {
		if event, _ := LastChange(r.Trace(Trace{}), 7, paths...); event != nil {
			return event.Index
		}
		return -1
	}
	leader, isr := Part(data.Node, "leader"), Part(data.Node, "isr")
	assert.Equal(t, 0, last(leader))
	assert.Equal(t, 2, last(leader, isr))
	assert.Equal(t, 1, last(Includes(isr, "2")))
	assert.Equal(t, 0, last(Includes(leader, "1")))
	assert.Equal(t, -1, last(Includes(leader, "2")))
	assert.Equal(t, 6, last(DecreaseOf(log)))
	assert.Equal(t, -1, last(Part(data.Node, "version")))
	assert.Equal(t, 3, last(Part(live.At("1").Node, "endpoints")))
	assert.Equal(t, 3, last(NamesOf(live.Node)))
	assert.Equal(t, 4, last(live.Path))
}
