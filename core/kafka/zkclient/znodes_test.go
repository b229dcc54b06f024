package zkclient

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/zk"
)

// These tests cover the generic znode operations, such as recursive create and delete.

// The expected requests match the startup of the first broker in the recording 01-start-racks.
func TestTopLevelPathsAndClusterID(t *testing.T) {
	h := newHarness(t)
	c := h.client("1")
	require.NoError(t, c.CreateTopLevelPaths())
	_, found, err := c.GetClusterID()
	require.NoError(t, err)
	require.False(t, found)
	id, err := c.CreateOrGetClusterID("Hzvog2WQRpa76HbTpr9boA")
	require.NoError(t, err)
	require.Equal(t, "Hzvog2WQRpa76HbTpr9boA", id)
	require.Equal(t, []string{
		"1 create /consumers OK",
		"1 create /brokers/ids NONODE", "1 create /brokers OK", "1 create /brokers/ids OK",
		"1 create /brokers/topics OK",
		"1 create /config/changes NONODE", "1 create /config OK", "1 create /config/changes OK",
		"1 create /admin/delete_topics NONODE", "1 create /admin OK", "1 create /admin/delete_topics OK",
		"1 create /brokers/seqid OK", "1 create /isr_change_notification OK", "1 create /latest_producer_id_block OK",
		"1 create /log_dir_event_notification OK", "1 create /config/topics OK", "1 create /config/clients OK",
		"1 create /config/users OK", "1 create /config/brokers OK", "1 create /config/ips OK",
		"1 get /cluster/id NONODE",
		"1 create /cluster/id NONODE", "1 create /cluster OK", "1 create /cluster/id OK",
	}, h.takeLog())
	data, _, _ := h.store.Node("/brokers/ids")
	require.Nil(t, data)

	require.NoError(t, c.CreateTopLevelPaths(), "existing paths are not an error")
	require.Len(t, h.takeLog(), 14)
	id, err = c.CreateOrGetClusterID("another")
	require.NoError(t, err)
	require.Equal(t, "Hzvog2WQRpa76HbTpr9boA", id)
	require.Equal(t, []string{"1 create /cluster/id NODEEXISTS", "1 get /cluster/id OK"}, h.takeLog())
}

func TestCreateRecursive(t *testing.T) {
	h, c := fixture(t)
	require.NoError(t, c.CreateRecursive("/create-newrootpath", nil, true))
	require.NoError(t, c.CreateRecursive("/create/some/path", []byte("x"), true))
	require.Equal(t, []string{
		"1 create /create-newrootpath OK",
		"1 create /create/some/path NONODE",
		"1 create /create/some NONODE",
		"1 create /create OK",
		"1 create /create/some OK",
		"1 create /create/some/path OK",
	}, h.takeLog())
	require.NoError(t, c.CreateRecursive("/create/some/path", nil, false))
	require.ErrorIs(t, c.CreateRecursive("/create/some/path", nil, true), zk.NodeExists)
	require.EqualError(t, c.CreateRecursive("create-invalid-path", nil, false),
		`path "create-invalid-path" must begin with a slash`)
	data, _, _ := h.store.Node("/create/some/path")
	require.Equal(t, "x", string(data))
}

func TestDeleteRecursive(t *testing.T) {
	h, c := fixture(t)
	existed, err := c.DeleteRecursive("/delete/does-not-exist", kafka.MatchAnyVersion)
	require.NoError(t, err)
	require.False(t, existed)
	require.NoError(t, c.MakeSurePersistentPathExists("/delete/some/path"))
	h.takeLog()
	existed, err = c.DeleteRecursive("/delete", 0)
	require.NoError(t, err)
	require.True(t, existed)
	fenced := func(path string) string { return "1 multi[check /controller_epoch v0, delete " + path + " v-1] OK" }
	require.Equal(t, []string{
		"1 children /delete OK",
		"1 children /delete/some OK",
		"1 children /delete/some/path OK",
		fenced("/delete/some/path"),
		fenced("/delete/some"),
		fenced("/delete"),
	}, h.takeLog())
	_, err = c.DeleteRecursive("delete-invalid-path", kafka.MatchAnyVersion)
	require.EqualError(t, err, `path "delete-invalid-path" must begin with a slash`)
	_, err = c.DeleteRecursive("/controller_epoch", 9)
	require.ErrorIs(t, err, ErrControllerMoved)
}

func TestDataAndVersion(t *testing.T) {
	h, c := fixture(t)
	data, version, err := c.GetDataAndVersion("/testpath")
	require.NoError(t, err)
	require.Nil(t, data)
	require.Equal(t, UnknownVersion, version)
	updated, version, err := c.ConditionalUpdatePath("/testpath", nil, 0, nil)
	require.NoError(t, err)
	require.False(t, updated)
	require.Equal(t, UnknownVersion, version)
	h.put("/testpath", "")
	for i, text := range []string{"version1", "version2"} {
		updated, version, err = c.ConditionalUpdatePath("/testpath", []byte(text), int32(i), nil)
		require.NoError(t, err)
		require.True(t, updated)
		require.EqualValues(t, i+1, version)
		data, version, err = c.GetDataAndVersion("/testpath")
		require.NoError(t, err)
		require.Equal(t, text, string(data))
		require.EqualValues(t, i+1, version)
	}
	updated, version, err = c.ConditionalUpdatePath("/testpath", nil, 0, nil)
	require.NoError(t, err)
	require.False(t, updated)
	require.Equal(t, UnknownVersion, version)
	updated, version, err = c.ConditionalUpdatePath("/testpath", nil, 0,
		func() (bool, int32, error) { return true, 2, nil })
	require.NoError(t, err)
	require.True(t, updated)
	require.EqualValues(t, 2, version)
}

func TestSequentialPaths(t *testing.T) {
	h, c := fixture(t)
	_, err := c.CreateSequentialPersistentPath("/testpath/sequence_", nil)
	require.ErrorIs(t, err, zk.NoNode)
	h.put("/testpath", "")
	for _, want := range []string{"/testpath/sequence_0000000000", "/testpath/sequence_0000000001"} {
		name, err := c.CreateSequentialPersistentPath("/testpath/sequence_", nil)
		require.NoError(t, err)
		require.Equal(t, want, name)
	}
	// The retry after a lost response creates a second znode.
	c.testSession().faults = []fault{lostResponse}
	name, err := c.CreateSequentialPersistentPath("/testpath/sequence_", nil)
	require.NoError(t, err)
	require.Equal(t, "/testpath/sequence_0000000003", name)
}
