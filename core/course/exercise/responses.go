package exercise

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/locale"
)

// This file words a student's results so that they can be compared with those of other variants.

// PartResponses is an attempt at a part. Its Markdown has {placeholders} in place of the variant's values.
type PartResponses struct {
	ID, Title, Task string
	Responses       []Response
}

// Response is the outcome of one goal, question or move.
type Response struct {
	ID, Prompt, Explanation string
	Met                     bool
	// Skipped is set for a blank answer, and for a goal if there are no commands or code.
	Skipped bool
	// Literal is the answer, and Symbolic the same with the variables that have its values, such as
	// "Broker {a}" for "Broker 2". The student's answer gets only variables of the same kind as those in the
	// correct one. Both are empty for a goal. Literal.Got is also empty for a wrong answer with a broker ID
	// that depends on the variant, because that ID is another broker for the next student.
	Literal, Symbolic Answer
	// Misconceptions describes a wrong choice of brokers, or a wrong number.
	Misconceptions []Misconception
	// Violation names the property that an election has broken, if any.
	Violation string
}

// Answer is what a student answered, which is untrusted, and the correct answer. Equal answers have the
// same text, whatever their spelling or the order of the options.
type Answer struct{ Got, Want string }

// Responses words the first attempt at each part.
func (r *Report) Responses(language string, catalog *locale.Catalog) []PartResponses {
	return transform(r.FirstAttempts, func(part PartReport) PartResponses {
		p := *part.instance
		p.values = Values{}
		w := newWording(&p, p.exercise.Text(language), catalog)
		variables, brokers := part.instance.variables(), symbolsByValue(part.instance.brokerVariables(), w.Task)
		return PartResponses{part.ID, w.Title, w.Task, transform(part.Results, func(result Result) Response {
			response := Response{ID: result.ID, Met: result.Met, Misconceptions: result.misconceptions}
			if result.key == nil {
				response.Skipped = len(part.Solution.Commands) == 0 && part.Solution.Code == ""
				if violation := part.outcome.Election.Violation; violation != "" {
					response.Violation = violation.Title(catalog)
				}
			} else {
				key := *result.key
				result.key = &key
				if key.move.kind != "" {
					key.move = parseMove(result.ID)
				}
				response.Skipped = strings.TrimSpace(result.answer) == ""
				response.Literal = Answer{w.canonical(&key, result.answer, nil), w.canonical(&key, key.want, nil)}
				if result.asksForBrokers && w.canonical(&key, result.answer, brokers) != response.Literal.Got {
					response.Literal.Got = ""
				}
				want := w.canonical(&key, key.want, symbolsByValue(variables, w.Task))
				got := w.canonical(&key, result.answer, symbolsByValue(ofKindsIn(want, variables), w.Task))
				response.Symbolic = Answer{got, want}
			}
			item := w.item(result)
			response.Prompt, response.Explanation = item.Prompt, item.Explanation
			return response
		})}
	})
}

// variable is one of a variant's variables. Those of one kind draw from the same values, such as broker IDs.
type variable struct{ symbol, value, kind string }

// variables returns the variables in the order of their declaration.
func (p *instance) variables() []variable {
	var all []variable
	kinds := map[string]string{} // by symbol
	add := func(name, example, kind string) {
		symbol := "{" + name + "}"
		kinds[symbol] = cmp.Or(kinds[example], kind) // one that stands for another has its kind
		all = append(all, variable{symbol, p.values.byName[name], kinds[symbol]})
	}
	for _, group := range slices.Concat(p.exercise.Variables, p.Variables) {
		for _, name := range group.Names {
			add(name, group.Values[0], group.Names[0])
		}
		if len(group.Rows) > 0 {
			for _, name := range slices.Sorted(maps.Keys(group.Rows[0])) {
				add(name, group.Rows[0][name], name)
			}
		}
	}
	return all
}

// ofKindsIn returns the variables that have the same kind as one that the text mentions.
func ofKindsIn(text string, variables []variable) []variable {
	kinds := map[string]bool{}
	for _, v := range variables {
		if strings.Contains(text, v.symbol) {
			kinds[v.kind] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(variables), func(v variable) bool { return !kinds[v.kind] })
}

// symbolsByValue returns a placeholder for each value. Of several, it prefers one that the task mentions,
// and then the last declared, which tends to be the most specific, as {victim} is when it stands for {a}.
func symbolsByValue(variables []variable, task string) map[string]string {
	all, mentioned := map[string]string{}, map[string]string{}
	for _, v := range variables {
		all[v.value] = v.symbol
		if strings.Contains(task, v.symbol) {
			mentioned[v.value] = v.symbol
		}
	}
	maps.Copy(all, mentioned)
	return all
}

var wordOrPlaceholder = regexp.MustCompile(`[\w{}-]+`)

// canonical words an answer, with the given replacements for its values.
func (w wording) canonical(key *answerKey, answer string, replacements map[string]string) string {
	if key.control == textControl {
		answer = key.normalize(answer)
	}
	labels := transform(strings.Split(answer, ","), func(label string) string {
		if key.control != textControl {
			label = w.label(key, label)
		}
		return wordOrPlaceholder.ReplaceAllStringFunc(label, func(word string) string {
			return cmp.Or(replacements[word], word)
		})
	})
	if key.unordered || key.control == multiControl {
		slices.Sort(labels)
	}
	if key.control == textControl && !key.unordered && !strings.Contains(key.normalize(key.want), ",") {
		return strings.Join(labels, " ") // "1 record" is not a list
	}
	return strings.Join(labels, w.separator(key))
}
