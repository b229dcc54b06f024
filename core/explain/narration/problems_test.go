package narration

// This file checks that every incident can be put into words, in both languages.

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/headless/testkit/testsize"
)

// constants returns the values of the string constants of a type in a file of package incident.
func constants(t *testing.T, name, typeName string) (values list) {
	file, err := parser.ParseFile(token.NewFileSet(), "../incident/"+name, nil, 0)
	require.NoError(t, err)
	for node := range ast.Preorder(file) {
		if spec, ok := node.(*ast.ValueSpec); ok && spec.Type != nil && types.ExprString(spec.Type) == typeName {
			values = append(values, strings.Trim(types.ExprString(spec.Values[0]), `"`))
		}
	}
	require.NotEmpty(t, values)
	return values
}

func forLanguages(t *testing.T, check func(t *testing.T, text phrases)) {
	for _, language := range []string{"en", "zh"} {
		t.Run(language, func(t *testing.T) { check(t, phrases{load(t, language)}) })
	}
}

func assertWorded(t *testing.T, text string) {
	assertPresentable(t, Step{Title: text, Text: list{}})
}

func TestEveryKindHasATitle(t *testing.T) {
	kinds := constants(t, "incident.go", "Kind")
	counted := []incident.Kind{incident.LostRecords, incident.Duplicates, incident.FailedWrites}
	require.Len(t, incident.Kinds, len(kinds))
	forLanguages(t, func(t *testing.T, text phrases) {
		for _, kind := range kinds {
			for _, i := range []incident.Incident{
				{Records: 1}, {Continuing: true, Records: 2}, {Continuing: true, End: incident.Moment{TimeMS: 5000}},
			} {
				i.Kind = incident.Kind(kind)
				s := &story{Incident: i, subjects: list{"t-0"}, brokers: list{"1"}, errors: list{"Error"}}
				if !slices.Contains(counted, i.Kind) {
					assertWorded(t, text.title(s))
					continue
				}
				assertWorded(t, text.recordsTitle(s, recordCount{total: i.Records}))
				assertWorded(t, text.recordsTitle(s, recordCount{total: 9, increase: 2}))
			}
		}
	})
}

func TestEveryReasonHasASentence(t *testing.T) {
	forLanguages(t, func(t *testing.T, text phrases) {
		for _, reason := range constants(t, "cause.go", "Reason") {
			link := incident.Link{
				Reason: incident.Reason(reason), Broker: "1", Peers: list{"2"}, Name: env.FixLogConfig,
			}
			if link.Reason != incident.Command && link.Reason != incident.CannotTell {
				assertWorded(t, text.say(alone(link)))
			}
		}
		for _, defect := range fuzz.Defects {
			if slices.Contains(env.GalleryFixes(), defect.Fix) {
				assertWorded(t, text.say(alone(incident.Link{Reason: incident.KnownBug, Name: defect.Fix})))
			}
		}
	})
}

func TestGistChangesExactlyWhenTheSentenceDoes(t *testing.T) {
	changes := map[string]func(*statement){
		"broker":  func(s *statement) { s.Broker = "3" },
		"brokers": func(s *statement) { s.brokers = list{"1", "3"} },
		"peers":   func(s *statement) { s.Peers = list{"3"} },
		"name":    func(s *statement) { s.Name = incident.Unregistered },
		"value":   func(s *statement) { s.Value = 3 },
	}
	forLanguages(t, func(t *testing.T, text phrases) {
		for _, reason := range constants(t, "cause.go", "Reason") {
			s := alone(incident.Link{Reason: incident.Reason(reason), Broker: "1", Name: env.FixLogConfig})
			if s.Reason == incident.Command {
				continue
			}
			for field, change := range changes {
				other := s
				change(&other)
				assert.Equal(t, text.say(s) == text.say(other), text.gistOf(s) == text.gistOf(other),
					"%s of %s", field, reason)
			}
		}
	})
}

func TestEveryBlamableCommandHasAClause(t *testing.T) {
	forLanguages(t, func(t *testing.T, text phrases) {
		for _, name := range events.Names() {
			if event := emptyEvent(t, name); incident.IsBlamable(event) {
				assert.True(t, text.has("command."+name), name)
				link := incident.Link{Reason: incident.Command, Name: name, Command: event}
				assertWorded(t, text.clause(statement{link, list{"1"}}))
			}
		}
	})
}

func TestProblemsAreTheSameInBothLanguages(t *testing.T) {
	// outline returns what does not depend on the language.
	outline := func(step Step) (lines list) {
		for _, problem := range step.Problems {
			lines = append(lines, fmt.Sprint(problem.Severity, problem.HasMore, problem.Cause != ""))
			for _, link := range problem.Why {
				lines = append(lines, fmt.Sprint(link.Event))
			}
		}
		return lines
	}
	for seed := *firstSeed; seed < *firstSeed+testsize.Pick[uint64](2, 6, 200); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			run := record(t, randomScript(t, seed, moreCommands))
			english, chinese := Narrate(run, -1, load(t, "en")), Narrate(run, -1, load(t, "zh"))
			require.Len(t, chinese, len(english))
			for i, step := range english {
				assert.Equal(t, outline(step), outline(chinese[i]), plainText(step))
				assertPresentable(t, step)
				assertPresentable(t, chinese[i])
			}
		})
	}
}

func TestSharedCauseIsNamedOnce(t *testing.T) {
	steps := Narrate(simulate(t, threeBrokers+" topic create t [0,1]; run", "broker pause 0; run"), -1, load(t, "en"))
	problems := steps[len(steps)-1].Problems
	require.Greater(t, len(problems), 2)
	for _, problem := range problems {
		assert.Equal(t, "Broker 0 was paused.", problem.Cause)
		assert.NotContains(t, problem.Text, "paused")
	}
}

func TestWhyIsOfferedOnlyIfItAddsSomething(t *testing.T) {
	for script, want := range map[string]bool{"broker kill 1; run": false, "broker crash 1; run": true} {
		steps := Narrate(simulate(t, threeBrokers+" topic create t [0,1]; run", script), -1, load(t, "en"))
		problems := steps[len(steps)-1].Problems
		i := slices.IndexFunc(problems, func(p Problem) bool { return strings.Contains(p.Title, "under-replicated") })
		assert.Equal(t, want, problems[i].HasMore, "the expiry of a session is news: %v", problems[i])
	}
}

// The writes wait first for the crashed follower alone, and then also for the one that was stopped.
func TestWhyStatesEachFactOnce(t *testing.T) {
	const setup = threeBrokers + "topic create orders [0,2,1] [1,0,2]; run; producer start app orders-0 acks=all"
	run := simulate(t, setup, "play 2500ms; broker crash 2; play 2s; broker stop 1; play 30s")
	var most int
	for _, step := range Narrate(run, -1, load(t, "en")) {
		for _, problem := range step.Problems {
			most = max(most, strings.Count(strings.Join(chains(problem), " "), "`acks=all`"))
		}
	}
	assert.Equal(t, 1, most)
}

func TestContinuingProblemGivesAReasonOnlyWhileItHolds(t *testing.T) {
	const deleteState = "zk delete /brokers/topics/t/partitions/0/state; "
	for _, test := range []struct {
		before, then, reason string
		stillHolds           bool
	}{{
		"topic create t [1]; run; broker kill 1; run; reassign t-0 [2]; run", "elect unclean t-0; run; clock 10m",
		"New replicas need a working leader", false,
	}, {
		"topic create t [1,2]; run; broker crash 1; clock 3s", deleteState + "clock 1m",
		"Kafka counts broker 1 as alive", false,
	}, {
		"topic create t [1]; run; zk lose-quorum; clock 3s; topic create u [1]; clock 3s",
		"broker pause 0; zk regain-quorum; clock 10s",
		"Without a quorum", false,
	}, {
		"topic create t [1,2]; run; " + deleteState + "clock 3s", "topic create u [0]; clock 1m",
		"ZooKeeper no longer names broker 1 as the leader", true,
	}} {
		lastOutcome := func(script string) string {
			steps := Narrate(simulate(t, threeBrokers+"run", script), -1, load(t, "en"))
			steps = slices.DeleteFunc(steps, func(s Step) bool { return len(s.Problems) == 0 })
			require.NotEmpty(t, steps, script)
			var text string
			for _, problem := range steps[len(steps)-1].Problems {
				if problem.Severity != "ended" {
					text += problem.Title + ": " + problem.Text + "\n"
				}
			}
			return text
		}
		assert.Contains(t, lastOutcome(test.before), test.reason)
		text := lastOutcome(test.before + "; " + test.then)
		assert.NotEmpty(t, text, test.then)
		assert.Equal(t, test.stillHolds, strings.Contains(text, test.reason), "%s\n%s", test.then, text)
	}
}
