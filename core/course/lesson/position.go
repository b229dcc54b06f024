package lesson

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/course/source"
)

// This file adds the file name and line number to errors found in a lesson.yaml file.

// ErrorAt prefixes err with the file and line of a field in lesson.yaml.
func (l *Lesson) ErrorAt(field string, err error) error {
	return l.Positions.ErrorAt(l.ID+"/lesson.yaml", field, err)
}

// StepError is like ErrorAt for a field of a step, or for the whole step if field is empty. It
// returns nil if err is nil.
func (l *Lesson) StepError(s Step, field string, err error) error {
	if err == nil {
		return nil
	}
	return l.ErrorAt(strings.TrimSuffix(s.path+"."+field, "."), fmt.Errorf("step %s: %w", s.ID, err))
}

// LocateError rewrites an error from running r, which starts with a line of its setup or script, to
// start with the corresponding line of lesson.yaml. Other errors are returned unchanged.
func (l *Lesson) LocateError(r Run, err error) error {
	name := l.Inputs(r).Name
	parent, shared, isAlternative := l.origin(r)
	err = source.LocateInSetup(cmp.Or(r.Setup, parent.Setup), err)
	for field, prefix := range map[string]string{"setup": name + " setup:", "script": name + ":"} {
		text, hasPrefix := strings.CutPrefix(err.Error(), prefix)
		number, _, _ := strings.Cut(text, ":")
		line, parseErr := strconv.Atoi(number)
		owner := r
		if isAlternative && (field == "setup" || line <= len(shared)) {
			owner = parent
		} else {
			line -= len(shared)
		}
		position, known := l.Positions[l.runPath(owner)+"."+field]
		if hasPrefix && known && parseErr == nil {
			return source.Relocate(err, prefix+number, fmt.Sprintf("%s/lesson.yaml:%d", l.ID, position.Line+line-1))
		}
	}
	return err
}

// runPath returns the YAML path of a run.
func (l *Lesson) runPath(r Run) string {
	i := slices.IndexFunc(l.Runs, func(other Run) bool { return other.ID == r.ID })
	return fmt.Sprintf("runs[%d]", i)
}
