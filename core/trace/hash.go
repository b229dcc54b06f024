package trace

import (
	"fmt"
	"strconv"

	"controllerscope/core/kafka/state"
)

// This file computes the checksums that show whether two traces, or two snapshots of a cluster's
// state, are the same.

// Hash is a checksum of a state document or a trace. It detects accidental differences and is not
// cryptographic. Trace files, permalinks and submissions contain hashes, so the algorithm must not
// change.
//
// A document's hash is the sum of the hashes of its leaves. That makes it independent of the order
// of changes and lets it be updated in time proportional to the size of a change.
type Hash uint32

// String returns the hash as eight hexadecimal digits.
func (h Hash) String() string { return fmt.Sprintf("%08x", uint32(h)) }

func parseHash(s string) (Hash, error) {
	n, err := strconv.ParseUint(s, 16, 32)
	if err != nil || len(s) != 8 {
		return 0, fmt.Errorf("invalid hash %q (want 8 hex digits)", s)
	}
	return Hash(n), nil
}

// These are the parameters of 64-bit FNV-1a. Package hash/fnv does not fit because hashValue forks
// and recombines the intermediate state.
const (
	fnvOffset = 14695981039346656037
	fnvPrime  = 1099511628211
)

func hashByte(h uint64, b byte) uint64 { return (h ^ uint64(b)) * fnvPrime }

func hashString(h uint64, s string) uint64 {
	for _, b := range []byte(s) {
		h = hashByte(h, b)
	}
	return hashByte(h, 0xff) // a terminator that cannot occur in UTF-8
}

// mix is the finalizer of SplitMix64. It keeps similar hashes from canceling out in a sum.
func mix(h uint64) uint64 {
	h = (h ^ h>>30) * 0xbf58476d1ce4e5b9
	h = (h ^ h>>27) * 0x94d049bb133111eb
	return h ^ h>>31
}

func hashLeaf(pathHash uint64, value any) Hash {
	return Hash(mix(hashValue(pathHash, value)) >> 32)
}

// hashValue adds a document value to the state h, prefixed with a byte that identifies its type.
func hashValue(h uint64, value any) uint64 {
	switch value := value.(type) {
	case string:
		return hashString(hashByte(h, 's'), value)
	case int64:
		h = hashByte(h, 'i')
		for shift := 0; shift < 64; shift += 8 {
			h = hashByte(h, byte(value>>shift))
		}
		return h
	case bool:
		if value {
			return hashByte(h, 't')
		}
		return hashByte(h, 'f')
	case []any:
		h = hashByte(h, '[')
		for _, element := range value {
			h = hashValue(h, element)
		}
		return hashByte(h, ']')
	case state.Record:
		h = hashByte(h, '{')
		sum := uint64(len(value))
		for _, field := range value {
			sum += mix(hashValue(hashString(h, field.Name), field.Value))
		}
		return h ^ sum
	}
	return hashByte(h, 'n')
}
