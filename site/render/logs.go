package render

// This file builds the reference of Kafka's log messages and metrics from package kafkalog.

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafkalog"
	"controllerscope/core/locale"
	"controllerscope/site/render/searchjson"
)

const logsPath = "logs/"

var logReference = sync.OnceValue(kafkalog.Load)

// logsData is the template data of the page.
type logsData struct {
	*kafkalog.Reference
	// Links resolves the entries' See links. It lacks those to lessons that the course omits.
	Links map[string]*titledLink
}

func (b *builder) logs(lang string) (logsData, error) {
	data := logsData{logReference(), map[string]*titledLink{}}
	titles, err := b.titlesByURL(lang)
	problems := []error{err}
	resolve := func(entry string, links []string) {
		for _, link := range links {
			scheme, target, _ := strings.Cut(link, ":")
			switch href, found := b.findTarget(scheme, target); {
			case href != "" && found:
				data.Links[link] = &titledLink{href, titles[href]}
			case !found && isStandard(b.course): // an instructor may have rewritten the lesson
				problems = append(problems, fmt.Errorf("log reference: %s: broken link %s", entry, link))
			}
		}
	}
	for _, message := range data.Messages() {
		resolve(message.ID, message.See)
	}
	for _, metric := range data.Metrics {
		resolve(metric.Name, metric.See)
	}
	return data, errors.Join(problems...)
}

// titlesByURL names the pages, bugs and lesson steps.
func (b *builder) titlesByURL(lang string) (map[string]string, error) {
	words, titles := b.shared[lang].words, map[string]string{}
	for _, p := range b.pages {
		titles[p.Path] = words["title."+p.Name]
	}
	titles[figurePath] = words["title.machines"]
	for _, part := range diagram.Parts() {
		titles[mapPath+"#"+part] = words["title.map"]
	}
	for _, l := range b.lessons {
		for _, step := range l.steps {
			link := step.link(lang)
			titles[link.Href] = locale.Fill(words["stepLink"], "lesson", link.Lesson, "title", link.Text)
		}
	}
	bugs, err := b.shared[lang].bugs()
	for _, entry := range bugs {
		titles[entry.Path()] = locale.Fill(words["bugLink"], "title", entry.Title)
	}
	return titles, err
}

// logDocuments lets search find an entry by its words. Whole lines go to kafkalog.Reference.Explain.
func logDocuments(lang string) (documents []searchjson.Document) {
	for _, m := range logReference().Messages() {
		document := searchjson.Document{
			Kind: "message", Title: plainText(m.Title[lang]), Href: logsPath + "#" + m.ID,
			Text: plainText(m.Meaning[lang] + " " + m.Check[lang]),
		}
		for _, pattern := range m.Patterns {
			document.Synonyms = append(document.Synonyms, pattern.String())
		}
		documents = append(documents, document)
	}
	for _, m := range logReference().Metrics {
		documents = append(documents, searchjson.Document{
			Kind: "metric", Title: m.Name, Href: logsPath + "#" + m.Name,
			Text:     plainText(m.Meaning[lang] + " " + m.Check[lang]),
			Synonyms: slices.Concat([]string{strings.TrimSuffix(m.Name, "PerSec")}, m.Aliases),
		})
	}
	return documents
}
