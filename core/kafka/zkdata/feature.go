package zkdata

import (
	"errors"
	"fmt"
	"maps"
	"slices"
)

// This file encodes and decodes /feature, which holds the finalized feature versions.

// FeatureStatus indicates whether feature versioning (KIP-584) is enabled in /feature. It mirrors
// FeatureZNodeStatus.
type FeatureStatus int32

// The values of the status field in /feature.
const (
	FeatureDisabled FeatureStatus = 0
	FeatureEnabled  FeatureStatus = 1
)

// VersionRange is an inclusive range of feature versions.
type VersionRange struct{ Min, Max int32 }

// Features maps feature names to version ranges. Kafka 2.8.2 defines no features itself.
type Features map[string]VersionRange

// FeatureZNode holds the cluster's finalized features, as stored in /feature.
type FeatureZNode struct {
	Status   FeatureStatus
	Features Features
}

// EncodeFeature encodes /feature. It mirrors FeatureZNode.encode.
func EncodeFeature(f FeatureZNode) []byte {
	features := formatFeatures(f.Features, "min_version_level", "max_version_level")
	return fmt.Appendf(nil, `{"features":%s,"version":1,"status":%d}`, features, f.Status)
}

// DecodeFeature decodes /feature. The version, features and status fields are required. It mirrors
// FeatureZNode.decode.
func DecodeFeature(data []byte) (FeatureZNode, error) {
	f, err := decodeFeature(data)
	return f, withPath(FeaturePath, err)
}

func decodeFeature(data []byte) (f FeatureZNode, err error) {
	o, err := requireObject(data)
	if err != nil {
		return f, err
	}
	version, err := o.int32("version")
	if err != nil {
		return f, err
	}
	if version < 1 {
		return f, fmt.Errorf("unsupported version %d", version)
	}
	features, err := o.object("features")
	if err == nil && features == nil {
		err = errors.New(`missing field "features"`)
	}
	if err != nil {
		return f, err
	}
	if f.Features, err = decodeFeatures(features, "min_version_level", "max_version_level"); err != nil {
		return f, err
	}
	status, err := o.int32("status")
	if err != nil {
		return f, err
	}
	f.Status = FeatureStatus(status)
	if f.Status != FeatureDisabled && f.Status != FeatureEnabled {
		return f, fmt.Errorf("status %d is neither 0 (disabled) nor 1 (enabled)", status)
	}
	return f, nil
}

// formatFeatures formats features in alphabetical order. Kafka uses hash order, so the bytes can
// differ when there are two or more features.
func formatFeatures(features Features, minKey, maxKey string) string {
	return formatObject(slices.Sorted(maps.Keys(features)), func(name string) string {
		levels := features[name]
		return fmt.Sprintf(`{"%s":%d,"%s":%d}`, minKey, levels.Min, maxKey, levels.Max)
	})
}

func decodeFeatures(o object, minKey, maxKey string) (Features, error) {
	features := Features{}
	for _, name := range slices.Sorted(maps.Keys(o)) {
		levels, err := o.object(name)
		if err != nil {
			return nil, err
		}
		low, err := levels.int32(minKey)
		if err != nil {
			return nil, fmt.Errorf("feature %q: %w", name, err)
		}
		high, err := levels.int32(maxKey)
		if err != nil {
			return nil, fmt.Errorf("feature %q: %w", name, err)
		}
		for _, key := range slices.Sorted(maps.Keys(levels)) {
			if _, err := levels.int32(key); err != nil {
				return nil, fmt.Errorf("feature %q: %w", name, err)
			}
		}
		// Kafka narrows both ends to a Short before BaseVersionRange validates them.
		low, high = int32(int16(low)), int32(int16(high))
		if low < 1 || high < low {
			return nil, fmt.Errorf("feature %q: invalid range %d to %d (want 1 <= min <= max)", name, low, high)
		}
		features[name] = VersionRange{low, high}
	}
	return features, nil
}
