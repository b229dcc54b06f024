// This file tests feature versioning (KIP-584): the UpdateFeatures request and the /feature znode.

package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// Kafka 2.8.2 supports no features, so every update is rejected and /feature does not change.
func TestUpdateFeatures(t *testing.T) {
	c := startCluster(t, 2)
	response := callController[request.UpdateFeaturesResponse](c,
		request.UpdateFeatures{Updates: []request.FeatureUpdate{
			{Feature: "", MaxVersionLevel: 1},
			{Feature: "x", MaxVersionLevel: 0, AllowDowngrade: true},
			{Feature: "y", MaxVersionLevel: 0},
			{Feature: "z", MaxVersionLevel: 2},
		}})
	require.Equal(t, request.UpdateFeaturesResponse{Results: []request.FeatureResult{
		{Feature: "", Error: kafka.INVALID_REQUEST, Message: "Feature name can not be empty."},
		{Feature: "x", Error: kafka.INVALID_REQUEST, Message: "Can not delete non-existing finalized feature."},
		{
			Feature: "y",
			Error:   kafka.INVALID_REQUEST,
			Message: "Can not provide maxVersionLevel: 0 less than 1 without setting the " +
				"allowDowngrade flag to true in the request.",
		},
		{
			Feature: "z",
			Error:   kafka.INVALID_REQUEST,
			Message: "Could not apply finalized feature update because the provided feature is not supported.",
		},
	}}, response)
	c.run("expect zk[/feature].version = 0")
	out := c.Simulation().SendToBroker(1, request.UpdateFeatures{}, "features")
	c.run("until idle")
	require.Equal(t, request.UpdateFeaturesResponse{Error: kafka.NOT_CONTROLLER}, out.Response)
}

func TestUpdateFeaturesRequiresProtocolAndPermission(t *testing.T) {
	updates := request.UpdateFeatures{Updates: []request.FeatureUpdate{{Feature: "x", MaxVersionLevel: 1}}}
	response := callController[request.UpdateFeaturesResponse](startCluster(t, 1,
		"inter.broker.protocol.version=2.6-IV0"), updates)
	require.Equal(t, request.UpdateFeaturesResponse{
		Error:   kafka.INVALID_REQUEST,
		Message: "Feature versioning system is disabled.",
	}, response)
	response = callController[request.UpdateFeaturesResponse](startCluster(t, 1, "scope.deny=ALTER"), updates)
	require.Equal(t, request.UpdateFeaturesResponse{Error: kafka.CLUSTER_AUTHORIZATION_FAILED}, response)
}
