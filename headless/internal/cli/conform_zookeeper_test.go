package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/testkit/zkensemble"
)

// These tests check the output and exit codes of "conform zookeeper".

var (
	passingCase = caseOf("good", `"op":"exists","args":{"path":"~"},"expect":{"exists":true}`)
	failingCase = caseOf("bad", `"op":"exists","args":{"path":"~/x"},"expect":{"exists":true}`)
)

func conformZooKeeper(args ...string) (code int, stdout, stderr string) {
	return runCLI(append([]string{"conform", "zookeeper"}, args...)...)
}

// casesFile writes a file with the given cases.
func casesFile(t *testing.T, cases ...string) string {
	return tempFile(t, "cases.json", `{"format":"zkcases/1","cases":[`+strings.Join(cases, ",")+`]}`)
}

// caseOf builds a case in which one session connects and then runs steps.
func caseOf(name string, steps ...string) string {
	text := `{"name":"` + name + `","steps":[{"session":"A","op":"open"}`
	for _, step := range steps {
		text += `,{"session":"A",` + step + `}`
	}
	return text + `]}`
}

func TestConformZooKeeperPasses(t *testing.T) {
	t.Parallel()
	code, out, stderr := conformZooKeeper(casesFile(t, passingCase))
	assert.Equal(t, []any{0, "1 passed, 0 failed\n", ""}, []any{code, out, stderr})
}

func TestConformZooKeeperFails(t *testing.T) {
	t.Parallel()
	file := casesFile(t, passingCase, failingCase)
	code, out, stderr := conformZooKeeper(file)
	assert.Equal(t, []any{1, "case bad, step 2 (exists), exists: want true, got false\n1 passed, 1 failed\n", ""},
		[]any{code, out, stderr})
	code, out, _ = conformZooKeeper("--json", file)
	assert.Equal(t, 1, code)
	assert.JSONEq(t, `{"passed":1,"failed":1,"microVersion":{"passed":0,"failed":0},
		"values":{"checked":2,"skipped":0},
		"failures":[{"case":"bad","step":2,"op":"exists","field":"exists","want":true,"got":false}]}`, out)
}

func TestConformZooKeeperOnRealServer(t *testing.T) {
	t.Parallel()
	e := zkensemble.ForTest(t, zkensemble.Options{})
	file := casesFile(t, passingCase, failingCase)
	code, out, stderr := conformZooKeeper(file, "--zk", e.Connect()+"/a/b")
	assert.Equal(t, []any{1, "case bad, step 2 (exists), exists: want true, got false\n1 passed, 1 failed\n", ""},
		[]any{code, out, stderr})
	code, _, refused := conformZooKeeper(file, "--zk", e.Connect()+"/a")
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, refused, zkreal.ErrForeignChroot.Error())
	code, out, stderr = conformZooKeeper("--random", "1", "--seed", "7", "--zk", e.Connect())
	assert.Equal(t, 0, code, stderr)
	assert.Regexp(t,
		`^\d+ operations in 1 histories from seed 7, \d+ sessions expired, `+
			`\S+, \d+ operations a second: no difference\n$`, out)
}

func TestConformZooKeeperUnsupportedCaseFailsAlone(t *testing.T) {
	t.Parallel()
	var output string
	for _, unsupported := range []string{
		caseOf("x", `"op":"fetch"`),
		caseOf("x", `"op":"get","args":{"mode":1}`),
		caseOf("x", `"op":"get","expect":{"stat":{"ctime":1}}`),
		caseOf("x", `"op":"multi","args":{"ops":[{"op":"get"}]}`),
		`{"name":"x","servers":3}`,
		`{"name":"x","tags":["micro-version"]}`,
		passingCase, // a duplicate name
	} {
		file := casesFile(t, unsupported, passingCase)
		code, out, stderr := conformZooKeeper(file)
		assert.Equal(t, exitFailed, code, stderr)
		assert.Contains(t, out, "\n1 passed, 1 failed\n")
		output += strings.ReplaceAll(out, file, "cases.json")
	}
	assertGolden(t, "unsupported-cases", output)
}

func TestConformZooKeeperTopLevelZnodes(t *testing.T) {
	t.Parallel()
	const create = `"op":"create","args":{"path":"/top"},"expect":{"error":null,"path":"/top"}`
	const lockRoot = `"op":"set_acl","args":{"path":"/","acl":[{"perms":1,"scheme":"world","id":"anyone"}]}`
	file := casesFile(t, caseOf("first", create, lockRoot), caseOf("second", create),
		caseOf("absent", `"op":"exists","args":{"path":"/top"},"expect":{"exists":false}`))
	t.Run("emulator", func(t *testing.T) {
		code, out, stderr := conformZooKeeper(file)
		assert.Equal(t, []any{0, "3 passed, 0 failed\n", ""}, []any{code, out, stderr})
	})
	t.Run("real", func(t *testing.T) {
		server := zkensemble.ForTest(t, zkensemble.Options{})
		code, out, stderr := conformZooKeeper(file, "--zk", server.Connect()+"/cases")
		assert.Equal(t, exitFailed, code, stderr)
		assert.Equal(t, 2, strings.Count(out, "supported only on the emulator"), out)
		assert.Contains(t, out, "1 passed, 2 failed")
	})
}

// ZooKeeper drops the connection on a request over jute.maxbuffer. The session survives.
func TestConformZooKeeperOversizedRequest(t *testing.T) {
	t.Parallel()
	const data = `"data":{"repeat":"x","count":1100000}`
	const closed = `,"expect":{"error":"ErrConnectionClosed"}`
	code, out, stderr := conformZooKeeper(casesFile(t, caseOf("oversized",
		`"op":"create","args":{"path":"~/e","data":"old","flags":1}`,
		`"op":"create","args":{"path":"~/a",`+data+`}`+closed,
		`"op":"set","args":{"path":"~/e",`+data+`}`+closed,
		`"op":"multi","args":{"ops":[{"op":"set","path":"~/e",`+data+`}]}`+closed,
		`"op":"exists","args":{"path":"~/a"},"expect":{"error":null,"exists":false}`,
		`"op":"get","args":{"path":"~/e"},"expect":{"data":"old"}`)))
	assert.Equal(t, []any{0, "1 passed, 0 failed\n", ""}, []any{code, out, stderr})
}
