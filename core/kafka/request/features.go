package request

import "controllerscope/core/kafka"

// This file defines the UpdateFeatures request and its response.

// UpdateFeatures asks the active controller to change finalized feature versions (KIP-584). It
// mirrors UpdateFeaturesRequest.
type UpdateFeatures struct {
	Updates []FeatureUpdate
}

// FeatureUpdate sets a feature's maximum version level. With AllowDowngrade, a level below 1
// deletes the finalized feature.
type FeatureUpdate struct {
	Feature         string
	MaxVersionLevel int16
	AllowDowngrade  bool
}

// UpdateFeaturesResponse has either a top-level error and message or one result per update.
type UpdateFeaturesResponse struct {
	Error   kafka.Error
	Message string
	Results []FeatureResult
}

// FeatureResult holds the error code and error message for one feature.
type FeatureResult struct {
	Feature string
	Error   kafka.Error
	Message string
}

// These methods implement Request and Response.

func (UpdateFeatures) Kind() string                         { return "UpdateFeatures" }
func (UpdateFeaturesResponse) Kind() string                 { return "UpdateFeatures" }
func (r UpdateFeaturesResponse) TopLevelError() kafka.Error { return r.Error }
