package zkreal

import (
	"slices"
)

// This file translates transaction IDs (zxids) between the ZooKeeper emulator and a real server.

// zxidMap pairs the emulator's zxids with the real server's. Both increase, but the server's have
// gaps where other clients wrote or a new leader started an epoch.
type zxidMap struct {
	mirror, server []int64
}

// add records a pair. It returns false if the server's zxid did not increase.
func (z *zxidMap) add(mirror, server int64) bool {
	if server <= z.last() {
		return false
	}
	z.mirror, z.server = append(z.mirror, mirror), append(z.server, server)
	return true
}

// last returns the latest server zxid, or 0 if there is none.
func (z *zxidMap) last() int64 {
	if len(z.server) == 0 {
		return 0
	}
	return z.server[len(z.server)-1]
}

// toServer returns the server zxid paired with mirror. Zero and negative values map to themselves.
func (z *zxidMap) toServer(mirror int64) (zxid int64, ok bool) {
	if mirror <= 0 {
		return mirror, true
	}
	i, ok := slices.BinarySearch(z.mirror, mirror)
	if !ok {
		return 0, false
	}
	return z.server[i], true
}

// toMirror returns the mirror zxid of the last transaction at or before server, or 0.
func (z *zxidMap) toMirror(server int64) int64 {
	i, found := slices.BinarySearch(z.server, server)
	if found {
		return z.mirror[i]
	}
	if i == 0 {
		return 0
	}
	return z.mirror[i-1]
}
