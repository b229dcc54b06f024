// This file checks on generated scripts that hiding secrets changes no verdict.

package scenario_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/redact"
	"controllerscope/core/scenario"
)

// A template is a command that stores a value, with the paths at which expressions can find it. V stands for the
// value, and Z for a new znode.
type template struct {
	command string
	paths   []string
}

var (
	harmlessTemplates = []template{
		{`zk create Z {"owner":"V","token":33}`, []string{"zk[Z].data", "zk[Z].data.owner", "zk[Z].data.token"}},
		{`zk create Z token: 33, owner: V`, []string{"zk[Z].data"}},
		{`create Z '{"pass": "V", "config": {"a": "V"}}' # second pass: V`, []string{"zk[Z].data.config.a"}},
		{"config set topics/t retention.ms=33 # V", []string{"zk[/config/topics/t].data"}},
	}
	secretTemplates = []template{
		{`zk create Z {"owner":"a","password":"V","token":33}`,
			[]string{"zk[Z].data", "zk[Z].data.password", "zk[Z].data.token"}},
		{`zk create Z {"secrets":["V"],"url":"db://me:V@host"}`, []string{"zk[Z].data.secrets[0]", "zk[Z].data.url"}},
		{`zk create Z password=V owner=a`, []string{"zk[Z].data"}},
		{`create Z 'api_key: "V", owner: a' # pwd=V`, []string{"zk[Z].data"}},
		{"config set brokers/0 my.plugin=V",
			[]string{"zk[/config/brokers/0].data"}},
		{"config set brokers/0 listener.name.a.ssl.key.password=V",
			[]string{"config[0][brokers][0][listener.name.a.ssl.key.password]"}},
		{"kafka-configs --bootstrap-server me:V@k:9092 --alter --broker 0 --add-config my.plugin=V",
			[]string{"zk[/config/brokers/0].data"}},
	}
)

// generateScript returns commands and an "expect" about each. All its secrets start with "hush".
func generateScript(random *rand.Rand, hasSecrets bool) (commands string, expects []string) {
	pick := func(options ...string) string { return options[random.IntN(len(options))] }
	for i := range 4 {
		templates, value := harmlessTemplates, pick("alice", "7", "token", "password")
		if hasSecrets && random.IntN(2) == 0 {
			templates, value = secretTemplates, pick("hush1", "hush-2", "hush+3", "hush密码")
		}
		chosen := templates[random.IntN(len(templates))]
		fill := strings.NewReplacer("V", value, "Z", fmt.Sprint("/z", i))
		commands += fill.Replace(chosen.command) + "\nuntil idle\n"
		_, data, _ := strings.Cut(chosen.command, "Z ")
		for range 3 {
			path, operator := pick(chosen.paths...), pick("=", "!=", "contains", "contains", ">")
			literals := []string{"32", "33", "owner", "sh", `"token":33`, "redacted"}
			if operator == "contains" || !strings.HasSuffix(path, "data") && !strings.HasSuffix(path, "url") {
				literals = append(literals, "V", "V")
			}
			if strings.HasSuffix(path, ".token") { // any other value would be a secret
				literals = literals[:2]
			} else if strings.HasPrefix(chosen.command, "zk ") && strings.HasSuffix(path, ".data") {
				literals = append(literals, data)
			}
			literal := "'" + pick(literals...) + "'"
			expects = append(expects, fill.Replace("expect "+pick("", "not ")+path+" "+operator+" "+literal))
		}
	}
	return commands, expects
}

func TestRedactionChangesNoVerdict(t *testing.T) {
	const setup = "cluster brokers=0 password.encoder.secret=1\nbroker start 0\nuntil idle\n" +
		"topic create t 1x1\nuntil idle\n"
	outcomes := map[string]int{}
	for seed := range uint64(60) {
		hasSecrets := seed%4 != 0
		commands, expects := generateScript(rand.New(rand.NewPCG(seed, 0)), hasSecrets)
		typed := start(t, scenario.Inputs{Setup: setup, Script: commands}, scenario.Options{})
		require.NoError(t, typed.Finish())
		for _, expect := range expects {
			line, err := scenario.ParseLine("", 1, expect)
			if err != nil && strings.Contains(expect, " > ") { // text has no order
				continue
			}
			require.NoError(t, err)
			text, secrets := commands+expect+"\n", new(redact.Redactor)
			inputs, _ := scenario.Inputs{Setup: setup, Script: text}.Redacted(secrets)
			if !strings.Contains(text, "hush") {
				require.Equal(t, text, inputs.Script)
				outcomes["unchanged"]++
				continue
			}
			r := start(t, inputs, scenario.Options{Secrets: secrets})
			if err = r.Finish(); errors.Is(err, scenario.ErrDependsOnSecret) {
				assert.NotRegexp(t, `= '|contains 'hush`, expect, "a whole value can be replaced:\n%s", text)
				outcomes["refused"]++
				continue
			}
			require.Equal(t, line.Expr.True(typed.Scope()), err == nil, "%v:\n%s", err, text)
			require.NotContains(t, string(r.Trace().JSON())+fmt.Sprint(err), "hush", text)
			outcomes[fmt.Sprint(err == nil)]++
		}
	}
	for _, outcome := range []string{"unchanged", "refused", "true", "false"} {
		assert.Greater(t, outcomes[outcome], 20, outcome)
	}
}
