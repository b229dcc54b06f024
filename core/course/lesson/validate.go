package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/course/query"
	"controllerscope/core/course/source"
)

// This file checks the parts of a lesson.yaml file that do not depend on a trace.

// Validate checks the lesson without running it: IDs are unique, scripts and expressions parse,
// and the prose is complete in every language. The other methods require a valid lesson.
func (l *Lesson) Validate() error {
	if err := cmp.Or(l.validateRuns(), l.validateSections(), l.validateSteps(), l.validateSummary()); err != nil {
		return err
	}
	var problems []error
	for _, lang := range l.Languages() {
		problems = append(problems, l.Texts[lang].validate(l, l.ID+"/"+lang+".md"))
	}
	return errors.Join(problems...)
}

// idSet collects IDs that must be unique.
type idSet map[string]bool

// validID restricts IDs to what is safe in headings, file names and links.
var validID = regexp.MustCompile(`^[\w-]+$`)

func (s idSet) add(id string) error {
	switch {
	case !validID.MatchString(id):
		return fmt.Errorf("invalid id %q (want letters, digits and hyphens)", id)
	case s[id]:
		return fmt.Errorf("duplicate id %q", id)
	}
	s[id] = true
	return nil
}

func (l *Lesson) validateRuns() error {
	if len(l.Runs) == 0 {
		return l.ErrorAt("runs", errors.New("missing runs; a lesson needs at least one"))
	}
	ids := idSet{}
	for i, r := range l.Runs {
		field := fmt.Sprintf("runs[%d]", i)
		if err := cmp.Or(ids.add(r.ID), l.validateAlternative(i)); err != nil {
			return l.ErrorAt(field, err)
		}
		if len(r.Steps) == 0 {
			return l.ErrorAt(field, fmt.Errorf("run %s has no steps", r.ID))
		}
		if err := cmp.Or(
			l.Positions.CheckScript(l.ID+"/lesson.yaml", field+".setup", r.Setup),
			l.Positions.CheckScript(l.ID+"/lesson.yaml", field+".script", r.Script),
		); err != nil {
			return err
		}
		if err := l.validateStaging(r); err != nil {
			return l.ErrorAt(field+".staging", err)
		}
	}
	return nil
}

func (l *Lesson) validateSections() error {
	if len(l.Sections) > 0 && l.Sections[0].Optional {
		return l.ErrorAt("sections", errors.New("a lesson must start with a section that is not optional"))
	}
	ids, steps := idSet{}, l.Steps()
	for i, section := range l.Sections {
		err := ids.add(section.ID)
		switch {
		case err != nil:
		case i > 0 && l.Sections[i-1].Optional && !section.Optional:
			err = fmt.Errorf("section %s must come before the optional sections", section.ID)
		case !slices.ContainsFunc(steps, func(s Step) bool { return s.SectionIndex == i }):
			err = fmt.Errorf("section %s has no steps; add section: %[1]s to its first step", section.ID)
		}
		if err != nil {
			return l.ErrorAt(fmt.Sprintf("sections[%d]", i), err)
		}
	}
	return nil
}

func (l *Lesson) validateSteps() error {
	var problems []error
	ids, section := idSet{}, -1
	for _, step := range l.Steps() {
		err := cmp.Or(ids.add(step.ID), step.validate(section), l.validateAction(step), l.validateSlider(step))
		problems = append(problems, l.StepError(step, "", err))
		section = step.SectionIndex
	}
	return errors.Join(problems...)
}

func (l *Lesson) validateSummary() error {
	check := func(field, id string) error {
		if id != "" && !slices.ContainsFunc(l.Steps(), func(s Step) bool { return s.ID == id }) {
			return l.ErrorAt(field, fmt.Errorf("unknown step %q", id))
		}
		return nil
	}
	if err := cmp.Or(check("summary", l.SummaryStep), check("contrast", l.ContrastStep)); err != nil {
		return err
	}
	if l.ContrastStep != "" && l.SummaryStep == "" {
		return l.ErrorAt("contrast", errors.New("missing summary; name the step to compare this one with"))
	}
	return nil
}

func (s Step) validate(previousSection int) error {
	switch {
	case s.ID == SummaryID || strings.Trim(s.ID, "0123456789") == "":
		return source.FieldErrorf("id", "a number or %q has another meaning in links; choose a name", SummaryID)
	case s.SectionIndex < 0 && s.Section != "":
		return source.FieldErrorf("section", "%q is not listed under sections", s.Section)
	case s.SectionIndex < previousSection && s.Origin == 0:
		return source.FieldErrorf("section", "%q is out of order", s.Section)
	}
	errs := []error{query.CheckAnchor("from", s.FromAnchor), query.CheckAnchor("at", s.Anchor)}
	for i, claim := range s.Claims {
		errs = append(errs, query.Check(fmt.Sprintf("claims[%d]", i), claim))
	}
	for i, condition := range s.Happens {
		errs = append(errs, query.Check(fmt.Sprintf("happens[%d]", i), condition))
	}
	if s.Question != nil {
		errs = append(errs, source.InField("question", s.Question.validate()))
	}
	return cmp.Or(errs...)
}
