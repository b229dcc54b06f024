//go:build slow

package render

// These tests cover the JSON and the handout that the build generates for a lesson.

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course"
	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/diagram"
	"controllerscope/lessons/load"
	"controllerscope/site/render/lessonjson"
	"controllerscope/site/serve"
)

func sampleCourse(t *testing.T) *course.Course {
	l, err := load.LessonFolder("../../lessons/load/testdata/00-sample")
	require.NoError(t, err)
	return &course.Course{Languages: l.Languages(), Lessons: []*lesson.Lesson{l}}
}

// previewSample builds the sample lesson and returns a function that reads the one output file that
// matches a pattern.
func previewSample(t *testing.T) (read func(pattern string) []byte) {
	out := filepath.Join(t.TempDir(), "site")
	files, err := Generate(sampleCourse(t), &Assets{}, Options{LessonsOnly: true})
	require.NoError(t, err)
	require.NoError(t, files.Replace(out))
	assert.NoFileExists(t, filepath.Join(out, "index.html"))
	return func(pattern string) []byte {
		names, err := filepath.Glob(filepath.Join(out, pattern))
		require.NoError(t, err)
		require.Len(t, names, 1, pattern)
		data, err := os.ReadFile(names[0])
		require.NoError(t, err)
		return data
	}
}

func TestLessonJSON(t *testing.T) {
	read := previewSample(t)
	var doc lessonjson.Lesson
	require.NoError(t, json.Unmarshal(read("a/00-sample-en-*"), &doc))
	assert.Equal(t, []lessonjson.Section{{Title: "A crash"}, {Title: "A fast restart", Optional: true}}, doc.Sections)
	assert.NotEmpty(t, read("a/"+doc.Runs[1].Trace))
	healthy, crash, noticed, missed := doc.Steps[0], doc.Steps[1], doc.Steps[2], doc.Steps[4]
	assert.Contains(t, healthy.HTML, `<a href="../../glossary/#broker" class="term" data-term="broker">`)
	assert.Len(t, healthy.Scene.Start.Nodes, 3)
	assert.Empty(t, healthy.Scene.Stages)
	assert.NotEmpty(t, crash.Scene.Stages)
	assert.Contains(t, crash.HTML, `href="../../lessons/00-sample/#s=recovered"`)
	assert.Equal(t, `kill -9 "$BROKER_PID"`, crash.Command)
	assert.Contains(t, noticed.Source.URL, "/KafkaController.scala")
	assert.Equal(t, lesson.Choice, noticed.Question.Kind)
	assert.EqualValues(t, `<p>Crash <span class="phrase" data-part="replica">one of the replicas</span>.</p>`,
		healthy.Action.HTML)
	assert.Equal(t, lessonjson.Button{Label: "Crash a follower", Target: "broker:1", Next: 6},
		healthy.Action.Buttons[1])
	assert.Equal(t, 1, doc.Steps[5].Origin)
	assert.Empty(t, healthy.NewRun)
	assert.Equal(t, "This time broker 2 restarts, and the controller ignores broker epochs.", missed.NewRun)

	var variants []lessonjson.PracticeVariant
	require.NoError(t, json.Unmarshal(read("a/"+noticed.Question.Practice), &variants))
	require.Len(t, variants, 2)
	lastState := func(stages []diagram.Stage) string { return stages[len(stages)-1].Frame.Nodes[2].State }
	assert.Equal(t, "up", lastState(variants[0].Before.Stages))
	assert.Equal(t, "down", lastState(variants[0].After.Stages))
}

func TestHandoutAndShortLinks(t *testing.T) {
	read := previewSample(t)
	handout := string(read("lessons/00-sample/text/index.html"))
	assert.Contains(t, handout, `href="../../../glossary/#broker"`)
	assert.Regexp(t, `(?s)0\. Leader failure.*id="s4".*id="summary".*Go deeper: A fast restart.*id="s5"`, handout)
	assert.Contains(t, handout, `href="../../../lessons/00-sample/text/#step-recovered"`)
	assert.NotContains(t, handout, `id="step-unaffected"`, "an alternative")
	assert.Contains(t, handout, `<a href="../#s=recovered">4. `)
	assert.Regexp(t, `✓ The session expires.*✓ The controller reads.*✕ Writes resume`, handout)
	for _, name := range []string{"missed", "5"} {
		assert.Contains(t, string(read("zh/l/0/"+name+"/index.html")), "../../../lessons/00-sample/#s=missed")
	}
	assert.Contains(t, string(read("l/0/index.html")), `url=../../lessons/00-sample/"`)
	assert.Contains(t, string(read("l/0/summary/index.html")), "../../../lessons/00-sample/#s=summary")
}

func TestHandoutLinksLeadToHandouts(t *testing.T) {
	b := &builder{course: sampleCourse(t)}
	resolve := b.handoutResolver("/", b.resolver("/"))
	for target, want := range map[string]string{
		"00-sample":            "/lessons/00-sample/text/",
		"00-sample#missed":     "/lessons/00-sample/text/#step-missed",
		"00-sample#unaffected": "/lessons/00-sample/#s=unaffected", // an alternative
	} {
		got, err := resolve("lesson", target)
		require.NoError(t, err)
		assert.Equal(t, want, got)
	}
	_, err := resolve("lesson", "00-sample#typo")
	assert.EqualError(t, err, "broken link lesson:00-sample#typo")
}

func TestPrintedFigures(t *testing.T) {
	steps := make([]lesson.Step, 14)
	for i := range steps {
		steps[i].ID = fmt.Sprint("s", i+1)
	}
	steps[2].Question, steps[3].Slider = &lesson.Question{}, &lesson.Slider{}
	l := &lesson.Lesson{Runs: []lesson.Run{{Steps: steps}}, SummaryStep: "s12"}
	assert.Equal(t, []int{1, 3, 4, 12, 8, 14}, printedFigures(l))
	l = &lesson.Lesson{Runs: []lesson.Run{{Steps: steps[4:8]}}}
	assert.ElementsMatch(t, []int{1, 2, 3, 4}, printedFigures(l))
}

// The first step waits for the lesson's JSON, which holds the scenes of all steps.
func TestEveryLessonRendersWithinBudget(t *testing.T) {
	const maxCompressedBytes = 24 << 10
	b := testBuilder(t)
	for _, l := range b.lessons {
		for _, lang := range lesson.Languages() {
			r := b.newLessonRenderer(l, page{Lang: lang})
			doc, err := b.lessonDocument(r)
			assert.NoError(t, err)
			assert.Less(t, len(serve.Brotli(toJSON(doc))), maxCompressedBytes, "%s (%s)", l.ID, lang)
		}
	}
}

// Each pattern is something that would answer the step's question, if its picture had it.
func TestPicturesDoNotAnswerTheirQuestions(t *testing.T) {
	giveaways := map[string]string{
		"03-election/overlap":             `STALE_CONTROLLER_EPOCH`,
		"04-epochs/replaced":              `"subjects":\[[^]]*controller_epoch`,
		"07-topic/online":                 `"writes"`,
		"11-leader-election/no-candidate": `"lost"`,
	}
	b := testBuilder(t)
	for _, l := range b.lessons {
		doc, err := b.lessonDocument(b.newLessonRenderer(l, b.newPage(l.path(), "en")))
		require.NoError(t, err)
		for _, step := range doc.Steps {
			name := l.ID + "/" + step.ID
			if pattern, ok := giveaways[name]; ok && step.Question != nil {
				assert.NotRegexp(t, pattern, string(toJSON(step.Scene)), name)
				delete(giveaways, name)
			}
		}
	}
	assert.Empty(t, giveaways, "these steps have no question")
}
