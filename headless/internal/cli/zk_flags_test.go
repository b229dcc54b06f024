//go:build slow

package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/zkensemble"
)

// These tests cover the ZooKeeper security flags up to the point of connecting.

func TestEveryZooKeeperCommandHasSecurityFlags(t *testing.T) {
	t.Parallel()
	for _, cmd := range allCommands() {
		if lookupFlag(cmd, "zk") == nil || cmd.HasSubCommands() || cmd.Name() == "zkcli" { // which Java connects
			continue
		}
		name := strings.TrimPrefix(cmd.CommandPath(), "controllerscope ")
		assert.Contains(t, zkCommands(t), name, "test it against secured servers")
		new(zkFlags).securityFlags().VisitAll(func(flag *pflag.Flag) {
			assert.NotNil(t, lookupFlag(cmd, flag.Name), "%s lacks --%s", name, flag.Name)
		})
	}
}

func TestInvalidSecurityFlags(t *testing.T) {
	t.Parallel()
	ca := zkensemble.NewCA(t, "Lab CA")
	client := ca.Issue(t, "kafka")
	files := strings.NewReplacer(
		"CERTIFICATE", client.File,
		"OTHER_KEY", ca.KeyFile,
		"JKS", tempFile(t, "store", "\xfe\xed\xfe\xed\x00\x00\x00\x02"),
		"PKCS12", tempFile(t, "store", "\x30\x05\x02\x01\x03\x30\x00"),
		"ENCRYPTED", tempFile(t, "key", "-----BEGIN ENCRYPTED PRIVATE KEY-----\nCANARY"),
		"TEXT", tempFile(t, "text", "CANARY"),
		"EMPTY", tempFile(t, "empty", ""),
	)
	for flags, want := range map[string]string{
		"--zk-tls":                                        "--zk-tls requires --zk",
		"--zk kafka:CANARY@h:2181":                        "--zk cannot contain credentials",
		"--zk kafka:CANARY/x@h":                           "--zk cannot contain credentials",
		"--zk h --zk-digest-file kafka:CANARY":            "--zk-digest-file: cannot read the file",
		"--zk h --zk-sasl-file TEXT":                      "--zk-sasl-file: want one line",
		"--zk h --zk-key OTHER_KEY":                       "--zk-key requires --zk-cert",
		"--zk h --zk-ca JKS":                              "--zk-ca: .*Java key store.*keytool -list",
		"--zk h --zk-ca EMPTY":                            "--zk-ca: .*not in PEM format",
		"--zk h --zk-ca OTHER_KEY":                        "--zk-ca: .*no valid certificate",
		"--zk h --zk-cert PKCS12":                         "--zk-cert: .*PKCS12.*openssl pkcs12",
		"--zk h --zk-cert CERTIFICATE":                    "no private key.*--zk-key",
		"--zk h --zk-cert CERTIFICATE --zk-key ENCRYPTED": "--zk-key: .*encrypted.*openssl pkey",
		"--zk h --zk-cert CERTIFICATE --zk-key OTHER_KEY": "does not match",
		"--zk h --props zookeeper.set.acl=true":           "requires --zk with --zk-sasl-file",
		"--zk h --props zookeeper.ssl.client.enable=true": "use --zk-tls",
	} {
		code, _, stderr := runCLI(strings.Fields("cluster " + files.Replace(flags))...)
		assert.Equal(t, exitUsage, code, flags)
		assert.Regexp(t, want, stderr)
		assertNoCanary(t, stderr)
	}
}

func TestAddressHidesSecrets(t *testing.T) {
	t.Setenv(digestVariable, "kafka:CANARY")
	t.Setenv(saslVariable, "overridden by the file")
	address, err := zkFlags{connect: "h/a@b", saslFile: tempFile(t, "login", "kafka:CANARY")}.address()
	require.NoError(t, err)
	for _, value := range []any{address, address.Security, *address.Security.Digest, *address.Security.SASL} {
		assertNoCanary(t, fmt.Sprintf("%v %+[1]v %#[1]v %[1]s", value))
	}
}
