package zkclient

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// These tests cover controller election, including lost responses and competing brokers.

func TestElectionCreatesTheEpoch(t *testing.T) {
	h := newHarness(t)
	c := h.client("1")
	epoch, version, err := c.RegisterControllerAndIncrementControllerEpoch(1)
	require.NoError(t, err)
	require.EqualValues(t, 1, epoch)
	require.EqualValues(t, 1, version)
	require.Equal(t, []string{
		"1 get /controller_epoch NONODE",
		"1 create /controller_epoch OK",
		"1 multi[create /controller ephemeral, set /controller_epoch v0] OK",
	}, h.takeLog())
	data, stat, found := h.store.Node("/controller")
	require.True(t, found)
	require.Equal(t, `{"version":1,"brokerid":1,"timestamp":"1669713420123"}`, string(data))
	require.Equal(t, c.SessionID(), stat.EphemeralOwner)
}

func TestElectionAndResignation(t *testing.T) {
	_, c := fixture(t)
	id, err := c.GetControllerID()
	require.NoError(t, err)
	require.Equal(t, kafka.NoBroker, id)
	epoch, version, err := c.RegisterControllerAndIncrementControllerEpoch(1)
	require.NoError(t, err)
	require.EqualValues(t, 2, epoch)
	require.EqualValues(t, 1, version)
	id, err = c.GetControllerID()
	require.NoError(t, err)
	require.Equal(t, kafka.BrokerID(1), id)
	require.ErrorIs(t, c.DeleteController(0), ErrControllerMoved)
	require.NoError(t, c.DeleteController(version))
	id, err = c.GetControllerID()
	require.NoError(t, err)
	require.Equal(t, kafka.NoBroker, id)
	require.NoError(t, c.DeleteController(version), "deleting a missing znode succeeds")
}

func TestElectionAfterLostResponse(t *testing.T) {
	h, c := fixture(t)
	c.testSession().faults = []fault{noFault, lostResponse}
	epoch, version, err := c.RegisterControllerAndIncrementControllerEpoch(1)
	require.NoError(t, err)
	require.EqualValues(t, 2, epoch)
	require.EqualValues(t, 1, version)
	multi := "1 multi[create /controller ephemeral, set /controller_epoch v0]"
	require.Equal(t, []string{
		"1 get /controller_epoch OK",
		multi + " OK",
		"Disconnected",
		"Connected",
		multi + " NODEEXISTS RUNTIMEINCONSISTENCY",
		"1 get /controller OK",
		"1 get /controller_epoch OK",
	}, h.takeLog())
}

func TestElectionLost(t *testing.T) {
	h, c := fixture(t)
	_, _, err := c.RegisterControllerAndIncrementControllerEpoch(1)
	require.NoError(t, err)
	other := h.secondClient()
	h.takeLog()
	_, _, err = other.RegisterControllerAndIncrementControllerEpoch(2)
	require.ErrorIs(t, err, ErrControllerMoved)
	require.Equal(t, []string{
		"1 get /controller_epoch OK",
		"1 multi[create /controller ephemeral, set /controller_epoch v1] NODEEXISTS RUNTIMEINCONSISTENCY",
		"1 get /controller OK",
	}, h.takeLog())

	_, _, err = c.RegisterControllerAndIncrementControllerEpoch(1)
	require.ErrorIs(t, err, ErrControllerMoved, "/controller is from this broker's earlier election")
}

func TestElectionLostWhenEpochChanges(t *testing.T) {
	h, c := fixture(t)
	c.testSession().faults = []fault{noFault, lostRequest}
	h.events = append(h.events, func() {
		_, _, err := h.secondClient().ConditionalUpdatePath("/controller_epoch", []byte("9"), 0, nil)
		require.NoError(t, err)
	})
	_, _, err := c.RegisterControllerAndIncrementControllerEpoch(1)
	require.ErrorIs(t, err, ErrControllerMoved, "the epoch changed and /controller does not exist")
	require.Equal(t, "1 get /controller NONODE", h.log[len(h.log)-1])
}

func TestElectionWithMalformedEpoch(t *testing.T) {
	h := newHarness(t)
	c := h.client("0")
	h.put("/controller_epoch", "seven")
	_, _, err := c.RegisterControllerAndIncrementControllerEpoch(0)
	require.EqualError(t, err, `/controller_epoch: "seven" is not a controller epoch`)
}
