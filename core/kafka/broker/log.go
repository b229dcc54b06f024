package broker

import (
	"slices"

	"controllerscope/core/kafka"
)

// This file models a replica's log: appending, truncating and finding where a leader epoch ends.

// Log models a replica's log by its offsets and leader epochs, without any records. It mirrors
// kafka.log.Log, its LeaderEpochFileCache and the high watermark checkpoint.
type Log struct {
	TopicID       kafka.UUID // zero until set by checkOrSetTopicID
	EndOffset     int64      // offset of the next record
	HighWatermark int64
	Epochs        []EpochStart // ascending in both fields
	Dir           int          // index in Disk.Dirs
}

// EpochStart is the first offset of a leader epoch.
type EpochStart struct {
	Epoch  int32
	Offset int64
}

// startEpoch records that a leader epoch starts at the log end offset. It mirrors
// Log.maybeAssignEpochStartOffset.
func (l *Log) startEpoch(epoch int32) {
	for n := len(l.Epochs); n > 0 && (l.Epochs[n-1].Offset >= l.EndOffset || l.Epochs[n-1].Epoch > epoch); n-- {
		l.Epochs = l.Epochs[:n-1]
	}
	if n := len(l.Epochs); n == 0 || l.Epochs[n-1].Epoch < epoch {
		l.Epochs = append(l.Epochs, EpochStart{epoch, l.EndOffset})
	}
}

// lastEpoch returns the leader epoch of the last record, or kafka.NoEpoch if the log is empty.
func (l *Log) lastEpoch() int32 {
	for i := len(l.Epochs) - 1; i >= 0; i-- {
		if l.Epochs[i].Offset < l.EndOffset {
			return l.Epochs[i].Epoch
		}
	}
	return kafka.NoEpoch
}

// endOffsetFor returns the largest known epoch that is at most epoch, with its end offset in the
// Offset field. It mirrors LeaderEpochFileCache.endOffsetFor.
func (l *Log) endOffsetFor(epoch int32) EpochStart {
	end := l.EndOffset
	for i := len(l.Epochs) - 1; i >= 0; i-- {
		if l.Epochs[i].Epoch <= epoch {
			return EpochStart{l.Epochs[i].Epoch, end}
		}
		end = l.Epochs[i].Offset
	}
	return EpochStart{kafka.NoEpoch, 0}
}

// truncate removes the records at and after offset. It mirrors Log.truncateTo.
func (l *Log) truncate(offset int64) {
	l.EndOffset = min(l.EndOffset, offset)
	l.HighWatermark = min(l.HighWatermark, l.EndOffset)
	l.Epochs = slices.DeleteFunc(l.Epochs, func(e EpochStart) bool { return e.Offset >= l.EndOffset })
}

// appendAsFollower extends the log to end and copies the leader's epochs for the new records. It
// mirrors Log.appendAsFollower.
func (l *Log) appendAsFollower(end int64, epochs []EpochStart) {
	for _, e := range epochs {
		if e.Offset >= l.EndOffset && e.Offset < end && l.latestCachedEpoch() < e.Epoch {
			l.Epochs = append(l.Epochs, e)
		}
	}
	l.EndOffset = max(l.EndOffset, end)
}

func (l *Log) latestCachedEpoch() int32 {
	if n := len(l.Epochs); n > 0 {
		return l.Epochs[n-1].Epoch
	}
	return kafka.NoEpoch
}
