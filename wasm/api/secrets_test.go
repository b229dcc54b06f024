package api

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

// This file tests that the page never gets a run with a secret in it.

var secretInputs = scenario.Inputs{
	Setup:  "cluster password.encoder.secret=hush1\nbroker start 0\nuntil idle\n",
	Script: "config set brokers/0 listener.name.a.ssl.key.password=hush2 my.plugin=hush3\nuntil idle\n",
	Seed:   1,
}

func TestATraceWithSecretsOpensWithoutThem(t *testing.T) {
	text := traceOf(t, secretInputs)
	opened := openText(t, text)
	require.Empty(t, opened.Error)
	assert.False(t, opened.Differs)
	assert.NotContains(t, opened.Inputs.File()+string(opened.Trace), "hush")

	reopened := openText(t, string(opened.Trace))
	assert.False(t, reopened.Differs)
	assert.Equal(t, opened.Inputs, reopened.Inputs)

	assert.True(t, openText(t, strings.Replace(text, "config set brokers/0", "config set brokers/1", 1)).Differs)
}

func TestARefusedExpressionLeavesTheRunAsItWas(t *testing.T) {
	for _, command := range []string{
		"expect zk[/a].data contains hus", "never zk[/a].data contains hus", "until zk[/b].data contains hus",
	} {
		a := New()
		loaded, err := decode[loadResponse](a.Call("load", `{"omitTrace":true,`+
			`"script":"zk create /a password=hush\nuntil idle\nzk create /b password=hush\n"}`))
		require.NoError(t, err)
		assert.Equal(t, []int{1, 3}, loaded.RedactedLines)
		act := func(command string) string {
			return a.Call("act", fmt.Sprintf(`{"base":%d,"command":%q}`, loaded.EventCount-1, command))
		}
		assert.Contains(t, act(command), "the result depends on the text of a secret")
		assert.Equal(t, loaded.EventCount, a.current.EventCount())
		acted, err := decode[actResponse](act("until idle"))
		require.NoError(t, err)
		assert.Equal(t, loaded.Inputs.Script+"until idle\n", acted.Inputs.Script)
		assert.Empty(t, acted.Failure)
	}
}

func TestASecretKeepsItsPlaceholder(t *testing.T) {
	a := New()
	request, err := json.Marshal(secretInputs)
	require.NoError(t, err)
	assert.NotContains(t, a.Call("load", string(request)), "hush")

	const command = "broker config 1 password.encoder.old.secret=hush1 password.encoder.secret=hush4"
	const want = "broker config 1 password.encoder.old.secret=(redacted-1) password.encoder.secret=(redacted-4)"
	assert.JSONEq(t, `{"lines":[1],"text":"`+want+`"}`, a.Call("redact", `{"text":"`+command+`"}`))
	assert.Contains(t, a.Call("act", `{"base":-1,"command":"`+command+`"}`), want)
}
