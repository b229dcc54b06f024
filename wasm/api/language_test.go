package api

// These tests check that what the API says about the reader's input follows the page's language.

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/lessons/load"
)

const chinese = `\p{Han}`

func newChineseAPI(t *testing.T) (*API, anyResponse) {
	a := New()
	require.Empty(t, call(t, a, "configure", configureRequest{"zh"}).Error)
	return a, call(t, a, "load", scriptRequest("topic create orders 1x3\nuntil idle\n"))
}

func TestErrorsFollowTheLanguage(t *testing.T) {
	a, loaded := newChineseAPI(t)
	assert.NotEmpty(t, call(t, a, "configure", configureRequest{"fr"}).Error)
	act := func(command string) actRequest { return actRequest{loaded.EventCount - 1, command} }
	for _, c := range []struct {
		method  string
		request any
		want    string
	}{
		{"act", act("brokr kill 1"), `^script:[\d:]+ ` + chinese}, // the page removes this position
		{"act", act("broker kill 9"), chinese},
		{"act", act("topic create big 2000x1"), "2000 个分区太多"},
		{"open", runFile{"{\n,"}, "^trace: 文件第 2 行已损坏[^a-z]*Trace$"},
		{"open", runFile{`{"schema":3`}, "^trace: 文件不完整"},
		{"open", runFile{`{"a":1}`}, "^trace: 这不是 Trace 文件"},
		{"resume", submissionFile{"Dear Ada"}, "^这不是作业文件$"},
		{"resume", submissionFile{"\n{\n\"format\":"}, "^文件在第 3 行被截断或已损坏$"},
		{"diagnose", diagnoseRequest{Language: "zh", Files: []textFile{{"a.txt", "Dear Ada"}}}, chinese},
	} {
		assert.Regexp(t, c.want, call(t, a, c.method, c.request).Error, c.request)
	}
	assert.Regexp(t, chinese, call(t, a, "load", scriptRequest("expect 1 = 2")).Failure)
}

func TestLanguageSurvivesAPanic(t *testing.T) {
	a, _ := newChineseAPI(t)
	a.newStore = nil
	require.NotNil(t, call(t, a, "load", scriptRequest("")).Panic)
	assert.Regexp(t, chinese, call(t, a, "check", runFile{"brokr kill 1"}).Error)
}

func TestExerciseProblemFollowsTheLanguage(t *testing.T) {
	e, err := load.Exercise(os.DirFS("../../lessons/load/testdata/every-kind"), "every-kind")
	require.NoError(t, err)
	for _, part := range e.Parts {
		if part.Kind == exercise.Reach {
			work := exercise.PartWork{Commands: []string{"broker kill x"}}
			request := exerciseRequest{partRequest{*e, "Ada", "fall", part.ID}, work, "zh", nil}
			screen, err := decode[exercise.Screen](New().Call("exercise", encode(request)))
			require.NoError(t, err)
			assert.Regexp(t, "^命令无法执行：.*"+chinese, screen.Problem)
			assert.NotContains(t, screen.Problem, "script:")
			return
		}
	}
	t.Fatal("no part takes commands")
}
