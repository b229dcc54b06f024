package conform

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/tools/zkensemble"
)

// conformZookeeper runs the command.
func conformZookeeper(args ...string) (code int, out, errs string) {
	var o, e bytes.Buffer
	code = Zookeeper(args, &o, &e)
	return code, o.String(), e.String()
}

// caseFile writes a case file.
func caseFile(t *testing.T, text string) string {
	path := filepath.Join(t.TempDir(), "cases.json")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	return path
}

const good = `{"name":"good","steps":[{"session":"A","op":"open"},{"session":"A","op":"exists","args":{"path":"~"},"expect":{"exists":true}}]}`
const bad = `{"name":"bad","steps":[{"session":"A","op":"open"},{"session":"A","op":"exists","args":{"path":"~/x"},"expect":{"exists":true}}]}`

func TestZookeeperPasses(t *testing.T) {
	code, out, errs := conformZookeeper(caseFile(t, `{"format":"zkcases/1","cases":[`+good+`]}`))
	assert.Equal(t, []any{0, "1 passed, 0 failed\n", ""}, []any{code, out, errs})
}

func TestZookeeperFails(t *testing.T) {
	file := caseFile(t, `{"format":"zkcases/1","cases":[`+good+`,`+bad+`]}`)
	code, out, errs := conformZookeeper(file)
	assert.Equal(t, []any{1, "case bad, step 2 (exists), exists: want true, got false\n1 passed, 1 failed\n", ""},
		[]any{code, out, errs})
	code, out, _ = conformZookeeper("--json", file)
	assert.Equal(t, 1, code)
	assert.JSONEq(t, `{"passed":1,"failed":1,"microVersion":{"passed":0,"failed":0},
		"values":{"checked":2,"skipped":0},
		"failures":[{"case":"bad","step":2,"op":"exists","field":"exists","want":true,"got":false}]}`, out)
}

func TestZookeeperUsage(t *testing.T) {
	file := caseFile(t, `{"format":"zkcases/1","cases":[`+good+`]}`)
	for _, c := range []struct {
		args []string
		code int
		errs string
	}{
		{nil, 2, "conform zookeeper: a FILE of cases is wanted, or --random N; see headless conform zookeeper -h\n"},
		{
			[]string{"--random", "5"},
			2,
			"conform zookeeper: --random compares with a real ZooKeeper; name it with --zk HOST:PORT/CHROOT\n",
		},
		{
			[]string{"--random", "0", "--zk", "127.0.0.1:1"},
			2,
			"conform zookeeper: --random 0 is no number of operations; it must be 1 or more\n",
		},
		{
			[]string{"--random", "5", "--zk", "127.0.0.1:1", file},
			2,
			"conform zookeeper: --random makes up its histories; leave " + file + " out\n",
		},
		{
			[]string{"--random", "5", "--zk", "127.0.0.1:1", "--json"},
			2,
			"conform zookeeper: --json is the report on a FILE; leave it out with --random\n",
		},
		{[]string{file, "--seed", "7"}, 2, "conform zookeeper: --seed goes with --random N\n"},
		{[]string{file, "--zk="}, 2, "conform zookeeper: --zk is empty; give HOST:PORT/CHROOT, or leave --zk out\n"},
		{[]string{"--random", "5", "--zk", "127.0.0.1:1"}, 3, "127.0.0.1:1"},
		{[]string{file, file}, 2, `conform zookeeper: one FILE is wanted, "` + file + `" is a second one` + "\n"},
		{
			[]string{"nowhere.json"},
			2,
			"conform zookeeper: open nowhere.json: no such file or directory; give a file of the format zkcases/1\n",
		},
		{
			[]string{caseFile(t, `{"format":"zkcases/1"}`)},
			2,
			`there are no cases: "cases" must be a list with at least one`,
		},
		{[]string{file, "--zk", "localhost:port"}, 2, `conform zookeeper: --zk: ZooKeeper address "localhost:port"`},
		{[]string{"--zk", "127.0.0.1:1", file}, 3, "127.0.0.1:1"},
	} {
		code, out, errs := conformZookeeper(c.args...)
		assert.Equal(t, c.code, code, c.args)
		assert.Empty(t, out)
		assert.Contains(t, errs, c.errs)
	}
}

// TestZookeeperOnRealServer plays in a chroot and leaves nothing but its mark.
func TestZookeeperOnRealServer(t *testing.T) {
	e := zkensemble.ForTest(t, zkensemble.Options{})
	file := caseFile(t, `{"format":"zkcases/1","cases":[`+good+`,`+bad+`]}`)
	code, out, errs := conformZookeeper(file, "--zk", e.Connect()+"/a/b")
	assert.Equal(t, []any{1, "case bad, step 2 (exists), exists: want true, got false\n1 passed, 1 failed\n", ""},
		[]any{code, out, errs})
	code, _, refused := conformZookeeper(file, "--zk", e.Connect()+"/a")
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, refused, "holds somebody else's data")
	code, out, errs = conformZookeeper("--random", "1", "--seed", "7", "--zk", e.Connect())
	assert.Equal(t, 0, code, errs)
	assert.Regexp(t,
		`^\d+ operations in 1 histories from seed 7, \d+ sessions expired, \S+, \d+ operations a second: no difference\n$`, out)
}

// casesFile writes a file with the given cases.
func casesFile(t *testing.T, cases ...string) string {
	return caseFile(t, `{"format":"zkcases/1","cases":[`+strings.Join(cases, ",")+`]}`)
}

// caseOf builds a case in which one session connects and then runs steps.
func caseOf(name string, steps ...string) string {
	text := `{"name":"` + name + `","steps":[{"session":"A","op":"open"}`
	for _, step := range steps {
		text += `,{"session":"A",` + step + `}`
	}
	return text + `]}`
}

func TestZookeeperUnsupportedCaseFailsAlone(t *testing.T) {
	for problem, unsupported := range map[string]string{
		`case "x", step 2: unsupported op "fetch"`: caseOf("x", `"op":"fetch"`),
		`has no field "mode"`:                      caseOf("x", `"op":"get","args":{"mode":1}`),
		`has no field "ctime"`:                     caseOf("x", `"op":"get","expect":{"stat":{"ctime":1}}`),
		`operation 1 of the multi`:                 caseOf("x", `"op":"multi","args":{"ops":[{"op":"get"}]}`),
		`case "x": a case has no field "servers"`:  `{"name":"x","servers":3}`,
		`has no "steps"`:                           `{"name":"x","tags":["micro-version"]}`,
		`duplicate case name`:                      good,
	} {
		code, out, errs := conformZookeeper(casesFile(t, unsupported, good))
		assert.Equal(t, exitFailed, code, errs)
		assert.Contains(t, out, problem)
		assert.Contains(t, out, "\n1 passed, 1 failed\n")
	}
}

func TestZookeeperTopLevelZnodes(t *testing.T) {
	const create = `"op":"create","args":{"path":"/top"},"expect":{"error":null,"path":"/top"}`
	const lockRoot = `"op":"set_acl","args":{"path":"/","acl":[{"perms":1,"scheme":"world","id":"anyone"}]}`
	file := casesFile(t, caseOf("first", create, lockRoot), caseOf("second", create),
		caseOf("absent", `"op":"exists","args":{"path":"/top"},"expect":{"exists":false}`))
	t.Run("emulator", func(t *testing.T) {
		code, out, errs := conformZookeeper(file)
		assert.Equal(t, []any{0, "3 passed, 0 failed\n", ""}, []any{code, out, errs})
	})
	t.Run("real", func(t *testing.T) {
		server := zkensemble.ForTest(t, zkensemble.Options{})
		code, out, errs := conformZookeeper(file, "--zk", server.Connect()+"/cases")
		assert.Equal(t, exitFailed, code, errs)
		assert.Equal(t, 2, strings.Count(out, "supported only on the emulator"), out)
		assert.Contains(t, out, "1 passed, 2 failed")
	})
}

// ZooKeeper drops the connection on a request over jute.maxbuffer. The session survives.
func TestZookeeperOversizedRequest(t *testing.T) {
	const data = `"data":{"repeat":"x","count":1100000}`
	const closed = `,"expect":{"error":"ErrConnectionClosed"}`
	code, out, errs := conformZookeeper(casesFile(t, caseOf("oversized",
		`"op":"create","args":{"path":"~/e","data":"old","flags":1}`,
		`"op":"create","args":{"path":"~/a",`+data+`}`+closed,
		`"op":"set","args":{"path":"~/e",`+data+`}`+closed,
		`"op":"multi","args":{"ops":[{"op":"set","path":"~/e",`+data+`}]}`+closed,
		`"op":"exists","args":{"path":"~/a"},"expect":{"error":null,"exists":false}`,
		`"op":"get","args":{"path":"~/e"},"expect":{"data":"old"}`)))
	assert.Equal(t, []any{0, "1 passed, 0 failed\n", ""}, []any{code, out, errs})
}
