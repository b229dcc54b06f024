package broker

import (
	"slices"
	"sort"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
)

// This file models a replica's log: appending, truncating and finding where a leader epoch ends.

// Log models a replica's log by its offsets, leader epochs and batches. It mirrors
// kafka.log.Log, its LeaderEpochFileCache and the high watermark checkpoint.
type Log struct {
	TopicID       kafka.UUID // zero until set by checkOrSetTopicID
	EndOffset     int64      // offset of the next record
	HighWatermark int64
	Epochs        []EpochStart // ascending in both fields
	Dir           int          // index in Disk.Dirs
	Truncations   int          // how often it has lost records

	batches   []kafka.StoredBatch   // ascending; a truncation can cut one short
	positions map[kafka.Batch][]int // indexes into batches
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

// Truncate removes the records at and after offset. It mirrors Log.truncateTo.
func (l *Log) Truncate(offset int64) {
	if offset < l.EndOffset {
		l.EndOffset, l.Truncations = offset, l.Truncations+1
	}
	l.HighWatermark = min(l.HighWatermark, l.EndOffset)
	l.Epochs = slices.DeleteFunc(l.Epochs, func(e EpochStart) bool { return e.Offset >= l.EndOffset })
	for n := len(l.batches); n > 0 && l.batches[n-1].Offset >= l.EndOffset; n-- {
		last := l.batches[n-1].Batch
		l.batches, l.positions[last] = l.batches[:n-1], l.positions[last][:len(l.positions[last])-1]
	}
}

// appendAsLeader mirrors Log.appendAsLeader.
func (l *Log) appendAsLeader(batch kafka.Batch) {
	l.store(kafka.StoredBatch{Batch: batch, Offset: l.EndOffset})
	l.EndOffset += batch.Records
}

func (l *Log) store(stored kafka.StoredBatch) {
	if l.positions == nil {
		l.positions = map[kafka.Batch][]int{}
	}
	l.positions[stored.Batch] = append(l.positions[stored.Batch], len(l.batches))
	l.batches = append(l.batches, stored)
}

// BatchesFrom returns the batches that start at or after an offset.
func (l *Log) BatchesFrom(offset int64) []kafka.StoredBatch {
	i := sort.Search(len(l.batches), func(i int) bool { return l.batches[i].Offset >= offset })
	return slices.Clone(l.batches[i:])
}

// tailLength is the number of records that the state document identifies in each log.
const tailLength = 8

// tail returns the last records, oldest first.
func (l *Log) tail() (ranges []state.RecordRange) {
	start, end := l.EndOffset-tailLength, l.EndOffset
	for i := len(l.batches) - 1; i >= 0 && end > start; i-- {
		b := l.batches[i]
		skipped := max(0, start-b.Offset)
		r := state.RecordRange{Producer: b.Producer, First: b.First + skipped, Records: end - b.Offset - skipped}
		if len(ranges) > 0 && ranges[0].Producer == r.Producer && ranges[0].First == r.First+r.Records {
			ranges[0].First, ranges[0].Records = r.First, ranges[0].Records+r.Records
		} else {
			ranges = slices.Insert(ranges, 0, r)
		}
		end = b.Offset
	}
	return ranges
}

// Changes describes the log of a broker's partition in the state document.
func (l *Log) Changes(broker state.BrokerPath, partition string) state.Changes {
	tail := l.tail()
	return state.Changes{broker.Log(partition).Set(l.EndOffset), broker.Tail(partition).SetIf(len(tail) > 0, tail)}
}

// Copies returns how many records of a batch the log holds at least once, and at least twice.
func (l *Log) Copies(batch kafka.Batch) (once, twice int64) {
	for _, i := range l.positions[batch] {
		end := l.EndOffset
		if i+1 < len(l.batches) {
			end = l.batches[i+1].Offset
		}
		length := min(batch.Records, end-l.batches[i].Offset)
		once, twice = max(once, length), max(twice, min(once, length))
	}
	return once, twice
}

// appendAsFollower extends the log to end and copies the leader's epochs and batches for the new
// records. It mirrors Log.appendAsFollower.
func (l *Log) appendAsFollower(end int64, epochs []EpochStart, batches []kafka.StoredBatch) {
	if end > l.EndOffset { // as in LeaderEpochFileCache.assign, forget an epoch in which it led but wrote nothing
		l.Epochs = slices.DeleteFunc(l.Epochs, func(e EpochStart) bool { return e.Offset >= l.EndOffset })
	}
	for _, stored := range batches {
		if stored.Offset >= l.EndOffset {
			l.store(stored)
		}
	}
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
