package exercise

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
)

// This file gives each attempt at a part its own variant, and decides which attempts count.
//
// Checking a part's answers reveals them, so in an assignment it ends the attempt. Goals give nothing
// away, so a part that has only goals needs only one attempt.

// The number of attempts at each part of an assignment.
const (
	DefaultAttempts = 3
	MaxAttempts     = 20
)

// ValidateAttempts checks a limit on the number of attempts.
func ValidateAttempts(limit int) error {
	if limit < 1 || limit > MaxAttempts {
		return fmt.Errorf("invalid number of attempts %d (want 1 to %d)", limit, MaxAttempts)
	}
	return nil
}

// draw returns one of the student's variants of a part. The first has the number 0.
func (v *Variant) draw(partIndex, number int) *instance {
	seed, part := v.seed, v.exercise.Parts[partIndex]
	if number != 0 {
		seed = Seed(FormatSeed(seed), "draw", strconv.Itoa(number))
	}
	choice := Seed(FormatSeed(seed), part.ID, "case") % uint64(len(part.alternatives()))
	return v.exercise.instantiate(partIndex, int(choice), seed)
}

func (v *Variant) partIndex(id string) (int, error) {
	index := slices.IndexFunc(v.exercise.Parts, func(p Part) bool { return p.ID == id })
	if index < 0 {
		return 0, fmt.Errorf("exercise %s has no part %q", v.exercise.ID, id)
	}
	return index, nil
}

// candidateDraws is the number of variants that NextDraw simulates at most.
const candidateDraws = 16

// NextDraw returns the PartWork.Draw for a new attempt, given those whose answers have been revealed.
//
// It takes the first variant on which no revealed set of answers earns more than half of the points,
// or else the one on which they earn the least. Always taking the least would tell students that the
// answer to every yes-or-no question has flipped.
func (v *Variant) NextDraw(partID string, revealed []int) (int, error) {
	index, err := v.partIndex(partID)
	if err != nil || len(revealed) == 0 {
		return 0, err
	}
	known := make([]map[string]*answerKey, len(revealed))
	for i, number := range revealed {
		if known[i], err = v.draw(index, number).keysByID(); err != nil {
			return 0, err
		}
	}
	best, least := 0, 2.0
	for offset := range candidateDraws {
		number := slices.Max(revealed) + 1 + offset
		keys, err := v.draw(index, number).keysByID()
		if err != nil {
			return 0, err
		}
		share := slices.Max(transform(known, func(old map[string]*answerKey) float64 { return repeated(old, keys) }))
		if share <= 0.5 {
			return number, nil
		}
		if share < least {
			best, least = number, share
		}
	}
	return best, nil
}

func (p *instance) keysByID() (map[string]*answerKey, error) {
	report, err := p.grade(PartWork{})
	keys := map[string]*answerKey{}
	for _, result := range report.Results {
		if result.key != nil {
			keys[result.ID] = result.key
		}
	}
	return keys, err
}

// repeated returns the share of the points, from 0 to 1, that the old answers earn on new questions.
func repeated(old, keys map[string]*answerKey) float64 {
	earned, total := 0, 0
	for id, key := range keys {
		if total += key.points; old[id] != nil && old[id].asCopied() == key.asCopied() {
			earned += key.points
		}
	}
	return float64(earned) / float64(max(total, 1))
}

// gradePart returns the best of the attempts that count, and the first.
//
// Work from before the part changed is replayed too. It may well earn its points, as when the
// instructor has corrected an answer key, and it does not use up the attempts at the new version.
func (v *Variant) gradePart(index int, attempts []PartWork, limit int) (best, first PartReport, err error) {
	hash := v.exercise.Hash(v.exercise.Parts[index])
	var current, outdated []PartWork
	for _, attempt := range attempts {
		switch {
		case !attempt.Started() && !attempt.Checked:
		case attempt.Hash == hash:
			current = append(current, attempt)
		default:
			outdated = append(outdated, attempt)
		}
	}
	history := History{Used: len(current), Changed: len(outdated) > 0}
	counted := slices.Concat(current[:min(limit, len(current))], withinLimit(outdated, limit))
	if len(counted) == 0 {
		counted = []PartWork{{}}
	} else if v.exercise.Parts[index].Kind == Program && len(counted) > 2 {
		// The page saves one function for each version. Running one can take until its time limit.
		counted = []PartWork{counted[0], counted[len(counted)-1]}
	}
	for i, attempt := range counted {
		report, err := v.gradeAttempt(index, attempt)
		if err != nil {
			return best, first, err
		}
		if i < min(limit, len(current)) {
			history.Scores = append(history.Scores, report.Points)
		}
		if i == 0 {
			first = report
		}
		if i == 0 || report.Points > best.Points {
			best = report
		}
	}
	best.History = history
	return best, first, nil
}

func (v *Variant) gradeAttempt(index int, attempt PartWork) (report PartReport, err error) {
	p := v.draw(index, attempt.Draw)
	if p.kind == Program {
		report, err = v.gradeCode(index, cmp.Or(attempt.PassingCode, attempt.Code), graderRounds)
		if err == nil && report.Points == 0 && report.Code != attempt.Code && attempt.Code != "" {
			report, err = v.gradeCode(index, attempt.Code, graderRounds)
		}
	} else {
		report, err = p.grade(attempt)
	}
	if err != nil {
		return report, v.exercise.partError(p, err)
	}
	return report, nil
}

// withinLimit returns the first attempts at each version of a part.
func withinLimit(attempts []PartWork, limit int) []PartWork {
	used := map[string]int{}
	return slices.DeleteFunc(attempts, func(attempt PartWork) bool {
		used[attempt.Hash]++
		return used[attempt.Hash] > limit
	})
}
