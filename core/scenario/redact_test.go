// This file tests which secrets of a script are replaced, which lines lead to a question, and that the rest stays.

package scenario_test

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/redact"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/lessons/load"
)

const (
	alterBroker = "kafka-configs --bootstrap-server k:9092 --alter --broker 0 "
	keyPassword = "listener.name.ext.ssl.key.password"
	jaasConfig  = "listener.name.ext.plain.sasl.jaas.config"
	loginModule = `PlainLoginModule required username="a" password="hush";`
)

// Every secret in these scripts contains "hush".
var parsedSecrets = []string{
	passwordScript,
	"config set brokers/0 " + keyPassword + "='hush \"1\"' myplugin=hush2",
	"config set brokers/0 " + jaasConfig + "='" + loginModule + "'",
	"config set topics/t my.plugin=hush\nconfig set users/alice bogus=5",
	"config set users/alice SCRAM-SHA-256=[password=hush]",
	"topic create u 1x1 config my.plugin=hush",
	alterBroker + "--add-config " + keyPassword + "=hush,log.cleaner.threads=2,myplugin=[hush,hush]",
	alterBroker + "\\\n  --add-config=" + keyPassword + "=hush hush -hush",
	alterBroker + "--add-config '" + jaasConfig + "=[" + loginModule + "]'",
	alterBroker + "--add-config " + keyPassword + "=hush,hush",
	alterBroker + "--delete-config " + keyPassword + "=hush",
	"kafka-configs --zookeeper z:2181 --alter --user a --add-config 'SCRAM-SHA-256=[iterations=8192,password=hush]'",
	"kafka-topics --bootstrap-server k:9092 --create --topic u --config my.plugin=hush",
	"zookeeper-shell z:2181 addauth digest me:hush",
	"addauth digest me:hush",
	"[zk: z:2181] addauth  digest  张三:hush:hush\\hush\n[zk: z:2181] addauth digest \"me:hush\"",
	"zookeeper-shell z:2181 <<EOF\naddauth digest me:hush\nls /\nEOF",
	"never zk[/config/topics/t].data contains hush\nconfig set brokers/0 my.plugin=hush\nuntil idle\n" +
		"expect zk[/config/brokers/0].data.config[ssl.key.password] in [hush, other]\n" +
		`expect zk[/config/brokers/0].data contains '"my.plugin":"hush"'`,
}

// In these, the line with "hush" is to be asked about.
var freeTextSecrets = []string{
	"config set brokers/0 myplugin.key=hush2 # was hush2",
	"zk create /a hush-hush!\nbroker config 1 my.pass=hush-hush",
	"zk create /a hush-hush!\nbroker config 1 my.pass=hush-hush my.mode=hush-hush",
	"zk create /a hush4Me2\nbroker config 1 my.plugin=hush4Me2",
	"zk create /a hush\nbroker config 1 acme.license=hush",
	"zk create /a hush\nbroker config 1 acme.lic=hush",
	"zk create /a hush\nbroker config 1 acme.creds=hush",
	"zk create /a hush\nbroker config 1 acme.cert=hush",
	"producer start app t-0 acks=all sasl.jaas.config=hush",
	"# config set brokers/0 " + keyPassword + "=hush",
	`zk create /a {"db":{"url":"jdbc://me:hush@db"}}`,
	`zk set /config/topics/t {"version":1,"config":{"ssl.key.password":"hush"}}`,
	alterBroker + "--add-config " + keyPassword + " hush",
	alterBroker + "--add-config " + keyPassword + " = hush",
	alterBroker + "\\\n --add-confg " + keyPassword + "=hush",
	"KAFKA_OPTS=-Djavax.net.ssl.keyStorePassword=hush bin/kafka-topics.sh --zookeeper z:2181 --list",
	"cat > f <<EOF\nuser_a=\"hush\"\nEOF",
	"echo api_key:hush > f",
	"zk create /secret hush",
	"client create a /app/api-token hush",
	"create /a data digest:me:hush:cdrwa",
	"zk create /a token=12-hush",
	"zk create /a basic.auth.user.info=me:hush",
	`zk set /config/brokers/0 {"version":1,"config":{"my.plugin.license":"hush"}}`,
	`zk create /a {"password":"(redacted-1)","token":"hush"}`,
	"zk create /a 密码：hush",
	"topic create password 1x1\nzk create /a password=hush",
}

func redacted(t *testing.T, text string) (inputs scenario.Inputs, replaced, suspect []int) {
	t.Helper()
	secrets := new(redact.Redactor)
	inputs, err := scenario.ReadFile("script", text)
	require.NoError(t, err)
	inputs, replaced, err = inputs.Redacted(secrets)
	require.NoError(t, err, text)
	for _, line := range inputs.SuspectLines(secrets) {
		suspect = append(suspect, line.Number)
	}
	return inputs, replaced, suspect
}

// outline returns what happens in a run, without the values.
func outline(r *scenario.Run) (names []string, failed bool) {
	failed = r.Finish() != nil
	for _, event := range r.Trace().Events {
		names = append(names, event.ID+" "+event.Name())
	}
	return names, failed
}

func TestParsedSecretsAreReplacedWithoutAQuestion(t *testing.T) {
	const setup = passwordSetup + "topic create t 1x1\nuntil idle\n"
	for _, text := range parsedSecrets {
		if text != passwordScript { // which also deletes a password by its key
			inputs, _, suspect := redacted(t, text)
			assert.Empty(t, suspect, inputs.Script)
		}
		typed := scenario.Inputs{Setup: setup, Script: text + "\nuntil idle\n", Seed: scenario.DefaultSeed}
		inputs, _, _ := redacted(t, typed.File())
		assert.NotEmpty(t, scenario.Inputs{Script: text}.SuspectLines(new(redact.Redactor)), "as stored: %s", text)
		again, lines, _ := redacted(t, inputs.File())
		assert.Equal(t, inputs, again, "a stored script must stay as it is")
		assert.Empty(t, lines, text)

		want, wantFailed := outline(start(t, typed, scenario.Options{}))
		r := start(t, inputs, scenario.Options{})
		got, failed := outline(r)
		assert.Equal(t, want, got, text)
		assert.Equal(t, wantFailed, failed, text)
		assert.False(t, strings.Contains(string(r.Trace().JSON()), "hush"), inputs.Script)
	}
}

func TestFreeTextWithASecretIsAskedAbout(t *testing.T) {
	for _, text := range freeTextSecrets {
		inputs, _, suspect := redacted(t, text)
		before, _, found := strings.Cut(inputs.Script, "hush")
		require.True(t, found, "free text must run as typed: %s", text)
		assert.Equal(t, []int{1 + strings.Count(before, "\n")}, suspect, text)
	}
}

func TestALabelIsAskedAboutIfTheNextCommentHasItsValue(t *testing.T) {
	for next, want := range map[string][]int{
		"# Xk29fjQp (rotate it monthly)": {1},
		"\n \n# Xk29fjQp":                {1},
		"\ntopic create Orders2024 1x1":  nil,
		"# is in the course wiki":        nil,
		"topic create Orders2024 1x1":    nil,
	} {
		_, _, suspect := redacted(t, "# The API key for the dashboard\n"+next)
		assert.Equal(t, want, suspect, next)
	}
}

func TestCommandsThatArriveOneAtATimeAreCheckedWithTheEarlierOnes(t *testing.T) {
	checker := scenario.NewSuspectChecker(map[string]string{"ssl.key.password": "hush"})
	for _, step := range []struct {
		command   string
		isSuspect bool
	}{
		{"zk create /a hush", true},
		{"zk create /b quiet", false},
		{"config set brokers/0 a.password=quiet", false},
		{"zk create /b quiet", true},
		{"zk set /secrets data", true},
		{"topic create secrets 1x1", false},
		{"zk set /secrets data", false},
	} {
		line, err := scenario.Commands().ParseLine("", 1, step.command)
		require.NoError(t, err)
		assert.Equal(t, step.isSuspect, checker.IsSuspect(line), step.command)
	}
}

func TestStoredPlaceholdersAndKnownConfigsAreNotAskedAbout(t *testing.T) {
	_, _, suspect := redacted(t, `zk create /a {"user":"me","password":"(redacted-1)"}
zk set /config/brokers/0 {"version":1,"config":{"my.plugin":"(redacted-2)","log.cleaner.threads":"2"}}`)
	assert.Empty(t, suspect)
}

func TestTheValueOfAMisspelledKeyMayAppearElsewhere(t *testing.T) {
	_, replaced, suspect := redacted(t,
		"topic create t 1x1 config cleanup.polcy=delete\nkafka-topics --bootstrap-server k:9092 --delete --topic t")
	assert.Equal(t, []int{1}, replaced)
	assert.Empty(t, suspect)
}

func TestOnlyEqualSecretsShareAPlaceholder(t *testing.T) {
	inputs, lines, _ := redacted(t, "broker config 0 a.password=1 b.password=(redacted-4)\n"+
		alterBroker+"\\\n --add-config c.password=two\n"+
		"broker   config 1 d.password=1 num.io.threads=1\nbroker  stop 0\n")
	assert.Equal(t, "broker config 0 a.password=(redacted-5) b.password=(redacted-4)\n"+
		alterBroker+"--add-config 'c.password=(redacted-6)'\n\n"+
		"broker config 1 d.password=(redacted-5) num.io.threads=1\nbroker  stop 0\n", inputs.Script)
	assert.Equal(t, []int{1, 2, 4}, lines)
}

func TestLinesAreThoseOfTheFile(t *testing.T) {
	_, replaced, suspect := redacted(t,
		"#@seed 2\ncluster a.pwd=x\n# pwd\n#@end-setup\n\n# pwd=y\nbroker config 0 a.pwd=z\n")
	assert.Equal(t, []int{2, 7}, replaced)
	assert.Equal(t, []int{3, 6}, suspect)
}

func TestASearchForPartOfASecretIsRefused(t *testing.T) {
	const set = "config set brokers/0 my.plugin=hush1234\n"
	for text, line := range map[string]string{
		set + "expect zk[/config/brokers/0].data contains hus":                 "2: expect",
		set + "until not config[0][brokers][0][ssl.key.password] contains 123": "2: until",
		set + `clock 1s until zk[/config/brokers/0].data contains 'hush1234"'`: "2: clock",
		"never 'sh1' in zk[/config/brokers/0].data\n" + set:                    "1: never",
	} {
		_, _, err := scenario.Inputs{Name: "f", Script: text}.Redacted(new(redact.Redactor))
		assert.EqualError(t, err, "f:"+line+": "+script.ErrSearchesSecret.Error(), text)
		assert.Equal(t, "f:"+line+": "+locale.Describe(script.ErrSearchesSecret, "zh"), locale.Describe(err, "zh"))
	}
}

func TestAWordThatOnlyEqualsASecretKeepsItsMeaning(t *testing.T) {
	for _, text := range []string{
		"config set brokers/0 my.role=leader\nuntil idle\nexpect broker[0].replica[t-0].role = leader",
		"config set brokers/0 my.mode=fast\nzk create /a fast\nuntil idle\nexpect zk[/a].data contains fas",
		"config set topics/t cleanup.polcy=compact\nconfig set topics/t cleanup.policy=compact\nuntil idle\n" +
			"expect zk[/config/topics/t].data contains compact",
	} {
		const setup = "cluster brokers=0\nbroker start 0\nuntil idle\ntopic create t 1x1\nuntil idle\n"
		inputs, _, _ := redacted(t, setup+text)
		assert.NoError(t, start(t, inputs, scenario.Options{}).Finish(), text)
	}
}

func TestOrdinaryScriptsAreLeftAlone(t *testing.T) {
	texts := []string{
		"cluster  brokers=0,1 racks=a,b\r\nconfig set topics/password retention.mss=5 broker=1 # the key is misspelled",
		"kafka-configs --zookeeper z:2181 --alter --user CN=alice,OU=ops --add-config producer_byte_rate=5",
		`zk create /lock {"owner":"a","token":33}` + "\nexpect zk[/lock].data.token > 32 # token=0x1a.",
		"topic create secret 1x1\nexpect writes[secret-0].ok and zk[/brokers/topics/secret]",
		"kafka-topics --bootstrap-server k:9092 --describe --topic auth-tokens",
		`expect zk[/config/topics/t].data contains '"config":{"retention.ms":"1000"}'`,
		"# The controller epoch is a fencing token\n# first pass: kill the controller",
		"topic create t 1x1\nkafka-topics --bootstrap-server k:9092 --command-config /etc/secrets/c.properties --list",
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
		inputs, replaced, suspect := redacted(t, text)
		assert.Equal(t, text, inputs.Script)
		assert.Empty(t, replaced, text)
		assert.Empty(t, suspect, text)
	}
}

func TestAFailureShowsValuesUnlessALineIsSuspect(t *testing.T) {
	const check = "\nuntil idle\nexpect zk[/a].data.token = 34"
	err := start(t, scenario.Inputs{Script: `zk create /a {"token":33}` + check}, scenario.Options{}).Finish()
	assert.ErrorContains(t, err, "expect zk[/a].data.token = 34: expression is false")
	assert.ErrorContains(t, err, "zk[/a].data.token is 33")
	err = start(t, scenario.Inputs{Script: `zk create /a {"token":"hush"}` + check}, scenario.Options{}).Finish()
	assert.ErrorContains(t, err, "zk[/a].data.token is (redacted)")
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
		"brokr config 1 mykey=hush",
		"zk creat /secret hush",
		"client creat c /app/token hush",
		"confg set brokers/0 my.plugin=open hush",
		"config set brokers/0 my.plugin=open hush num.io.threads=2",
		"zk creat /a secret: open hush",
		keyPassword + "=hush",
		keyPassword + `="hush"`,
		keyPassword + `='hu'sh"hush"`,
		"fix password='hush'",
		"kafka-topicz --bootstrap-server me:hush@k:9092",
		"me:hush@k:9092",
		"kafka-delegation-tokens.sh --renew --hmac hush",
		"java DigestAuthenticationProvider me:hush",
		"MIIEvQIBADANBgkqhkiG9w0BAQEFAAShushKcwggSjAgEAAoIBAQC7VJTUt9Us8c",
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
		assert.NotContains(t, locale.Describe(err, "zh"), "hush")
	}
}

func TestAnErrorInAnOrdinaryLineHidesNoOrdinaryWord(t *testing.T) {
	for text, want := range map[string]string{
		"expect zk[/fence].data.token = 1 and brokr[0].up":       "",
		"expect zk[/a].data.key = orders and brokr[0].up":        "",
		"brokr kill 0 # first pass: the token moves":             "",
		"producer start app t-0 linger.ms=5 surplus":             "",
		"topic create t 1x1 config cleanup.polcy=delete surplus": "cleanup.polcy=****** surplus",
	} {
		_, _, err := scenario.Inputs{Script: text}.Parse()
		assert.ErrorContains(t, err, cmp.Or(want, text))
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
				secrets := new(redact.Redactor)
				inputs, _, _ = inputs.Redacted(secrets)
				inputs.SuspectLines(secrets)
			}
		})
	}
}
