package tools

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/admin"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/zkdata"
)

// This file implements kafka-configs --zookeeper, which reads and writes /config itself.

type zooKeeperConfigs struct {
	*process
	path admin.EntityPath
}

func newZooKeeperConfigs(p *process) zooKeeperConfigs {
	s := selectEntity(p.options)
	if len(s.types) == 2 && s.types[0] == zkdata.ConfigTypeClients {
		slices.Reverse(s.types)
		slices.Reverse(s.names)
	}
	t := zooKeeperConfigs{process: p}
	for i, entityType := range s.types {
		name := ""
		if i < len(s.names) {
			name = cmp.Or(zkdata.Sanitize(s.names[i]), zkdata.DefaultEntity)
		}
		t.path = append(t.path, entityType, name)
	}
	return t
}

// entityLabel mirrors ConfigCommand.ConfigEntity.toString.
func entityLabel(entity admin.EntityPath) string {
	nouns := map[string]string{"users": "user-principal", "clients": "client-id", "topics": "topic"}
	var labels []string
	for pair := range slices.Chunk(entity, 2) {
		noun := cmp.Or(nouns[pair[0]], pair[0])
		if pair[1] == zkdata.DefaultEntity {
			labels = append(labels, "default "+noun)
		} else {
			labels = append(labels, noun+" '"+zkdata.Desanitize(pair[1])+"'")
		}
	}
	return strings.Join(labels, ", ")
}

func (t zooKeeperConfigs) describe() error {
	entities, err := t.manager.FindEntities(t.path)
	allUsers := slices.Equal(t.path, admin.EntityPath{zkdata.ConfigTypeUsers, ""})
	for _, entity := range entities {
		text, err := t.readConfigText(entity.Split())
		if err != nil {
			return err
		}
		if text != "" || !allUsers {
			t.printf("Configs for %s are %s", entityLabel(entity), text)
		}
	}
	return err
}

// readConfigText formats a stored config. Unlike Kafka, it hides sensitive values.
func (p *process) readConfigText(entityType, name string) (string, error) {
	config, err := p.zk.GetEntityConfigs(entityType, name)
	for key := range config {
		if dynconfig.IsSensitive(key) {
			config[key] = hidden
		}
	}
	return joinEntries(kafka.HashOrderedKeys(config), config, ","), err
}

func (t zooKeeperConfigs) alter(change configChange) (err error) {
	entityType, name := t.path.Split()
	if keys := without(change.addedKeys(), brokerThrottles); entityType == zkdata.ConfigTypeBrokers && keys != nil {
		if err := t.requireStopped(name, keys); err != nil {
			return err
		}
		if change.set, err = t.encodePasswords(change.set, name != zkdata.DefaultEntity); err != nil {
			return err
		}
	}
	config, err := t.zk.GetEntityConfigs(entityType, name)
	if err := cmp.Or(err, change.checkDeletions(config)); err != nil {
		return err
	}
	config = admin.ApplyOps(config, change.ops())
	if err := validateStoredConfig(entityType, name, config); err != nil {
		return configException(err)
	}
	if err := t.manager.ChangeConfig(entityType, name, config); err != nil {
		return err
	}
	t.printf("Completed updating config for entity: %s.", entityLabel(t.path))
	return nil
}

// requireStopped fails if an affected broker is running, since it could not validate the change.
func (t zooKeeperConfigs) requireStopped(broker string, keys []string) error {
	live, err := t.zk.GetSortedBrokerList()
	when := "when broker " + broker + " is running"
	if broker == zkdata.DefaultEntity && len(live) > 0 {
		when = "for default cluster if any broker is running"
	} else if !slices.Contains(toStrings(live), broker) {
		return err
	}
	return throw(illegalArgument, "requirement failed: --bootstrap-server option must be specified to update broker "+
		"configs %s. %s. Broker configuration updates using ZooKeeper are supported for bootstrapping before brokers "+
		"are started to enable encrypted password configs to be stored in ZooKeeper.", scalaString("Set", keys), when)
}

// encodePasswords encrypts passwords with the password.encoder.* entries, which it removes. It
// mirrors ConfigCommand.preProcessBrokerConfigs.
func (t zooKeeperConfigs) encodePasswords(config map[string]string, perBroker bool) (map[string]string, error) {
	encoder := dynconfig.NewPasswordEncoder(config, "password.encoder.secret", dynconfig.RandomBytes(t.Env))
	maps.DeleteFunc(config, func(key, _ string) bool { return strings.HasPrefix(key, "password.encoder.") })
	if err := dynconfig.ValidateBrokerConfig(config, perBroker); err != nil {
		return nil, configException(err)
	}
	if passwords := filter(kafka.HashOrderedKeys(config), dynconfig.IsPassword); passwords != nil && encoder == nil {
		return nil, throw(illegalArgument, "requirement failed: password.encoder.secret must be specified to update "+
			"%s. Other password encoder configs like cipher algorithm and iterations may also be specified to "+
			"override the default encoding parameters. Password encoder configs will not be persisted in ZooKeeper.",
			scalaString("Set", passwords))
	}
	return encoder.EncodeAll(config, perBroker)
}

func validateStoredConfig(entityType, name string, config map[string]string) (err error) {
	switch entityType {
	case zkdata.ConfigTypeTopics:
		return dynconfig.ValidateTopicConfig(config)
	case zkdata.ConfigTypeBrokers:
		for _, key := range kafka.HashOrderedKeys(config) {
			err = cmp.Or(err, dynconfig.ValidateBrokerValue(key, config[key]))
		}
		return err
	}
	return dynconfig.ValidateQuotas(entityType, zkdata.Desanitize(name), config)
}

// configException gives a validation error the class that it has in Kafka.
func configException(err error) error {
	if errors.As(err, new(dynconfig.InvalidConfigurationError)) ||
		strings.HasPrefix(err.Error(), "requirement failed") {
		return terseError(err.Error())
	}
	return throw("org.apache.kafka.common.config.ConfigException", "%s", err)
}
