package kafkaplay

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// This file searches, by hill climbing, for an order of concurrent events under which the
// simulation reproduces a recording of real Kafka. The package comment gives an overview.

// maxAttempts limits the number of replays in one climb.
const maxAttempts = 200

// DefaultBudget limits the work that one recording may spend on searches that find no match. A unit
// of work is one trace event or one pending action considered, so the verdict is the same on every
// machine. A successful search is refunded, so that a long recording with many races still passes.
const DefaultBudget = 1_500_000

// These limit how many actions before the divergence are candidates for being deferred, either
// individually or as part of a group of responses.
const (
	actionLookback   = 40
	responseLookback = 120
)

// allActions is a command delay that lets every fitting action run before the command.
const allActions = -1

// hints override the scheduler's default decisions for one group of steps.
type hints struct {
	// deferred holds the IDs of actions that wait until nothing else fits.
	deferred map[string]bool
	// commandDelay is the number of actions to run before a command, by step index.
	commandDelay map[int]int
	// isrAdvance is how much earlier to inject an ISR change, by index; see applyISRAdvances.
	isrAdvance map[int]int
	// interleaveThreads makes waking up after a ZooKeeper response a separate action, so that
	// threads of one broker can overtake each other.
	interleaveThreads bool
}

// A mutation adds to a set of hints.
type mutation func(*hints)

func deferActions(ids ...string) mutation {
	return func(h *hints) {
		for _, id := range ids {
			h.deferred[id] = true
		}
	}
}

func delayCommand(step, actions int) mutation {
	return func(h *hints) { h.commandDelay[step] = actions }
}

func advanceISRChange(index, advance int) mutation {
	return func(h *hints) { h.isrAdvance[index] = advance }
}

// combine applies several mutations at once, for races in which none of them helps alone.
func combine(mutations []mutation) mutation {
	return func(h *hints) {
		for _, mutate := range mutations {
			mutate(h)
		}
	}
}

// with returns a mutated copy of h.
func (h hints) with(mutate mutation) hints {
	out := hints{
		deferred:          map[string]bool{},
		commandDelay:      map[int]int{},
		isrAdvance:        map[int]int{},
		interleaveThreads: h.interleaveThreads,
	}
	maps.Copy(out.deferred, h.deferred)
	maps.Copy(out.commandDelay, h.commandDelay)
	maps.Copy(out.isrAdvance, h.isrAdvance)
	mutate(&out)
	return out
}

// progress records how far a replay followed the recording in one group of steps.
type progress struct {
	taken         []string    // IDs of the actions taken before the divergence
	matched       int         // ZooKeeper entries matched before the divergence
	diverged      bool        // an action or a response contradicted the recording
	commands      []int       // step indexes of the group
	actionsBefore map[int]int // number of actions run before each command, by step index
	maxISRAdvance []int       // upper limit of each hints.isrAdvance
	isrChanges    int         // ISR changes injected before the divergence
}

func (p *progress) addAction(id string, mismatch bool) {
	p.diverged = p.diverged || mismatch
	if !p.diverged {
		p.taken = append(p.taken, id)
	}
}

func (p *progress) countMatch() {
	if !p.diverged {
		p.matched++
	}
}

func (p *progress) countISRChange() {
	if !p.diverged {
		p.isrChanges++
	}
}

// addCommand notes that n actions ran before the command of the given step.
func (p *progress) addCommand(step, n int) {
	if p.actionsBefore == nil {
		p.actionsBefore = map[int]int{}
	}
	p.commands = append(p.commands, step)
	p.actionsBefore[step] = n
}

// An outcome is the result of replaying a step with a set of hints.
type outcome struct {
	hints
	progress
	failures int
}

// better reports whether o diverged later than another outcome, or at the same point with fewer
// mismatches.
func (o outcome) better(than outcome) bool {
	return cmp.Or(cmp.Compare(o.matched, than.matched), cmp.Compare(than.failures, o.failures)) > 0
}

// mutations returns the changes to o's hints that are worth trying, most promising first.
func (o outcome) mutations() (out []mutation) {
	// The cluster kept running between unsettled commands.
	first := min(1, len(o.commands))
	out = o.commandDelays(o.commands[first:])
	if len(out) > 1 {
		out = append(out, combine(out))
	}
	// A leader may also have acted just before the first command.
	out = append(out, o.commandDelays(o.commands[:first])...)
	// An ISR change near the divergence may have been proposed well before it was written.
	firstLater := min(len(o.progress.maxISRAdvance), o.isrChanges+3)
	for n := firstLater - 1; n >= max(0, o.isrChanges-3); n-- {
		out = append(out, o.isrAdvances(n)...)
	}
	// A recent action, or a round of responses, may have been slower in the real cluster.
	near := slices.Clone(o.taken[max(0, len(o.taken)-actionLookback):])
	slices.Reverse(near)
	for _, id := range near {
		if !o.deferred[id] {
			out = append(out, deferActions(id))
		}
	}
	for _, batch := range o.responseGroups() {
		out = append(out, deferActions(batch...))
	}
	// A fully delayed command may have been delayed too much.
	for _, step := range o.commands {
		for n := o.actionsBefore[step] - 1; n > 0 && o.commandDelay[step] == allActions; n-- {
			out = append(out, delayCommand(step, n))
		}
	}
	// The first divergence may be a harmless effect of a later one.
	for n := firstLater; n < len(o.progress.maxISRAdvance); n++ {
		out = append(out, o.isrAdvances(n)...)
	}
	return out
}

// isrAdvances returns a mutation for each amount by which ISR change n can be injected earlier.
func (o outcome) isrAdvances(n int) (out []mutation) {
	for advance := 1; o.hints.isrAdvance[n] == 0 && advance <= o.progress.maxISRAdvance[n]; advance++ {
		out = append(out, advanceISRChange(n, advance))
	}
	return out
}

// commandDelays returns a mutation for each command that is not delayed yet.
func (o outcome) commandDelays(commands []int) (out []mutation) {
	for _, step := range commands {
		if o.commandDelay[step] == 0 {
			out = append(out, delayCommand(step, allActions))
		}
	}
	return out
}

// responseGroups returns the responses delivered before the divergence, latest first. Each group
// has consecutive responses to one sender, at most one per broker. Real brokers need about the same
// time for a request batch, so their responses tend to be late together.
func (o outcome) responseGroups() (groups [][]string) {
	var group []string
	near := o.taken[max(0, len(o.taken)-responseLookback):]
	for i := len(near) - 1; i >= 0; i-- {
		channel, _, _ := strings.Cut(near[i], "#")
		sender, _, ok := strings.Cut(channel, ">")
		if !ok || !strings.HasPrefix(channel, "response.") || o.deferred[near[i]] {
			continue
		}
		if slices.ContainsFunc(group, func(id string) bool {
			return !strings.HasPrefix(id, sender+">") || strings.HasPrefix(id, channel+"#")
		}) {
			groups, group = append(groups, group), nil
		}
		group = append(group, near[i])
	}
	if group != nil {
		groups = append(groups, group)
	}
	return slices.DeleteFunc(groups, func(g []string) bool { return len(g) < 2 })
}

// A search looks for hints under which a whole recording matches.
type search struct {
	recording *Recording
	options   Options
	hints     map[int]hints // by index of the settled step
	searched  map[int]bool  // steps that have already been handled
	budget    int           // work left; see DefaultBudget
	attempts  int           // schedules tried by the latest repair
	cutShort  bool          // a limit stopped the latest repair while it still had schedules to try
}

// play repairs the mismatching steps in order, until none is left or the search hits a limit.
func (s *search) play() (Report, error) {
	last := len(s.recording.Steps) - 1
	report, progressByStep, err := playTo(s.recording, s.options, s.hints, last)
	for err == nil {
		step := s.nextMismatch(report)
		if step < 0 {
			break
		}
		s.searched[step] = true
		if slices.ContainsFunc(report.Steps[:step], func(r StepReport) bool { return r.endless }) {
			markInconclusive(report.Steps[s.groupStart(step):],
				"an earlier step never became idle, so this one starts from a state that depends on timing")
			break
		}
		if !mayDependOnSchedule(report.Steps[step].Failures, progressByStep[step]) {
			continue
		}
		before := s.budget
		var best outcome
		if best, err = s.repair(step,
			outcome{progress: progressByStep[step], failures: s.mismatches(report, step)}); err != nil {
			break
		}
		if best.failures > 0 && !s.cutShort {
			continue
		}
		s.hints[step] = best.hints
		report, progressByStep, err = playTo(s.recording, s.options, s.hints, last)
		if best.failures > 0 {
			// Later steps start from a state that may be wrong, so their mismatches prove nothing.
			if err == nil {
				markInconclusive(report.Steps[s.groupStart(step):], "the schedule search reached its limit")
			}
			break
		}
		s.budget = before
	}
	return report, err
}

// markInconclusive marks the steps that have mismatches as inconclusive.
func markInconclusive(steps []StepReport, reason string) {
	for i := range steps {
		if len(steps[i].Failures) > 0 {
			steps[i].Inconclusive, steps[i].Reason = true, reason
		}
	}
}

// groupStart returns the first of the unsettled steps directly before step, or step itself.
func (s *search) groupStart(step int) int {
	for step > 0 && !s.recording.Steps[step-1].settled() {
		step--
	}
	return step
}

// mismatches counts the differences in a settled step and the unsettled steps directly before it.
func (s *search) mismatches(report Report, step int) (n int) {
	for _, r := range report.Steps[s.groupStart(step) : step+1] {
		n += len(r.Failures)
	}
	return n
}

// nextMismatch returns the index of the settled step of the first mismatching group that has not
// been searched, or -1.
func (s *search) nextMismatch(report Report) int {
	for i, x := range report.Steps {
		if len(x.Failures) == 0 {
			continue
		}
		for i < len(s.recording.Steps)-1 && !s.recording.Steps[i].settled() {
			i++
		}
		if !s.searched[i] {
			return i
		}
	}
	return -1
}

// mayDependOnSchedule reports whether another schedule could fix the failures. It cannot if the
// traffic was as recorded and only the resulting state differs.
func mayDependOnSchedule(failures []Failure, t progress) bool {
	return t.diverged || len(t.commands) > 1 || slices.ContainsFunc(failures, func(f Failure) bool {
		return strings.HasPrefix(f.Path, "zk ") || strings.HasPrefix(f.Path, "requests ") ||
			strings.HasPrefix(f.Path, "transitions ") ||
			strings.HasPrefix(f.Path, "metrics.")
	})
}

// repair looks for hints that make a step pass, and otherwise returns the closest outcome. Thread
// interleaving adds many actions to choose from, so it is enabled only in a second climb.
func (s *search) repair(step int, from outcome) (outcome, error) {
	s.attempts, s.cutShort = 0, false
	best, err := s.climb(step, from)
	if err != nil || best.failures == 0 || !from.diverged {
		return best, err
	}
	if s.budget <= 0 {
		s.cutShort = true
		return best, nil
	}
	interleaved, err := s.try(step, from.with(func(h *hints) { h.interleaveThreads = true }))
	if err == nil {
		interleaved, err = s.climb(step, interleaved)
	}
	if interleaved.failures == 0 || interleaved.better(best) {
		best = interleaved
	}
	return best, err
}

// climb repeatedly applies the best mutation, until the step passes, no mutation is an improvement,
// or a limit is reached.
func (s *search) climb(step int, from outcome) (outcome, error) {
	for left := maxAttempts; from.failures > 0; {
		best := from
		for _, mutate := range from.mutations() {
			if left == 0 || s.budget <= 0 {
				s.cutShort = true
				return best, nil
			}
			left--
			got, err := s.try(step, from.with(mutate))
			if err != nil || got.failures == 0 {
				return got, err
			}
			if got.better(best) {
				best = got
			}
			if from.diverged && !got.diverged {
				break // The divergence is fixed. Any remaining mismatch needs different hints.
			}
		}
		if !best.better(from) {
			break
		}
		from = best
	}
	return from, nil
}

// try replays the recording through step with the hints h, and charges the work to the budget.
func (s *search) try(step int, h hints) (outcome, error) {
	s.attempts++
	if s.options.Progress != nil {
		s.options.Progress(step+1, s.attempts)
	}
	all := maps.Clone(s.hints)
	all[step] = h
	opts := s.options
	opts.Sides, opts.compareFrom = false, step
	report, progressByStep, err := playTo(s.recording, opts, all, step)
	if err != nil {
		return outcome{}, err
	}
	s.budget -= report.work
	return outcome{hints: h, progress: progressByStep[step], failures: s.mismatches(report, step)}, nil
}
