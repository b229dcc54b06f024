package render

// This file resolves and checks what a lesson refers to: links, glossary terms and Kafka classes.

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/lesson"
	"controllerscope/lessons/load/prose"
)

// checkReferences does not need the lesson to run, so an author sees these problems with the others.
func (b *builder) checkReferences(l *lesson.Lesson) error {
	var problems []error
	for _, step := range l.Steps() {
		if step.Method != "" && stepSourceURL(step.Method) == "" {
			err := fmt.Errorf("unknown Kafka class in %q", step.Method)
			problems = append(problems, l.StepError(step, "source", err))
		}
		for _, term := range step.Defines {
			if _, ok := b.findTarget("term", term); !ok {
				problems = append(problems, l.StepError(step, "defines", fmt.Errorf("unknown glossary term %q", term)))
			}
		}
	}
	for _, lang := range l.Languages() {
		problems = append(problems, prose.CheckLinks(l.ID+"/"+lang+".md", l.Texts[lang].Markdown, b.resolver("")))
	}
	return errors.Join(problems...)
}

func (b *builder) checkExerciseLinks(e *exercise.Exercise) error {
	var problems []error
	for _, lang := range lesson.Languages() {
		if text := e.Texts[lang]; text != nil {
			problems = append(problems, prose.CheckLinks(e.ID+"/exercise."+lang+".md", text.Markdown, b.resolver("")))
		}
	}
	return errors.Join(problems...)
}

// resolver resolves links for a page from which home is the URL of the language root.
func (b *builder) resolver(home string) prose.Resolver {
	return func(scheme, target string) (string, error) {
		switch href, found := b.findTarget(scheme, target); {
		case !found && !b.options.LessonsOnly:
			return "", fmt.Errorf("broken link %s:%s", scheme, target)
		case href == "":
			return "", nil
		default:
			return home + href, nil
		}
	}
}

// proseResolver is like resolver, and also adds the images that a lesson or exercise shows to the site.
func (b *builder) proseResolver(p page, images map[string][]byte) prose.Resolver {
	links := b.resolver(p.Home)
	return func(scheme, target string) (string, error) {
		if scheme != "image" {
			return links(scheme, target)
		}
		data, found := images[target]
		if !found { // it is only an image when a part of the file is parsed by itself
			return "", fmt.Errorf("cannot include image %q here; do not indent it", target)
		}
		// The author's file name could give away an answer, or need escaping.
		return p.Root + b.files.AddHashed("image"+strings.ToLower(path.Ext(target)), data), nil
	}
}

// titledLink is a link and the title of its target. Href is relative to the language root.
type titledLink struct {
	Href  string `json:"href"`
	Title string `json:"title"`
}

// findTarget returns the URL of a link's target, relative to the language root. The URL is empty if
// the course omits the target.
func (b *builder) findTarget(scheme, target string) (href string, found bool) {
	name, fragment, _ := strings.Cut(target, "#")
	switch scheme {
	case "term":
		_, found := b.shared[b.course.Languages[0]].tooltips.Terms[name]
		return "glossary/#" + name, found
	case "page":
		if slices.ContainsFunc(b.pages, func(p sitePage) bool { return p.Path == name }) ||
			slices.ContainsFunc(bugNames(), func(id string) bool { return bugPath(id) == name }) {
			return target, true
		}
		return "", slices.Contains(omittedPages(b.course), name)
	}
	l := b.course.Lesson(name)
	if l == nil {
		return "", slices.Contains(b.course.Omitted, name)
	}
	for _, step := range l.Steps() {
		if step.ID == fragment {
			return stepPath(name, step.ID), true
		}
	}
	return lessonPath(name), fragment == ""
}

// lessonPath and stepPath return URLs that are relative to the language root.
func lessonPath(id string) string { return "lessons/" + id + "/" }

func stepPath(lessonID, stepID string) string { return lessonPath(lessonID) + "#s=" + stepID }
