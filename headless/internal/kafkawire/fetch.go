package kafkawire

// This file encodes and decodes Fetch, which followers send to replicate a leader's log.

import (
	"encoding/binary"
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// logTag identifies the private tagged field that replaces record batches.
const logTag = 1000

// logField returns the value of the logTag field, or nil.
func logField(tags kmsg.Tags) (field []byte) {
	tags.Each(func(tag uint32, value []byte) {
		if tag == logTag {
			field = value
		}
	})
	return field
}

// fetchWaitMS is the default of replica.fetch.wait.max.ms. Our leaders ignore it and hold a fetch
// until something changes.
const fetchWaitMS = 500

func encodeFetch(r request.Fetch) *kmsg.FetchRequest {
	msg := kmsg.NewPtrFetchRequest()
	msg.ReplicaID, msg.MaxWaitMillis, msg.MinBytes = int32(r.ReplicaID), fetchWaitMS, 1
	msg.SessionEpoch = 0
	if !r.Full {
		msg.SessionID, msg.SessionEpoch = 1, 1
	}
	topics := topicIndex{}
	for _, p := range r.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.FetchRequestTopic{Topic: p.Topic})
		}
		f := kmsg.NewFetchRequestTopicPartition()
		f.Partition = p.Partition
		f.CurrentLeaderEpoch = p.LeaderEpoch
		f.FetchOffset = p.Offset
		f.LastFetchedEpoch = p.LastEpoch
		f.HighWatermark = p.HighWatermark
		msg.Topics[i].Partitions = append(msg.Topics[i].Partitions, f)
	}
	return msg
}

func decodeFetch(msg *kmsg.FetchRequest) request.Fetch {
	r := request.Fetch{ReplicaID: kafka.BrokerID(msg.ReplicaID), Full: msg.SessionEpoch <= 0}
	for _, t := range msg.Topics {
		for _, p := range t.Partitions {
			r.Partitions = append(r.Partitions, request.FetchPartition{
				TopicPartition: kafka.TopicPartition{Topic: t.Topic, Partition: p.Partition},
				LeaderEpoch:    p.CurrentLeaderEpoch,
				Offset:         p.FetchOffset,
				LastEpoch:      p.LastFetchedEpoch,
				HighWatermark:  p.HighWatermark,
			})
		}
	}
	return r
}

func encodeFetchResponse(response request.FetchResponse) *kmsg.FetchResponse {
	msg := kmsg.NewPtrFetchResponse()
	msg.ErrorCode, msg.SessionID = int16(response.Error), 1
	topics := topicIndex{}
	for _, p := range response.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.FetchResponseTopic{Topic: p.Topic})
		}
		f := kmsg.NewFetchResponseTopicPartition()
		f.Partition, f.ErrorCode, f.HighWatermark = p.Partition, int16(p.Error), p.HighWatermark
		if p.Diverging {
			f.DivergingEpoch.Epoch, f.DivergingEpoch.EndOffset = p.DivergingEpoch, p.DivergingEnd
		}
		f.UnknownTags.Set(logTag, appendLog(nil, p))
		msg.Topics[i].Partitions = append(msg.Topics[i].Partitions, f)
	}
	return msg
}

// appendLog encodes the logTag field in big-endian order: the requested leader epoch (int32), the
// log end offset (int64), a count (int32), and that many pairs of epoch (int32) and start offset
// (int64).
func appendLog(out []byte, p request.FetchResult) []byte {
	out = binary.BigEndian.AppendUint32(out, uint32(p.LeaderEpoch))
	out = binary.BigEndian.AppendUint64(out, uint64(p.EndOffset))
	out = binary.BigEndian.AppendUint32(out, uint32(len(p.Epochs)))
	for _, e := range p.Epochs {
		out = binary.BigEndian.AppendUint32(out, uint32(e.Epoch))
		out = binary.BigEndian.AppendUint64(out, uint64(e.Offset))
	}
	return out
}

// These are the sizes, in bytes, of the parts of the logTag field.
const (
	logHeaderSize = 4 + 8 + 4
	logEpochSize  = 4 + 8
)

// readLog decodes the output of appendLog into p.
func readLog(b []byte, p *request.FetchResult) error {
	if len(b) < logHeaderSize || (len(b)-logHeaderSize)%logEpochSize != 0 ||
		uint64(binary.BigEndian.Uint32(b[12:])) != uint64(len(b)-logHeaderSize)/logEpochSize {
		return fmt.Errorf("fetch response has no valid log summary for %s", p.TopicPartition)
	}
	p.LeaderEpoch = int32(binary.BigEndian.Uint32(b))
	p.EndOffset = int64(binary.BigEndian.Uint64(b[4:]))
	for b = b[logHeaderSize:]; len(b) > 0; b = b[logEpochSize:] {
		p.Epochs = append(p.Epochs, request.EpochStart{
			Epoch:  int32(binary.BigEndian.Uint32(b)),
			Offset: int64(binary.BigEndian.Uint64(b[4:])),
		})
	}
	return nil
}

func decodeFetchResponse(msg *kmsg.FetchResponse) (request.FetchResponse, error) {
	response := request.FetchResponse{Error: kafka.Error(msg.ErrorCode)}
	for _, t := range msg.Topics {
		for _, f := range t.Partitions {
			p := request.FetchResult{
				TopicPartition: kafka.TopicPartition{Topic: t.Topic, Partition: f.Partition},
				Error:          kafka.Error(f.ErrorCode),
				HighWatermark:  f.HighWatermark,
			}
			if d := f.DivergingEpoch; d.EndOffset >= 0 {
				p.Diverging, p.DivergingEpoch, p.DivergingEnd = true, d.Epoch, d.EndOffset
			}
			if err := readLog(logField(f.UnknownTags), &p); err != nil {
				return response, err
			}
			response.Partitions = append(response.Partitions, p)
		}
	}
	return response, nil
}
