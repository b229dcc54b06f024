package exercise

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
)

// This file gives each attempt at a part its own variant, and decides which work counts.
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
		return locale.NewMessage("file.invalidAttempts", "attempts", limit, "max", MaxAttempts)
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
	// A programming task has only one variant. Revealed answers are from when the part had questions.
	if err != nil || len(revealed) == 0 || v.exercise.Parts[index].Kind == Program {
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
		total += key.points
		if old[id] != nil && old[id].asCopied() == key.asCopied() {
			earned += key.points
		}
	}
	return float64(earned) / float64(max(total, 1))
}

// gradePart returns the best of the attempts that count, and the first. Each is graded on the version of
// the part that it was made on, or on one that replaces it. A version shares its limit only with those that
// it replaces.
func (v *Variant) gradePart(index int, attempts []PartWork, limit int, earlier []*Exercise) (
	best, first PartReport, err error,
) {
	part := v.exercise.Parts[index]
	maxPoints := v.exercise.partPoints(part)
	if part.Kind == Program {
		limit = 1 // the site allows one attempt, and each more could run until its time limit
	}
	var history History
	var reports []PartReport
	used := map[string]int{} // by hash
	for _, attempt := range attempts {
		if !attempt.Started() && !attempt.Checked {
			continue
		}
		versions, hash := v.findVersions(part.ID, attempt.Hash, earlier), attempt.Hash
		if len(versions) > 0 && part.Kind != Program { // that limit only bounds the grader's time
			hash = versions[0].hash
		}
		used[hash]++
		history.Used = max(history.Used, used[hash])
		if used[hash] > limit {
			continue
		}
		if len(versions) == 0 {
			if attempt.Started() {
				history.Ungraded = append(history.Ungraded, attempt)
			}
			continue
		}
		report, err := v.gradeOnVersions(versions, attempt, maxPoints, &history)
		if err != nil {
			return best, first, err
		}
		reports, history.Scores = append(reports, report), append(history.Scores, report.Points)
	}
	if len(reports) == 0 {
		blank, err := v.gradeAttempt(index, PartWork{})
		if err != nil {
			return best, first, err
		}
		reports = []PartReport{blank}
	}
	best = bestReport(reports)
	best.History = history
	if best.Points == maxPoints {
		best.History.Ungraded, best.History.Interrupted = nil, false // they could add nothing
	}
	return best, reports[0], nil
}

// partVersion is a student's variant of one version of a part.
type partVersion struct {
	variant *Variant
	index   int
	hash    string
}

// findVersions returns the versions of a part that have the given hash or replace it, starting with the
// current one. What has been withdrawn since is withdrawn from the earlier ones too.
func (v *Variant) findVersions(partID, hash string, earlier []*Exercise) (versions []partVersion) {
	for _, e := range slices.Concat([]*Exercise{v.exercise}, earlier) {
		index := slices.IndexFunc(e.Parts, func(p Part) bool { return p.ID == partID && e.IsCurrent(p, hash) })
		if index < 0 {
			continue
		}
		version := partVersion{v, index, e.Hash(e.Parts[index])}
		if e != v.exercise {
			version.variant = new(*v)
			version.variant.exercise = new(*e)
			version.variant.exercise.Withdrawn = slices.Concat(e.Withdrawn, v.exercise.Withdrawn)
		} else if version.hash == hash {
			return []partVersion{version}
		}
		if !slices.ContainsFunc(versions, func(other partVersion) bool { return other.hash == version.hash }) {
			versions = append(versions, version)
		}
	}
	return versions
}

// gradeOnVersions returns an attempt's best report, scaled to maxPoints, and notes in history what is amiss.
// The student may have seen a score on any of the versions, and none of those may be lost.
func (v *Variant) gradeOnVersions(versions []partVersion, attempt PartWork, maxPoints int, history *History) (
	PartReport, error,
) {
	var reports []PartReport
	hasOwnVersion, isAsShown := false, false
	for _, version := range versions {
		report, err := version.variant.gradeAttempt(version.index, attempt)
		if err != nil {
			return report, err
		}
		if version.hash == attempt.Hash { // on a looser version, the same answers may earn more
			hasOwnVersion = true
			history.Edited = history.Edited || attempt.gainedPointsAfterCheck(report)
		}
		isAsShown = isAsShown || attempt.earnsWhatWasShown(report)
		report.IsEarlier = version.variant != v
		report.Points, report.MaxPoints = scale(report.Points, report.MaxPoints, maxPoints), maxPoints
		reports = append(reports, report)
	}
	best := bestReport(reports)
	if attempt.Engine != scenario.Version && !isAsShown && !best.interrupted {
		history.OtherEngine = attempt.Engine
	}
	if best.interrupted {
		history.Interrupted = true
	} else if attempt.lostPointsWithEngine(best) || !hasOwnVersion && attempt.lostPointsWithEdit(best) {
		history.Ungraded = append(history.Ungraded, attempt)
	}
	return best, nil
}

// bestReport returns the first of the reports with the most points.
func bestReport(reports []PartReport) PartReport {
	return slices.MaxFunc(reports, func(a, b PartReport) int { return a.Points - b.Points })
}

// scale converts points to another maximum. It rounds up, so that nobody's share falls when a part is
// edited. The page does the same in rules/scoring.ts.
func scale(points, from, to int) int {
	if from <= 0 {
		return 0
	}
	return (points*to + from - 1) / from
}

// lostPointsWithEngine reports whether another version of the simulator showed the student more points
// than this one finds. Only that version can then grade the attempt.
func (w PartWork) lostPointsWithEngine(report PartReport) bool {
	return w.Engine != scenario.Version && w.Shown != nil &&
		scale(w.Shown.Solution+w.Shown.Answers, w.Shown.Max, report.MaxPoints) > report.Points
}

// lostPointsWithEdit reports whether a version of the part that claims to accept more answers gives fewer points
// than the student was shown. If the maximums differ, something was withdrawn, and the points cannot be compared.
func (w PartWork) lostPointsWithEdit(report PartReport) bool {
	return w.Shown != nil && w.Shown.Max == report.MaxPoints && w.Shown.Solution+w.Shown.Answers > report.Points
}

// gainedPointsAfterCheck reports whether an attempt's answers earn more than the page showed when it made
// them final. Commands and code are not compared, because students may improve them at any time.
// The report must not have been scaled.
func (w PartWork) gainedPointsAfterCheck(report PartReport) bool {
	if w.Shown == nil || !w.showedAnswers() {
		return false
	}
	restored := max(0, report.MaxPoints-w.Shown.Max) // what was withdrawn at the time, and counts again
	return report.answerPoints() > w.Shown.Answers+restored
}

// earnsWhatWasShown reports whether a report agrees with the score that the student saw, if they saw one.
// The report must not have been scaled.
func (w PartWork) earnsWhatWasShown(report PartReport) bool {
	if w.Shown == nil {
		return true
	}
	gained := report.Points - w.Shown.Solution - w.Shown.Answers
	if !w.showedAnswers() {
		gained -= report.answerPoints()
	}
	restored := report.MaxPoints - w.Shown.Max // negative if something has been withdrawn since
	return min(0, restored) <= gained && gained <= max(0, restored)
}

// showedAnswers reports whether Shown, which must be set, covers the answers. The page records no points for
// them until they are checked, so such points prove a check too.
func (w PartWork) showedAnswers() bool { return w.Checked || w.Shown.Answers > 0 }

func (r PartReport) answerPoints() int {
	points := 0
	for _, result := range r.Results {
		if result.key != nil {
			points += result.Points
		}
	}
	return points
}

// gradeAttempt grades an attempt's answers together with its best solution.
func (v *Variant) gradeAttempt(index int, attempt PartWork) (PartReport, error) {
	latest, err := v.gradeSolution(index, attempt, Solution{attempt.Commands, attempt.Code})
	if err != nil {
		return latest, err
	}
	return v.bestSolution(index, attempt, latest)
}

// bestSolution compares the report of an attempt's latest solution with those of the kept ones. The most
// points win, then the fewest commands, and then the latest report.
func (v *Variant) bestSolution(index int, attempt PartWork, latest PartReport) (PartReport, error) {
	best, kept := latest, attempt.Kept
	interrupted := attempt.passedOnPage(latest.Solution) && isInterruption(latest.CodeError)
	if v.exercise.Parts[index].Kind == Program {
		if latest.Points == latest.MaxPoints {
			return latest, nil // testing takes time
		}
		// The site keeps the function that passed last, and at most one from an earlier simulator. More
		// have passed too, or were added by hand and could each run until the time limit.
		kept = kept[max(0, len(kept)-2):]
	}
	for _, solution := range kept {
		if solution.Code == attempt.Code && slices.Equal(solution.Commands, attempt.Commands) {
			continue
		}
		report, err := v.gradeSolution(index, attempt, solution)
		if err != nil {
			return report, err
		}
		interrupted = interrupted || isInterruption(report.CodeError)
		if cmp.Or(report.Points-best.Points, len(best.Solution.Commands)-len(solution.Commands)) > 0 {
			best = report
		}
	}
	best.interrupted = interrupted
	return best, nil
}

// passedOnPage reports whether an attempt at a programming task says that a solution passed the tests.
func (w PartWork) passedOnPage(solution Solution) bool {
	if len(w.Kept) == 0 {
		return w.Shown != nil && w.Shown.Solution > 0
	}
	return slices.ContainsFunc(w.Kept, func(kept Solution) bool { return kept.Code == solution.Code })
}

func (v *Variant) gradeSolution(index int, attempt PartWork, solution Solution) (report PartReport, err error) {
	p := v.draw(index, attempt.Draw)
	if p.kind == Program {
		report, err = v.gradeCode(index, solution.Code)
	} else {
		report, err = p.grade(PartWork{Commands: solution.Commands, Answers: attempt.Answers})
	}
	if err != nil {
		return report, v.exercise.partError(p, err)
	}
	report.Solution = solution
	return report, nil
}
