package zkensemble

// This file starts test servers that use TLS and SASL.

import (
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// SecureForTest is like ForTest, but each server also has a TLS port, with a certificate for
// localhost from ca. Clients need one too, unless ssl.clientAuth is none. jaas is the content of the
// Server section of the JAAS file.
func SecureForTest(t testing.TB, o Options, ca *Certificate, jaas string) *Ensemble {
	t.Helper()
	jaasFile := filepath.Join(t.TempDir(), "jaas.conf")
	require.NoError(t, os.WriteFile(jaasFile, []byte("Server { "+jaas+"; };"), 0o600))
	config := map[string]string{
		"serverCnxnFactory":       "org.apache.zookeeper.server.NettyServerCnxnFactory",
		"authProvider.sasl":       "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
		"ssl.keyStore.location":   ca.Issue(t, "zookeeper", "localhost").CombinedFile,
		"ssl.trustStore.location": ca.File,
	}
	maps.Copy(config, o.Config)
	o.Config, o.TLS = config, true
	o.Java = append([]string{"-Djava.security.auth.login.config=" + jaasFile}, o.Java...)
	e := ForTest(t, o)
	for i := range e.Addresses() { // the TLS port opens after the plaintext one
		require.Eventually(t, func() bool {
			conn, err := net.Dial("tcp", fmt.Sprint("127.0.0.1:", e.TLSPort(i)))
			return err == nil && conn.Close() == nil
		}, time.Minute, 50*time.Millisecond)
	}
	return e
}
