package render

// This file builds the Glossary page from text/glossary.yaml.

import (
	"strings"

	"controllerscope/core/course/lesson"
)

// glossaryFile is the schema of text/glossary.yaml.
type glossaryFile struct {
	Groups []struct {
		Title localized
		Terms []termSpec
	}
}

type termSpec struct {
	ID         string
	Name, Text localized
	Aliases    map[string][]string // by language
}

// terms returns the terms of all groups.
func (f glossaryFile) terms() []termSpec {
	var all []termSpec
	for _, group := range f.Groups {
		all = append(all, group.Terms...)
	}
	return all
}

type glossaryGroup struct {
	Title string
	Terms []glossaryTerm
}

type glossaryTerm struct {
	ID, Name, Text string
	Translation    string    // the name in the other language, if it differs
	Step           *stepLink // the first step that defines the term
}

func (b *builder) glossary(lang string) ([]glossaryGroup, error) {
	var file glossaryFile
	if err := readYAML("glossary.yaml", &file); err != nil {
		return nil, err
	}
	var ids []string
	for _, spec := range file.terms() {
		ids = append(ids, spec.ID)
	}
	links, err := b.backlinks("glossary term", ids, lang, func(s tracedStep) []string { return s.Defines })
	if err != nil {
		return nil, err
	}
	groups := make([]glossaryGroup, len(file.Groups))
	for i, group := range file.Groups {
		groups[i].Title = group.Title[lang]
		for _, spec := range group.Terms {
			groups[i].Terms = append(groups[i].Terms, spec.localize(lang, links[spec.ID]))
		}
	}
	return groups, nil
}

func (s termSpec) localize(lang string, steps []stepLink) glossaryTerm {
	term := glossaryTerm{ID: s.ID, Name: s.Name[lang], Text: s.Text[lang]}
	for _, other := range lesson.Languages() {
		if !strings.EqualFold(s.Name[other], term.Name) {
			term.Translation = s.Name[other]
		}
	}
	if len(steps) > 0 {
		term.Step = &steps[0]
	}
	return term
}
