//go:build slow

package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/zkensemble"
)

// These tests run every command that has --zk against real servers that use TLS, ACLs and SASL.

// digestUsers has passwords within and beyond ISO 8859-1, which DIGEST-MD5 hashes differently.
const digestUsers = `org.apache.zookeeper.server.auth.DigestLoginModule required
	user_kafka="CANARY" user_latin="CANARY-é" user_chinese="CANARY-密码"`

// zkCommands returns a command line for every command that has --zk.
func zkCommands(t *testing.T) map[string][]string {
	return map[string][]string{
		"run":      {"run", "03-election"},
		"cluster":  {"cluster", "--brokers", "1"},
		"dump":     {"dump"},
		"diagnose": {"diagnose"},
		"clean":    {"clean"},
	}
}

// assertAllCommandsFail checks that every command fails with a single error that matches pattern.
func assertAllCommandsFail(t *testing.T, pattern, address string, flags ...string) {
	t.Helper()
	for _, command := range zkCommands(t) {
		assertZooKeeperError(t, pattern, slices.Concat(command, []string{"--zk", address}, flags)...)
	}
}

func assertZooKeeperError(t *testing.T, pattern string, args ...string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	code, stdout, stderr := runCLIContext(ctx, args...)
	assert.Equal(t, exitEnvironment, code, args)
	assert.Regexp(t, pattern, stderr, args)
	assertOneError(t, stderr)
	assertNoCanary(t, stdout, stderr)
}

// whileClusterRuns starts a broker with secure ACLs and calls test once it is the controller.
func whileClusterRuns(t *testing.T, flags []string, test func()) {
	record := filepath.Join(t.TempDir(), "trace")
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		code, stdout, stderr := runCLIContext(ctx, slices.Concat(zkCommands(t)["cluster"], flags,
			[]string{"--record", record, "--props", "zookeeper.set.acl=true", "listeners=PLAINTEXT://127.0.0.1:0"})...)
		assert.Equal(t, exitOK, code, stderr)
		assertNoCanary(t, stdout, stderr, string(readFile(t, record)))
	}()
	defer func() { cancel(); <-done }()
	require.Eventually(t, func() bool {
		_, tree, _ := runDump(flags...)
		return strings.Contains(tree, "brokerid") || t.Failed()
	}, waitTimeout, 100*time.Millisecond)
	test()
}

// assertAllCommandsWork runs every command in a chroot that only the given identity may modify.
func assertAllCommandsWork(t *testing.T, address string, flags ...string) {
	flags = append(flags, "--zk", address)
	succeeds := func(command ...string) {
		code, stdout, stderr := runCLI(slices.Concat(command, flags)...)
		assert.Equal(t, exitOK, code, "%v: %s%s", command, stdout, stderr)
		assertNoCanary(t, stdout, stderr)
	}
	whileClusterRuns(t, flags, func() {
		for name, command := range zkCommands(t) {
			if !slices.Contains([]string{"cluster", "clean"}, name) {
				succeeds(command...)
			}
		}
	})
	succeeds("run", "-f", tempFile(t, "reconnect.txt", startScript+
		"zk cut 0\nzk heal 0\nuntil idle\nzk expire 0\nuntil idle\n"))
	succeeds("cluster", "--brokers", "1,2", "-f", tempFile(t, "kill.txt",
		"until idle\nbroker kill 1\nclock +8s until controller[2].isActive\nexpect controller[2].isActive\nquit\n"))
	succeeds("clean")
}

func TestServerWithOptionalSecurity(t *testing.T) {
	t.Parallel()
	ca := zkensemble.NewCA(t, "Lab CA")
	server := zkensemble.SecureForTest(t,
		zkensemble.Options{Config: map[string]string{"ssl.clientAuth": "none"}}, ca, digestUsers)
	plain := server.Connect()
	byName, byIP := fmt.Sprint("localhost:", server.TLSPort(0)), fmt.Sprint("127.0.0.1:", server.TLSPort(0))
	right, wrong := tempFile(t, "right", "kafka:CANARY\n"), tempFile(t, "wrong", "kafka:CANARY2\n")

	t.Run("TLS and digest", func(t *testing.T) {
		assertAllCommandsWork(t, byName+"/digest", "--zk-ca", ca.File, "--zk-digest-file", right)
		mustRun(t, "dump", "--zk", byIP, "--zk-ca", ca.File, "--zk-server-name", "localhost")
	})
	t.Run("SASL", func(t *testing.T) {
		assertAllCommandsWork(t, plain+"/sasl", "--zk-sasl-file", right)
		for _, login := range []string{"latin:CANARY-é", "chinese:CANARY-密码"} {
			mustRun(t, "dump", "--zk", plain, "--zk-sasl-file", tempFile(t, "login", login))
		}
	})
	t.Run("errors", func(t *testing.T) {
		assertAllCommandsFail(t, "requires TLS.*--zk-tls", byName)
		assertAllCommandsFail(t, "requires TLS", byName+",127.0.0.1:1")
		assertAllCommandsFail(t, "does not use TLS.*--zk-tls", plain, "--zk-tls")
		assertAllCommandsFail(t, `unknown CA \(CN=Lab CA\).*--zk-ca`, byName, "--zk-tls")
		assertAllCommandsFail(t, "another host name.*--zk-server-name", byIP, "--zk-ca", ca.File)
		assertAllCommandsFail(t, `failed for user "kafka".*password in --zk-sasl-file`, plain, "--zk-sasl-file", wrong)
	})
	t.Run("ACLs", func(t *testing.T) { testSecureACLs(t, plain, right, wrong) })
}

func testSecureACLs(t *testing.T, server, right, wrong string) {
	address, conn := server+"/private", connect(t, server)
	require.NoError(t, conn.AddAuth("digest", []byte("kafka:CANARY")))
	whileClusterRuns(t, []string{"--zk", address, "--zk-digest-file", right}, func() {
		owner := gozk.DigestACL(gozk.PermAll, "kafka", canary)
		readable := slices.Concat(owner, gozk.WorldACL(gozk.PermRead))
		for path, want := range map[string][]gozk.ACL{
			"": readable, "/controller": readable, "/brokers/ids/1": readable,
			"/config/users": owner, "/config/brokers": owner, "/consumers": gozk.WorldACL(gozk.PermAll),
		} {
			got, _, err := conn.GetACL("/private" + path)
			require.NoError(t, err)
			assert.ElementsMatch(t, want, got, path)
		}
	})
	for _, name := range []string{"run", "cluster", "clean"} {
		command := append(zkCommands(t)[name], "--zk", address)
		assertZooKeeperError(t, "/private/.*NOAUTH.*anonymous.*--zk-digest-file", command...)
		assertZooKeeperError(t, "/private/.*NOAUTH.*password in --zk-digest-file is wrong",
			append(command, "--zk-digest-file", wrong)...)
	}
	code, _, stderr := runDump("--zk", address, "--zk-digest-file", wrong)
	assert.Equal(t, exitEnvironment, code)
	assert.Regexp(t, "(?s)cannot read /private/config/users.*password in --zk-digest-file is wrong", stderr)
	assertZooKeeperError(t, "create /private/lab: NOAUTH", "run", "03-election", "--zk", address+"/lab")

	// A chroot needs no permissions on the znodes above its parent.
	_, err := conn.Create("/private/open", nil, 0, gozk.WorldACL(gozk.PermAll))
	require.NoError(t, err)
	mustRun(t, "run", "03-election", "--zk", address+"/open/lab")

	for _, path := range []string{"/private/brokers/topics", "/private"} {
		_, err = conn.SetACL(path, gozk.DigestACL(gozk.PermAll, "kafka", canary), -1)
		require.NoError(t, err)
		code, stdout, stderr := runCLI("diagnose", "--zk", address)
		assert.NotEqual(t, exitOK, code, stdout)
		assert.Regexp(t, path+": .*--zk-digest-file", stderr)
	}
}

func assertClientCertificateErrors(t *testing.T, address string, ca *zkensemble.Certificate) {
	assertAllCommandsFail(t, "requires TLS", address)
	assertAllCommandsFail(t, "requires a client certificate.*--zk-cert", address, "--zk-ca", ca.File)
	assertAllCommandsFail(t, "rejected the client certificate in --zk-cert", address, "--zk-ca", ca.File,
		"--zk-cert", zkensemble.NewCA(t, "Other CA").Issue(t, "stranger").CombinedFile)
}

func TestServerThatRequiresSASL(t *testing.T) {
	t.Parallel()
	ca := zkensemble.NewCA(t, "Lab CA")
	server := zkensemble.SecureForTest(t,
		zkensemble.Options{Config: map[string]string{"sessionRequireClientSASLAuth": "true"}}, ca, digestUsers)
	secure, client := fmt.Sprint("localhost:", server.TLSPort(0)), ca.Issue(t, "kafka")
	jaas := tempFile(t, "jaas.conf", `Client { DigestLoginModule required username="kafka" password="CANARY"; };`)
	assertAllCommandsWork(t, secure+"/lab",
		"--zk-ca", ca.File, "--zk-cert", client.File, "--zk-key", client.KeyFile, "--zk-sasl-file", jaas)

	assertClientCertificateErrors(t, secure, ca)
	assertAllCommandsFail(t, "requires authentication.*--zk-sasl-file", server.Connect())
	assertAllCommandsFail(t, "requires authentication.*--zk-sasl-file", server.Connect(), "--zk-digest-file", jaas)
	assertAllCommandsFail(t, `failed for user "nobody"`, server.Connect(),
		"--zk-sasl-file", tempFile(t, "login", "nobody:CANARY"))
}

// This server also uses TLS 1.3, in which a client certificate is rejected after the handshake.
func TestServerWithKerberos(t *testing.T) {
	t.Parallel()
	ca := zkensemble.NewCA(t, "Lab CA")
	server := zkensemble.SecureForTest(t, zkensemble.Options{
		Config: map[string]string{"ssl.protocol": "TLSv1.3", "ssl.ciphersuites": "TLS_AES_128_GCM_SHA256"},
		Java:   []string{"-Djava.security.krb5.realm=LAB", "-Djava.security.krb5.kdc=localhost"},
	}, ca, fmt.Sprintf(`com.sun.security.auth.module.Krb5LoginModule required isInitiator=false storeKey=true
		useKeyTab=true keyTab=%q principal="zookeeper/localhost@LAB"`, tempFile(t, "keytab", "\x05\x02")))

	secure := fmt.Sprint("localhost:", server.TLSPort(0))
	assertClientCertificateErrors(t, secure, ca)
	assertAllCommandsWork(t, secure+"/lab", "--zk-ca", ca.File, "--zk-cert", ca.Issue(t, "kafka").CombinedFile)

	// These come last, because their sessions would expire while the server has to be idle.
	assertAllCommandsFail(t, "--zk-sasl-file.*Kerberos is not supported", server.Connect(),
		"--zk-sasl-file", tempFile(t, "login", "kafka:CANARY"))
}

func TestServerWithoutSecurity(t *testing.T) {
	onSharedZooKeeper(t, func(t *testing.T, s sharedZooKeeper) {
		assertAllCommandsFail(t, "does not use TLS", s.address, "--zk-tls")
		t.Setenv(saslVariable, "kafka:CANARY")
		assertAllCommandsFail(t, `does not offer SASL.*\$CONTROLLERSCOPE_ZK_SASL`, s.address)
	})
}
