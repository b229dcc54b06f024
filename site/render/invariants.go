package render

// This file translates the descriptions of the invariants that the simulation checks.

import (
	"fmt"

	"controllerscope/core/sim"
)

// DescribeInvariants describes the simulation's invariants in one language, by name. A missing
// translation is an error.
func DescribeInvariants(lang string) (map[string]string, error) {
	descriptions := map[string]string{}
	if lang == "en" {
		for _, invariant := range sim.Invariants() {
			descriptions[invariant.Name] = invariant.Description
		}
		return descriptions, nil
	}
	file := "invariants." + lang + ".yaml"
	if err := readYAML(file, &descriptions); err != nil {
		return nil, err
	}
	for _, invariant := range sim.Invariants() {
		if descriptions[invariant.Name] == "" {
			return nil, fmt.Errorf("%s: missing translation of %q", file, invariant.Name)
		}
	}
	return descriptions, nil
}
