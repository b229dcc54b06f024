package zkreal

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// Emulator zxids map to server zxids and back, even when the server's have gaps.
func TestZxidMap(t *testing.T) {
	var z zxidMap
	assert.Zero(t, z.last())
	for m, s := range []int64{100, 101, 107, 1 << 32} { // gaps from other clients and a new epoch
		assert.True(t, z.add(int64(m+1), s))
	}
	assert.False(t, z.add(5, 1<<32), "server zxids must increase")
	for m, s := range map[int64]int64{0: 0, 1: 100, 3: 107, 4: 1 << 32, -1: -1} {
		got, ok := z.toServer(m)
		assert.True(t, ok)
		assert.Equal(t, s, got)
	}
	_, ok := z.toServer(6)
	assert.False(t, ok)
	for s, m := range map[int64]int64{0: 0, 99: 0, 100: 1, 106: 2, 107: 3, 1 << 40: 4} {
		assert.Equal(t, m, z.toMirror(s), s)
	}
}
