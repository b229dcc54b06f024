package cli

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/diagnosis"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/zookeeper/jute"
	"controllerscope/headless/testkit/zkensemble"
)

// These tests cover the output and exit codes of diagnose, and prove that it only reads.

const (
	incidentsDir  = repositoryRoot + "/core/dump/testdata/"
	stuckDeletion = incidentsDir + "deletion-stuck.tree"
	stuckMove     = incidentsDir + "reassignment-stuck.tree"
	diagnosisDir  = repositoryRoot + "/core/diagnosis/testdata/"
	kafka39Dir    = diagnosisDir + "kafka-3.9/"
	failedDisk    = kafka39Dir + "failed-log-dir-last-isr/cluster.tree"
)

func TestDiagnoseOutput(t *testing.T) {
	t.Parallel()
	var transcript strings.Builder
	for _, args := range [][]string{
		{stuckDeletion},
		{stuckMove},
		{stuckMove, "--lang", "zh"},
		{failedDisk},
		{diagnosisDir + "second-critical-hidden.tree"},
		{diagnosisDir + "broker-id-changed.tree"},
		{diagnosisDir + "broker-id-changed.tree", "--lang", "zh"},
		{diagnosisDir + "leader-unreachable-two-topics.tree"},
		{kafka39Dir + "kraft-migration/cluster.tree"},
		{stuckMove, "--props", "min.insync.replicas=two"},
	} {
		code, stdout, stderr := runCLI(append([]string{"diagnose"}, args...)...)
		fmt.Fprintf(&transcript, "$ diagnose %q\n%s%sexit code %d\n\n", args, stdout, stderr, code)
	}
	shorten := strings.NewReplacer(incidentsDir, "", kafka39Dir, "", diagnosisDir, "")
	assertGolden(t, "diagnose", shorten.Replace(transcript.String()))
}

func TestDiagnoseExitCodes(t *testing.T) {
	t.Chdir(kafka39Dir)
	for command, want := range map[string]int{
		"healthy/cluster.tree --props healthy/server.properties":                       exitOK,
		"topic-rmr/cluster.tree":                                                       exitOK, // only risks
		"topic-id-lost/cluster.tree":                                                   exitFailed,
		"min-isr-above-rf/cluster.tree":                                                exitFailed, // and a question
		"offsets-rf1/before.tree --props min.insync.replicas=2":                        exitEnvironment,
		"offsets-rf1/before.tree --props min.insync.replicas=2 --kafka-version 3.9.1":  exitOK,
		"offsets-rf1/before.tree --props min.insync.replicas=2 --kafka-version 3.6":    exitFailed,
		"kraft-migration/cluster.tree --json":                                          exitEnvironment,
		"kraft-migration/cluster.tree --describe kraft-migration/cluster.describe.txt": exitOK,
		"kraft-rollback/cluster.tree --describe kraft-rollback/cluster.describe.txt":   exitEnvironment,
		"healthy/cluster.tree --describe healthy/server.properties":                    exitUsage,
		"healthy/cluster.tree --props healthy/cluster.describe.txt":                    exitUsage,
		"healthy/cluster.tree --describe missing":                                      exitUsage,
		"healthy/cluster.tree --describe=":                                             exitUsage,
		"healthy/cluster.tree --kafka-version 7.6.0":                                   exitUsage,
	} {
		code, stdout, stderr := runCLI(strings.Fields("diagnose " + command)...)
		assert.Equal(t, want, code, command)
		assert.Equal(t, want == exitUsage, stderr != "", "%s: %s", command, stderr)
		assert.Equal(t, want == exitUsage, stdout == "", command)
	}
}

func TestServerPropertiesOfKafka3(t *testing.T) {
	t.Parallel()
	props := tempFile(t, "server.properties", string(readFile(t, kafka39Dir+"healthy/server.properties"))+`
log.message.format.version=3.0-IV1
zookeeper.metadata.migration.enable=true
remote.log.storage.system.enable=false
min.insync.replica=3
`)
	const typo = `warning: unknown broker property "min.insync.replica"; the nearest known name is min.insync.replicas`
	code, _, stderr := runCLI("diagnose", kafka39Dir+"healthy/cluster.tree", "--props", props)
	assert.Equal(t, exitOK, code)
	assert.Equal(t, []string{typo}, lines(stderr))
	code, _, stderr = runCLI("run", "--load", kafka39Dir+"healthy/cluster.tree", "--props", props)
	assert.Equal(t, exitOK, code, stderr)
}

// unwrap removes all white space, because Chinese text may wrap anywhere.
func unwrap(text string) string { return strings.Join(strings.Fields(text), "") }

func TestGeneralCautionIsPrintedOnce(t *testing.T) {
	t.Parallel()
	_, stdout, _ := runCLI("diagnose", withOutages(t, 3, 3, `"leader":-1,"isr":[DEAD]`))
	assert.Equal(t, 1, strings.Count(unwrap(stdout), unwrap("A broker that is frozen")))
}

func TestRepeatedWarningStillNamesItsSubjectAndHarm(t *testing.T) {
	t.Parallel()
	for language, want := range map[string]string{
		"en": "Warning: Starting broker 2 with an empty disk would erase wallet-0, wallet-2 (DATA LOSS). " +
			"See finding 1.",
		"zh": "注意：以空磁盘启动 Broker 2 会清空 wallet-0、wallet-2，导致数据丢失。详见第 1 项。",
	} {
		_, stdout, _ := runCLI("diagnose", failedDisk, "--lang", language)
		assert.Contains(t, unwrap(stdout), unwrap(want))
	}
}

func TestShortReportKeepsWhatMatters(t *testing.T) {
	t.Parallel()
	var inputs [][]string
	for _, pattern := range []string{incidentsDir + "*-stuck.tree", diagnosisDir + "*.tree", kafka39Dir + "*/*.tree"} {
		files, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, files)
		for _, file := range files {
			inputs = append(inputs, []string{file})
			if described, _ := filepath.Glob(strings.TrimSuffix(file, "tree") + "describe.txt"); described != nil {
				inputs = append(inputs, []string{file, "--describe", described[0]})
			}
		}
	}
	// Twelve unrelated outages, each of a last in-sync replica.
	inputs = append(inputs, []string{withOutages(t, 12, 12, `"leader":-1,"isr":[DEAD]`)})
	for i, args := range inputs {
		language := []string{"en", "zh"}[i%3/2]
		name := filepath.Join(filepath.Base(filepath.Dir(args[0])), filepath.Base(args[len(args)-1]), language)
		t.Run(name, func(t *testing.T) {
			catalog, err := locale.Load(language)
			require.NoError(t, err)
			report := diagnoseJSON(t, append(args, "--lang", language)...)
			checkShortReport(t, &report, reportLayout{catalog: catalog})
		})
	}
}

func checkShortReport(t *testing.T, report *diagnosis.Report, layout reportLayout) {
	lines := layout.report(report)
	text := unwrap(strings.Join(lines, ""))
	shows := func(part string) bool { return strings.Contains(text, unwrap(part)) }
	for i, f := range report.Findings {
		for _, warning := range f.Warnings {
			assert.Equal(t, 1, strings.Count(text, unwrap(warning)), warning)
		}
		if f.Severity == diagnosis.Info || f.Severity != diagnosis.Critical && i >= maxFindings {
			continue
		}
		for _, effect := range f.Effects {
			assert.True(t, shows(effect.Text), effect.Text)
		}
		assert.True(t, shows(f.Title) && shows(f.Explanation) && shows(f.Check) && shows(f.Lesson), f.Title)
	}
	if countRows(lines) > screenRows {
		assert.False(t, slices.ContainsFunc(report.Risks, func(r diagnosis.Risk) bool { return shows(r.Text) }))
		assert.NotContains(t, text, "/state", "evidence")
	}
	if report.Problems() < 2 {
		assert.LessOrEqual(t, countRows(lines), screenRows)
	}
}

func TestDiagnoseNeverCallsIncompleteDumpHealthy(t *testing.T) {
	t.Parallel()
	const mark = "# incomplete: cannot read /admin or list its children: denied by its ACL\n"
	code, stdout, _ := runCLI("diagnose", tempFile(t, "tree", string(readFile(t, kafkaTreeFile))+mark))
	assert.Equal(t, exitEnvironment, code)
	assert.Contains(t, stdout, "Cannot tell whether the cluster is healthy.")
}

// stuckMoveWith returns a dump file that has additional lines.
func stuckMoveWith(t *testing.T, znodes string) string {
	return tempFile(t, "tree", strings.ReplaceAll(string(readFile(t, stuckMove)), "creates=", "creates=999")+znodes)
}

// withOutages returns a dump with more topics, each on broker 2 and on one of some dead brokers. In the
// leader and ISR, DEAD stands for that broker.
func withOutages(t *testing.T, topics, deadBrokers int, leaderAndISR string) string {
	var znodes strings.Builder
	for i := range topics {
		znodes.WriteString(strings.ReplaceAll(fmt.Sprintf(
			`/brokers/topics/t%[1]d version=0 creates=1 data={"partitions":{"0":[2,DEAD]}}
/brokers/topics/t%[1]d/partitions version=0 creates=1
/brokers/topics/t%[1]d/partitions/0 version=0 creates=1
/brokers/topics/t%[1]d/partitions/0/state version=0 creates=0 data={"controller_epoch":1,"leader_epoch":1,%[2]s}
`, i, leaderAndISR), "DEAD", fmt.Sprint(10+i%deadBrokers)))
	}
	return stuckMoveWith(t, znodes.String())
}

func TestReportOfALargeClusterStaysShort(t *testing.T) {
	t.Parallel()
	file := withOutages(t, 1200, 20, `"leader":2,"isr":[2]`)
	for _, language := range []string{"en", "zh"} {
		_, stdout, stderr := runCLI("diagnose", file, "--lang", language)
		assert.LessOrEqual(t, countRows(lines(stdout)), screenRows*3/2)
		assert.Contains(t, stdout, "ls /brokers/ids", stderr)
	}
	_, stdout, _ := runCLI("diagnose", file, "--all")
	assert.Contains(t, stdout, "t1199-0")
	assert.Len(t, diagnoseJSON(t, file).Findings[19].Partitions, 60)
}

func diagnoseJSON(t require.TestingT, args ...string) (report diagnosis.Report) {
	_, stdout, stderr := runCLI(append([]string{"diagnose", "--json"}, args...)...)
	require.NoError(t, json.Unmarshal([]byte(stdout), &report), stderr)
	return report
}

func TestDiagnoseHostileDump(t *testing.T) {
	t.Parallel()
	const znode = "/brokers/ids/'\"; $(echo a) `echo b` \\"
	file := stuckMoveWith(t, fmt.Sprintf("%q version=0 creates=0\n%q version=0 creates=0 quoted=%q\n",
		znode, "/brokers/topics/\u202e", "\x1b[2Jhunter2"))
	_, stdout, _ := runCLI("diagnose", file, "--all")
	assert.NotRegexp(t, "\x1b|\u202e|hunter2", stdout)

	script := `zookeeper-shell.sh() { printf '%s\n' "$@"; }; ZK=zk` + "\n" +
		diagnoseJSON(t, file).Findings[1].Commands[0]
	output, err := exec.Command("bash", "-c", script).Output()
	require.NoError(t, err)
	assert.Equal(t, []string{"zk", "get", znode}, lines(string(output)))
}

func TestDiagnosisOfARealServerSendsNoWrite(t *testing.T) {
	t.Parallel()
	server := zkensemble.ForTest(t, zkensemble.Options{}).Connect()
	incident, err := readDump(stuckMove)
	require.NoError(t, err)
	conn := connect(t, server)
	for _, node := range incident.Tree {
		var flags int32
		if node.Owner != 0 {
			flags = gozk.FlagEphemeral
		}
		path := strings.TrimSuffix("/kafka"+node.Path, "/")
		_, err := conn.Create(path, node.Data, flags, gozk.WorldACL(gozk.PermAll))
		require.NoError(t, err)
	}

	proxy, stop := recordOpcodes(t, server)
	for _, address := range []string{proxy, proxy + "/kafka"} {
		assert.Equal(t, "/kafka/brokers/ids/4", diagnoseJSON(t, "--zk", address).Findings[0].Evidence[0])
	}
	code, _, _ := runCLI("diagnose", "--zk", proxy+"/missing")
	assert.Equal(t, exitUsage, code)

	sent := stop()
	assert.Contains(t, sent, jute.OpGetData)
	assert.Subset(t, []jute.OpCode{jute.OpGetData, jute.OpGetChildren2, jute.OpExists, jute.OpPing, jute.OpClose}, sent)
}

// recordOpcodes starts a ZooKeeper proxy. stop returns the opcode of every request that it received.
func recordOpcodes(t *testing.T, server string) (address string, stop func() []jute.OpCode) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	var opcodes []jute.OpCode
	var running sync.WaitGroup
	forward := func(client net.Conn) {
		defer client.Close()
		upstream, err := net.Dial("tcp", server)
		if !assert.NoError(t, err) {
			return
		}
		defer upstream.Close()
		running.Go(func() { _, _ = io.Copy(client, upstream) })
		for handshake := true; ; handshake = false {
			frame, err := framing.Append(nil, io.TeeReader(client, upstream), 1<<20)
			if err != nil {
				return
			}
			if !handshake { // a request starts with its xid and opcode
				opcodes = append(opcodes, jute.OpCode(binary.BigEndian.Uint32(frame[4:])))
			}
		}
	}
	running.Go(func() {
		for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
			forward(client)
		}
	})
	return listener.Addr().String(), func() []jute.OpCode {
		listener.Close()
		running.Wait()
		return opcodes
	}
}

func TestDiagnoseExplainsWrongFileInChinese(t *testing.T) {
	t.Parallel()
	code, _, stderr := runCLI("diagnose", tempFile(t, "snapshot.0", "ZKSN"), "--lang", "zh")
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, "快照")
}
