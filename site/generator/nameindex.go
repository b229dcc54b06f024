package generator

// This file builds the searchable index of Kafka class and method names on the Source articles page.

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// indexEntry is a row of the name index, and the schema of an entry in text/renamed.yaml.
type indexEntry struct {
	Name string
	// An obsolete name has its Replacement in Kafka 2.8, and the release that made the change.
	Replacement, Since string
	GoFunctions        []string   `yaml:"-"`
	Steps              []stepLink `yaml:"-"`
}

// nameIndex lists obsolete names and the names that traces and lessons cite, alphabetically.
func (b *builder) nameIndex(lang string) ([]indexEntry, error) {
	var index []indexEntry
	if err := readYAML("renamed.yaml", &index); err != nil {
		return nil, err
	}
	current := map[string]indexEntry{}
	for method, functions := range b.assets.GoFunctions {
		current[method] = indexEntry{GoFunctions: functions}
	}
	for _, l := range b.lessons {
		for _, step := range l.steps {
			entry := current[step.Method]
			entry.Steps = append(entry.Steps, step.link(lang))
			current[step.Method] = entry
		}
	}
	delete(current, "") // events and steps without a counterpart in Kafka
	for _, name := range slices.Sorted(maps.Keys(current)) {
		entry := current[name]
		entry.Name = name
		index = append(index, entry)
	}
	slices.SortStableFunc(index, func(a, b indexEntry) int {
		return cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name))
	})
	return index, nil
}
