package zkclient

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
)

// These tests cover config znodes and config change notifications.

func TestEntityConfigs(t *testing.T) {
	h, c := fixture(t)
	config, err := c.GetEntityConfigs("topics", "t")
	require.NoError(t, err)
	require.Equal(t, map[string]string{}, config)
	full := map[string]string{"retention.ms": "1000", "cleanup.policy": "compact"}
	require.NoError(t, c.SetOrCreateEntityConfigs("topics", "t", full))
	require.Equal(t, []string{
		"1 get /config/topics/t NONODE",
		"1 set /config/topics/t v-1 NONODE",
		"1 create /config/topics/t NONODE",
		"1 create /config/topics NONODE",
		"1 create /config OK",
		"1 create /config/topics OK",
		"1 create /config/topics/t OK",
	}, h.takeLog())
	config, err = c.GetEntityConfigs("topics", "t")
	require.NoError(t, err)
	require.Equal(t, full, config)
	reduced := map[string]string{"retention.ms": "1000"}
	require.NoError(t, c.SetOrCreateEntityConfigs("topics", "t", reduced))
	require.NoError(t, c.SetOrCreateEntityConfigs("topics", "u", reduced))
	require.NoError(t, c.SetOrCreateEntityConfigs("users", "<default>/clients/<default>", reduced))
	names, err := c.GetAllEntitiesWithConfig("topics")
	require.NoError(t, err)
	require.ElementsMatch(t, []string{"t", "u"}, names)
	h.takeLog()
	configs, failed, err := c.GetLogConfigs([]string{"t", "none"})
	require.NoError(t, err)
	require.Empty(t, failed)
	require.Equal(t, map[string]map[string]string{"t": reduced, "none": {}}, configs)
	require.Equal(t, []string{"2 get /config/topics/t OK", "2 get /config/topics/none NONODE"}, h.takeLog())

	require.NoError(t, c.DeleteTopicConfigs([]string{"t", "u"}, 0))
	config, err = c.GetEntityConfigs("topics", "t")
	require.NoError(t, err)
	require.Empty(t, config)
	h.put("/config/topics/bad", `{"config":{"retention.ms":1000}}`)
	_, _, err = c.GetLogConfigs([]string{"bad"})
	require.EqualError(t, err, `/config/topics/bad: config "retention.ms": expected a string`)
	c.testSession().expire()
	_, failed, err = c.GetLogConfigs([]string{"t"})
	require.NoError(t, err)
	require.ErrorIs(t, failed["t"], zk.SessionExpired)
}

func TestConcurrentlyCreatedConfigIsOverwritten(t *testing.T) {
	h, c := fixture(t)
	h.put("/config", "")
	h.put("/config/ips", "")
	c.testSession().faults = []fault{noFault, lostRequest}
	h.events = append(h.events, func() { h.put("/config/ips/1.2.3.4", "x") })
	require.NoError(t, c.SetOrCreateEntityConfigs("ips", "1.2.3.4", map[string]string{}))
	require.Equal(t, []string{
		"1 set /config/ips/1.2.3.4 v-1 NONODE",
		"Disconnected",
		"Connected",
		"1 create /config/ips/1.2.3.4 NODEEXISTS",
		"1 set /config/ips/1.2.3.4 v-1 OK",
	}, h.takeLog())
}

func TestConfigChangeNotification(t *testing.T) {
	h, c := fixture(t)
	require.NoError(t, c.CreateConfigChangeNotification("topics/topic1"))
	require.NoError(t, c.CreateConfigChangeNotification("topics/topic2"))
	require.Equal(t, []string{
		"1 create /config/changes NONODE",
		"1 create /config OK",
		"1 create /config/changes OK",
		"1 create /config/changes/config_change_ sequential OK",
		"1 create /config/changes NODEEXISTS",
		"1 create /config/changes/config_change_ sequential OK",
	}, h.takeLog())
	data, _, _ := h.store.Node("/config/changes/config_change_0000000001")
	require.Equal(t, `{"version":2,"entity_path":"topics/topic2"}`, string(data))
}
