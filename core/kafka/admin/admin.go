// Package admin implements the broker side of Kafka's administrative operations.
//
// [Manager] validates requests to create, expand or delete topics and to
// alter configs or quotas, and writes the result to ZooKeeper. It sends nothing to the controller,
// which learns of topic changes through its watches. The manager then waits for the outcome to
// reach the broker's metadata cache.
//
// Error messages copy those of Kafka 2.8.2, including capitalization.
package admin

import (
	"errors"
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkclient"
)

// Config holds the broker settings and callbacks that a Manager needs.
type Config struct {
	BrokerID          kafka.BrokerID
	NumPartitions     int32 // num.partitions
	ReplicationFactor int16 // default.replication.factor
	DeleteTopic       bool  // delete.topic.enable
	TimeoutMS         int64 // default wait for a change to reach the metadata cache
	TopicIDs          bool  // assign topic IDs (inter.broker.protocol.version >= 2.8-IV0)
	// QueuedForDeletion reports whether this broker's controller is deleting the topic. It mirrors
	// TopicDeletionManager.isTopicQueuedUpForDeletion.
	QueuedForDeletion func(topic string) bool
	// ValidateBroker checks a dynamic broker config. It mirrors DynamicBrokerConfig.validate.
	ValidateBroker func(config map[string]string, perBroker bool) error
	Levels         func() dynconfig.Levels    // returns the broker's current configs
	Passwords      *dynconfig.PasswordEncoder // nil without password.encoder.secret
}

// MetadataCache is the subset of Kafka's MetadataCache that a Manager reads.
type MetadataCache interface {
	AliveBrokers() []kafka.Broker
	HasTopic(topic string) bool
	TopicNames() map[kafka.UUID]string
	CachedPartitions() []kafka.TopicPartition
	CachedPartition(tp kafka.TopicPartition) (request.UpdateMetadataPartition, bool)
}

// Manager handles administrative requests. Its methods block, so they must be called from a thread
// started with env.Env.Go. It mirrors ZkAdminManager and AdminZkClient.
type Manager struct {
	config Config
	env    env.Env
	zk     *zkclient.Client
	cache  MetadataCache
}

// New returns a Manager that uses the broker's ZooKeeper client and metadata cache.
func New(cfg Config, e env.Env, zk *zkclient.Client, cache MetadataCache) *Manager {
	return &Manager{config: cfg, env: e, zk: zk, cache: cache}
}

// APIError is a Kafka error code with a message for the client. It mirrors ApiError.
type APIError struct {
	Code    kafka.Error
	Message string
}

func (f *APIError) Error() string { return f.Code.Error() + ": " + f.Message }

func apiErrorf(code kafka.Error, format string, args ...any) *APIError {
	return &APIError{code, fmt.Sprintf(format, args...)}
}

// topicResult converts err to a response entry. Errors other than APIError become
// UNKNOWN_SERVER_ERROR.
func topicResult(topic string, err error) request.TopicResult {
	var f *APIError
	switch {
	case err == nil:
		return request.TopicResult{Name: topic}
	case errors.As(err, &f):
		return request.TopicResult{Name: topic, Error: f.Code, Message: f.Message}
	}
	return request.TopicResult{Name: topic, Error: kafka.UNKNOWN_SERVER_ERROR, Message: err.Error()}
}

// rejectAll returns a response of the given kind in which every topic has the same error.
func rejectAll(kind string, topics []string, code kafka.Error, message string) request.TopicResponse {
	response := request.TopicResponse{RequestKind: kind}
	for _, topic := range topics {
		response.Topics = append(response.Topics, request.TopicResult{Name: topic, Error: code, Message: message})
	}
	return response
}

// occurrences counts how often each element appears in list.
func occurrences[T comparable](list []T) map[T]int {
	counts := make(map[T]int, len(list))
	for _, x := range list {
		counts[x]++
	}
	return counts
}
