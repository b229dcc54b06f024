package request

import "controllerscope/core/kafka"

// This file defines the client requests that inspect a broker's logs.

// ListOffsets asks a leader to look up offsets. It mirrors ListOffsetsRequest.
type ListOffsets struct{ Partitions []OffsetQuery }

// OffsetQuery asks for the offset of the first record at or after Timestamp.
type OffsetQuery struct {
	kafka.TopicPartition
	LeaderEpoch int32 // the epoch that the client knows, or kafka.NoEpoch
	Timestamp   int64
}

// These timestamps select the high watermark and the start of the log.
const (
	LatestTimestamp   = -1
	EarliestTimestamp = -2
)

// ListOffsetsResponse has one result per query.
type ListOffsetsResponse struct{ Partitions []ListedOffset }

// ListedOffset is the result of an OffsetQuery. Offset and LeaderEpoch are -1 if there is none.
type ListedOffset struct {
	kafka.TopicPartition
	Error       kafka.Error
	Offset      int64
	LeaderEpoch int32
}

// DescribeLogDirs asks a broker where it keeps the logs of Partitions, or all its logs if
// Partitions is nil. It mirrors DescribeLogDirsRequest.
type DescribeLogDirs struct{ Partitions []kafka.TopicPartition }

// DescribeLogDirsResponse lists all of the broker's log directories.
type DescribeLogDirsResponse struct{ Dirs []LogDir }

// LogDir lists the requested logs in one directory.
type LogDir struct {
	Path       string
	Error      kafka.Error
	Partitions []kafka.TopicPartition
}

// These methods implement Request and Response.

func (ListOffsets) Kind() string                           { return "ListOffsets" }
func (ListOffsetsResponse) Kind() string                   { return "ListOffsets" }
func (ListOffsetsResponse) TopLevelError() kafka.Error     { return kafka.NONE }
func (DescribeLogDirs) Kind() string                       { return "DescribeLogDirs" }
func (DescribeLogDirsResponse) Kind() string               { return "DescribeLogDirs" }
func (DescribeLogDirsResponse) TopLevelError() kafka.Error { return kafka.NONE }
