package controller

import (
	"errors"
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
)

// This file implements feature versioning (KIP-584). Kafka 2.8.2 has the mechanism but defines no
// features, so the controller only maintains an empty /feature znode and rejects all updates.

// featureTimeoutMS limits the wait for the broker's feature cache. Kafka uses
// zookeeper.connection.timeout.ms, which defaults to the session timeout.
const featureTimeoutMS = 18000

var errFeatureTimeout = errors.New("timed out waiting for the feature cache to catch up with /feature")

// maybeSetupFeatureVersioning ensures that /feature exists and is enabled, or disabled before
// protocol 2.7-IV0. As in Kafka, these writes are not fenced. It mirrors
// KafkaController.maybeSetupFeatureVersioning.
func (c *Controller) maybeSetupFeatureVersioning() error {
	if c.config.Protocol < kafka.V2_7_IV0 {
		return c.disableFeatureVersioning()
	}
	data, version, err := c.zk.GetDataAndVersion(zkdata.FeaturePath)
	if err != nil {
		return err
	}
	wanted := zkdata.FeatureZNode{Status: zkdata.FeatureEnabled, Features: zkdata.Features{}}
	if version == zkclient.UnknownVersion {
		if err := c.zk.CreateFeatureZNode(wanted); err != nil {
			return err
		}
		if _, version, err = c.zk.GetDataAndVersion(zkdata.FeaturePath); err != nil {
			return err
		}
		return c.waitForFeatures(version)
	}
	found, err := zkdata.DecodeFeature(data)
	if err != nil || found.Status == zkdata.FeatureEnabled {
		return err
	}
	if version, err = c.zk.UpdateFeatureZNode(wanted); err != nil {
		return err
	}
	return c.waitForFeatures(version)
}

func (c *Controller) disableFeatureVersioning() error {
	data, version, err := c.zk.GetDataAndVersion(zkdata.FeaturePath)
	if err != nil {
		return err
	}
	wanted := zkdata.FeatureZNode{Status: zkdata.FeatureDisabled, Features: zkdata.Features{}}
	if version == zkclient.UnknownVersion {
		if err := c.zk.CreateFeatureZNode(wanted); err != nil {
			return err
		}
		_, _, err = c.zk.GetDataAndVersion(zkdata.FeaturePath)
		return err
	}
	found, err := zkdata.DecodeFeature(data)
	if err != nil || found.Status == zkdata.FeatureDisabled && len(found.Features) == 0 {
		return err
	}
	_, err = c.zk.UpdateFeatureZNode(wanted)
	return err
}

// waitForFeatures blocks until the broker's feature cache has reached the given version of
// /feature, or the timeout expires.
func (c *Controller) waitForFeatures(version int32) error {
	if c.config.FeatureVersion == nil {
		return nil
	}
	caughtUp := func() bool { return c.config.FeatureVersion() >= version }
	if !env.WaitUpTo(c.env, featureTimeoutMS, "features", caughtUp) {
		return errFeatureTimeout
	}
	return nil
}

// UpdateFeatures enqueues an UpdateFeatures request. It mirrors KafkaController.updateFeatures.
func (c *Controller) UpdateFeatures(
	updates []request.FeatureUpdate, reply func(request.UpdateFeaturesResponse),
) {
	c.putEvent(updateFeatures{updates, reply})
}

// processUpdateFeatures rejects every update, because no feature is supported. With no finalized
// features every broker is compatible, so KafkaController.partitionOnFeatureCompatibility needs no
// counterpart either. It mirrors KafkaController.processFeatureUpdates.
func (c *Controller) processUpdateFeatures(ev updateFeatures) error {
	if !c.IsActive() {
		ev.reply(request.UpdateFeaturesResponse{Error: kafka.NOT_CONTROLLER})
		return nil
	}
	var response request.UpdateFeaturesResponse
	for _, u := range ev.updates {
		response.Results = append(response.Results,
			request.FeatureResult{
				Feature: u.Feature,
				Error:   kafka.INVALID_REQUEST,
				Message: featureUpdateErrorMessage(u),
			})
	}
	ev.reply(response)
	return nil
}

// featureUpdateErrorMessage returns Kafka's message for an update to an unknown feature. See
// KafkaController.validateFeatureUpdate.
func featureUpdateErrorMessage(u request.FeatureUpdate) string {
	switch {
	case u.Feature == "":
		return "Feature name can not be empty."
	case u.MaxVersionLevel < 1 && u.AllowDowngrade:
		return "Can not delete non-existing finalized feature."
	case u.MaxVersionLevel < 1:
		return fmt.Sprintf("Can not provide maxVersionLevel: %d less than 1 without setting the "+
			"allowDowngrade flag to true in the request.", u.MaxVersionLevel)
	}
	return "Could not apply finalized feature update because the provided feature is not supported."
}
