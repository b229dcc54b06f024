package zkmem

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
)

// TestRequestSizes checks the exact payload sizes at which requests exceed jute.maxbuffer.
func TestRequestSizes(t *testing.T) {
	f := newFixture(t, Options{})
	const path = "/big" // 4 bytes
	data := func(n int) []byte { return make([]byte, n) }
	before := f.Zxid()
	f.watch(f.session, zk.Exists, path)
	r, effects := f.do(zk.Op{Kind: zk.Create, Path: path, Data: data(1_048_528 - 4 + 1)})
	assert.Equal(t, zk.Result{Err: zk.ConnectionLoss, Zxid: before}, r)
	assert.Equal(t, zk.Effects{Dropped: []zk.SessionWatch{{Session: f.session, Path: path, Kind: zk.DataWatch}}},
		effects)
	r, _ = f.do(zk.Op{Kind: zk.Exists, Path: path})
	assert.Equal(t, zk.ConnectionLoss, r.Err, "the connection is gone")
	_, _, err := f.Heal(0, f.session, before, nil)
	require.NoError(t, err)
	assert.Equal(t, zk.OK, f.doAt(0, zk.Op{Kind: zk.Create, Path: path, Data: data(1_048_528 - 4)}))
	assert.Equal(t, zk.OK, f.doAt(0, zk.Op{Kind: zk.Set, Path: path, Data: data(1_048_555 - 4), Version: -1}))
	assert.Equal(t, zk.ConnectionLoss,
		f.doAt(0, zk.Op{Kind: zk.Set, Path: path, Data: data(1_048_555 - 3), Version: -1}))
	_, _, err = f.Heal(0, f.session, before, nil)
	require.NoError(t, err)
	// A multi has 17 bytes of overhead, plus 48 for each create.
	multi := zk.Op{
		Kind: zk.Multi,
		Ops:  []zk.Op{{Kind: zk.Create, Path: "/m", Data: data(maxRequestBytes - 17 - 48 - 2)}},
	}
	assert.Equal(t, zk.OK, f.doAt(0, multi))
	multi.Ops[0].Path = "/mm"
	assert.Equal(t, zk.ConnectionLoss, f.doAt(0, multi))
}
