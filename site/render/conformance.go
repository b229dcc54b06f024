package render

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"controllerscope/site"
	"controllerscope/site/fidelity"
)

// This file summarizes the conformance tests, which compare the simulation with recordings of real
// Kafka, for the site's Fidelity page.

// conformance is the part of the Fidelity page that comes from the published test results.
type conformance struct {
	Kafka, ZooKeeper []fidelity.Row
	Total            fidelity.Row // sum of the Kafka rows
	Divergences      []divergence
	Skips            []skipCount
	Experiments      []experiment
	Fuzzing          fuzzing
}

// experiment is the result of a producer experiment, with its description.
type experiment struct {
	fidelity.Experiment
	Text string
}

// divergence is a recording that does not replay exactly, with the explanation.
type divergence struct {
	fidelity.Row
	Text string
}

// skipCount is how often comparisons were skipped for one reason.
type skipCount struct {
	Text  string
	Count int
}

// conformanceText is text/fidelity.yaml. Each section maps a key and a language to a text.
type conformanceText struct {
	Divergences, Skips, Servers, Experiments map[string]map[string]string
	Defects                                  map[string]defectText
}

// readConformance loads the published results and their explanations in one language.
func (b *builder) readConformance(lang string) (conformance, error) {
	var text conformanceText
	if err := readYAML("fidelity.yaml", &text); err != nil {
		return conformance{}, err
	}
	kafka, err := readSuites[fidelity.Row]("kafka-divergent", "kafka-basic", "kafka-extended")
	if err != nil {
		return conformance{}, err
	}
	zooKeeper, err := readSuites[fidelity.Row]("zookeeper-emulator", "zookeeper-real")
	if err != nil {
		return conformance{}, err
	}
	experiments, err := readSuites[fidelity.Experiment]("producer")
	if err != nil {
		return conformance{}, err
	}
	return summarizeConformance(kafka, zooKeeper, experiments, text, lang)
}

// fidelityData returns the data of the Fidelity page.
func (b *builder) fidelityData(lang string) (conformance, error) {
	data, err := b.readConformance(lang)
	if err != nil {
		return data, err
	}
	data.Fuzzing, err = b.readFuzzing(lang)
	return data, err
}

func readSuites[R any](suites ...string) (all []R, err error) {
	for _, suite := range suites {
		var rows []R
		data, err := site.Content.ReadFile("fidelity/results/" + suite + ".json")
		if err == nil {
			err = json.Unmarshal(data, &rows)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	return all, nil
}

// summarizeConformance totals the results. A divergence or skipped comparison without an
// explanation is an error, so that none can be left off the page.
func summarizeConformance(
	kafka, zooKeeper []fidelity.Row, experiments []fidelity.Experiment, text conformanceText, lang string,
) (conformance, error) {
	var missing []string
	explain := func(section map[string]map[string]string, key string) string {
		if section[key][lang] == "" {
			missing = append(missing, key)
		}
		return section[key][lang]
	}
	skipped := map[string]int{}
	for reason := range text.Skips {
		skipped[reason] = 0
	}
	out := conformance{Kafka: kafka}
	for _, row := range kafka {
		out.Total.Passed += row.Passed
		out.Total.Failed += row.Failed
		out.Total.Inconclusive += row.Inconclusive
		for reason, n := range row.Skipped {
			skipped[reason] += n
		}
		if row.Failed+row.Inconclusive > 0 || row.Unordered || text.Divergences[row.Name] != nil {
			out.Divergences = append(out.Divergences, divergence{row, explain(text.Divergences, row.Name)})
		}
	}
	for _, reason := range slices.Sorted(maps.Keys(skipped)) {
		out.Skips = append(out.Skips, skipCount{explain(text.Skips, reason), skipped[reason]})
	}
	for _, row := range zooKeeper {
		row.Name = explain(text.Servers, row.Name)
		out.ZooKeeper = append(out.ZooKeeper, row)
	}
	for _, row := range experiments {
		out.Experiments = append(out.Experiments, experiment{row, explain(text.Experiments, row.Name)})
	}
	if len(missing) > 0 {
		return conformance{}, fmt.Errorf("text/fidelity.yaml: add the %q text for %q", lang, missing)
	}
	return out, nil
}
