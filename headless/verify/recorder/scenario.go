//go:build unix

package recorder

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
)

// This file loads scenarios: YAML files that describe what to record on a real Kafka cluster.

// A scenario describes a cluster and the commands to run on it. README.md shows the YAML syntax.
type scenario struct {
	Name    string            `yaml:"name"`
	About   string            `yaml:"about"`
	Brokers []brokerSpec      `yaml:"brokers"`
	Config  map[string]string `yaml:"config"` // server.properties of all brokers
	Start   []int             `yaml:"start"`  // brokers to start before the first step
	QuietMS int               `yaml:"quiet_ms"`
	Race    bool              `yaml:"race"` // do not steer controller elections
	Steps   []step            `yaml:"steps"`

	baseName string   // file name without the extension
	script   []string // the commands of an experiment; nil for a recording
}

type brokerSpec struct {
	ID      int               `yaml:"id"`
	Rack    string            `yaml:"rack"`
	Config  map[string]string `yaml:"config"`
	Clock   string            `yaml:"clock"`    // libfaketime offset, such as "+20m"
	LogDirs int               `yaml:"log_dirs"` // 0 means 1
}

type step struct {
	Do      string `yaml:"do"`
	Settle  *bool  `yaml:"settle"` // whether to wait until the cluster is idle; nil means true
	Winner  int    `yaml:"winner"` // broker that should win a controller election in this step
	QuietMS int    `yaml:"quiet_ms"`
}

// UnmarshalYAML accepts a bare command as well as a mapping.
func (s *step) UnmarshalYAML(unmarshal func(any) error) error {
	if unmarshal(&s.Do) == nil {
		return nil
	}
	type mapping step
	return unmarshal((*mapping)(s))
}

func (s step) settles() bool { return s.Settle == nil || *s.Settle }

// loadScenario reads and validates a scenario or an experiment, and fills in the defaults.
func loadScenario(file string) (*scenario, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	s := &scenario{Config: map[string]string{}}
	if filepath.Ext(file) == ".txt" {
		s, err = parseExperiment(string(data))
	} else {
		err = yaml.UnmarshalWithOptions(data, s, yaml.Strict())
	}
	if err != nil {
		return nil, err
	}
	s.baseName = strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))
	s.Name = cmp.Or(s.Name, s.baseName)
	s.About = strings.TrimSpace(s.About)
	var ids []int
	for _, b := range s.Brokers {
		if b.ID < 1 || b.ID > maxBrokerID || slices.Contains(ids, b.ID) {
			return nil, fmt.Errorf("invalid broker ID %d (want distinct IDs from 1 to %d)", b.ID, maxBrokerID)
		}
		ids = append(ids, b.ID)
	}
	if len(ids) == 0 {
		return nil, errors.New("no brokers")
	}
	if s.Start == nil {
		s.Start = ids
	}
	for _, step := range s.Steps {
		if _, _, err := parseCommand(step.Do); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// allSteps returns a start command for each broker in Start, followed by Steps.
func (s *scenario) allSteps() []step {
	var steps []step
	for _, id := range s.Start {
		steps = append(steps, step{Do: fmt.Sprint("start ", id)})
	}
	return append(steps, s.Steps...)
}

// describeCluster returns the "cluster" field of the recording.
func (s *scenario) describeCluster() object {
	var brokers []any
	for _, b := range s.Brokers {
		o := object{"id": b.ID, "rack": nil}
		if b.Rack != "" {
			o["rack"] = b.Rack
		}
		if len(b.Config) > 0 {
			o["config"] = b.Config
		}
		if b.Clock != "" {
			o["clock"] = b.Clock
		}
		if b.LogDirs > 1 {
			o["logDirs"] = b.LogDirs
		}
		brokers = append(brokers, o)
	}
	return object{"brokers": brokers, "config": s.Config, "start": s.Start}
}
