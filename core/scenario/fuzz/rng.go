package fuzz

// rng is a SplitMix64 pseudorandom number generator. Tests and bug reports identify scripts by
// seed, so its sequence must not change.
type rng struct{ state uint64 }

// intN returns a number in [0, n).
func (r *rng) intN(n int) int {
	r.state += 0x9e3779b97f4a7c15
	z := r.state
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return int((z ^ z>>31) % uint64(n))
}
