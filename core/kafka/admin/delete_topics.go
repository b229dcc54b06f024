package admin

import (
	"errors"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/zk"
)

// This file handles DeleteTopics requests. It only marks topics; the controller deletes them.

// DeleteTopics marks topics for deletion and waits until they leave the metadata cache or the
// request times out. active must report whether this broker is the active controller. It mirrors
// KafkaApis.handleDeleteTopicsRequest and ZkAdminManager.deleteTopics.
func (m *Manager) DeleteTopics(active bool, r request.DeleteTopics) request.TopicResponse {
	switch {
	case !active:
		return rejectAll(r.Kind(), r.Topics, kafka.NOT_CONTROLLER, "")
	case !m.config.DeleteTopic:
		return rejectAll(r.Kind(), r.Topics, kafka.TOPIC_DELETION_DISABLED, "")
	}
	response := request.TopicResponse{RequestKind: r.Kind()}
	var marked []string
	for _, topic := range r.Topics {
		err := m.deleteTopic(topic)
		if err == nil {
			marked = append(marked, topic)
		}
		response.Topics = append(response.Topics, topicResult(topic, err))
	}
	m.awaitDeletion(&response, marked, r.TimeoutMS)
	return response
}

// deleteTopic creates the topic's znode under /admin/delete_topics unless it already exists. It
// mirrors AdminZkClient.deleteTopic.
func (m *Manager) deleteTopic(topic string) error {
	if !m.cache.HasTopic(topic) {
		return apiErrorf(kafka.UNKNOWN_TOPIC_OR_PARTITION, "This server does not host this topic-partition.")
	}
	switch found, err := m.zk.TopicExists(topic); {
	case err != nil:
		return err
	case !found:
		return apiErrorf(kafka.UNKNOWN_TOPIC_OR_PARTITION, "Topic `%s` to delete does not exist", topic)
	}
	if err := m.zk.CreateDeleteTopicPath(topic); err != nil && !errors.Is(err, zk.NodeExists) {
		return err
	}
	return nil
}
