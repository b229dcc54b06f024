package server

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkdata"
)

// This file applies config changes to a running broker.

// dynamicConfig holds the broker configs that can change at run time. Per-broker values override
// cluster-wide ones, which override server.properties. It mirrors DynamicBrokerConfig.
type dynamicConfig struct {
	clusterWide, perBroker map[string]string // the valid entries last read from ZooKeeper
	current                map[string]string // the last merged config that passed validation
}

// passwordEncoder returns an encoder for the secret in the named property, or nil if it is not set.
// It mirrors DynamicBrokerConfig.maybeCreatePasswordEncoder.
func (s *Server) passwordEncoder(secret string) *dynconfig.PasswordEncoder {
	return dynconfig.NewPasswordEncoder(s.config.Props, secret, dynconfig.RandomBytes(s.env))
}

// configHandlers returns the change handlers by entity type, like
// KafkaServer.dynamicConfigHandlers. Client quotas need none because they are looked up on demand.
func (s *Server) configHandlers() map[string]dynconfig.Handler {
	return map[string]dynconfig.Handler{
		zkdata.ConfigTypeTopics:  s.topicConfigChanged,
		zkdata.ConfigTypeBrokers: s.brokerConfigChanged,
		zkdata.ConfigTypeIPs:     ipConfigChanged,
	}
}

// ipConfigChanged rejects an invalid IP address. It mirrors IpConfigHandler.processConfigChanges.
func ipConfigChanged(ip string, _ map[string]string) error {
	if !dynconfig.ValidIP(ip) {
		return fmt.Errorf("unable to resolve address %s", ip)
	}
	return nil
}

// topicConfigChanged applies a topic's new config. It mirrors
// TopicConfigHandler.processConfigChanges, including its order: if a throttled replica list is
// malformed, the controller is not notified that unclean leader election was enabled.
func (s *Server) topicConfigChanged(topic string, config map[string]string) error {
	s.broker.TopicConfigUpdated(topic)
	if err := dynconfig.ValidateThrottles(config, s.config.ID); err != nil {
		return err
	}
	// Kafka does not trim here, so " true" allows the next unclean election but does not trigger one.
	if enabled, _ := configdef.ToBoolean(config[dynconfig.UncleanLeaderElection]); enabled {
		s.controller.EnableTopicUncleanLeaderElection(topic)
	}
	return nil
}

// brokerConfigChanged replaces the cluster-wide or per-broker layer and applies the result. If the
// merged config is invalid, the layer is stored but the previous config stays in effect. It mirrors
// BrokerConfigHandler.processConfigChanges and DynamicBrokerConfig.updateCurrentConfig.
func (s *Server) brokerConfigChanged(entity string, config map[string]string) error {
	usable, dropped := dynconfig.DecodeBrokerConfig(config, entity != zkdata.DefaultEntity, s.passwords)
	if len(dropped) > 0 {
		s.trace("brokers/"+entity, events.InvalidConfigsIgnored{EntityName: entity, Keys: dropped})
	}
	old := s.layers()
	if entity == zkdata.DefaultEntity {
		s.dynamic.clusterWide = usable
	} else {
		s.dynamic.perBroker = usable
	}
	before, after := s.dynamic.current, s.effective(s.dynamic)
	endpoints, err := s.advertisedEndpoints(after)
	if err == nil {
		err = dynconfig.ValidateThreadCounts(before, after)
	}
	if err == nil {
		s.dynamic.current = after
	}
	s.traceLayers(entity, old)
	if err != nil {
		return err
	}
	s.controller.SetUncleanLeaderElection(configdef.IsTrue(after[dynconfig.UncleanLeaderElection]))
	for _, key := range []string{dynconfig.Listeners, dynconfig.AdvertisedListeners, dynconfig.ProtocolMap} {
		if before[key] != after[key] {
			err = s.updateRegistration(endpoints)
			break
		}
	}
	if err != nil || entity == zkdata.DefaultEntity {
		return err
	}
	// Kafka parses the replication throttles last, so the rest has taken effect even if they are invalid.
	return dynconfig.ValidateReplicationRates(config)
}

// initDynamicConfig applies the layers that were read at startup.
func (s *Server) initDynamicConfig(clusterWide, perBroker map[string]string) error {
	s.dynamic.clusterWide, _ = dynconfig.DecodeBrokerConfig(clusterWide, false, s.passwords)
	s.dynamic.perBroker, _ = dynconfig.DecodeBrokerConfig(perBroker, true, s.passwords)
	s.dynamic.current = s.effective(s.dynamic)
	s.traceLayers(s.id, nil)
	s.controller.SetUncleanLeaderElection(configdef.IsTrue(s.dynamic.current[dynconfig.UncleanLeaderElection]))
	endpoints, err := s.advertisedEndpoints(s.dynamic.current)
	s.info.Endpoints = endpoints
	return err
}

func (s *Server) effective(d dynamicConfig) map[string]string {
	return dynconfig.EffectiveBrokerConfig(s.config.Props, d.clusterWide, d.perBroker)
}

// validateBroker checks whether a proposed dynamic config is valid for this broker. It mirrors
// DynamicBrokerConfig.validate.
func (s *Server) validateBroker(config map[string]string, perBroker bool) error {
	if err := dynconfig.ValidateBrokerConfig(config, perBroker); err != nil {
		return err
	}
	next := s.dynamic
	if perBroker {
		next.perBroker = config
	} else {
		next.clusterWide = config
	}
	after := s.effective(next)
	if _, err := s.advertisedEndpoints(after); err != nil {
		return err
	}
	if err := dynconfig.ValidateThreadCounts(s.dynamic.current, after); err != nil {
		//lint:ignore ST1005 This is Kafka's message, which passes the cause in place of the value.
		return fmt.Errorf("Invalid value org.apache.kafka.common.config.ConfigException: %w "+
			"for configuration Invalid dynamic configuration", err)
	}
	return nil
}

// updateRegistration advertises new endpoints unless another broker uses them. The znode is updated
// in place, so the broker epoch does not change. It mirrors DynamicListenerConfig.reconfigure and
// KafkaController.updateBrokerInfo.
func (s *Server) updateRegistration(endpoints []kafka.Endpoint) error {
	if err := s.checkEndpoints(endpoints); err != nil {
		return err
	}
	s.info.Endpoints = endpoints
	return s.zk.UpdateBrokerInfo(s.info)
}
