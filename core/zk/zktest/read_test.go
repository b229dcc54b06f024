package zktest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests cover the parsing and validation of the JSON files that hold ZooKeeper test cases.

// caseFile returns a file with one case that consists of steps.
func caseFile(steps string) []byte {
	return []byte(`{"format":"zkcases/1","cases":[{"name":"n","steps":[` + steps + `]}]}`)
}

const openStep = `{"session":"A","op":"open"},`

func TestRecordedFileIsRead(t *testing.T) {
	f := Recorded()
	require.Len(t, f.Cases, 53)
	steps := 0
	for _, c := range f.Cases {
		steps += len(c.Steps)
	}
	assert.Equal(t, 486, steps)
	assert.Len(t, Regressions().Cases, 8)
}

func TestReadErrors(t *testing.T) {
	step := func(fields string) string { return string(caseFile(openStep + `{"session":"A",` + fields + `}`)) }
	const atStep1, atStep2 = `f: case "n", step 1: `, `f: case "n", step 2: `
	for _, tc := range []struct{ data, want string }{
		{"", "f: empty file (want a JSON object)"},
		{"{\n x", "f: line 2: invalid JSON: invalid character 'x' looking for beginning of object key string"},
		{`{"format":`, "f: unexpected end of JSON input"},
		{`{} {}`, "f: line 1: unexpected text after the JSON object"},
		{`[1]`, "f: the file must be a JSON object, but is [1]"},
		{`{"casses":[]}`, `f: the file has no field "casses"; allowed: format, about, cases`},
		{`{"format":"zkcases/2"}`, `f: unsupported format "zkcases/2"; allowed: zkcases/1`},
		{`{"format":"zkcases/1"}`, `f: "cases" must list at least one case`},
		{`{"format":"zkcases/1","cases":"no"}`, `f: field "cases" is "no" (want a list)`},
		{`{"format":"zkcases/1","cases":[{}]}`, `f: case "number 1": the case has no "name"`},
		{string(caseFile("")), `f: case "n": the case has no "steps"`},
		{string(caseFile(`{"op":"open"}`)), atStep1 + `the step has no "session"`},
		{
			string(caseFile(`{"session":"A","op":"get"}`)),
			atStep1 + `session "A" does not exist: its first step must be open; allowed: none yet`,
		},
		{
			string(caseFile(openStep + `{"session":"B","op":"get"}`)),
			atStep2 + `session "B" does not exist: its first step must be open; allowed: A`,
		},
		{
			step(`"op":"get","arg":{}`),
			atStep2 + `a step has no field "arg"; allowed: session, op, args, async, expect`,
		},
		{step(`"op":"get","args":{"version":1}`), atStep2 + `args of get has no field "version"; allowed: path`},
		{step(`"op":"set","args":{"version":"x"}`), atStep2 + `field "version" is "x" (want a number)`},
		{
			step(`"op":"get","expect":{"children":[]}`),
			atStep2 + `expect of get has no field "children"; allowed: error, data, stat`,
		},
		{
			step(`"op":"get","expect":{"stat":{"ctime":1}}`),
			atStep2 + `expected stat has no field "ctime"; allowed: czxid, mzxid, pzxid, ` +
				`version, cversion, aversion, ephemeralOwner, dataLength, numChildren`,
		},
		{
			step(`"op":"watch","args":{"watch":"w"}`),
			atStep2 + `watch "w" was not set by session A; allowed: none yet`,
		},
		{
			step(`"op":"await","args":{"handle":"h"}`),
			atStep2 + `handle "h" was not started by session A; allowed: none yet`,
		},
		{step(`"op":"cut","async":"h"`), atStep2 + "cut is not a client call and cannot be async"},
		{
			step(`"op":"multi","args":{"ops":[{"op":"get"}]}`),
			atStep2 + `operation 1 of the multi: unsupported op "get"; allowed: check, create, delete, set`,
		},
		{
			step(`"op":"multi","args":{"ops":[{"op":"check","data":"x"}]}`),
			atStep2 + `operation 1 of the multi (check) has no field "data"; allowed: op, path, version`,
		},
		{
			step(`"op":"set","args":{"data":7}`),
			atStep2 + `field "data": data 7 is neither a string nor {"repeat":"x","count":n}`,
		},
		{
			step(`"op":"set","args":{"data":{"repeat":"x","count":99999999}}`),
			atStep2 + `field "data": cannot make 99999999 copies of "x" (the limit is 16777216 bytes)`,
		},
	} {
		f, err := Read("f", []byte(tc.data))
		if strings.HasPrefix(tc.want, "f: case ") {
			require.NoError(t, err, "a bad case must not reject the file")
			_, err = Replay(&f.Cases[0], nil)
		}
		assert.EqualError(t, err, tc.want, "%s", tc.data)
	}
}

func TestCaseJSONRoundTrip(t *testing.T) {
	for _, c := range Recorded().Cases {
		f, err := Read("again", []byte(`{"format":"zkcases/1","cases":[`+c.JSON()+`]}`))
		require.NoError(t, err, c.Name)
		assert.Equal(t, c, f.Cases[0])
	}
}

func FuzzRead(f *testing.F) {
	f.Add(recordedJSON)
	f.Add(caseFile(openStep + `{"session":"A","op":"multi","args":{"ops":[{"op":"check"}]}}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		if _, err := Read("f", data); err != nil {
			require.IsType(t, &Error{}, err)
		}
	})
}
