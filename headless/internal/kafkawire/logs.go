package kafkawire

// This file implements the server's side of ListOffsets and DescribeLogDirs.

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

func decodeListOffsets(msg *kmsg.ListOffsetsRequest) (r request.ListOffsets) {
	for _, t := range msg.Topics {
		for _, p := range t.Partitions {
			r.Partitions = append(r.Partitions, request.OffsetQuery{
				TopicPartition: kafka.TopicPartition{Topic: t.Topic, Partition: p.Partition},
				LeaderEpoch:    p.CurrentLeaderEpoch,
				Timestamp:      p.Timestamp,
			})
		}
	}
	return r
}

func encodeListOffsetsResponse(response request.ListOffsetsResponse) *kmsg.ListOffsetsResponse {
	msg := &kmsg.ListOffsetsResponse{}
	topics := topicIndex{}
	for _, p := range response.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.ListOffsetsResponseTopic{Topic: p.Topic})
		}
		partition := kmsg.NewListOffsetsResponseTopicPartition()
		partition.Partition, partition.ErrorCode = p.Partition, int16(p.Error)
		partition.Offset, partition.LeaderEpoch = p.Offset, p.LeaderEpoch
		if p.Offset >= 0 {
			partition.OldStyleOffsets = []int64{p.Offset}
		}
		msg.Topics[i].Partitions = append(msg.Topics[i].Partitions, partition)
	}
	return msg
}

func decodeDescribeLogDirs(msg *kmsg.DescribeLogDirsRequest) request.DescribeLogDirs {
	return request.DescribeLogDirs{Partitions: flattenTopics(msg.Topics,
		func(t kmsg.DescribeLogDirsRequestTopic) (string, []int32) { return t.Topic, t.Partitions })}
}

func encodeDescribeLogDirsResponse(response request.DescribeLogDirsResponse) *kmsg.DescribeLogDirsResponse {
	msg := &kmsg.DescribeLogDirsResponse{}
	for _, dir := range response.Dirs {
		msg.Dirs = append(msg.Dirs, kmsg.DescribeLogDirsResponseDir{
			Dir: dir.Path, ErrorCode: int16(dir.Error), Topics: groupByTopic(dir.Partitions, emptyLogs)})
	}
	return msg
}

func emptyLogs(name string, partitions []int32) kmsg.DescribeLogDirsResponseDirTopic {
	topic := kmsg.DescribeLogDirsResponseDirTopic{Topic: name}
	for _, p := range partitions {
		topic.Partitions = append(topic.Partitions, kmsg.DescribeLogDirsResponseDirTopicPartition{Partition: p})
	}
	return topic
}
