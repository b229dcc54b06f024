package zkdata

import (
	"fmt"
	"maps"
	"slices"

	"controllerscope/core/kafka"
)

// This file encodes and decodes the config overrides stored under /config.

// EncodeConfig encodes the config overrides stored in /config/TYPE/NAME, with keys in Java's hash
// order. It mirrors ConfigEntityZNode.encode.
func EncodeConfig(config map[string]string) []byte {
	entries := formatObject(kafka.HashOrderedKeys(config), func(key string) string {
		return Quote(config[key])
	})
	return fmt.Appendf(nil, `{"version":1,"config":%s}`, entries)
}

// DecodeConfig decodes the config znode at path. Data without a "config" object, including invalid
// JSON, yields an empty map. A value that is not a string is an error. It mirrors
// ConfigEntityZNode.decode.
func DecodeConfig(path string, data []byte) (map[string]string, error) {
	config := map[string]string{}
	if data == nil {
		return config, nil
	}
	v, err := parse(data)
	if err != nil {
		return config, nil
	}
	o, isObject := v.(map[string]any)
	if !isObject {
		return config, nil
	}
	entries, isObject := o["config"].(map[string]any)
	if !isObject {
		return config, nil
	}
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		s, isString := entries[key].(string)
		if !isString {
			return nil, withPath(path, fmt.Errorf("config %q: expected a string", key))
		}
		config[key] = s
	}
	return config, nil
}
