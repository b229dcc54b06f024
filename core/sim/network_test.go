package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/request"
	"controllerscope/core/zk/zkmem"
)

// Tests for the order of responses and errors on the simulated network.

// manualHandler collects reply callbacks so that a test can respond in any order.
type manualHandler struct{ replies []func(request.Response) }

func (s *manualHandler) Receive(_ string, _ request.Request, reply func(request.Response)) {
	s.replies = append(s.replies, reply)
}

// sendTwoRequests delivers two requests from process 0 to process 1 on one connection. Their IDs
// are appended to completed as the sender sees their results.
func sendTwoRequests(
	t *testing.T, purpose string,
) (sim *Simulation, n network, handler *manualHandler, completed *[]string) {
	t.Helper()
	sim = New(Config{Store: zkmem.New(zkmem.Options{})})
	handler, completed = &manualHandler{}, &[]string{}
	sim.newProcess("1", 0).handler = handler
	n = network{sim.newProcess("0", 0)}
	for _, id := range []string{"r1", "r2"} {
		n.Send(request.Conn{To: 1, Purpose: purpose}, id, request.Metadata{}, func(_ request.Response, err error) {
			if err != nil {
				id += " broken"
			}
			*completed = append(*completed, id)
		})
	}
	require.NoError(t, sim.RunToIdle(0, nil))
	require.Len(t, handler.replies, 2)
	return sim, n, handler, completed
}

func TestResponsesArriveInRequestOrder(t *testing.T) {
	sim, _, handler, completed := sendTwoRequests(t, "control")
	handler.replies[1](request.MetadataResponse{})
	require.Empty(t, sim.PendingActions(), "the second response should wait for the first")
	handler.replies[0](request.MetadataResponse{})
	require.Len(t, sim.PendingActions(), 1, "only the first response should be pending")
	require.NoError(t, sim.RunToIdle(0, nil))
	require.Equal(t, []string{"r1", "r2"}, *completed)
	require.Empty(t, sim.exchanges)
}

func TestAdminResponsesCanBeReordered(t *testing.T) {
	sim, _, handler, completed := sendTwoRequests(t, "api")
	handler.replies[1](request.MetadataResponse{})
	handler.replies[0](request.MetadataResponse{})
	require.Len(t, sim.PendingActions(), 2)
	require.NoError(t, sim.RunToIdle(0, nil))
	require.Equal(t, []string{"r2", "r1"}, *completed)
}

func TestConnectionErrorsAreNotQueued(t *testing.T) {
	sim, n, handler, completed := sendTwoRequests(t, "control")
	n.Send(request.Conn{To: 1, Purpose: "control"}, "r3", request.Metadata{}, func(_ request.Response, err error) {
		require.ErrorIs(t, err, ErrConnection)
		*completed = append(*completed, "r3 broken")
	})
	require.NoError(t, sim.DropAction(sim.PendingActions()[0].ID()))
	require.NoError(t, sim.RunToIdle(0, nil))
	require.Equal(t, []string{"r3 broken"}, *completed)
	handler.replies[1](request.MetadataResponse{})
	sim.processes["1"].pending[0].abort() // broker 1 exits before responding to r1
	require.NoError(t, sim.RunToIdle(0, nil))
	require.Equal(t, []string{"r3 broken", "r1 broken", "r2"}, *completed)
}

func TestNewConnectionDoesNotWaitForOld(t *testing.T) {
	sim, n, handler, completed := sendTwoRequests(t, "control")
	n.Drop(request.Conn{To: 1, Purpose: "control"})
	n.Send(request.Conn{To: 1, Purpose: "control", Ordinal: 1}, "r3", request.Metadata{},
		func(request.Response, error) {
			*completed = append(*completed, "r3")
		})
	require.NoError(t, sim.RunToIdle(0, nil))
	handler.replies[2](request.MetadataResponse{})
	require.NoError(t, sim.RunToIdle(0, nil))
	require.Equal(t, []string{"r3"}, *completed)
}
