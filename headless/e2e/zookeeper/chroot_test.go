//go:build slow

package zookeeper

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// This test checks that controllerscope never takes over or deletes another application's znodes on
// a real ZooKeeper.

// Only missing, empty or already claimed chroots can be used, and Clean leaves other data alone.
func TestChrootOwnership(t *testing.T) {
	addr := standalone(t).Connect()
	root := newLiveClient(t, addr+"/", nil)
	root.do(zk.Op{Kind: zk.Create, Path: "/theirs"}, zk.Op{Kind: zk.Create, Path: "/theirs/data", Data: []byte("x")},
		zk.Op{Kind: zk.Create, Path: "/empty"})

	_, err := zkreal.NewStore(address(t, addr+"/theirs"), nil)
	require.ErrorIs(t, err, zkreal.ErrForeignChroot)
	assert.Contains(t, err.Error(), "/theirs on "+addr+" contains other data (data); choose another chroot")
	_, err = zkreal.Clean(address(t, addr+"/theirs"), nil)
	require.ErrorIs(t, err, zkreal.ErrForeignChroot)
	assert.Equal(t, []string{"data"}, root.do(zk.Op{Kind: zk.Children, Path: "/theirs"})[0].Children)

	root.do(zk.Op{Kind: zk.Create, Path: "/leaf", Data: []byte("theirs")},
		zk.Op{Kind: zk.Create, Path: "/session", Mode: zk.Ephemeral})
	for chroot, content := range map[string]string{"/leaf": "6 bytes in the znode itself",
		"/session": "an ephemeral znode"} {
		err := zkreal.Prepare(address(t, addr+chroot), nil)
		require.ErrorIs(t, err, zkreal.ErrForeignChroot)
		assert.Contains(t, err.Error(),
			chroot+" on "+addr+" contains other data ("+content+"); choose another chroot")
		assert.Empty(t, root.do(zk.Op{Kind: zk.Children, Path: chroot})[0].Children, "chroot was modified")
	}

	s, err := zkreal.NewStore(address(t, addr+"/new/deep"), nil)
	require.NoError(t, err)
	assert.Regexp(t, `^/new/deep/run-\d{10}$`, s.Root())
	require.NoError(t, s.Shutdown())
	assert.Equal(t, []string{zkreal.MarkerNode}, root.do(zk.Op{Kind: zk.Children, Path: "/new/deep"})[0].Children)
	for chroot, removed := range map[string]int{"/new/deep": 3, "/never": 0} {
		n, err := zkreal.Clean(address(t, addr+chroot), nil)
		require.NoError(t, err)
		assert.Equal(t, removed, n, chroot)
	}
	assert.Equal(t, zk.NoNode, root.do(zk.Op{Kind: zk.Exists, Path: "/new"})[0].Err, "ancestor should be removed")

	require.NoError(t, zkreal.Prepare(address(t, addr+"/empty"), nil))
	require.NoError(t, zkreal.Prepare(address(t, addr+"/empty"), nil))
	root.do(zk.Op{Kind: zk.Create, Path: "/empty/ids"},
		zk.Op{Kind: zk.Create, Path: "/empty/ids/1", Mode: zk.Ephemeral})
	_, err = zkreal.Clean(address(t, addr+"/empty"), nil)
	assert.ErrorContains(t, err, "/empty is in use: /empty/ids/1 belongs to session 0x")
	assert.ErrorContains(t, err, "; stop that client or wait for its session to expire; nothing was removed")
	assert.Equal(t, []string{"1"}, root.do(zk.Op{Kind: zk.Children, Path: "/empty/ids"})[0].Children)
	root.do(zk.Op{Kind: zk.Delete, Path: "/empty/ids/1", Version: zk.AnyVersion},
		zk.Op{Kind: zk.Delete, Path: "/empty/ids", Version: zk.AnyVersion})
	n, err := zkreal.Clean(address(t, addr+"/empty"), nil)
	require.NoError(t, err)
	assert.Equal(t, 1, n)
	assert.Equal(t, zk.OK, root.do(zk.Op{Kind: zk.Exists, Path: "/empty"})[0].Err, "adopted chroot should remain")
}
