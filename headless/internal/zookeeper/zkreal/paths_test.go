package zkreal

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
)

// Client paths are translated to server paths under a chroot and back.
func TestChrootPathTranslation(t *testing.T) {
	for path, want := range map[string]string{"/": "/r", "/a": "/r/a", "": "", "a": "a", "//": "/r//"} {
		assert.Equal(t, want, addRoot("/r", path), path)
		assert.Equal(t, path, addRoot("", path), path)
	}
	assert.Equal(t, "/r/", addRootToOp("/r", zk.Op{Kind: zk.Create, Path: "/", Mode: zk.EphemeralSequential}).Path)
	back, err := stripRoot("/r", "/r/a")
	require.NoError(t, err)
	assert.Equal(t, "/a", back)
	_, err = stripRoot("/r", "/run")
	assert.EqualError(t, err, "server path /run is outside chroot /r")
}
