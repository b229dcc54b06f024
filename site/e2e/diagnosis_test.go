//go:build slow

package e2e

// These tests diagnose the dumps of real clusters in the sandbox.

import (
	"fmt"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func readIncident(t *testing.T, name string) string {
	data, err := os.ReadFile("../../core/dump/testdata/" + name + ".tree")
	require.NoError(t, err)
	return string(data)
}

func (p *page) dropFile(name, text string) {
	p.execute(`const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([` + quote(text) + `], ` + quote(name) + `));
		document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));`)
}

func TestJourneyDroppedDumpIsDiagnosedAndStaysInTheTab(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{intercept: func(_ http.ResponseWriter, r *http.Request) bool {
		assert.Equal(t, http.MethodGet, r.Method)
		assert.Empty(t, r.URL.RawQuery)
		return false
	}})
	p.openSandbox("sandbox/")
	const secret = `/config/users/alice version=0 creates=0 data={"version":1,"config":{"SCRAM-SHA-256":"canary"}}`
	dump := strings.Replace(readIncident(t, "reassignment-stuck"),
		"/config/users version=0 creates=0", "/config/users version=0 creates=1\n"+secret, 1)
	p.dropFile("prod.tree", dump)
	p.waitForText(".finding", "Broker 4 is down")
	require.Equal(t, 1, p.count(".finding"))
	require.Contains(t, p.inputs(), "alice")
	require.NotContains(t, p.inputs(), "canary")

	require.Contains(t, p.text(".finding"), "--list")
	require.Contains(t, p.text("main"), "healthy disks and a healthy network")

	p.runCommand("broker start 4")
	p.requireMatchesNativeRun()
	require.Regexp(t, `\[2, ?4\]`, p.text(".step-text"))
	repaired := p.inputs()
	p.click("[data-action=findings]")
	p.click(".finding h2 button")
	p.waitForHistory(2)
	require.Equal(t, repaired, p.inputs())
	require.True(t, p.asksBeforeLeaving())

	p.openShareDialog()
	require.Contains(t, p.text(".modal[open]"), "no link for a dump")
	require.Equal(t, `["",null]`, eval[string](p, "JSON.stringify([location.hash, history.state])"))
	p.press("Escape")
	p.openPreset("zombie")
	require.False(t, p.exists(".findings"))
	require.True(t, p.asksBeforeLeaving(), "only this page can bring the dump back")
	p.changeRun(func() { p.click(undoButton) })
	require.Equal(t, repaired, p.inputs())
	p.click("[data-action=findings]")
	p.waitForText(".finding", "Broker 4 is down")
}

func TestDumpDialogExplainsWrongFilesAndAsksForTheChroot(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	before := p.inputs()
	p.openTool("diagnose")
	p.upload(".modal[open] input", "controller.log",
		"[2024-01-01 10:00:00,000] INFO [Controller id=1] Ready (kafka.controller.KafkaController)\n")
	p.waitForText(".modal[open] .error", "controllerscope dump")
	p.requireAccessible("dump dialog")
	require.Equal(t, before, p.inputs())

	both := "zktree/1\n"
	for _, name := range []string{"deletion-stuck", "reassignment-stuck"} {
		for _, line := range regexp.MustCompile(`(?m)^/.*\n`).FindAllString(readIncident(t, name), -1) {
			both += "/" + name + strings.Replace(line, "/ ", " ", 1)
		}
	}
	p.dropFile("both.tree", both)
	p.waitForCount(".modal[open] .suggestion", 2)
	p.clickButton(".modal[open] .suggestion", "/deletion-stuck")
	p.waitForText(".finding", "Broker 3 is down")
	require.NotContains(t, p.text("main"), "healthy-")
}

func TestWideClusterScrollsToTheBrokerAtFault(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	dump := strings.NewReplacer("creates=4", "creates=99", "[2,4", "[2,99", "[4]", "[99]").
		Replace(readIncident(t, "reassignment-stuck"))
	registration := regexp.MustCompile(`/brokers/ids/3 .*\n`).FindString(dump)
	for id := 10; id < 30; id++ {
		dump += strings.NewReplacer("ids/3", fmt.Sprint("ids/", id), "60002", fmt.Sprint(60000+id)).
			Replace(registration)
	}
	p.dropFile("wide.tree", dump)
	p.waitForText(".finding", "Broker 99 is down")
	p.waitFor(".is-subject")
	require.True(t, eval[bool](p, "document.querySelector('.is-subject').getBoundingClientRect().left < innerWidth"))
}

func TestDiagnosisLayouts(t *testing.T) {
	t.Parallel()
	checkLayouts(t, "diagnosis", func(p *page, lang string, _ int64) {
		p.load("about/")
		p.openSandbox(lang + "sandbox/#example-dump")
		p.waitFor(".finding")
	})
}

func readKafka39(t *testing.T, name string) string {
	data, err := os.ReadFile("../../core/diagnosis/testdata/kafka-3.9/" + name)
	require.NoError(t, err)
	return string(data)
}

func TestMoreFilesSettleADiagnosis(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.dropFile("prod.tree", readKafka39(t, "static-min-isr/cluster.tree"))
	p.waitForText(".finding[data-severity=warning]", "What to check:")
	require.Contains(t, p.text(".findings > .data-loss"), "Do not stop or restart")
	p.dropFile("server.properties", readKafka39(t, "healthy/server.properties"))
	p.waitForText(".finding[data-severity=critical]", "below min ISR")
	require.Contains(t, p.text(".risks"), "would block writes")
	require.NotContains(t, p.inputs(), "placeholder", "a secret in server.properties")

	// A new dump may be of another cluster, so it replaces the other files too.
	p.dropFile("migrating.tree", readKafka39(t, "kraft-migration/cluster.tree"))
	p.waitForText(".modal[open] .finding[data-severity=undecided]", "What to check:")
	require.Contains(t, p.text(".modal[open] .drop-zone"), "Based on migrating.tree.")
	require.NotContains(t, p.text("main"), "prod.tree", "the previous dump must not stay behind the dialog")
	p.requireAccessible("report without a diagram")
	p.upload(".modal[open] input", "failed.txt", readKafka39(t, "kraft-rollback/cluster.describe.txt"))
	p.waitForText(".modal[open] .finding", "timed out")
	p.upload(".modal[open] input", "describe.txt", readKafka39(t, "kraft-migration/cluster.describe.txt"))
	p.waitForText(".modal[open] [role=status]", "No problems found.")
}

func TestDiagnosisWarnsOfAPendingDeletion(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	requests := regexp.MustCompile(`(?m)^(\S*/admin/delete_topics) .*$`)
	dump := requests.ReplaceAllString(readKafka39(t, "healthy/cluster.tree"),
		"$1 version=0 creates=1\n$1/orders version=0 creates=0")
	p.dropFile("prod.tree", dump)
	p.waitForText(".modal[open] .data-loss", "pending deletion of orders")
}

func TestUnselectedCriticalFindingKeepsItsSymptomsAndWarning(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	// A suspected disk rules out the diagram, so make the last in-sync replica of stock-0 a dead broker.
	dump := strings.NewReplacer("[2,3]", "[5,3]", `-1,"version":1,"leader_epoch":2,"isr":[2]`,
		`-1,"version":1,"leader_epoch":2,"isr":[5]`).Replace(readKafka39(t, "../second-critical-hidden.tree"))
	p.dropFile("prod.tree", dump)
	p.waitForCount(".finding[data-severity=critical]", 2)
	require.Regexp(t, `(?s)offline: stock-0.*Starting broker 5 with an empty disk`, p.text(".findings"))
	require.False(t, p.exists(".finding:has([aria-expanded=false]) pre"))
	p.requireAccessible("two critical findings")
}

func TestKafkaVersionSettlesADiagnosis(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.dropFile("server.properties", "min.insync.replicas=2\r\n")
	p.waitForText(".modal[open] [role=status]", "add the dump")
	p.dropFile("prod.tree", readKafka39(t, "offsets-rf1/before.tree"))
	p.waitForText("main .finding", "depends on the Kafka version")
	p.click("[data-action=add-files]")
	p.submitText(".modal[open] [name=version]", "3.9.1")
	p.waitForText("main .risks", "Fewer replicas than min.insync.replicas")
	require.Zero(t, p.count(".finding"))
}

func TestDumpAsItIsSavedIsDiagnosed(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	// drop saves the dump as UTF-16 with lines that end in CR, compresses it, and leaves off the end.
	drop := func(missingBytes int) {
		p.execute(`{
			const units = Uint16Array.from('\ufeff' + ` + quote(readIncident(t, "deletion-stuck")) + `
				.replaceAll('\n', '\r'), (c) => c.charCodeAt(0));
			new Response(new Blob([units]).stream().pipeThrough(new CompressionStream('gzip'))).blob().then((gzip) => {
				const dataTransfer = new DataTransfer();
				dataTransfer.items.add(new File([gzip.slice(0, gzip.size - ` + fmt.Sprint(missingBytes) + `)], 'prod'));
				document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
			});
		}`)
	}
	drop(100)
	p.waitForText(".notice", "prod is a gzip file that is truncated or damaged")
	drop(0)
	p.waitForText(".finding", "Broker 3 is down")
}
