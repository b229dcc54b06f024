//go:build slow

package main

// These tests back the claim on the Fidelity page: with one fix or guard off, the fuzzer finds that bug, and with
// all of them on, it finds only what the page lists.

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/site/fidelity"
)

const (
	longSearch  = 100_000 // scripts
	shortSearch = 300
)

// violations runs a finding's script with all fixes and guards on, except the one that is off.
func violations(t *testing.T, finding fidelity.Finding, off string) []string {
	script := fuzz.WithSwitches(finding.Script, fuzz.WithAllFixes(fidelity.Search{Off: off}.Switches()...)...)
	result, err := fuzz.Fuzzer{NewStore: newEmulator}.Check(script, finding.Seed)
	require.NoError(t, err, script)
	return result.Violations
}

// search runs the fuzz command.
func search(t *testing.T, off string, seed, runs int) (report fuzzReport, minimized []fidelity.Finding) {
	args := []string{"fuzz", "--json", "--seed", fmt.Sprint(seed), "--runs", fmt.Sprint(runs)}
	for _, line := range (fidelity.Search{Off: off}).Switches() {
		args = append(args, "--switch", line)
	}
	_, out, stderr := verify(args...)
	require.NoError(t, json.Unmarshal([]byte(out), &report), stderr)
	switches := strings.Join(fuzz.WithAllFixes(fidelity.Search{Off: off}.Switches()...), "\n") + "\n"
	for _, f := range report.Findings {
		require.NotEmpty(t, f.Invariant, f.Problem)
		if f.Script != "" {
			script := strings.Replace(f.Script, switches, "", 1)
			minimized = append(minimized, fidelity.Finding{Seed: f.Seed, Invariant: f.Invariant, Script: script})
		}
	}
	return report, minimized
}

func TestPublishedFindings(t *testing.T) {
	t.Parallel()
	searches, err := fidelity.Read[fidelity.Search](repositoryRoot, "fuzz")
	require.NoError(t, err)
	var found []string
	for _, s := range searches {
		fuzzer := fuzz.Fuzzer{NewStore: newEmulator}
		fuzzer.Switches = fuzz.WithAllFixes(s.Switches()...)
		for _, finding := range s.Findings {
			result, err := fuzzer.Try(finding.Seed)
			require.NoError(t, err)
			require.Equal(t, finding.Invariant, result.Invariant(), `%s: run "make fidelity"`, s.Off)
			require.Contains(t, fmt.Sprint(violations(t, finding, s.Off)), finding.Invariant, s.Off)
			if s.Off != "" {
				require.Empty(t, violations(t, finding, ""), s.Off)
				found = append(found, s.Off)
			}
		}
	}
	require.ElementsMatch(t, slices.Concat(env.Guards(), env.GalleryFixes()), found)
}

func TestShortSearchFindsNothing(t *testing.T) {
	t.Parallel()
	report, minimized := search(t, "", 1, shortSearch)
	require.Zero(t, report.Failed, minimized)
}

// This takes two to three hours of CPU time.
func TestLongSearch(t *testing.T) {
	if !testsize.IsExhaustive() {
		t.Skip("slow: set CONTROLLERSCOPE_TEST_ALL=1")
	}
	report, minimized := search(t, "", 1, longSearch)
	searches := []fidelity.Search{{
		Scripts: longSearch, Failed: report.Failed, Findings: minimized,
		Missed: report.Coverage.Missing(slices.Concat(fuzz.Transitions(), fuzz.EventTypes())),
	}}
	for _, off := range slices.Concat(env.Guards(), env.GalleryFixes()) {
		searches = append(searches, searchUntilFound(t, off))
	}
	require.NoError(t, fidelity.Check(repositoryRoot, "fuzz", searches, *update))
}

func searchUntilFound(t *testing.T, off string) fidelity.Search {
	const batch = 20 // so few that it minimizes little besides the first finding
	for seed := 1; seed <= longSearch; seed += batch {
		_, minimized := search(t, off, seed, batch)
		for _, finding := range minimized {
			if len(violations(t, finding, "")) == 0 {
				return fidelity.Search{Off: off, Scripts: int(finding.Seed), Findings: []fidelity.Finding{finding}}
			}
		}
	}
	return fidelity.Search{Off: off, Scripts: longSearch}
}
