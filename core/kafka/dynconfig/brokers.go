package dynconfig

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/configdef"
)

// This file validates dynamic broker configs and merges them with server.properties.

// cutListenerPrefix removes "listener.name.LISTENER." from key and reports whether it was present.
func cutListenerPrefix(key string) (baseKey string, prefixed bool) {
	rest, found := strings.CutPrefix(key, "listener.name.")
	_, baseKey, dotted := strings.Cut(rest, ".")
	if !found || !dotted {
		return key, false
	}
	return baseKey, true
}

// rejectionReason returns Kafka's message if key cannot be updated at the given level, or "" if it
// can. Unknown keys are allowed because they may belong to a plugin.
func rejectionReason(key string, perBroker bool) string {
	baseKey, prefixed := cutListenerPrefix(key)
	_, static := staticConfigs[key]
	_, needsPrefix := perListenerConfigs[baseKey]
	_, brokerSpecific := perBrokerConfigs[key]
	connectionLimit := baseKey == "max.connections" || baseKey == "max.connection.creation.rate"
	switch {
	case static:
		return "Cannot update these configs dynamically"
	case needsPrefix && !prefixed:
		return "These security configs can be dynamically updated only per-listener using the listener prefix"
	case !perBroker && (brokerSpecific || prefixed && !connectionLimit):
		return "Cannot update these configs at default cluster level, broker id must be specified"
	}
	return ""
}

// ValidateBrokerValue checks the type and range of a broker config. Keys without a typed definition
// accept any value. It mirrors ConfigDef.parseValue.
func ValidateBrokerValue(key, value string) error {
	baseKey, _ := cutListenerPrefix(key)
	for _, defined := range []definitions{throttleRates, clusterConfigs} {
		if def, found := defined[baseKey]; found {
			_, err := def.parse(key, value)
			return err
		}
	}
	return nil
}

// ValidateBrokerConfig validates a complete per-broker or cluster-wide dynamic config. It mirrors
// DynamicBrokerConfig.validate.
func ValidateBrokerConfig(config map[string]string, perBroker bool) error {
	for _, key := range slices.Sorted(maps.Keys(config)) {
		if reason := rejectionReason(key, perBroker); reason != "" {
			return fmt.Errorf("%s: Set(%s)", reason, key)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(config)) {
		if err := ValidateBrokerValue(key, config[key]); err != nil {
			return err
		}
	}
	return nil
}

// DecodeBrokerConfig converts a config stored in ZooKeeper to the one that a broker applies. It
// decrypts passwords, and it drops invalid or undecryptable entries instead of failing, so that one
// bad entry does not block the others. It mirrors DynamicBrokerConfig.fromPersistentProps.
func DecodeBrokerConfig(
	config map[string]string, perBroker bool, passwords *PasswordEncoder,
) (usable map[string]string, dropped []string) {
	usable = map[string]string{}
	for _, key := range slices.Sorted(maps.Keys(config)) {
		value, err := config[key], ValidateBrokerValue(key, config[key])
		if IsPassword(key) {
			value, err = passwords.Decode(value)
		}
		if rejectionReason(key, perBroker) != "" || err != nil {
			dropped = append(dropped, key)
			continue
		}
		usable[key] = value
	}
	return usable, dropped
}

// EffectiveBrokerConfig overlays server.properties with the cluster-wide and then the per-broker
// dynamic config. An override also removes its synonyms. It mirrors
// DynamicBrokerConfig.updateCurrentConfig.
func EffectiveBrokerConfig(static, clusterWide, brokerSpecific map[string]string) map[string]string {
	out := maps.Clone(static)
	if out == nil {
		out = map[string]string{}
	}
	for _, level := range []map[string]string{clusterWide, brokerSpecific} {
		for _, key := range slices.Sorted(maps.Keys(level)) {
			for _, group := range synonyms {
				if slices.Contains(group, key) {
					for _, other := range group {
						delete(out, other)
					}
				}
			}
			out[key] = level[key]
		}
	}
	return out
}

// ValidateThreadCounts rejects an update that resizes a thread pool by more than a factor of two.
// It mirrors DynamicThreadPool.validateReconfiguration.
func ValidateThreadCounts(current, updated map[string]string) error {
	defaults := map[string]int64{
		"num.io.threads":                    8,
		"num.network.threads":               3,
		"num.replica.fetchers":              1,
		"num.recovery.threads.per.data.dir": 1,
		"background.threads":                10,
	}
	for _, key := range slices.Sorted(maps.Keys(defaults)) {
		old, next := intValue(current, key, defaults[key]), intValue(updated, key, defaults[key])
		reason := ""
		switch {
		case next == old:
		case next <= 0:
			reason = "value should be at least 1"
		case next < old/2:
			reason = fmt.Sprintf("value should be at least half the current value %d", old)
		case next > old*2:
			reason = fmt.Sprintf("value should not be greater than double the current value %d", old)
		}
		if reason != "" {
			//lint:ignore ST1005 This is Kafka's message.
			return fmt.Errorf("Dynamic thread count update validation failed for %s=%d, %s", key, next, reason)
		}
	}
	return nil
}

// intValue returns config[key] as an integer, or fallback if it is missing or malformed.
func intValue(config map[string]string, key string, fallback int64) int64 {
	if n, ok := configdef.Long(config[key]); ok {
		return n
	}
	return fallback
}
