package kafka

// This file has the types that describe records. A record has an identity, but no key or value.

// Acks is a producer's acks setting, which says when a write counts as done.
type Acks string

// The values of acks.
const (
	AcksNone   Acks = "0"   // when the request has been sent
	AcksLeader Acks = "1"   // when the leader has appended the records; the default in Kafka 2.8.2
	AcksAll    Acks = "all" // when every in-sync replica has them
)

// Values implements state.Enum.
func (Acks) Values() []string { return []string{string(AcksNone), string(AcksLeader), string(AcksAll)} }

// Batch is a run of records that a producer sends, and retries, together. A producer numbers its
// records from 1, so a batch is the same value in every request and in every log.
type Batch struct {
	Producer string
	First    int64 // the number of the first record
	Records  int64
}

// StoredBatch is a batch in a log.
type StoredBatch struct {
	Batch
	Offset int64 // of its first record
}
