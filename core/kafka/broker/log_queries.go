package broker

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file handles the client requests that inspect logs: ListOffsets and DescribeLogDirs.

// HandleListOffsets looks up the ends of logs. There are no records, so a search by time finds
// nothing. It mirrors KafkaApis.handleListOffsetRequest.
func (b *Broker) HandleListOffsets(r request.ListOffsets) (response request.ListOffsetsResponse) {
	for _, query := range r.Partitions {
		response.Partitions = append(response.Partitions, b.listOffset(query))
	}
	return response
}

func (b *Broker) listOffset(query request.OffsetQuery) request.ListedOffset {
	tp := query.TopicPartition
	if p := b.partitions[tp]; p != nil && query.LeaderEpoch == kafka.NoEpoch {
		query.LeaderEpoch = p.leaderEpoch
	}
	p, err := b.partitionForFetch(request.FetchPartition{TopicPartition: tp, LeaderEpoch: query.LeaderEpoch})
	if _, exists := b.CachedPartition(tp); exists && err == kafka.UNKNOWN_TOPIC_OR_PARTITION {
		err = kafka.NOT_LEADER_OR_FOLLOWER
	}
	result := request.ListedOffset{TopicPartition: tp, Error: err, Offset: -1, LeaderEpoch: kafka.NoEpoch}
	switch {
	case err != kafka.NONE:
	case query.Timestamp == request.LatestTimestamp:
		result.Offset, result.LeaderEpoch = p.log.HighWatermark, p.leaderEpoch
	case query.Timestamp == request.EarliestTimestamp:
		result.Offset = 0
		if len(p.log.Epochs) > 0 {
			result.LeaderEpoch = p.log.Epochs[0].Epoch
		}
	}
	return result
}

// Describe lists the requested logs by directory. path names a directory, given its index. It
// mirrors ReplicaManager.describeLogDirs.
func (d *Disk) Describe(r request.DescribeLogDirs, path func(int) string) request.DescribeLogDirsResponse {
	dirs := make([]request.LogDir, len(d.Dirs))
	for i, dir := range d.Dirs {
		dirs[i].Path = path(i)
		if dir.Offline {
			dirs[i].Error = kafka.KAFKA_STORAGE_ERROR
		}
	}
	if r.Partitions == nil {
		r.Partitions = slices.SortedFunc(maps.Keys(d.Logs), kafka.ComparePartitions)
	}
	for _, tp := range r.Partitions {
		if log := d.onlineLog(tp); log != nil {
			dirs[log.Dir].Partitions = append(dirs[log.Dir].Partitions, tp)
		}
	}
	return request.DescribeLogDirsResponse{Dirs: dirs}
}
