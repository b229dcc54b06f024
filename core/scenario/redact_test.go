// This file tests that a redacted script has no secrets, and runs as the original does.

package scenario_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/redact"
	"controllerscope/core/scenario"
	"controllerscope/lessons/load"
)

const (
	alterBroker = "kafka-configs --bootstrap-server k:9092 --alter --broker 0 "
	keyPassword = "listener.name.ext.ssl.key.password"
	jaasConfig  = "listener.name.ext.plain.sasl.jaas.config"
	loginModule = `PlainLoginModule required username="a" password="hush";`
)

// Every secret in these scripts contains "hush".
var scriptsWithSecrets = []string{
	passwordScript,
	"config set brokers/0 " + keyPassword + "='hush \"1\"' myplugin=hush2 # was hush2",
	"config set brokers/0 " + jaasConfig + "='" + loginModule + "'",
	"config set topics/t my.plugin=hush\nconfig set users/alice bogus=5",
	"config set users/alice SCRAM-SHA-256=[password=hush]",
	"topic create u 1x1 config my.plugin=hush",
	"producer start app t-0 acks=all sasl.jaas.config=hush",
	"# config set brokers/0 " + keyPassword + "=hush\nbroker stop 1 # password: hush",
	`zk create /a {"db":{"password":"hush","pwd":["hush"],"url":"jdbc://me:hush@db"}}`,
	`zk create /a {"password":"hush"} # pwd=hush` + "\nzk create-seq /b 'password=hush' # hush",
	`zk set /config/topics/t {"version":1,"config":{"my.plugin":"hush","retention.ms":"5"}}`,
	`zk set /config/topics/t {"version":1,"config":{"my.plugin":"hush`,
	`config notify {"config":{"my.secret":"hush"}}`,
	alterBroker + "--add-config " + keyPassword + "=hush,log.cleaner.threads=2,myplugin=[hush,hush]",
	alterBroker + "\\\n  --add-config=" + keyPassword + "=hush hush -hush",
	alterBroker + "--add-config '" + jaasConfig + "=[" + loginModule + "]'",
	alterBroker + "--add-config '" + jaasConfig + "=" + loginModule + "'",
	alterBroker + "--add-config " + keyPassword + "=hush,hush",
	alterBroker + "--add-config " + keyPassword + " = hush",
	alterBroker + "--add-config " + keyPassword + "＝hush",
	"# " + keyPassword + "＝hush\nkafka-topics --bootstrap-server k:9092 --list --password hush",
	alterBroker + "--add-confg " + keyPassword + "=hush",
	alterBroker + "--delete-config " + keyPassword + "=hush",
	"KAFKA_OPTS=-Djavax.net.ssl.keyStorePassword=hush bin/kafka-topics.sh --zookeeper z:2181 --list",
	"kafka-configs --zookeeper z:2181 --alter --user a --add-config 'SCRAM-SHA-256=[iterations=8192,password=hush]'",
	"kafka-topics --bootstrap-server k:9092 --create --topic u --config my.plugin=hush",
	"cat > f <<EOF\n# password=hush\n" + jaasConfig + " = PlainLoginModule required \\\n  password=\"hush\";\n" +
		"my.secret hush\nlog.cleaner.threads=2\nEOF\n" + alterBroker + "--add-config-file f",
	"echo " + keyPassword + "=hush > f\necho -e 'a.pwd=hush\\nc.token:hush' >> f\n" +
		alterBroker + "--add-config-file f",
	"cat > f <<EOF\nClient {\n  PlainLoginModule required\n  user_a=\"hush\"\n  password=\"hush\";\n};\nEOF",
	"cat > f <<EOF\n-----BEGIN PRIVATE KEY-----\nhush\n-----END PRIVATE KEY-----\nEOF",
	"# -----BEGIN RSA PRIVATE KEY-----\n# hushA\n# hushB==\n# -----END RSA PRIVATE KEY-----",
	"cat > f <<EOF\n-----BEGIN PGP PRIVATE KEY BLOCK-----\n\nhush\n=hush\n-----END PGP PRIVATE KEY BLOCK-----\nEOF",
	"# the password is \"hush hush\"\nzk create /a https://me:hush/hush@db/app",
	"cat > f <<EOF\nkey=-----BEGIN PRIVATE KEY-----\nhush56789012345678\nEOF",
	`zk create /a {"pem":"-----BEGIN PRIVATE KEY-----\nhush\n-----END PRIVATE KEY-----\n"}`,
	`zk create /a {"headers":{"Authorization":"Bearer hush"},"jwt":"eyJhush.hush.hush","token":"hush"}`,
	"kafka-topics --bootstrap-server a:9092,me:hush@k:9092 --list",
	"kafka-topics --zookeeper z:2181 --list --user me:hush@k\nzk create /a --user=me:hush@db",
	"kafka-configs --zookeeper z:2181 --describe --user a me:hush@k --client password=hush",
	"kafka-configs --zookeeper z:2181 --describe --entity-name=https://me:hush@k --user --password hush",
	"zookeeper-shell z:2181 addauth digest me:hush",
	"[zk: z:2181] addauth  digest  张三:hush:hush\\hush\n[zk: z:2181] addauth digest \"me:hush\"",
	"kafka-topics --zookeeper z:2181 --list --password 'hush hush'",
	"# keytool -keypass hush -srcstorepass \"hush hush\"",
	"cat > f <<EOF\n> -----BEGIN PRIVATE KEY-----\n> hush\n> ...\n> hush=\n> -----END PRIVATE KEY-----\n> EOF",
	"get -s /config/brokers/0\n{\"a\":\"hush\"}\nzookeeper-shell z:2181 get /config/brokers/0\n{\"a\":\"hush\"}",
	"zk create /a root:123hush@db token=12-hush token=12:hush password=“hush hush”",
	"zk create /a api_key:hush,token:9hush secret:12-hush # access_key:SSLhush\nzk create /b {secret:hush}",
	"zk create /a token:123456:hush api_key:a+hush secret:d/hush access_key:12.hush secret:123456/hush",
	"cat f\n{\"password\":\n  \"hush\"}",
	`zookeeper-shell z:2181 create /a '{"password": "hush"}' world:anyone:cdrwa`,
	"zookeeper-shell z:2181 <<EOF\naddauth digest me:hush\ncreate -e /a password=hush\nEOF",
	`echo 'create /a "password = hush"' | zookeeper-shell z:2181`,
	`set -v 0 /config/topics/t '{"version":1,"config":{"a":"hush"}}'`,
	`set /config/topics/t {"version":1, "config": {"a": "hush"}}`,
	"create /a data digest:me:hush:cdrwa\ncreate /a data auth:me:hush:cdrwa",
	"get /config/topics/t\n" + `{"version":1,"config":{"a":"hush"}}`,
	`zk create /a {"password":"hush"}` + "\nuntil zk[/a].data.password = hush\n" +
		`expect zk[/a].data = '{"password":"hush"}' and zk[/a].data contains hush` + "\n" +
		"expect not zk[/a].data.password in [hush2, 'hush 3']",
	`zk set /config/topics/t {"version":1,"config":{"ssl.key.password":"hush"}}` +
		"\nuntil zk[/config/topics/t].data.config[ssl.key.password] = hush",
}

// outline returns what happens in a run, without the values.
func outline(r *scenario.Run) (names []string, failed bool) {
	failed = r.Finish() != nil
	for _, event := range r.Trace().Events {
		names = append(names, event.ID+" "+event.Name())
	}
	return names, failed
}

func TestRedactedScriptsRunAsTyped(t *testing.T) {
	const setup = passwordSetup + "topic create t 1x1\nuntil idle\n"
	for _, text := range scriptsWithSecrets {
		typed := scenario.Inputs{Setup: setup, Script: text + "\nuntil idle\n"}
		secrets := new(redact.Redactor)
		redacted, _ := typed.Redacted(secrets)
		again, lines := redacted.Redacted(new(redact.Redactor))
		assert.Equal(t, redacted, again, "a stored script must stay as it is")
		assert.Empty(t, lines, text)

		want, wantFailed := outline(start(t, typed, scenario.Options{}))
		r := start(t, redacted, scenario.Options{Secrets: secrets})
		got, failed := outline(r)
		assert.Equal(t, want, got, text)
		assert.Equal(t, wantFailed, failed, text)
		assert.False(t, strings.Contains(string(r.Trace().JSON()), "hush"), redacted.Script)
	}
}

func TestOnlyEqualSecretsShareAPlaceholder(t *testing.T) {
	const text = "broker config 0 a.password=1 b.password=(redacted-4)\n" +
		alterBroker + "\\\n --add-config c.password=two\n" +
		`zk create   /a {"password":"1","port":1}` + "\nbroker  stop 0\n"
	redacted, lines := scenario.Redact(text, new(redact.Redactor))
	assert.Equal(t, "broker config 0 a.password=(redacted-5) b.password=(redacted-4)\n"+
		alterBroker+"--add-config 'c.password=(redacted-6)'\n\n"+
		`zk create /a {"password":"(redacted-5)","port":1}`+"\nbroker  stop 0\n", redacted)
	assert.Equal(t, []int{1, 2, 4}, lines)
}

func TestOnlyWholeValuesAreReplaced(t *testing.T) {
	// In want, # is the first placeholder.
	for text, want := range map[string]string{
		`zk create /a user=a,password=x,port=1`:                   `zk create /a user=a,password=#,port=1`,
		`zk create /a password: x, owner: a`:                      `zk create /a password: #, owner: a`,
		`zk create /a {api_key:x} secret:2181`:                    `zk create /a {api_key:#} secret:2181`,
		`zk create /a api_key:123456 token:123456`:                `zk create /a api_key:# token:123456`,
		`zk create /a (token=x) and "y"`:                          `zk create /a (token=#) and "y"`,
		`zk create /a jdbc://db/a?password=x,y&ssl=true`:          `zk create /a jdbc://db/a?password=#&ssl=true`,
		`zk create /a {"note":"password=","pwd":"a \"b\"","n":1}`: `zk create /a {"note":"password=","pwd":"#","n":1}`,
		`zk create /a {"pwd":12,"token":12}`:                      `zk create /a {"pwd":"#","token":12}`,
		`create /a 'secret = "x y" z' world:anyone:cdrwa`:         `create /a 'secret = "#" z' world:anyone:cdrwa`,
		`zk set /config/topics/t {"config":{"a.pwd":12}}`:         `zk set /config/topics/t {"config":{"a.pwd":["#"]}}`,
		`zk create /a 密码 password：x，用户 a`:                         `zk create /a 密码 password：#，用户 a`,
		`zk create /a root:123456@tcp(db)/a root:123456@db:3306`:  `zk create /a root:#@tcp(db)/a root:#@db:3306`,
		`create /a "run --password x'y"`:                          `create /a "run --password #"`,
		`zk create /a {auth:"digest me:x:y",n:1}`:                 `zk create /a {auth:"digest me:#",n:1}`,
		`broker config 0 a.b=x num.io.threads=2`:                  `broker config 0 a.b=# num.io.threads=2`,
	} {
		got, _ := scenario.Redact(text, new(redact.Redactor))
		assert.Equal(t, strings.ReplaceAll(want, "#", "(redacted-1)"), got)
	}
}

func TestRedactedLinesAreThoseOfTheFile(t *testing.T) {
	inputs, err := scenario.ReadFile("f", "#@seed 2\ncluster a.pwd=x\n#@end-setup\n\n# pwd=y\nbroker start 0\n")
	require.NoError(t, err)
	_, lines := inputs.Redacted(new(redact.Redactor))
	assert.Equal(t, []int{2, 5}, lines)
}

func TestAnExpressionThatLooksIntoASecretIsRefused(t *testing.T) {
	const create = `zk create /a {"password":"hush \"1\"","pwd":1234}` + "\n"
	for text, line := range map[string]string{
		create + "until idle\nexpect zk[/a].data contains hus":                "3: expect",
		create + "until idle\nexpect not zk[/a].data.password contains hus":   "3: expect",
		create + "until idle\nexpect zk[/a].data contains 'ush \\\"'":         "3: expect",
		create + "until idle\nexpect zk[/a].data.pwd > 1000":                  "3: expect",
		create + "until idle\nexpect zk[/a].data contains redacted":           "3: expect",
		`zk create /a {"pwd":"a\z"}` + "\nuntil zk[/a].data.pwd":              "2: until",
		create + "until zk[/a].data contains hus":                             "2: until",
		create + "clock 1s until zk[/a].data contains hus":                    "2: clock",
		"never zk[/a].data contains hus\n" + create + "until idle\n# the end": "1: never",
	} {
		secrets := new(redact.Redactor)
		inputs, _ := scenario.Inputs{Script: text}.Redacted(secrets)
		err := start(t, inputs, scenario.Options{Secrets: secrets}).Finish()
		assert.EqualError(t, err, "script:"+line+": "+scenario.ErrDependsOnSecret.Error(), text)
	}
}

func TestScriptsWithoutSecretsAreNotRedacted(t *testing.T) {
	texts := []string{
		"cluster  brokers=0,1 racks=a,b\r\nconfig set topics/password retention.mss=5 broker=1 # the key is misspelled",
		"kafka-configs --zookeeper z:2181 --alter --user CN=alice,OU=ops --add-config producer_byte_rate=5",
		`zk create /lock {"owner":"a","token":33,"pass":"first","config":{"mode":"a"},"secret":null}`,
		`zk create /lock "token: 1, owner: a"` + "\n" + `expect not zk[/lock].data contains "token: 2"`,
		"# first pass: kill the leader\n# the fencing token: an epoch\n# expect zk[/app/token] = 0\n# a.b=c",
		"create /myapp/config/users/bob ten\nget /myapp/config/users/bob\n{\"a\":\"b\"}",
		`expect zk[/config/topics/t].data contains '"config":{"retention.ms":"1000"}'`,
		`expect event.args.arguments contains "ssl.key.password=[hidden]"`,
		"cat > f <<EOF\nmy.plugin=fast\nsuper.users=User:alice@EXAMPLE.COM\ntoken expired\nEOF",
		`zk create /b {"listener_security_protocol_map":{"TOKEN":"SSL"},"endpoints":["TOKEN://secret:1"]}`,
		"# is token=33? (token=34): `token=35`\n# A 拿到 token=33，B 拿到token=34后写入。\n# token：递增的 ID",
		"zk create /lock token=33|owner=a\n# expect zk[/lock].data.token != none\nzk create /owner pid:42@host1",
		"create /password=a password= world:anyone:cdrwa\nzkCli -server z:2181 set /a password= -v 1",
		"# after -----BEGIN PRIVATE KEY-----\nbroker stop 0\n# before -----END PRIVATE KEY-----",
		"zk create /a https://host:8443/@alice\nzk create /b http://[::1]:80/a@b\n# the password is hidden",
		"zk create /a A:SSL,SECRET:SASL_SSL,token:plaintext secret:2181,secret:2182/a SECRET://a:1 # Secret::new",
		"# Connect to secret:2181. Then use (secret:2182) or `secret:2183`\n# 连接 secret:2181。",
		"create /a email:alice@example.com sasl:secret:cdrwa,sasl:token:r",
		"kafka-configs --zookeeper z:2181 --describe --user svc:a@corp --client app:a@host",
		"kafka-configs --zookeeper z:2181 --describe --entity-type users --entity-name=svc:a@corp",
		"echo hello world > f\nproducer start app t-0 acks=all every=2s\nexpect event.args.client = admin",
	}
	for _, name := range load.LessonIDs() {
		l, err := load.BuiltInLesson(name)
		require.NoError(t, err)
		for _, r := range l.Runs {
			texts = append(texts, r.Setup, r.Script)
		}
	}
	for _, text := range texts {
		redacted, lines := scenario.Redact(text, new(redact.Redactor))
		assert.Equal(t, text, redacted)
		assert.Empty(t, lines)
	}
}

func TestErrorsDoNotQuoteSecrets(t *testing.T) {
	for _, text := range []string{
		"config set brokers/0 " + keyPassword + "='hush",
		"config set brokers/0 " + jaasConfig + "=" + loginModule,
		"config set brokers/0 my.plugin = hush",
		"config set brokers/0 " + keyPassword + "＝hush",
		"config set brokers/0 " + keyPassword + "：hush",
		"config set brokers/0 " + keyPassword + " hush",
		"config delete brokers/0 " + keyPassword + "=hush",
		"config set brokers/x " + keyPassword + "=hush # hush",
		"broker stop 1 'password=hush",
		"confg set brokers/0 my.plugin=hush",
		keyPassword + "=hush",
		keyPassword + `="hush"`,
		keyPassword + `='hu'sh"hush"`,
		"fix password='hush'",
		"kafka-topicz --bootstrap-server me:hush@k:9092",
		"me:hush@k:9092",
		`expect event.name = "password=hush"`,
		`zk sett /a {"password":"hush"}`,
		"zk create-seq /config/users/a 'hush",
		"broker config 9 password.encoder.secret=hush",
		alterBroker + "--add-config my.plugin='hush",
		"kafka-console-producer --producer-property ssl.key.password=hush",
		"expect zk[/a].data.password = hush",
		"expect zk[/a].data.password == hush",
		"expect zk[/a].data[password] == hush",
	} {
		r, err := scenario.Start(scenario.Inputs{Script: text}, scenario.Options{Record: true})
		if err == nil {
			err = r.Finish()
			require.NoError(t, r.Close())
		}
		require.Error(t, err, text)
		assert.NotContains(t, err.Error(), "hush")
	}
}

func BenchmarkRedact(b *testing.B) {
	partition := `{"topic":"tokens","partition":1,"replicas":[0,1,2],"log_dirs":["any","any","any"]}`
	for name, text := range map[string]string{
		"comments": strings.Repeat("# first pass: the controller elects a leader, and tells each broker\n", 14_000),
		"plan":     "cat > f <<EOF\n{\"partitions\":[" + strings.Repeat(partition+",", 9_999) + partition + "]}\nEOF\n",
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				inputs, _ := scenario.ReadFile("f", text)
				inputs.Redacted(new(redact.Redactor))
			}
		})
	}
}
