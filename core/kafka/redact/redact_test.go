package redact

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// These tests cover the removal of secrets from znode data and trace events.

// Redaction removes every secret from znode data, under any chroot, and leaves the rest unchanged.
func TestZnode(t *testing.T) {
	// In want, # is the placeholder. An empty want means unchanged.
	for _, c := range []struct{ path, data, want string }{
		{"/config/users/a", `{"version":1,"config":{"SCRAM-SHA-256":"x","producer_byte_rate":"9"}}`,
			`{"version":1,"config":{"SCRAM-SHA-256":"#","producer_byte_rate":"9"}}`},
		{"/config/users/a/clients/b", ` { "config" : { "k" : "x" } , "version" : 1 } `,
			` { "config" : { "k" : "#" } , "version" : 1 } `},
		{"/config/brokers/1", `{"config":{"ssl.key.p\u0061ssword":"x","num.io.threads":"9"}}`,
			`{"config":{"ssl.key.p\u0061ssword":"#","num.io.threads":"9"}}`},
		{"/config/brokers/<default>", `{"config":{"listener.name.a.plain.sasl.jaas.config":"x"}}`,
			`{"config":{"listener.name.a.plain.sasl.jaas.config":"#"}}`},
		{"/config/brokers/1", `{"config":{"listener.name.a.password.encoder.secret":"x"}}`,
			`{"config":{"listener.name.a.password.encoder.secret":"#"}}`},
		{"/config/users/a", `{"config":{"k":"x"},"config":{}}`, `{"config":{"k":"#"},"config":{}}`},
		{"/config/users/a", `{"version":"x","old":{"k":"x"}}x`, `{"version":"#","old":["#"]}#`},
		{"/config/topics/t", `{"config":{"k":1234,"retention.ms":["x"],"segment.ms":5}}`,
			`{"config":{"k":["#"],"retention.ms":["#"],"segment.ms":5}}`},
		{"/config/users/a", `{"config":{"k":"x`, `#`},
		{"/config/users/a", `["x"]`, `#`},
		{"/config/users/a", ` `, `#`},
		{"/delegation_token/tokens/a", `{"config":{},"owner":"x"}`, `#`},
		{"/backup", `[{"config":{"k":"x"}},{"dbPassword":"x"}]`, `[{"config":{"k":"#"}},{"dbPassword":"#"}]`},
		{"/backup", `{"note":"salt=x,stored_key=y"}`, `{"note":"salt=#"}`},
		{"/backup", `{"SCRAM-SHA-512":"x`, `{"SCRAM-SHA-512":#`},
		{"/app", "user=a\ndb.password = x y", "user=a\ndb.password =#"},
		{"/app", "digest:super:D/InIHSb7yEEbrWz8b9l71RjZJU=:cdrwa", "digest:super:#:cdrwa"},
		{"/app", "postgres://a:x@db/orders", "postgres://a:#@db/orders"},
		{"/app", "-----BEGIN RSA PRIVATE KEY-----\nx", "-----BEGIN RSA PRIVATE KEY-----#"},

		{"/config/users/a", ``, ""},
		{"/config/topics/password", `{"version":1,"config":{"leader.replication.throttled.replicas":"0:1"}}`, ""},
		{"/brokers/ids/1", `{"listener_security_protocol_map":{"TOKEN":"SSL"},"endpoints":["TOKEN://secret:1"]}`, ""},
		{"/brokers/topics/secret", `{"partitions":{"0":[1,`, ""},
		{"/controller_epoch", "7\n", ""},
	} {
		want := strings.ReplaceAll(c.want, "#", Placeholder)
		if want == "" {
			want = c.data
		}
		for _, chroot := range []string{"", "/kafka", "/config/a/brokers"} {
			data := []byte(c.data)
			got := Znode(chroot+c.path, data)
			assert.Equal(t, want, string(got), chroot+c.path)
			assert.Equal(t, want, string(Znode(chroot+c.path, got)), "redacting twice")
			assert.Equal(t, c.data, string(data), "the argument was modified")
		}
	}
}

func TestSecretKeys(t *testing.T) {
	for _, key := range []string{
		"KAFKA_CLIENT_PASSWORDS", "passphrase", "ssl.key.passphrases", "keyPassPhrase", "PASS_PHRASE", "passcode",
		"pass", "DB_PASS", "storepass", "PASSWORD_2", "client.secrets", "AUTH_TOKENS", "API_KEYS", "credentials",
		"KAFKA_SASL_JAAS_CONFIG", "BASIC_AUTH_USER_INFO", "encryption.key", "passwords[0]",
		"KAFKA_CLIENT_PASSWORDS_LIST", "KAFKA_PASSWORD_ADMIN", "PASSWORD_ENV", "PASSWORD_ADMIN_USER",
	} {
		assert.Equal(t, "Bad "+key+"="+Placeholder, Text("Bad "+key+"=a,b"))
		assert.Equal(t, `{"`+key+`":"`+Placeholder+`"}`, string(Znode("/app", []byte(`{"`+key+`":"a"}`))))
	}
	for _, start := range []string{
		"keytool -storepass ", "gpg --passphrase ", "wrong passphrase '", "passphrase:", "Bad PASSPHRASE ",
		"password_admin=", "/opt/passphrase=",
	} {
		assert.Equal(t, start+Placeholder, Text(start+"a"))
	}
	for _, text := range []string{
		"bypass=true", `pass "-v"`, "Map(tokens-0 -> 1)", "/app/tokens: no data", "Map(password_resets -> 1)",
		"password.encoder.iterations = 4096", "KAFKA_PASSWORD_ENCODER_ITERATIONS=4096", "the password is wrong",
	} {
		assert.Equal(t, text, Text(text))
	}
}

func TestTraceEventDoesNotModifyItsArgument(t *testing.T) {
	event := func(secret string) env.TraceEvent {
		return env.TraceEvent{
			Data: events.ZkGetChildren{
				Children: []string{"/brokers/topics/password: no data", "bad password=" + secret},
			},
			Changes: state.Changes{
				state.Znode("/config/users/a").Data().Set(secret),
				state.Config("1", "users", "a").Set(state.Properties{"k": secret, "producer_byte_rate": "9"}),
				state.Configs.At("2").Unset(),
			},
		}
	}
	original := event("x")
	assert.Equal(t, event(Placeholder), TraceEvent(original))
	assert.Equal(t, event("x"), original)
}

func TestMaskHidesTheEndOfAVeryLongLine(t *testing.T) {
	head := strings.Repeat("中", 32<<10)
	assert.Equal(t, head+"***", Mask(head+"文ab", false))
}

func TestTraceEventKeepsJSONWhole(t *testing.T) {
	for line, want := range map[string]string{
		`{"password":"x","port":1}`: `{"password":"(redacted)","port":1}`,
		`{"password":"x","port":`:   `{"password":(redacted)`,
	} {
		got := TraceEvent(env.TraceEvent{Data: events.ToolPrinted{Line: line}})
		assert.Equal(t, events.ToolPrinted{Line: want}, got.Data)
	}
}

func TestHideRepeats(t *testing.T) {
	r := new(Redactor)
	for _, secret := range []string{"pin", "0123456789", "0123456789abcdef", "orders"} {
		r.Secret(secret)
	}
	suspects := []string{"zk create /db dbPass=Xy12hushed orders2024 appServer01"}
	hide := r.HideRepeats(suspects, map[string]bool{"orders": true})
	for text, want := range map[string]string{ // # is the placeholder
		"pin,pin spin pins":                  "#,# spin pins",
		"x0123456789x 0123456789abcdef":      "x#x #",
		"appServer01":                        "appServer01",
		"Xy12hushed in orders2024":           "# in orders2024",
		"orders-0":                           "orders-0",
		"is 0123456789abc… in …456789abcdef": "is #… in …#",
		"is 0123… or pi…":                    "is 0123… or pi…",
	} {
		assert.Equal(t, strings.ReplaceAll(want, "#", Placeholder), hide(text))
	}
}
