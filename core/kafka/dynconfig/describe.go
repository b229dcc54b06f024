package dynconfig

import (
	"maps"
	"path"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/request"
)

// This file lists configs and quotas as Kafka's admin client reports them, in the same order.

// DescribeTopic returns every config of a topic. It mirrors ConfigHelper.createTopicConfigEntry.
func DescribeTopic(topic map[string]string, levels Levels) (entries []request.DescribedConfig) {
	for _, key := range kafka.HashOrderedKeys(topicConfigs) {
		inherited := inheritedLayers(key, levels)
		layers := startingAt(topicSynonyms[key], inherited)
		value, overridden := topic[key]
		if overridden {
			value = topicConfigs.canonical(key, value)
			layers = slices.Insert(layers, 0, Layer{"DYNAMIC_TOPIC_CONFIG", key, value})
		} else if len(inherited) > 0 {
			value = topicConfigs.canonical(key, inMilliseconds(inherited[0]))
		}
		entries = append(entries, describe(key, value, layers))
	}
	return entries
}

// brokerConfigBuckets is the size of a hash table that holds all of Kafka's broker configs.
const brokerConfigBuckets = 512

// DescribeBroker returns the configs that are set or have a known default or, unless perBroker is
// true, only the cluster-wide ones. It mirrors ConfigHelper.createBrokerConfigEntry.
func DescribeBroker(levels Levels, perBroker bool) (entries []request.DescribedConfig) {
	if !perBroker {
		for _, key := range kafka.HashOrderedKeys(levels.ClusterWide) {
			layer := Layer{"DYNAMIC_DEFAULT_BROKER_CONFIG", key, levels.ClusterWide[key]}
			entries = append(entries, describe(key, layer.Value, []Layer{layer}))
		}
		return entries
	}
	values := maps.Clone(brokerDefaults)
	for _, level := range []map[string]string{levels.Static, levels.ClusterWide, levels.PerBroker} {
		maps.Copy(values, level)
	}
	for _, key := range kafka.JavaMapOrder(kafka.HashOrderedKeys(values), brokerConfigBuckets) {
		entry := describe(key, canonicalBrokerValue(key, values[key]), startingAt(key, ExplainBroker(key, levels)))
		_, entry.ReadOnly = staticConfigs[key]
		entries = append(entries, entry)
	}
	return entries
}

// DescribeQuotas returns the quotas in a stored config.
func DescribeQuotas(config map[string]string) map[string]float64 {
	quotas := map[string]float64{}
	for key := range quotaBits {
		if value, ok := configdef.Double(config[key]); ok {
			quotas[key] = value
		}
	}
	return quotas
}

func describe(key, value string, layers []Layer) request.DescribedConfig {
	entry := request.DescribedConfig{ConfigValue: request.ConfigValue{Source: "DEFAULT_CONFIG", Key: key, Value: value}}
	if len(layers) > 0 {
		entry.Source = layers[0].Source
	}
	if entry.Sensitive = IsSensitive(key) || len(layers) > 0 && layers[0].DisplayValue() == hidden; entry.Sensitive {
		entry.Value = ""
	}
	for _, layer := range layers {
		if entry.Sensitive {
			layer.Value = ""
		}
		entry.Synonyms = append(entry.Synonyms, request.ConfigValue(layer))
	}
	return entry
}

// startingAt drops the layers before the first one with the given key. This is why Kafka does not
// report log.retention.hours as the source of retention.ms.
func startingAt(key string, layers []Layer) []Layer {
	for len(layers) > 0 && layers[0].Key != key {
		layers = layers[1:]
	}
	return layers
}

// inMilliseconds converts a value in hours or minutes, and returns any other value unchanged.
func inMilliseconds(layer Layer) string {
	unit := map[string]int64{".hours": 3_600_000, ".minutes": 60_000}[path.Ext(layer.Key)]
	if n, ok := configdef.Int(layer.Value); ok && unit > 0 {
		return strconv.FormatInt(max(-1, n*unit), 10)
	}
	return layer.Value
}

// canonicalBrokerValue returns a broker config as Kafka reports it after parsing. The read-only configs are
// defined as strings here, so their type is taken from their default.
func canonicalBrokerValue(key, text string) string {
	if _, readOnly := staticConfigs[key]; !readOnly {
		return clusterConfigs.canonical(key, text)
	}
	for _, def := range []definition{boolean, long(noMinimum)} {
		_, defaultErr := def.parse(key, brokerDefaults[key])
		if value, err := def.parse(key, text); err == nil && defaultErr == nil {
			return value
		}
	}
	return configdef.String(text)
}
