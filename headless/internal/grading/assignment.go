package grading

// This file determines the assignment, the class code and the exercises to grade against.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/course"
	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
)

// selectAssignment sets what is graded: the assignment, its exercises, the class code and the limit on attempts.
func (r *Results) selectAssignment(uploads []*upload) error {
	submissions := onePerStudent(uploads)
	assignment, err := findAssignment(r.options.Course, r.options.Assignment, submissions)
	if err != nil {
		return err
	}
	r.Assignment = assignment.ID
	r.Title = cmp.Or(assignment.Title.In(r.options.Language), assignment.ID, r.text("exercises"))
	// Unlike the class code, the limit is never taken from the files, because students gain by raising it.
	r.Attempts = cmp.Or(r.options.Attempts, assignment.Attempts, exercise.DefaultAttempts)
	if err := r.selectExercises(assignment); err != nil {
		return err
	}
	r.Class, err = r.findClass(assignment, submissions)
	return err
}

// findClass returns the class code from the options, or else the assignment's, or else the one that most students used.
func (r *Results) findClass(assignment *course.Assignment, submissions []*exercise.Submission) (string, error) {
	switch {
	case r.options.Class != nil:
		return *r.options.Class, nil
	case assignment.Class != "":
		return assignment.Class, nil
	case r.options.Autograder:
		// An autograder sees one submission. Taking the code from that would let a student choose their own variant,
		// and assuming that there is no code could fail the whole class.
		return "", locale.NewMessage("grade.needsClass")
	}
	return majority(submissions, "class", func(s *exercise.Submission) string {
		return exercise.NormalizeName(s.Class)
	})
}

// selectExercises adds the assignment's exercises, without whatever has been withdrawn.
func (r *Results) selectExercises(assignment *course.Assignment) error {
	c := *r.options.Course
	for _, path := range r.options.Withdraw {
		if id, _, _ := strings.Cut(path, "/"); !slices.Contains(assignment.Exercises, id) {
			return locale.NewMessage("grade.unknownExercise", "exercise", locale.Quoted(id),
				"exercises", fmt.Sprintf("%q", assignment.Exercises))
		}
		if err := c.Withdraw(path); err != nil {
			return locale.At("--withdraw", err)
		}
	}
	withdrawn := &Withdrawal{}
	for _, id := range assignment.Exercises {
		e := c.Exercise(id)
		r.exercises = append(r.exercises, e)
		r.MaxPoints += e.Points()
		withNothingWithdrawn := &exercise.Exercise{Parts: e.Parts}
		withdrawn.FormerMaxPoints += withNothingWithdrawn.Points()
		for _, path := range slices.Compact(slices.Sorted(slices.Values(e.Withdrawn))) {
			withdrawn.Paths = append(withdrawn.Paths, id+"/"+path)
		}
	}
	if len(withdrawn.Paths) == 0 {
		return nil
	}
	r.Withdrawn = withdrawn
	if r.MaxPoints == 0 {
		return locale.NewMessage("grade.allWithdrawn")
	}
	return nil
}

// WithdrawalNote says what was withdrawn and what that did to the maximum. It is empty if nothing was.
func (r *Results) WithdrawalNote() string {
	if r.Withdrawn == nil {
		return ""
	}
	key := "withdrawn"
	if r.MaxPoints == r.Withdrawn.FormerMaxPoints {
		key = "withdrawnInSomeVariants"
	}
	return r.text(key, "paths", strings.Join(r.Withdrawn.Paths, ", "),
		"before", r.Withdrawn.FormerMaxPoints, "after", r.MaxPoints)
}

// onePerStudent returns each student's first submission, so that nobody can outvote the class.
func onePerStudent(uploads []*upload) []*exercise.Submission {
	var submissions []*exercise.Submission
	seen := map[string]bool{}
	for _, u := range uploads {
		if u.submission != nil && !seen[u.studentKey()] {
			seen[u.studentKey()] = true
			submissions = append(submissions, u.submission)
		}
	}
	return submissions
}

// findAssignment returns the assignment with an ID. If id is "", it returns the one that most submissions are for.
func findAssignment(c *course.Course, id string, submissions []*exercise.Submission) (*course.Assignment, error) {
	if id == "" {
		var err error
		id, err = majority(submissions, "assignment", func(s *exercise.Submission) string { return s.Assignment })
		if err != nil {
			return nil, err
		}
	}
	if id == "" {
		return practiceAssignment(c, submissions)
	}
	if assignment := c.Assignment(id); assignment != nil {
		return assignment, nil
	}
	var known []string
	for _, assignment := range c.Assignments {
		known = append(known, assignment.ID)
	}
	return nil, locale.NewMessage("grade.unknownAssignment", "assignment", locale.Quoted(id),
		"known", cmp.Or(strings.Join(known, ", "), "none"))
}

// practiceAssignment returns the exercises that were submitted without an assignment link.
func practiceAssignment(c *course.Course, submissions []*exercise.Submission) (*course.Assignment, error) {
	assignment := &course.Assignment{}
	for _, e := range c.Exercises {
		hasPracticed := func(s *exercise.Submission) bool {
			_, submitted := s.Work[e.ID]
			return submitted && s.Assignment == ""
		}
		if slices.ContainsFunc(submissions, hasPracticed) {
			assignment.Exercises = append(assignment.Exercises, e.ID)
		}
	}
	if len(submissions) > 0 && len(assignment.Exercises) == 0 {
		return nil, locale.NewMessage("grade.otherCourse")
	}
	return assignment, nil
}

// majority returns the value that more than half of the submissions have, or "" if there are no submissions. If no
// value has a majority, the error tells the instructor to choose one with the given flag.
func majority(submissions []*exercise.Submission, flag string, get func(*exercise.Submission) string) (string, error) {
	if len(submissions) == 0 {
		return "", nil
	}
	votes := map[string]int{}
	for _, s := range submissions {
		value := get(s)
		votes[value]++
		if 2*votes[value] > len(submissions) {
			return value, nil
		}
	}
	return "", locale.NewMessage("grade.noMajority", "flag", flag,
		"values", fmt.Sprintf("%q", slices.Sorted(maps.Keys(votes))))
}
