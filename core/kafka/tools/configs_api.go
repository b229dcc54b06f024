package tools

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/admin"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file implements kafka-configs --bootstrap-server for topics and brokers.

type clientConfigs struct {
	*process
	entitySelector
}

func (t clientConfigs) noun() string { return strings.TrimSuffix(t.types[0], "s") }

func (t clientConfigs) alter(change configChange) error {
	alter := t.alterResource
	if t.hasQuotas() {
		alter = t.alterQuotas
	}
	if err := alter(change); err != nil {
		return err
	}
	if t.names[0] == "" {
		t.printf("Completed updating default config for %s in the cluster.", t.types[0])
	} else {
		t.printf("Completed updating config for %s %s.", t.noun(), t.names[0])
	}
	return nil
}

// alterResource changes a topic or broker. For a broker, the real tool sends the complete config
// with AlterConfigs, so it needs every password again. This one only sends the changes.
func (t clientConfigs) alterResource(change configChange) error {
	entries, err := t.readResource(t.names[0], false)
	if err != nil {
		return err
	}
	current := map[string]string{}
	var missing []string
	for _, entry := range entries {
		current[entry.Key] = entry.Value
		if entry.Sensitive && !hasKey(change.set, entry.Key) && !slices.Contains(change.deleted, entry.Key) {
			missing = append(missing, entry.Key)
		}
	}
	if err := change.checkDeletions(current); err != nil {
		return err
	}
	if missing != nil {
		return terseError("All sensitive broker config entries must be specified for --alter, missing entries: " +
			scalaString("Set", missing))
	}
	resource := request.AlterConfigs{Type: t.types[0], Name: t.names[0], Ops: change.ops()}
	return t.Client.IncrementalAlterConfigs([]request.AlterConfigs{resource})
}

// readResource returns the configs set on an entity itself, or all that apply to it.
func (t clientConfigs) readResource(name string, all bool) ([]request.DescribedConfig, error) {
	to, source := AnyBroker, "DYNAMIC_DEFAULT_BROKER_CONFIG"
	if t.types[0] == zkdata.ConfigTypeTopics {
		if err := admin.ValidateTopicName(name); err != nil {
			return nil, err
		}
		source = "DYNAMIC_TOPIC_CONFIG"
	} else if id, err := strconv.Atoi(name); err == nil {
		to, source = kafka.BrokerID(id), "DYNAMIC_BROKER_CONFIG"
	}
	configs, err := t.Client.DescribeConfigs(to, t.types[0], []string{name})
	if err != nil {
		return nil, err
	}
	return filter(configs[0], func(entry request.DescribedConfig) bool { return all || entry.Source == source }), nil
}

func (t clientConfigs) describe() error {
	if t.hasQuotas() {
		return t.describeQuotas()
	}
	names, err := t.resourceNames()
	for i := 0; err == nil && i < len(names); i++ {
		err = t.describeResource(names[i])
	}
	return err
}

func (t clientConfigs) resourceNames() ([]string, error) {
	if len(t.names) > 0 {
		return t.names, nil
	}
	if t.types[0] == zkdata.ConfigTypeTopics {
		return t.Client.ListTopics()
	}
	brokers, err := t.Client.DescribeCluster()
	return append(toStrings(brokersOf(nil, brokers)), ""), err
}

func (t clientConfigs) describeResource(name string) error {
	all := t.options.has("all")
	switch {
	case name == "":
		t.printf("Default configs for %s in the cluster are:", t.types[0])
	case all:
		t.printf("All configs for %s %s are:", t.noun(), name)
	default:
		t.printf("Dynamic configs for %s %s are:", t.noun(), name)
	}
	entries, err := t.readResource(name, all)
	for _, entry := range entries {
		t.printf("  %s", formatConfig(entry))
	}
	if err == nil && all && name != "" && t.types[0] == zkdata.ConfigTypeBrokers {
		t.printf("Note: The simulation omits the defaults of most read-only and listener configs.")
	}
	return err
}

func formatConfig(entry request.DescribedConfig) string {
	pair := func(config request.ConfigValue) string {
		if entry.Sensitive {
			return config.Key + "=null"
		}
		return config.Key + "=" + config.Value
	}
	var synonyms []string
	for _, synonym := range entry.Synonyms {
		synonyms = append(synonyms, synonym.Source+":"+pair(synonym))
	}
	return fmt.Sprintf("%s sensitive=%t synonyms={%s}",
		pair(entry.ConfigValue), entry.Sensitive, strings.Join(synonyms, ", "))
}
