package render

// This file links reference entries to the lesson steps that cite them. Steps name entries, never
// the reverse, so that a lesson can be rewritten without touching the reference pages.

import "fmt"

// backlinks returns links to the steps that cite each of ids, in course order. It fails if ids has
// a duplicate or a step cites any other ID.
func (b *builder) backlinks(
	noun string, ids []string, lang string, cites func(tracedStep) []string,
) (map[string][]stepLink, error) {
	links := map[string][]stepLink{}
	for _, id := range ids {
		if _, ok := links[id]; ok {
			return nil, fmt.Errorf("duplicate %s %q", noun, id)
		}
		links[id] = nil
	}
	for _, l := range b.lessons {
		for _, step := range l.steps {
			for _, id := range cites(step) {
				if _, ok := links[id]; !ok {
					return nil, l.StepError(step.Step, "", fmt.Errorf("unknown %s %q", noun, id))
				}
				links[id] = append(links[id], step.link(lang))
			}
		}
	}
	return links, nil
}
