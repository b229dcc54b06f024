package server_test

import (
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/request"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

// Tests for the encryption of passwords in dynamic broker configs.

const keystore = "listener.name.ext.ssl.keystore.password"

// startWithProps starts broker 1 in a new simulation on store, with additional properties.
func startWithProps(t *testing.T, store zk.Store, props map[string]string) *sim.Simulation {
	setup := sim.Setup{
		Props: map[string]string{"controlled.shutdown.enable": "false", "auto.leader.rebalance.enable": "false",
			"password.encoder.iterations": "1024"},
		Brokers: []sim.BrokerSetup{{ID: 1}},
	}
	maps.Copy(setup.Props, props)
	cluster := sim.New(sim.Config{Setup: setup, Seed: 1, Store: store})
	t.Cleanup(func() { require.NoError(t, cluster.Close()) })
	start(t, cluster, 1)
	return cluster
}

func setPassword(t *testing.T, cluster *sim.Simulation, value string) request.EntityResult {
	out := cluster.SendToController(request.IncrementalAlterConfigs{Resources: []request.AlterConfigs{{
		Type: "brokers",
		Name: "1",
		Ops:  []request.ConfigOp{{Key: keystore, Value: value}},
	}}}, "brokers/1")
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	return out.Response.(request.EntityResponse).Entities[0]
}

// storedConfig returns the data of broker 1's config znode.
func storedConfig(t *testing.T, store *spyStore) string {
	id, _, _, err := store.Store.Open(0, 30_000)
	require.NoError(t, err)
	result, _, err := store.Store.Apply(0, id, zk.Op{Kind: zk.Get, Path: "/config/brokers/1"})
	require.NoError(t, err)
	return string(result.Data)
}

func restart(t *testing.T, cluster *sim.Simulation, store *spyStore, props map[string]string) *sim.Simulation {
	require.NoError(t, cluster.StopBroker(1))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	return startWithProps(t, store, props)
}

// Passwords require password.encoder.secret and are stored encrypted. After the secret changes,
// they are re-encrypted at startup if the old secret is configured, and ignored otherwise.
func TestPasswords(t *testing.T) {
	store := newSpyStore()
	cluster := startWithProps(t, store, nil)
	refused := setPassword(t, cluster, "hush")
	require.Equal(t, "INVALID_REQUEST", refused.Error.Error())
	require.Equal(t,
		"Invalid config value for resource ConfigResource(type=BROKER, name='1'): Password encoder "+
			"secret not configured", refused.Message)

	cluster = restart(t, cluster, store, map[string]string{"password.encoder.secret": "first"})
	require.Equal(t, "NONE", setPassword(t, cluster, "hush").Error.Error())
	first := storedConfig(t, store)
	require.Contains(t, first, `"`+keystore+`":"encryptedPassword:`)
	require.NotContains(t, first, "hush")
	require.Equal(t, "hush", cluster.Server(1).Levels().PerBroker[keystore])

	cluster = restart(t, cluster, store, map[string]string{"password.encoder.secret": "second",
		"password.encoder.old.secret": "first"})
	second := storedConfig(t, store)
	require.NotEqual(t, first, second)
	require.Equal(t, "hush", cluster.Server(1).Levels().PerBroker[keystore])
	said := strings.Join(store.configRequests(lastSession(store), 0), "\n")
	require.Contains(t, said,
		"set /config/brokers/1\ncreate /config/changes NODEEXISTS\ncreate /config/changes/config_change_",
		"re-encryption should create a change notification")

	cluster = restart(t, cluster, store, map[string]string{"password.encoder.secret": "second"})
	require.Equal(t, "hush", cluster.Server(1).Levels().PerBroker[keystore])
	cluster = restart(t, cluster, store, map[string]string{"password.encoder.secret": "third"})
	require.NotContains(t, cluster.Server(1).Levels().PerBroker, keystore)
	require.Equal(t, second, storedConfig(t, store), "the password should remain in ZooKeeper")
}
