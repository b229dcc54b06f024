package exercise

// This file has what is particular to a stage of the election project: a programming task that package
// modelcheck tests, and whose only goal is to pass.

import (
	"controllerscope/core/course/modelcheck"
	"controllerscope/core/course/source"
)

// electionGoal is the ID of a stage's goal.
const electionGoal = "properties"

func (s Suite) checkElection() Outcome {
	result := modelcheck.Check(s.Code, s.Stage, s.Progress)
	return Outcome{Error: result.Error, Election: result}
}

// presentElection adds the checker's verdict to a screen.
func (w wording) presentElection(s *Screen, report PartReport) {
	result := report.outcome.Election
	s.Program.Election = &Election{result.Summary(w.catalog), result.Rows(w.catalog)}
	if report.Points > 0 && report.instance.Stage == modelcheck.Stages {
		s.Program.KafkaRule = modelcheck.KafkaElection
	}
	// The checker advises on the violation. The author's feedback is about the stage's faults, so it fits only
	// a failure that needs them.
	stage := report.instance.Stage
	fits := result.Bounds.Stage == stage && (stage == 1 || result.Bounds.Faults > 0)
	if result.Error == nil && result.Violation != "" && fits {
		for i, goal := range report.Results {
			s.Items[i].Explanation = w.item(goal).Explanation
		}
	}
}

// verdict says what the checker has tried, and lists the steps of any counterexample, in plain text.
func (w wording) verdict(result modelcheck.Result) []string {
	if result.States == 0 {
		return nil
	}
	lines := []string{result.Summary(w.catalog)}
	for i, step := range result.Rows(w.catalog)[1:] {
		key := "exercise.code.step"
		if step.Line > 0 && step.Kind != "violation" {
			key = "exercise.code.stepAtLine"
		}
		lines = append(lines,
			w.catalog.Format(key, "n", i+1, "title", step.Title, "line", step.Line, "text", step.Text))
	}
	return lines
}

func (p Part) validateElection() error {
	if p.Stage < 1 || p.Stage > modelcheck.Stages {
		return source.FieldErrorf("stage", "want a number from 1 to %d", modelcheck.Stages)
	}
	return p.validateRequirements([]string{electionGoal})
}
