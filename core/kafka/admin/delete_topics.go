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
	response := request.TopicResponse{RequestKind: r.Kind(), Topics: m.topicsToDelete(r)}
	var marked []string
	for i := range response.Topics {
		topic := &response.Topics[i]
		switch {
		case !active:
			topic.Error = kafka.NOT_CONTROLLER
		case !m.config.DeleteTopic:
			topic.Error = kafka.TOPIC_DELETION_DISABLED
		case topic.Name == "" && !topic.ID.IsZero():
			topic.Error = kafka.UNKNOWN_TOPIC_ID
		default:
			result := topicResult(topic.Name, m.deleteTopic(topic.Name))
			topic.Error, topic.Message = result.Error, result.Message
		}
		if topic.Error == kafka.NONE {
			marked = append(marked, topic.Name)
		}
	}
	m.awaitDeletion(&response, marked, r.TimeoutMS)
	return response
}

// topicsToDelete returns a result for each topic in r. The name is empty for an unknown ID.
func (m *Manager) topicsToDelete(r request.DeleteTopics) (topics []request.TopicResult) {
	for _, name := range r.Topics {
		topics = append(topics, request.TopicResult{Name: name})
	}
	if len(r.IDs) > 0 {
		names := m.cache.TopicNames()
		for _, id := range r.IDs {
			topics = append(topics, request.TopicResult{Name: names[id], ID: id})
		}
	}
	return topics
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
