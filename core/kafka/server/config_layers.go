package server

import (
	"maps"
	"slices"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/env"
)

// Reporting of which config layer (per-broker, cluster-wide, static or default) supplies each
// value.

// Levels returns the broker's static, cluster-wide and per-broker configs.
func (s *Server) Levels() dynconfig.Levels {
	return dynconfig.Levels{Static: s.config.Props, ClusterWide: s.dynamic.clusterWide, PerBroker: s.dynamic.perBroker}
}

// layers returns a state document record for each dynamically set key, listing its value in every
// layer and the value in effect. That need not be the top layer's if an update failed validation.
func (s *Server) layers() map[string]env.Record {
	keys := map[string]string{}
	maps.Copy(keys, s.dynamic.clusterWide)
	maps.Copy(keys, s.dynamic.perBroker)
	out := map[string]env.Record{}
	for key := range keys {
		var value, source any
		var all []any
		for _, l := range dynconfig.ExplainBroker(key, s.Levels()) {
			all = append(all, l.String())
			if v, set := s.dynamic.current[l.Key]; value == nil && (l.Source == "DEFAULT_CONFIG" ||
				set && v == l.Value) {
				value, source = l.DisplayValue(), l.Source
			}
		}
		if len(all) == 0 {
			continue
		}
		out[key] = env.NewRecord(env.Arg("layers", all))
		if value != nil {
			out[key] = append(out[key], env.Arg("source", source), env.Arg("value", value))
		}
	}
	return out
}

// traceLayers traces the current layers and removes the keys that appear only in old.
func (s *Server) traceLayers(entity string, old map[string]env.Record) {
	if !s.env.Tracing() {
		return
	}
	now := s.layers()
	var changes []env.Change
	for _, key := range slices.Sorted(maps.Keys(old)) {
		if now[key] == nil {
			changes = append(changes, env.Unset("layers", s.id, key))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(now)) {
		changes = append(changes, env.Set(now[key], "layers", s.id, key))
	}
	if len(changes) > 0 {
		s.env.Trace(env.TraceEvent{Kind: env.ConfigApply, Entity: "brokers/" + entity, Msg: "server.config.layers",
			Args: []env.Field{env.Arg("keys", env.Strings(slices.Sorted(maps.Keys(now))))}, Changes: changes})
	}
}

// dumpLayers writes layers/BROKER/KEY to the state document.
func (s *Server) dumpLayers(d env.Dump) {
	for key, x := range s.layers() {
		d.Set(x, "layers", s.id, key)
	}
}
