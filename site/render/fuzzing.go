package render

// This file summarizes the fuzzer's published searches for the site's Fidelity page.

import (
	"errors"
	"fmt"
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/site/fidelity"
)

// fuzzing is the part of the Fidelity page about random scripts.
type fuzzing struct {
	fidelity.Search // with every fix and guard on

	Transitions, EventTypes coverage
	Gallery                 []gallerySearch
	Defects                 []fuzzedDefect // those that are not in the gallery
}

type coverage struct{ Reached, Total int }

// gallerySearch is the search with the fix or guard of one bug off.
type gallerySearch struct {
	fidelity.Search
	Title, Path string // of the bug's page
}

// defectText holds the Markdown about a defect, by language.
type defectText struct{ Description, Evidence, History map[string]string }

type fuzzedDefect struct {
	fuzz.Defect
	Description, Evidence, History string
}

func (b *builder) readFuzzing(lang string) (fuzzing, error) {
	var text conformanceText
	searches, errSearches := readSuites[fidelity.Search]("fuzz")
	gallery, errGallery := b.bugGallery(lang)
	if err := errors.Join(errSearches, errGallery, readYAML("fidelity.yaml", &text)); err != nil {
		return fuzzing{}, err
	}
	return summarizeFuzzing(searches, gallery, text.Defects, lang)
}

// summarizeFuzzing puts the searches in the order of the gallery. texts describes the other defects, by name.
func summarizeFuzzing(
	searches []fidelity.Search, gallery []bug, texts map[string]defectText, lang string,
) (fuzzing, error) {
	byName := map[string]fidelity.Search{}
	for _, search := range searches {
		byName[search.Off] = search
	}
	out := fuzzing{Search: byName[""]}
	measure := func(all []string) coverage {
		isMissed := func(name string) bool { return slices.Contains(out.Missed, name) }
		return coverage{Total: len(all), Reached: len(slices.DeleteFunc(all, isMissed))}
	}
	out.Transitions, out.EventTypes = measure(fuzz.Transitions()), measure(fuzz.EventTypes())
	for _, entry := range gallery {
		out.Gallery = append(out.Gallery, gallerySearch{byName[entry.ID], entry.Title, entry.Path()})
	}
	for _, defect := range fuzz.Defects {
		if slices.Contains(env.GalleryFixes(), defect.Fix) {
			continue
		}
		defect.Script = fuzz.Result{Script: defect.Script, Violations: defect.Breaks}.Reproducer()
		text := texts[defect.Name]
		entry := fuzzedDefect{defect, text.Description[lang], text.Evidence[lang], text.History[lang]}
		if entry.Description == "" || entry.Evidence == "" || entry.History == "" {
			return out, fmt.Errorf("text/fidelity.yaml: the defect %q needs a description, evidence and history in %q",
				defect.Name, lang)
		}
		out.Defects = append(out.Defects, entry)
	}
	return out, nil
}
