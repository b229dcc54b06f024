package render

// This file builds the Source articles page, which maps the articles that the course is based on to
// lesson steps and lists where they differ from Kafka 2.8.

import (
	"slices"
)

// articlesFile is the schema of text/articles.yaml.
type articlesFile struct {
	Articles []article
}

type article struct {
	ID                    string
	Title, About          localized
	Original              string // the published Chinese title, if there is one
	Sections, Corrections []*articleEntry
}

// articleEntry is a section of an article, or a claim in it that does not hold for Kafka 2.8.
type articleEntry struct {
	ID         string
	Lesson     *int // the number of the lesson that must cover the entry
	Text, Note localized
	Steps      []stepLink `yaml:"-"`
}

// entries returns the sections and corrections of all articles.
func (f articlesFile) entries() []*articleEntry {
	var all []*articleEntry
	for _, a := range f.Articles {
		all = append(all, slices.Concat(a.Sections, a.Corrections)...)
	}
	return all
}

func (b *builder) articles(lang string) (data articlesFile, err error) {
	if err := readYAML("articles.yaml", &data); err != nil {
		return data, err
	}
	var ids []string
	for _, entry := range data.entries() {
		ids = append(ids, entry.ID)
	}
	links, err := b.backlinks("article entry", ids, lang, func(s tracedStep) []string { return s.Articles })
	if err != nil {
		return data, err
	}
	for _, entry := range data.entries() {
		entry.Steps = links[entry.ID]
	}
	return data, nil
}
