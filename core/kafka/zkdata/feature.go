package zkdata

import (
	"errors"
	"fmt"

	"controllerscope/core/kafka"
)

// FeatureStatus says whether feature versioning is in force. Kafka: FeatureZNodeStatus.
type FeatureStatus int32

const (
	FeatureDisabled FeatureStatus = 0
	FeatureEnabled  FeatureStatus = 1
)

// VersionRange is a range of feature levels, both ends included.
type VersionRange struct{ Min, Max int32 }

// Features maps the name of a feature to its levels; stock 2.8.2 has none.
type Features map[string]VersionRange

// FeatureZNode is the content of /feature. Kafka: FeatureZNode.
type FeatureZNode struct {
	Status   FeatureStatus
	Features Features
}

// EncodeFeature is the data of /feature. Kafka: FeatureZNode.encode.
func EncodeFeature(f FeatureZNode) []byte {
	features := formatFeatures(f.Features, "min_version_level", "max_version_level")
	return fmt.Appendf(nil, `{"features":%s,"version":1,"status":%d}`, features, f.Status)
}

// DecodeFeature reads it. All three fields and a known status are required. Kafka:
// FeatureZNode.decode.
func DecodeFeature(data []byte) (FeatureZNode, error) {
	f, err := decodeFeature(data)
	return f, at(FeaturePath, err)
}

func decodeFeature(data []byte) (f FeatureZNode, err error) {
	o, ok, err := parseObject(data)
	if err == nil && !ok {
		err = errNotJSON
	}
	if err != nil {
		return f, err
	}
	version, err := o.int32("version")
	if err != nil {
		return f, err
	}
	if version < 1 {
		return f, fmt.Errorf("the version %d is not supported", version)
	}
	features, err := o.object("features")
	if err == nil && features == nil {
		err = errors.New(`the field "features" is missing`)
	}
	if err != nil {
		return f, err
	}
	if f.Features, err = asFeatures(features, "min_version_level", "max_version_level"); err != nil {
		return f, err
	}
	status, err := o.int32("status")
	if err != nil {
		return f, err
	}
	f.Status = FeatureStatus(status)
	if f.Status != FeatureDisabled && f.Status != FeatureEnabled {
		return f, fmt.Errorf("the status %d is neither 0 (disabled) nor 1 (enabled)", status)
	}
	return f, nil
}

// formatFeatures formats features in alphabetical order. Kafka uses hash order, so the bytes can
// differ when there are two or more features.
func formatFeatures(features Features, minKey, maxKey string) string {
	return formatObject(kafka.SortedKeys(features), func(name string) string {
		levels := features[name]
		return fmt.Sprintf(`{"%s":%d,"%s":%d}`, minKey, levels.Min, maxKey, levels.Max)
	})
}

func asFeatures(o object, minKey, maxKey string) (Features, error) {
	features := Features{}
	for _, name := range kafka.SortedKeys(o) {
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
		for _, key := range kafka.SortedKeys(levels) {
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
