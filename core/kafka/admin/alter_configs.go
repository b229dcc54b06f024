package admin

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file handles admin requests that change topic and broker configs.

// IncrementalAlterConfigs updates topic and broker configs. Each update is a read-modify-write of
// the whole config znode without a version check, so concurrent updates can overwrite each other.
// It mirrors ZkAdminManager.incrementalAlterConfigs.
func (m *Manager) IncrementalAlterConfigs(r request.IncrementalAlterConfigs) request.EntityResponse {
	return m.alterResources(r.Kind(), r.Resources, alterMode{validateOnly: r.ValidateOnly})
}

// ReplaceConfigs overwrites topic and broker configs. It mirrors ZkAdminManager.alterConfigs.
func (m *Manager) ReplaceConfigs(r request.ReplaceConfigs) request.EntityResponse {
	return m.alterResources(r.Kind(), r.Resources, alterMode{replace: true, validateOnly: r.ValidateOnly})
}

type alterMode struct {
	replace      bool // start from an empty config instead of the stored one
	validateOnly bool
}

func (m *Manager) alterResources(kind string, resources []request.AlterConfigs, mode alterMode) request.EntityResponse {
	response := request.EntityResponse{RequestKind: kind}
	for _, x := range resources {
		response.Entities = append(response.Entities, entityResult(x.Type, x.Name, m.alterConfigs(x, mode)))
	}
	return response
}

func entityResult(entityType, name string, err error) request.EntityResult {
	x := topicResult(name, err)
	return request.EntityResult{Type: entityType, Name: name, Error: x.Error, Message: x.Message}
}

func (m *Manager) alterConfigs(x request.AlterConfigs, mode alterMode) error {
	if err := validateOps(x.Ops); err != nil {
		return err
	}
	switch x.Type {
	case zkdata.ConfigTypeTopics:
		return m.alterTopic(x, mode)
	case zkdata.ConfigTypeBrokers:
		return m.alterBroker(x, mode)
	}
	return resourceTypeError(x.Type)
}

// resourceTypeError also covers BROKER_LOGGER, which Kafka supports: there is no Log4j here.
func resourceTypeError(resourceType string) error {
	return apiErrorf(kafka.INVALID_REQUEST,
		"Controllerscope only supports configs for topics and brokers, but resource type is %s", resourceType)
}

func validateOps(ops []request.ConfigOp) error {
	seen := map[string]bool{}
	for _, op := range ops {
		switch _, isList := dynconfig.ListValue(nil, op.Key); {
		case seen[op.Key]:
			return apiErrorf(kafka.INVALID_REQUEST, "Error due to duplicate config keys : %s", op.Key)
		case op.Null && !op.Delete:
			return apiErrorf(kafka.INVALID_REQUEST, "Null value not supported for : %s", op.Key)
		case op.Append && !isList:
			return apiErrorf(kafka.INVALID_REQUEST, "Config value append is not allowed for config key: %s", op.Key)
		case op.Subtract && !isList:
			return apiErrorf(kafka.INVALID_REQUEST, "Config value subtract is not allowed for config key: %s", op.Key)
		}
		seen[op.Key] = true
	}
	return nil
}

// ApplyOps modifies stored in place and returns it. It mirrors
// ZkAdminManager.prepareIncrementalConfigs.
func ApplyOps(stored map[string]string, ops []request.ConfigOp) map[string]string {
	for _, op := range ops {
		switch list, _ := dynconfig.ListValue(stored, op.Key); {
		case op.Delete:
			delete(stored, op.Key)
		case op.Append:
			stored[op.Key] = strings.TrimPrefix(list+","+op.Value, ",")
		case op.Subtract:
			stored[op.Key] = subtract(list, op.Value)
		default:
			stored[op.Key] = op.Value
		}
	}
	return stored
}

// subtract removes one occurrence of each item from list. Both are separated by commas.
func subtract(list, items string) string {
	unwanted := occurrences(strings.Split(items, ","))
	var kept []string
	for item := range strings.SplitSeq(list, ",") {
		unwanted[item]--
		if unwanted[item] < 0 {
			kept = append(kept, item)
		}
	}
	return strings.Join(kept, ",")
}

// baseConfig returns the config that a request's operations apply to.
func (m *Manager) baseConfig(entityType, entity string, mode alterMode) (map[string]string, error) {
	if mode.replace {
		return map[string]string{}, nil
	}
	return m.zk.GetEntityConfigs(entityType, entity)
}

func (m *Manager) alterTopic(resource request.AlterConfigs, mode alterMode) error {
	if resource.Name == "" {
		return apiErrorf(kafka.INVALID_REQUEST, "Default topic resources are not allowed.")
	}
	config, err := m.baseConfig(zkdata.ConfigTypeTopics, resource.Name, mode)
	if err != nil {
		return err
	}
	config = ApplyOps(config, resource.Ops)
	if !m.cache.HasTopic(resource.Name) {
		return apiErrorf(kafka.UNKNOWN_TOPIC_OR_PARTITION, "The topic '%s' does not exist.", resource.Name)
	}
	for range 2 { // Kafka validates twice, and each pass reads from ZooKeeper.
		if err := m.validateTopicConfig(resource.Name, config); err != nil || mode.validateOnly {
			return err
		}
	}
	return m.writeConfig(zkdata.ConfigTypeTopics, resource.Name, config)
}

// validateTopicConfig checks that the topic exists and that its name and config are valid. It
// mirrors AdminZkClient.validateTopicConfig.
func (m *Manager) validateTopicConfig(topic string, config map[string]string) error {
	if err := ValidateTopicName(topic); err != nil {
		return err
	}
	switch found, err := m.zk.TopicExists(topic); {
	case err != nil:
		return err
	case !found:
		return apiErrorf(kafka.UNKNOWN_TOPIC_OR_PARTITION, "Topic '%s' does not exist.", topic)
	}
	return configError(fmt.Sprintf("ConfigResource(type=TOPIC, name='%s')", topic),
		dynconfig.ValidateTopicConfig(config))
}

// configError maps Kafka's InvalidConfigurationException to INVALID_CONFIG and any other validation
// error to INVALID_REQUEST.
func configError(resource string, err error) error {
	switch {
	case err == nil:
		return nil
	case errors.As(err, new(dynconfig.InvalidConfigurationError)):
		return apiErrorf(kafka.INVALID_CONFIG, "%s", err)
	}
	return apiErrorf(kafka.INVALID_REQUEST, "Invalid config value for resource %s: %s", resource, err)
}

// alterBroker updates this broker's config, or the cluster default if the resource name is empty.
// It mirrors ZkAdminManager.alterBrokerConfigs.
func (m *Manager) alterBroker(resource request.AlterConfigs, mode alterMode) error {
	entity, perBroker := zkdata.DefaultEntity, resource.Name != ""
	if perBroker {
		if err := m.checkBrokerID(resource.Name); err != nil {
			return err
		}
		entity = m.config.BrokerID.String()
	}
	stored, err := m.baseConfig(zkdata.ConfigTypeBrokers, entity, mode)
	if err != nil {
		return err
	}
	usable, _ := dynconfig.DecodeBrokerConfig(stored, perBroker, m.config.Passwords)
	config := ApplyOps(usable, resource.Ops)
	err = m.config.ValidateBroker(config, perBroker)
	if err == nil {
		config, err = m.config.Passwords.EncodeAll(config, perBroker)
	}
	if err != nil || mode.validateOnly {
		return configError(fmt.Sprintf("ConfigResource(type=BROKER, name='%s')", resource.Name), err)
	}
	return m.writeConfig(zkdata.ConfigTypeBrokers, entity, config)
}

// checkBrokerID rejects a resource name other than this broker's ID.
func (m *Manager) checkBrokerID(name string) error {
	id, err := strconv.ParseInt(name, 10, 32)
	if err != nil {
		return apiErrorf(kafka.INVALID_REQUEST, "Broker id must be an integer, but it is: %s", name)
	}
	if kafka.BrokerID(id) != m.config.BrokerID {
		return apiErrorf(kafka.INVALID_REQUEST, "Unexpected broker id, expected %d, but received %s",
			m.config.BrokerID, name)
	}
	return nil
}

// ChangeConfig replaces a config on behalf of a tool that connects to ZooKeeper directly. It
// validates only topics.
func (m *Manager) ChangeConfig(entityType, entity string, config map[string]string) error {
	if entityType == zkdata.ConfigTypeTopics {
		if err := m.validateTopicConfig(entity, config); err != nil {
			return err
		}
	}
	return m.writeConfig(entityType, entity, config)
}

// writeConfig writes an entity's config and then a change notification. The writes are not atomic:
// after a crash between them, running brokers keep using the old value. It mirrors
// AdminZkClient.changeEntityConfig.
func (m *Manager) writeConfig(entityType, entity string, config map[string]string) error {
	if err := m.zk.SetOrCreateEntityConfigs(entityType, entity, config); err != nil {
		return err
	}
	return m.zk.CreateConfigChangeNotification(entityType + "/" + entity)
}
