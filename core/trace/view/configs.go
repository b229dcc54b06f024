package view

import (
	"maps"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// This file compares the dynamic configs that a broker has applied with those in ZooKeeper.

// IsConfigStale reports whether a running broker has yet to apply the config that ZooKeeper holds
// for an entity. The configs of other brokers, and of topics for which it has no log, do not count.
func IsConfigStale(doc *trace.Document, broker, entityType, entity string) bool {
	return isConfigStale(doc, broker, entityType, entity, hostedTopics(doc, broker))
}

// staleConfigs returns the entities, such as "topics/orders", whose applied config is stale.
func staleConfigs(doc *trace.Document, broker string) map[string]bool {
	stale, hosted := map[string]bool{}, hostedTopics(doc, broker)
	for _, entityType := range state.Configs.At(broker).Names(doc) {
		for _, entity := range state.Configs.At(broker).At(entityType).Names(doc) {
			if isConfigStale(doc, broker, entityType, entity, hosted) {
				stale[entityType+"/"+entity] = true
			}
		}
	}
	return stale
}

func isConfigStale(doc *trace.Document, broker, entityType, entity string, hosted map[string]bool) bool {
	switch {
	case !state.NotificationListener(broker, zkdata.ConfigChangesPath).LastExecutedChange().Exists(doc), // not running
		entityType == "brokers" && entity != broker && entity != "<default>",
		entityType == "topics" && !hosted[entity]:
		return false
	}
	applied := state.Config(broker, entityType, entity).Get(doc)
	znode := zkdata.ConfigEntityPath(entityType, entity)
	stored, err := zkdata.DecodeConfig(znode, znodeData(doc, znode))
	return err != nil || !maps.Equal(applied, stored)
}

// hostedTopics returns the set of topics for which a broker has a log.
func hostedTopics(doc *trace.Document, broker string) map[string]bool {
	topics := map[string]bool{}
	for _, partition := range state.Broker(broker).Logs().Names(doc) {
		topic, _ := kafka.SplitPartition(partition)
		topics[topic] = true
	}
	return topics
}
