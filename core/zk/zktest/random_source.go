package zktest

// This file provides the random numbers for generated ZooKeeper tests, from a seed or fuzzer input.

// Source supplies the random numbers from which test histories are generated.
type Source interface {
	// IntN returns a number in [0, n).
	IntN(n int) int
}

// Seed is a deterministic Source that uses the SplitMix64 algorithm.
type Seed uint64

// IntN implements Source.
func (s *Seed) IntN(n int) int {
	*s += 0x9E3779B97F4A7C15
	z := uint64(*s)
	z = (z ^ z>>30) * 0xBF58476D1CE4E5B9
	z = (z ^ z>>27) * 0x94D049BB133111EB
	z ^= z >> 31
	return int(z % uint64(n))
}

// ByteSource is a Source for fuzzing. It consumes one byte per call and returns 0 once exhausted.
type ByteSource []byte

// IntN implements Source.
func (b *ByteSource) IntN(n int) int {
	if len(*b) == 0 {
		return 0
	}
	v := int((*b)[0])
	*b = (*b)[1:]
	return v % n
}
