// Package dynconfig validates dynamic topic, broker and quota configs and delivers them to brokers.
//
// The controller does not distribute configs. A writer stores an entity's complete config in
// /config/TYPE/NAME and then creates a sequential notification under /config/changes. On every
// broker, a [Manager] watches that one parent, rereads each entity that a notification names, and
// applies its config. A broker therefore needs one watch rather than one per entity. At startup it
// reads all configs, because it keeps them only in memory and notifications expire.
package dynconfig

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
)

// Handler applies the complete config of an entity. An empty map means that all overrides were
// removed. It mirrors ConfigHandler.
type Handler func(entity string, config map[string]string) error

// Manager tracks and applies the dynamic configs of one broker. It mirrors DynamicConfigManager.
type Manager struct {
	env      env.Env
	zk       *zkclient.Client
	id       kafka.BrokerID
	handlers map[string]Handler
	hasLog   func(topic string) bool
	applied  map[string]map[string]map[string]string // type -> entity -> config
	listener listener
}

// New returns a Manager for broker id. handlers holds an optional Handler per entity type, which is
// called after the config is stored. hasLog reports whether the broker has a log for a topic.
func New(
	e env.Env, zk *zkclient.Client, id kafka.BrokerID,
	handlers map[string]Handler, hasLog func(topic string) bool,
) *Manager {
	m := &Manager{
		env:      e,
		zk:       zk,
		id:       id,
		handlers: handlers,
		hasLog:   hasLog,
		applied:  map[string]map[string]map[string]string{},
	}
	m.listener = listener{
		env:     e,
		zk:      zk,
		broker:  id.String(),
		root:    zkdata.ConfigChangesPath,
		prefix:  strings.TrimPrefix(zkdata.ConfigChangeSequencePath, zkdata.ConfigChangesPath+"/"),
		thread:  "config",
		process: m.processNotification,
	}
	return m
}

// Startup starts the listener thread and then applies all existing configs on the caller's thread,
// stopping at the first error. It mirrors DynamicConfigManager.startup.
func (m *Manager) Startup() error {
	m.listener.init()
	for _, step := range []struct {
		entityType     string
		clientsOfUsers bool
	}{
		{entityType: zkdata.ConfigTypeTopics},
		{entityType: zkdata.ConfigTypeClients},
		{entityType: zkdata.ConfigTypeUsers},
		{entityType: zkdata.ConfigTypeUsers, clientsOfUsers: true},
		{entityType: zkdata.ConfigTypeIPs},
		{entityType: zkdata.ConfigTypeBrokers},
	} {
		entities, err := m.entities(step.entityType, step.clientsOfUsers)
		if err != nil {
			return err
		}
		if err := m.applyAll(step.entityType, entities); err != nil {
			return err
		}
	}
	return nil
}

// Shutdown stops the listener. It mirrors DynamicConfigManager.shutdown.
func (m *Manager) Shutdown() { m.listener.close() }

// entities lists the entities of a type, or the clients of all users as "alice/clients/app-1".
func (m *Manager) entities(entityType string, clientsOfUsers bool) ([]string, error) {
	entities, err := m.zk.GetAllEntitiesWithConfig(entityType)
	if err != nil || !clientsOfUsers {
		return entities, err
	}
	var pairs []string
	for _, user := range entities {
		parent := user + "/" + zkdata.ConfigTypeClients
		clients, err := m.zk.GetAllEntitiesWithConfig(entityType + "/" + parent)
		if err != nil {
			return nil, err
		}
		for _, client := range clients {
			pairs = append(pairs, parent+"/"+client)
		}
	}
	return pairs, nil
}

// applyAll reads the configs of all entities, then applies them.
func (m *Manager) applyAll(entityType string, entities []string) error {
	configs := make([]map[string]string, len(entities))
	for i, entity := range entities {
		config, err := m.zk.GetEntityConfigs(entityType, entity)
		if err != nil {
			return err
		}
		configs[i] = config
	}
	for i, entity := range entities {
		if err := m.Apply(entityType, entity, configs[i]); err != nil {
			return err
		}
	}
	return nil
}

// processNotification reads and applies the current config of the entity that a notification names.
func (m *Manager) processNotification(data []byte) error {
	n, ok, err := decodeNotification(data)
	if err != nil || !ok {
		return err
	}
	if err := n.checkPath(); err != nil {
		return err
	}
	config, err := m.zk.GetEntityConfigs(n.entityType, n.entity)
	if err != nil {
		return err
	}
	return m.Apply(n.entityType, n.entity, config)
}

// Apply stores a config and calls its handler, unless the config is for another broker. If a topic
// config or quota has an invalid value, it returns an error and the old config stays. It mirrors
// ConfigHandler.processConfigChanges, ClientIdConfigHandler and UserConfigHandler. The last two need
// no Handler, because quotas are looked up in the stored configs.
func (m *Manager) Apply(entityType, entity string, config map[string]string) error {
	applies, err := m.appliesHere(entityType, entity)
	if err != nil || !applies {
		return err
	}
	name := entityType + "/" + entity
	if entityType == zkdata.ConfigTypeTopics && !m.hasLog(entity) {
		// A topic config lives in the topic's logs (TopicConfigHandler.updateLogConfig). The
		// handler still runs, because the controller may have to start an unclean election.
		m.trace(name, events.TopicConfigSkipped{Topic: entity})
	} else {
		if err := ValidateStored(entityType, entity, config); err != nil {
			return err
		}
		change := m.store(entityType, entity, config)
		m.trace(name, events.ConfigApplied{EntityType: entityType, EntityName: entity, Keys: len(config)}, change)
	}
	if h := m.handlers[entityType]; h != nil {
		return h(entity, config)
	}
	return nil
}

// ValidateStored checks the values of a topic config or quota from ZooKeeper, which may have been
// written by hand. It ignores unknown names, and leaves broker configs to their [Handler]. The error
// names the entity. For a topic, it mirrors LogConfig.fromProps.
func ValidateStored(entityType, entity string, config map[string]string) error {
	var err error
	switch entityType {
	case zkdata.ConfigTypeTopics:
		err = topicConfigs.validate(config)
	case zkdata.ConfigTypeClients, zkdata.ConfigTypeUsers:
		err = validateNumbers(config, slices.Sorted(maps.Keys(quotaConfigs))...)
	case zkdata.ConfigTypeIPs:
		err = validateNumbers(config, ConnectionRate)
	}
	if err != nil {
		return fmt.Errorf("config of %s/%s: %w", entityType, entity, err)
	}
	return nil
}

// store replaces the config of an entity and returns the change for the trace.
func (m *Manager) store(entityType, entity string, config map[string]string) state.Change {
	path := state.Config(m.id.String(), entityType, entity)
	if len(config) == 0 {
		delete(m.applied[entityType], entity)
		return path.Unset()
	}
	if m.applied[entityType] == nil {
		m.applied[entityType] = map[string]map[string]string{}
	}
	m.applied[entityType][entity] = config
	return path.Set(config)
}

// SetLogConfig replaces a topic's config when its first log is created or its last is deleted,
// which involves no notification. It returns the changes that the caller must add to the trace.
func (m *Manager) SetLogConfig(topic string, config map[string]string) []state.Change {
	if maps.Equal(config, m.Config(zkdata.ConfigTypeTopics, topic)) {
		return nil
	}
	return []state.Change{m.store(zkdata.ConfigTypeTopics, topic, config)}
}

// HasLog reports whether the broker has a log of the topic. Without one it keeps no config for it.
func (m *Manager) HasLog(topic string) bool { return m.hasLog(topic) }

// appliesHere reports whether an entity's config applies to this broker. It returns an error if the
// entity name is malformed.
func (m *Manager) appliesHere(entityType, entity string) (bool, error) {
	switch entityType {
	case zkdata.ConfigTypeBrokers:
		if entity == zkdata.DefaultEntity {
			return true, nil
		}
		n, err := strconv.ParseInt(entity, 10, 32)
		if err != nil {
			return false, fmt.Errorf("invalid broker ID %q", entity)
		}
		return kafka.BrokerID(n) == m.id, nil
	case zkdata.ConfigTypeUsers:
		parts := strings.Split(entity, "/")
		if len(parts) != 1 && len(parts) != 3 {
			return false, fmt.Errorf("invalid quota entity path: %s", entity)
		}
	}
	return true, nil
}

// Config returns the overrides in effect for an entity, or nil if there are none.
func (m *Manager) Config(entityType, entity string) map[string]string {
	return m.applied[entityType][entity]
}

// Entities returns the sorted entities that have overrides in effect, such as "topics/orders".
func (m *Manager) Entities() (entities []string) {
	for entityType, configs := range m.applied {
		for entity := range configs {
			entities = append(entities, entityType+"/"+entity)
		}
	}
	slices.Sort(entities)
	return entities
}

// LastNotification returns the sequence number of the last notification processed, or -1.
func (m *Manager) LastNotification() int64 { return m.listener.last }

// Dump adds the applied configs and the listener's state to the state document.
func (m *Manager) Dump(d *state.Changes) {
	for entityType, entities := range m.applied {
		for entity, config := range entities {
			d.Add(state.Config(m.id.String(), entityType, entity).Set(config))
		}
	}
	m.listener.dump(d)
}

func (m *Manager) trace(entity string, data events.Event, changes ...state.Change) {
	if m.env.Tracing() {
		m.env.Trace(env.TraceEvent{Data: data, Entity: entity, Changes: changes})
	}
}
