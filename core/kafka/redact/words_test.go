package redact

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSuspectWord(t *testing.T) {
	for line, want := range map[string]string{
		"# no password is needed":                             "password",
		"zk create /a 密码：hush":                                "密码",
		`user_alice="hush"`:                                   "user_",
		"zk create /a me:hush@db":                             "user:password@",
		"zk create /a master.key=hush":                        "master.key",
		"Authorization: Basic dXNlcjpwYXNz":                   "Authorization",
		`zk create /a {"dbPass":"hush"}`:                      "Pass",
		"zk create /a port 2181 pass=hush":                    "pass",
		"# admin pass: hush":                                  "pass",
		"# ./client.sh --user alice --pass hush":              "pass",
		"zk create /db user alice, pass Hu5hHu5h":             "pass",
		"# Hu5hHu5h is the db_pw":                             "pw",
		"# 口令 Hu5hHu5h":                                       "口令",
		"# api key: hush":                                     "api key",
		"secret_id=hush":                                      "secret",
		"credentials:":                                        "credentials",
		"# secret: correct hush1234 battery":                  "secret",
		"# the token for alice is hush1234":                   "token",
		"# my API key is hush":                                "API key",
		"# secret: hush for staging":                          "secret",
		"create /app token hush":                              "token",
		"# the token is hush":                                 "token",
		"# the token for alice is hush for now":               "token",
		"# token 是 hush":                                      "token",
		"# use token hush for staging":                        "token",
		"# the API key for prod: hush":                        "API key",
		"# token (staging): hush":                             "token",
		"# API key for the dashboard:":                        "API key",
		"# the secret is correct horse battery":               "secret",
		"# token - hush":                                      "token",
		"# credentials are admin and hush":                    "credentials",
		"echo hush > secrets/db.txt":                          "secrets",
		"# log in with token hush before class":               "token",
		"# my secret is hush so do not share it":              "secret",
		"# the API key for the lab is hush until Friday":      "API key",
		"# 用 token hush 登录":                                   "token",
		"# we got the token from the lab last week: Hu5hHu5h": "token",
		"# token hush":                                        "token",
		"# auth: alice hush":                                  "auth",
		"# token: open sesame":                                "token",
		"# 口令：hush":                                           "口令",
		"Authorization: Basic hush":                           "Authorization",
		"# the secret is hush":                                "secret",
		"# credentials alice/hush":                            "credentials",
		"vault login --token hush":                            "token",
		"<client-secret>hush</client-secret>":                 "secret",
		`{"name":"API_TOKEN","value":"hush"}`:                 "TOKEN",
		"create /secrets/db hush":                             "secrets",
		"echo hush > db-secret.txt":                           "secret",
		"create /a data digest:alice:hush:cdrw":               "digest",
	} {
		assert.Equal(t, want, SuspectWord(line), line)
	}
}

func TestEveryKeyThatTextCutsAtIsSuspect(t *testing.T) {
	for _, key := range strings.Fields("password db.pwd db_pass pass secret api.token hmac credentials jaas.config " +
		"scram_sha_256 user.info stored_key server.key master.key signing-key sharedKey token2 Authorization") {
		for _, form := range []string{"%s=hush", "%s = hush", `{"%s":"hush"}`, "%s: hush4me"} {
			line := fmt.Sprintf(form, key)
			require.NotContains(t, Text(line), "hush")
			assert.NotEmpty(t, SuspectWord(line), line)
		}
	}
}

func TestEverydayWordsAreNotSuspect(t *testing.T) {
	for _, line := range []string{
		"# The controller epoch is a fencing token",
		"# the token is stale, so the write is rejected",
		"# the token grows to 0x100000002",
		"# Token: a number that only grows",
		"# token：用来隔离旧的 Controller",
		"# second pass: compare",
		"# pass leadership to broker 1, and let 86400000 ms pass",
		"# bypass the proxy on appServer01",
		"# ./check.sh --pass --verbose",
		"# no auth, no credentials needed",
		"# LeaderAndIsr has API key 4",
		"# a digest of the log is no secret",
		"ls /delegation_token",
		"set /token 2",
		"# Authorization: ACLs",
		"# Authorization: ACLs control access",
		"# 口令：不需要",
		"# Fencing token: czxid",
		"# the old token is rejected",
		"# token ring",
		"# the token is checked against ZooKeeper",
		"# the token is the broker generation",
		"# the token is higher after failover",
		"# the token is sent with each request",
		"# the token prevents a stale write",
		"# apiKey=4, apiVersion=5",
		"expect zk[/a].data.token = zk[/b].data.token",
		"# pass: kill the controller",
		"create /locks/token-holder broker-1",
		"expect zk[/a].data.token > zk[/b].data.token",
		"# the token is stale",
		"# /delegation_token has no children",
		"zk create /a bypass=on",
		`zk create /a {"hasToken":true,"token.ttl":60}`,
		"broker config 1 delegation.token.expiry.time.ms=86400000 sasl.enabled.mechanisms=SCRAM-SHA-256,OAUTHBEARER",
		"kafka-configs --alter --delete-config SCRAM-SHA-512 --entity-type users --entity-name alice",
		"kafka-reassign-partitions --command-config /etc/kafka/secrets/admin.conf --throttle 50000000",
	} {
		assert.Empty(t, SuspectWord(line), line)
	}
}

func TestTextHidesTheLoginOfAnAddress(t *testing.T) {
	for text, want := range map[string]string{
		"admin:hush@localhost:2181 ls /": "admin:(redacted)@localhost:2181 ls /",
		"dsn=root:hu@sh@tcp(db:3306)/x":  "dsn=root:(redacted)@tcp(db:3306)/x",
		"User:alice@EXAMPLE.COM":         "User:alice@EXAMPLE.COM",
		"voters=a:9092,1@b:9093":         "voters=a:9092,1@b:9093",
	} {
		assert.Equal(t, want, Text(text))
	}
}
