package grading

// These tests grade classes that share misconceptions. They take each broker's role from the variant's setup.

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course"
	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/lms"
)

// attempt is a student's correct answers to a part, for a test to spoil.
type attempt struct {
	student int
	setup   string
	answers map[string]string
}

func (a attempt) find(pattern string) string {
	return regexp.MustCompile(pattern).FindStringSubmatch(a.setup)[1]
}

func (a attempt) omit(question, broker string) {
	rest := slices.DeleteFunc(strings.Split(a.answers[question], ","), func(b string) bool { return b == broker })
	a.answers[question] = "[" + strings.Join(rest, ",") + "]"
}

func gradeClass(t *testing.T, path, language string, size int, spoil func(attempt)) *Results {
	builtIn, err := loadBuiltInCourse()
	require.NoError(t, err)
	catalog, err := locale.Load(language)
	require.NoError(t, err)
	id, part, _ := strings.Cut(path, "/")
	c := *builtIn
	c.Assignments = []course.Assignment{{ID: "test", Exercises: []string{id}, Attempts: 1}}
	var files []lms.File
	for n := range size {
		s := exercise.NewSubmission(fmt.Sprint("Student ", n), "fall", "test")
		variant := c.Exercise(id).Variant("fall", s.Student)
		work, err := variant.SolveDraw(part, 0)
		require.NoError(t, err)
		screen, err := variant.Present(part, work, language, catalog)
		require.NoError(t, err)
		spoil(attempt{n, screen.Full.Setup, work.Answers})
		s.Work[id] = variant.EmptyWork()
		s.Work[id].Parts[part] = []exercise.PartWork{work}
		files = append(files, lms.File{Path: s.Student + ".json", Data: s.JSON()})
	}
	results := grade(t, Options{Course: &c, Language: language, SiteURL: "http://site/", Jobs: 2}, files...)
	assert.NotContains(t, string(format(t, results)[reportFile]), "grading.")
	return results
}

func misconceptions(r *Results) map[string][]misconception {
	all := map[string][]misconception{}
	for _, q := range r.mostMissed() {
		all[q.responses[0].ID] = q.Misconceptions
	}
	return all
}

func TestMisconceptionsInMoves(t *testing.T) {
	bystanders := 0
	results := gradeClass(t, "08-states/leader", "en", 30, func(a attempt) {
		slow, replicas := a.find(`lag (\d)`), a.find(`orders \[(.*)\]`)
		a.omit("request LeaderAndIsr", slow)
		a.omit("request UpdateMetadata", a.find(`broker start (\d)`))
		if bystander := strings.Trim("0123", replicas); bystander != "" {
			a.answers["request LeaderAndIsr"] += "," + bystander
			bystanders++
		}
		switch {
		case a.student < 18:
			a.answers["leader orders-0"] = slow
		case a.student < 23:
			a.answers["leader orders-0"] = replicas[:1]
			a.answers["isr orders-0"] = replicas
		case a.student < 25:
			a.answers["leader orders-0"], a.answers["isr orders-0"] = "7", "none"
		}
	})
	got := misconceptions(results)
	assert.Equal(t, []misconception{{"elected", "outOfSync", 18}, {"elected", "dead", 5}, {"invalid", "", 2}},
		got["leader orders-0"])
	assert.Equal(t, []misconception{{"chose", "dead", 5}, {"chose", "outOfSync", 5}, {"emptied", "", 2}},
		got["isr orders-0"])
	assert.Equal(t, []misconception{{"omitted", "outOfSync", 30}, {"sent", "noReplica", bystanders}},
		got["request LeaderAndIsr"])
	assert.Equal(t, misconception{"omitted", "controller", 30}, got["request UpdateMetadata"][0])
	report := string(format(t, results)[reportFile])
	assert.Contains(t, report, "<b>18</b> elected a replica outside the ISR")
	assert.Contains(t, report, `href="http://site/lessons/08-states/#s=elected"`)
}

func TestMisconceptionsInQuestions(t *testing.T) {
	newcomers := 0
	results := gradeClass(t, "10-bounce/classify", "zh", 12, func(a attempt) {
		leader := a.find(`orders \[(\d)`)
		a.answers["leader"] = "Broker " + leader
		a.omit("failed", "broker-"+leader)
		if a.answers["bounced"] != a.answers["started"] {
			newcomers++
		}
		a.answers["bounced"], a.answers["started"] = a.answers["started"], "none"
	})
	assert.Equal(t, map[string][]misconception{
		"leader":  {{"chose", "bounced", 12}},
		"failed":  {{"omitted", "bounced", 12}},
		"bounced": {{"chose", "new", newcomers}},
		"started": {{"omitted", "bounced", 12}, {"omitted", "new", newcomers}},
	}, misconceptions(results))
	assert.Contains(t, string(format(t, results)[reportFile]), `href="http://site/zh/lessons/10-bounce/#s=bounced"`)
}

func TestMisconceptionsInTypedAnswers(t *testing.T) {
	results := gradeClass(t, "14-reassignment/stalled", "en", 4, func(a attempt) {
		a.answers["assignment"] = a.find(`orders \[\d,(\d)`)
	})
	assert.Equal(t, []misconception{{"omitted", "added", 4}, {"omitted", "leader", 4}},
		misconceptions(results)["assignment"])
}

func TestRareAnswersAreCounted(t *testing.T) {
	q := gradeClass(t, "08-states/another", "en", 8, func(a attempt) {
		a.answers["leader-epoch payments-0"] = fmt.Sprint("about ", a.student)
	}).mostMissed()[0]
	assert.Empty(t, q.Misconceptions)
	assert.Equal(t, []int{8, 5, 3}, []int{q.Wrong, len(q.WrongAnswers), q.OtherAnswers})
}

func TestNumbersAreTooHighOrTooLow(t *testing.T) {
	for path, question := range map[string]string{
		"03-election/succession": "epoch", "08-states/another": "leader-epoch payments-0",
	} {
		results := gradeClass(t, path, "en", 8, func(a attempt) {
			correct, err := strconv.Atoi(a.answers[question])
			require.NoError(t, err)
			a.answers[question] = fmt.Sprint(correct + []int{-2, -1, 1, 2, 3, 4, 10, 100}[a.student])
		})
		q := results.mostMissed()[0]
		assert.Equal(t, []misconception{{"tooHigh", "", 6}, {"tooLow", "", 2}}, q.Misconceptions, path)
		assert.Empty(t, q.WrongAnswers, path)
		assert.Contains(t, string(format(t, results)[reportFile]), "<b>6</b> answered too high", path)
	}
}

func TestChoicesAreGroupedByTheAnswerGiven(t *testing.T) {
	results := gradeClass(t, "16-purge/survivors", "en", 12, func(a attempt) {
		a.answers["remaining"] = "notification-0"
	})
	assert.Equal(t, []wrongAnswer{{exercise.Answer{Got: "#0"}, 12}}, results.mostMissed()[0].WrongAnswers)
	assert.Contains(t, string(format(t, results)[reportFile]), "<td>#0</td><td>Depends on the variant</td>")
}

// The only other live broker is the first controller, which has restarted. Students may choose it for its
// ID, its past or its restart.
func TestAWrongLiveBrokerGetsNoRow(t *testing.T) {
	q := gradeClass(t, "03-election/succession", "en", 12, func(a attempt) {
		a.answers["winner"] = a.find(`broker start (\d)`)
		if a.student < 2 {
			a.answers["winner"] = "none"
		}
	}).mostMissed()[0]
	assert.Equal(t, 12, q.Wrong)
	assert.Equal(t, []misconception{{"nobody", "", 2}}, q.Misconceptions)
	assert.Empty(t, q.WrongAnswers)
	assert.Contains(t, q.Review.URL, "lessons/03-election/#s=")
}

func TestAnEmptiedISRLinksToTheStepThatKeepsItsLastMember(t *testing.T) {
	results := gradeClass(t, "08-states/leader", "en", 2, func(a attempt) { a.answers["isr orders-0"] = "none" })
	assert.Equal(t, "http://site/lessons/08-states/#s=election-fails", results.mostMissed()[0].Review.URL)
}

func TestReplacingTheLastMemberOfAnISRIsNotJustAnOmission(t *testing.T) {
	replaced := 0
	results := gradeClass(t, "08-states/another", "en", 10, func(a attempt) {
		if a.answers["leader payments-0"] == "-1" {
			a.answers["isr payments-0"] = a.find(`broker start (\d)`)
			replaced++
		}
	})
	assert.Equal(t, []misconception{{"chose", "noReplica", replaced}, {"emptied", "", replaced}},
		misconceptions(results)["isr payments-0"])
}

func TestReplacingALiveLeaderIsAMisconception(t *testing.T) {
	replaced := 0
	q := gradeClass(t, "08-states/another", "en", 20, func(a attempt) {
		// Two replicas remain in sync only in the variant in which a follower fails.
		if isr := strings.Split(strings.Trim(a.answers["isr payments-0"], "[]"), ","); len(isr) == 2 {
			a.answers["leader payments-0"] = a.find(`payments \[\d,\d,(\d)`)
			replaced++
		}
	}).mostMissed()[0]
	assert.Equal(t, []misconception{{"replaced", "", replaced}}, q.Misconceptions)
	assert.Equal(t, "http://site/lessons/08-states/#s=shrink", q.Review.URL)
}

func TestRuleStepsExist(t *testing.T) {
	c, err := loadBuiltInCourse()
	require.NoError(t, err)
	r := &Results{options: Options{Course: c}}
	for move := range ruleSteps {
		q := &questionSummary{responses: []exercise.Response{{ID: move}}}
		assert.Contains(t, r.review("08-states", q).URL, "#s=", move)
	}
}

func TestWrongOrderIsAMisconception(t *testing.T) {
	rotated := 0
	results := gradeClass(t, "02-startup/restarts", "en", 6, func(a attempt) {
		if first, rest, found := strings.Cut(a.answers["registered"], ","); found {
			a.answers["registered"] = rest + "," + first
			rotated++
		}
	})
	assert.Equal(t, []misconception{{"order", "", rotated}}, misconceptions(results)["registered"])
}
