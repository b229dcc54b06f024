package narration

// These tests look for single statements in the narration of runs that they make up.

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
)

func plainText(steps ...Step) string {
	var text strings.Builder
	for _, step := range steps {
		text.WriteString(step.Title + "\n")
		for _, problem := range step.Problems {
			fmt.Fprintf(&text, "  [%s] %s: %s\n", problem.Severity, problem.Title,
				strings.TrimSpace(problem.Cause+" "+problem.Text))
		}
		for _, paragraph := range step.Text {
			text.WriteString("  " + paragraph + "\n")
		}
	}
	return text.String()
}

// chains returns the links that "Why?" shows for some problems.
func chains(problems ...Problem) (links list) {
	for _, problem := range problems {
		for _, link := range problem.Why {
			links = append(links, link.Text)
		}
	}
	return links
}

func TestOutcomeDropsAnErrorThatNoLongerMatters(t *testing.T) {
	const set = `zk set /config/topics/bad {"version":1,"config":{"retention.ms":"%s"}}; run;`
	const setup = withLogs + "; topic create bad [1]; run"
	for script, want := range map[string]string{
		"broker kill 1; run;" + fmt.Sprintf(set, "1") + "broker kill 2; run":                   "logs-0",
		`config notify {"version":2,"entity_path":"topics/bad"}; run;` + fmt.Sprintf(set, "1"): "No notification",
	} {
		steps := Narrate(simulate(t, setup, fmt.Sprintf(set, "7d")+script), -1, load(t, "en"))
		assert.Contains(t, plainText(steps...), "failed with the error")
		assert.Contains(t, plainText(steps[len(steps)-1]), want)
		assert.NotContains(t, plainText(steps[len(steps)-1]), "7d")
	}
}

func TestKnownDefectsNameTheirGalleryEntry(t *testing.T) {
	for _, defect := range fuzz.Defects {
		if !slices.Contains(env.GalleryFixes(), defect.Fix) || defect.CanCause(fuzz.Livelock) { // it has no outcome
			continue
		}
		for _, language := range []string{"en", "zh"} {
			entry, err := os.ReadFile("../../../site/text/bugs/" + defect.Fix + "/" + language + ".md")
			require.NoError(t, err)
			title, _, _ := strings.Cut(strings.TrimPrefix(string(entry), "# "), "\n")
			narrate := func(script string) string {
				return plainText(Narrate(record(t, scenario.Inputs{Script: script, Seed: 1}), -1, load(t, language))...)
			}
			assert.Contains(t, narrate(defect.Script), "“"+title+"”", defect.Name)
			fixed := fuzz.WithSwitches(defect.Script, "fix."+defect.Fix+" on")
			assert.NotContains(t, narrate(fixed), title, defect.Name)
		}
		var linked []string
		for _, step := range Narrate(record(t, scenario.Inputs{Script: defect.Script, Seed: 1}), -1, load(t, "en")) {
			for _, problem := range step.Problems {
				linked = append(linked, problem.Bug)
			}
		}
		assert.Contains(t, linked, defect.Fix, defect.Name)
	}
}

func TestRequestsFromAnExitedBroker(t *testing.T) {
	run := simulate(t, withLogs, "hold 0; broker stop 1; run; start 1; run; release 0; run")
	steps := Narrate(run, -1, load(t, "en"))
	assert.NotContains(t, plainText(steps...), "while it is still running")
	assert.Contains(t, plainText(steps...), "Broker 1 is not waiting for a response")
	assert.Contains(t, plainText(steps[len(steps)-1]), "Broker 1 bounced")
}

func TestTwoControllersAreToldApart(t *testing.T) {
	run := simulate(t, withLogs, "hold client.0; zk delete /controller; run; broker kill 2; run; release client.0; run")
	text := plainText(Narrate(run, -1, load(t, "en"))...)
	assert.Contains(t, text, "Broker 0 is a zombie controller")
	assert.Contains(t, text, "The new controller (broker 1) notices that broker 2 is gone")
}

func TestReassignmentLengthIsIndependentOfPartitionCount(t *testing.T) {
	for _, partitions := range []int{1, 6, 60} {
		script := "reassign"
		for i := range partitions {
			script += fmt.Sprintf(" t-%d [0,1,2]", i)
		}
		setup := fmt.Sprintf("%s topic create t %dx1; run", threeBrokers, partitions)
		steps := Narrate(simulate(t, setup, script+"; run"), -1, load(t, "en"))
		assert.LessOrEqual(t, len(steps), 20, plainText(steps...))
	}
}

func TestRunEndsWithOneClosingBlock(t *testing.T) {
	const script = "producer start app logs-0; play 2s; broker pause 2; play "
	for wait, want := range map[string]list{"20s": {"event", "outcome"}, "40s": {"outcome", "state"}} {
		steps := Abridge(simulate(t, withLogs, script+wait), load(t, "en"))
		assert.Equal(t, want, list{steps[len(steps)-2].Kind, steps[len(steps)-1].Kind}, plainText(steps...))
	}
}
