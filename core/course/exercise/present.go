package exercise

import (
	"slices"

	"controllerscope/core/locale"
)

// This file builds the Screen of a part.

// Present replays a student's attempt at one part and describes the outcome. It runs work.Code,
// if there is any; see [Suite.Run].
func (v *Variant) Present(partID string, work PartWork, language string, catalog *locale.Catalog) (*Screen, error) {
	index, err := v.partIndex(partID)
	if err != nil {
		return nil, err
	}
	if v.exercise.Parts[index].Kind == Program {
		return v.presentCode(index, work, language, catalog)
	}
	r, err := v.draw(index, work.Draw).play(work.Commands)
	if err != nil {
		return nil, err
	}
	defer r.close()
	report, err := r.score(work.Answers)
	if err != nil {
		return nil, err
	}
	chosen, err := r.tryChoices(report.Results)
	if err != nil {
		return nil, err
	}
	report.Solution.Commands = work.Commands
	best, err := v.bestSolution(index, work, report)
	if err != nil {
		return nil, err
	}
	w := newWording(r.instance, v.exercise.Text(language), catalog)
	screen := r.screen(report, w, language)
	screen.Chosen, screen.BestPoints = chosen, best.Points
	screen.PublicSolution, err = splitCommands(r.values.Fill(v.exercise.PublicSolutions[partID+"/"+r.caseID]))
	if err != nil {
		return nil, err
	}
	for _, result := range best.Results {
		if isGoal := result.key == nil; isGoal && result.Points > 0 {
			screen.Best = &best.Solution
		} else if isGoal {
			screen.GoalsLeft = true
		}
	}
	for i, result := range report.Results {
		forms, err := v.wantedForms(index, result)
		if err != nil {
			return nil, err
		}
		screen.Items[i].WantedForm = w.askFor(forms)
	}
	return screen, nil
}

func (r *run) screen(report PartReport, w wording, language string) *Screen {
	s := &Screen{
		Kind: r.kind, Title: w.Title, Task: w.Task, Hints: w.Hints, Debrief: w.Debrief, Show: r.Show,
		Visible: r.replay(r.executed[:r.visible]...), Full: report.Replay, From: -1, Items: []Item{},
		Commands: r.Commands, Manual: r.Manual, Par: r.Par, Used: report.Commands,
		Problem: w.problem(r.problem, language), Points: report.Points, MaxPoints: report.MaxPoints,
		HasFaults: r.takesCommands() && r.Then != "", FaultProblem: w.problem(r.faultProblem, language),
	}
	if r.Script == "" {
		s.From = r.begin
	}
	s.Ends = append([]int{r.begin}, r.entryEnds...)
	for _, result := range report.Results {
		s.Items = append(s.Items, r.item(w.feedback(result), w))
		if result.key != nil {
			s.HasQuestions = true
			s.AnswerPoints += result.Points
		}
	}
	s.Moves = r.moveScreen(report.Results, w)
	if r.kind == Incident {
		s.Console = r.console(language)
	}
	return s
}

func (r *run) item(f Feedback, w wording) Item {
	item := Item{ID: f.ID, Prompt: f.Prompt, Met: f.Met, Explanation: f.Explanation, Event: f.Event}
	item.Got, item.Want, item.Effect = f.Got, f.Want, f.Effect
	goal := slices.IndexFunc(r.Goals, func(g Goal) bool { return g.ID == f.ID })
	switch {
	case f.key != nil:
		ids := f.key.options
		if item.Control = f.key.control; item.Control == multiControl || item.Control == sequenceControl {
			ids = slices.Concat(ids, []string{none})
		}
		item.Options = transform(ids, func(id string) Label { return Label{id, w.label(f.key, id)} })
		item.Brokers, item.IsSingle = r.brokerChoices(f.key), f.key.isSingle()
	case r.Goals[goal].isConstraint():
		item.Control, item.Recoverable = "constraint", r.Goals[goal].Still != ""
		if f.damage != nil {
			item.Recoverable = !f.damage.isDeleted
		}
	default:
		item.Control = "goal"
	}
	return item
}
