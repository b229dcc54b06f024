package api

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

// This file tests that new text loses its known secrets, and that stored runs replay as they are.

var secretInputs = scenario.Inputs{
	Setup:  "cluster password.encoder.secret=hush1\nbroker start 0\nuntil idle\n",
	Script: "config set brokers/0 listener.name.a.ssl.key.password=hush2 my.plugin=hush3\nuntil idle\n",
	Seed:   1,
}

func callWithText(t *testing.T, a *API, method, text string) string {
	request, err := json.Marshal(runFile{text})
	require.NoError(t, err)
	return a.Call(method, string(request))
}

func TestAStoredTraceReplaysWithItsHash(t *testing.T) {
	text := traceOf(t, secretInputs)
	opened := openText(t, text)
	require.Empty(t, opened.Error)
	assert.False(t, opened.Differs)
	assert.Equal(t, secretInputs, opened.Inputs)
	assert.True(t, openText(t, strings.Replace(text, "my.plugin=hush3", "my.plugin=hush4", 1)).Differs)
}

func TestASecretKeepsItsPlaceholder(t *testing.T) {
	a := New()
	assert.NotContains(t, callWithText(t, a, "open", secretInputs.File()), "hush")

	const command = "broker config 1 password.encoder.old.secret=hush1 password.encoder.secret=hush4"
	const want = "broker config 1 password.encoder.old.secret=(redacted-1) password.encoder.secret=(redacted-4)"
	assert.JSONEq(t, `{"lines":[1],"text":"`+want+`"}`, callWithText(t, a, "redact", command))
	assert.JSONEq(t, `["zk create /a hush4"]`, callWithText(t, a, "suspect", want+"\nzk create /a hush4"))
	assert.Contains(t, callWithText(t, a, "redact", "expect zk[/config/brokers/0].data contains hus"),
		"the result depends on the text of a secret")
}
