//go:build slow

package zookeeper

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/zkconn"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/testkit/zkensemble"
)

// A real-time session authenticates on every connection. This server would close the session if
// any request, including setWatches, came before SASL.
func TestReconnectAuthenticatesFirst(t *testing.T) {
	ca := zkensemble.NewCA(t, "Lab CA")
	server := zkensemble.SecureForTest(t, zkensemble.Options{
		Config: map[string]string{"sessionRequireClientSASLAuth": "true", "ssl.clientAuth": "none"},
	}, ca, `org.apache.zookeeper.server.auth.DigestLoginModule required user_kafka="secret"`)
	login, err := zkconn.ParseLogin("test", "kafka:secret")
	require.NoError(t, err)
	roots, err := os.ReadFile(ca.File)
	require.NoError(t, err)
	a := address(t, fmt.Sprintf("localhost:%d/", server.TLSPort(0)))
	a.Security, a.SecureACLs = zkconn.Security{TLS: &zkconn.TLS{}, SASL: login, Digest: login}, true
	require.NoError(t, a.Security.TLS.SetCA(roots))

	var link network
	client, other := openLiveClient(t, a, link.dial), openLiveClient(t, a, nil)
	for _, path := range []string{"/first", "/second"} {
		client.do(zk.Op{Kind: zk.Exists, Path: path, Watch: true})
		link.setDown(true)
		client.await("Disconnected")
		other.do(zk.Op{Kind: zk.Create, Path: path})
		link.setDown(false)
		client.await("NodeCreated " + path)
		results := client.do(zk.Op{Kind: zk.Create, Path: path + "/a"}, zk.Op{Kind: zk.GetACL, Path: path + "/a"})
		var schemes []string
		for _, entry := range results[1].ACL {
			schemes = append(schemes, entry.Scheme)
		}
		assert.ElementsMatch(t, []string{"sasl", "digest", "world"}, schemes)
	}

	rejections := make(chan error, 100)
	a.OnRejection = func(err error) { rejections <- err }
	a.Security.SASL, err = zkconn.ParseLogin("test", "kafka:outdated")
	require.NoError(t, err)
	connector := zkreal.NewConnector(zkreal.LiveOptions{Address: a, Lock: func() {}, Unlock: func() {}})
	defer connector.Open(&liveClient{}, zk.Options{TimeoutMS: 10_000}).Close()
	assert.ErrorContains(t, <-rejections, "SASL authentication failed")
}
