package server

import (
	"maps"
	"slices"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// Reporting of which config layer (per-broker, cluster-wide, static or default) supplies each
// value.

// Levels returns the broker's static, cluster-wide and per-broker configs.
func (s *Server) Levels() dynconfig.Levels {
	return dynconfig.Levels{Static: s.config.Props, ClusterWide: s.dynamic.clusterWide, PerBroker: s.dynamic.perBroker}
}

// layers describes each dynamically set key by its value in every layer and the value in effect.
// That need not be the top layer's if an update failed validation.
func (s *Server) layers() map[string]state.ConfigValue {
	keys := map[string]string{}
	maps.Copy(keys, s.dynamic.clusterWide)
	maps.Copy(keys, s.dynamic.perBroker)
	out := map[string]state.ConfigValue{}
	for key := range keys {
		var config state.ConfigValue
		for _, l := range dynconfig.ExplainBroker(key, s.Levels()) {
			config.Synonyms = append(config.Synonyms, l.String())
			v, set := s.dynamic.current[l.Key]
			if config.Source == "" && (l.Source == "DEFAULT_CONFIG" || set && v == l.Value) {
				config.Value, config.Source = l.DisplayValue(), l.Source
			}
		}
		if len(config.Synonyms) > 0 {
			out[key] = config
		}
	}
	return out
}

// traceLayers traces the current layers and removes the keys that appear only in old.
func (s *Server) traceLayers(entity string, old map[string]state.ConfigValue) {
	now := s.layers()
	var changes state.Changes
	for _, key := range slices.Sorted(maps.Keys(old)) {
		if _, kept := now[key]; !kept {
			changes.Add(state.BrokerConfig(s.id, key).Unset())
		}
	}
	keys := slices.Sorted(maps.Keys(now))
	for _, key := range keys {
		changes.Add(state.BrokerConfig(s.id, key).Set(now[key]))
	}
	if len(changes) > 0 {
		s.trace("brokers/"+entity, events.BrokerConfigUpdated{Keys: keys}, changes...)
	}
}

func (s *Server) dumpLayers(d *state.Changes) {
	for key, config := range s.layers() {
		d.Add(state.BrokerConfig(s.id, key).Set(config))
	}
}
