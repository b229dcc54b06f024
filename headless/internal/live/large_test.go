package live

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyAnUntracedBrokerWithoutASettingSendsMoreAtOnce(t *testing.T) {
	r, err := NewRecorder(nil, nil)
	require.NoError(t, err)
	assert.Zero(t, r.bulkInFlight(nil))

	r.off.Store(true)
	assert.Equal(t, untracedInFlight, r.bulkInFlight(nil))
	assert.Zero(t, r.bulkInFlight(map[string]string{"zookeeper.max.in.flight.requests": "10"}))
}
