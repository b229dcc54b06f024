package exercise

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"controllerscope/core/scenario/spelling"
)

// This file computes the correct answers to a part's questions and compares answers with them.

// The controls with which a question is answered. An answer that has several options lists their
// IDs, separated by commas, or is "none". The empty string means unanswered.
const (
	textControl     = "text"
	choiceControl   = "choice"   // one option
	multiControl    = "multi"    // any options
	orderControl    = "order"    // any options, in order
	sequenceControl = "sequence" // any options, in order and with repetition
)

const none = "none"

// answerKey is the form of a question or move in one variant, and its correct answer.
type answerKey struct {
	id         string
	points     int
	control    string
	options    []string // in display order
	want       string
	unordered  bool
	event      int    // where the answer can be seen
	expression string // if set, its last change is a better event, but slow to find
	move       move   // zero for a question
	start      string // the state from which a partition or replica moves
}

func (k *answerKey) accepts(answer string) bool {
	return strings.TrimSpace(answer) != "" && k.normalize(answer) == k.normalize(k.want)
}

// isSingle reports whether the answer is one value instead of a list.
func (k *answerKey) isSingle() bool {
	return k.control == choiceControl ||
		k.control == textControl && !k.unordered && k.want != none && !strings.HasPrefix(k.want, "[")
}

// These match numbers with a word that does not change their value, which are as good as bare numbers.
var (
	labeledNumber = regexp.MustCompile(`\b(?:brokers?|epoch)\s*(\d)`) // broker 1
	// countedNumber has a Chinese measure word and perhaps its noun: 9个, 2 个 Broker, 3号.
	countedNumber = regexp.MustCompile(`(\d)\s*[个個次条台份号](?:\s*(?:broker|znode|节点|分区|副本|记录|消息|请求|通知))?`)
)

// normalize removes the differences that do not affect grading.
func (k *answerKey) normalize(answer string) string {
	answer = strings.ToLower(strings.Map(spelling.Narrow, answer))
	answer = labeledNumber.ReplaceAllString(countedNumber.ReplaceAllString(answer, "$1 "), "$1")
	words := strings.FieldsFunc(answer, func(r rune) bool {
		return unicode.IsSpace(r) || strings.ContainsRune(`,、。[]"'`, r)
	})
	if k.unordered || k.control == multiControl {
		slices.Sort(words)
	}
	return joinAnswer(words)
}

func joinAnswer(ids []string) string { return cmp.Or(strings.Join(ids, ","), none) }

// answerKeys returns the keys of the moves and then of the questions.
func (r *run) answerKeys() ([]*answerKey, error) {
	var keys []*answerKey
	for i, text := range r.Moves {
		key := &answerKey{id: r.moveIDs[i], points: 1, event: r.to, move: parseMove(text)}
		if err := r.solveMove(key); err != nil {
			return nil, fmt.Errorf("move %q: %w", text, err)
		}
		keys = append(keys, key)
	}
	for _, q := range r.Questions {
		key := &answerKey{id: q.ID, points: cmp.Or(q.Points, 1), event: r.to, control: textControl}
		if err := r.solveQuestion(q, key); err != nil {
			return nil, fmt.Errorf("question %s: %w", q.ID, err)
		}
		keys = append(keys, key)
	}
	return keys, nil
}

func (r *run) solveQuestion(q Question, key *answerKey) error {
	switch {
	case len(q.options()) > 0:
		return r.solveOptions(q, key)
	case q.Count != "":
		matches := r.query.Matches(q.Count, r.from, r.to)
		key.want = strconv.Itoa(len(matches))
		if len(matches) > 0 {
			key.event = matches[0]
		}
	default:
		key.unordered = q.Set != ""
		r.solveValue(cmp.Or(q.Value, q.Set), key)
		if key.want == "true" || key.want == "false" {
			key.control, key.options = choiceControl, []string{"true", "false"}
		}
	}
	return nil
}

func (r *run) solveValue(expression string, key *answerKey) {
	key.want = cmp.Or(r.query.Value(expression, r.to), none)
	key.expression = expression
}

func (r *run) solveOptions(q Question, key *answerKey) error {
	var correct []string
	events := map[string]int{}
	for _, option := range q.options() {
		key.options = append(key.options, option.ID)
		if event, holds := r.optionHolds(option, r.from, r.to); holds || option.ID == q.Answer {
			correct, events[option.ID] = append(correct, option.ID), event
		}
	}
	if !areNumbered(key.options) {
		key.options = Shuffle(key.options, Seed(FormatSeed(r.values.Seed), q.ID, "options"))
	}
	switch {
	case len(q.Multi) > 0:
		key.control = multiControl
	case len(correct) == 0:
		return errors.New("no option is correct")
	case len(q.Choice) > 0:
		key.control, correct = choiceControl, []string{cmp.Or(q.Answer, correct[0])}
	default:
		key.control = orderControl
		slices.SortStableFunc(correct, func(a, b string) int { return events[a] - events[b] })
		for i, id := range correct[1:] {
			if events[id] == events[correct[i]] {
				return fmt.Errorf("%s and %s happen at the same event", correct[i], id)
			}
		}
	}
	key.want = joinAnswer(correct)
	if len(correct) > 0 {
		key.event = events[correct[0]]
	}
	return nil
}

// areNumbered reports whether the IDs differ only in a final number. Such options, typically brokers,
// are easier to find in order.
func areNumbered(ids []string) bool {
	stems := transform(ids, func(id string) string { return strings.TrimRightFunc(id, unicode.IsDigit) })
	return len(slices.Compact(stems)) == 1
}

// optionHolds judges an option on the events after from, up to and including to.
func (r *run) optionHolds(option Option, from, to int) (event int, holds bool) {
	if option.When != "" {
		if event, found := r.query.Find(option.When, from); found && event <= to {
			return event, true
		}
	}
	return to, option.End != "" && r.query.Holds(option.End, to)
}
