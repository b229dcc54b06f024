package e2e

// These tests read the text-only version of a lesson with JavaScript disabled.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"controllerscope/lessons"
)

func TestHandoutIsCompleteAndKeyboardOperable(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.disableScripts()
	p.load("lessons/10-bounce/text/")
	eval[bool](p, "for (const sheet of document.styleSheets) sheet.disabled = true")
	for _, lang := range []string{"en", "zh"} {
		if lang == "zh" {
			p.load("zh/lessons/10-bounce/text/")
		}
		l := loadLesson(t, "10-bounce")
		for n, step := range l.Steps() {
			where := fmt.Sprintf("%s, step %d (%s)", lang, n+1, step.ID)
			pageText := eval[string](p,
				fmt.Sprintf("document.querySelector('#s%d').textContent.replace(/\\s+/g, ' ')", n+1))
			stepText := l.Texts[lang].Steps[step.ID]
			for _, part := range []string{stepText.Headline, stepText.Explanation, stepText.Question} {
				require.Contains(t, pageText, renderedText(part), where)
			}
			for _, c := range stepText.Choices {
				require.Contains(t, pageText, c.Text, where)
				require.Contains(t, pageText, c.Feedback, where)
			}
			require.Regexp(t, `t = \d+ ms`, pageText, where)
		}
	}
	const closed = "details:not([open])"
	questions := p.count(closed)
	require.Positive(t, questions)
	for i := 0; !p.exists(".stop summary:focus"); i++ {
		require.Less(t, i, 200, "Tab does not reach an answer")
		require.NoError(t, chromedp.Do(p.ctx, chromedp.KeyEvent(kb.Tab)))
	}
	require.NoError(t, chromedp.Do(p.ctx, chromedp.KeyEvent(kb.Enter)))
	require.Equal(t, questions-1, p.count(closed))
}

func TestLessonRedirectsToHandoutWithoutScripts(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.disableScripts()
	for _, lang := range []string{"en", "zh"} {
		root := map[string]string{"en": "", "zh": "zh/"}[lang]
		p.load(root + "lessons/10-bounce/")
		p.waitUntil("location.pathname.endsWith('/lessons/10-bounce/text/')",
			"document.readyState === 'complete'")
		l := loadLesson(t, "10-bounce")
		text := eval[string](p, "document.body.textContent")
		for _, s := range l.Steps() {
			stepText := l.Texts[lang].Steps[s.ID]
			require.Contains(t, text, stripMarkdown(stepText.Headline))
			require.Contains(t, text, stripMarkdown(stepText.Explanation))
			if s.Question != nil {
				require.Contains(t, text, stripMarkdown(stepText.Question))
				for _, c := range stepText.Choices {
					require.Contains(t, text, stripMarkdown(c.Feedback))
				}
			}
		}
		require.Equal(t, len(l.Steps()), p.count(".stop"))
		require.Greater(t, p.count(".stop table tbody tr"), 20)
		require.False(t, p.exists("details[open]"), "answers must start collapsed")
		p.load(root + "lessons/")
		require.Equal(t, len(lessons.Names()), p.count(".map li[data-lesson]"))
	}
}

func stripMarkdown(md string) string {
	return strings.NewReplacer("`", "", "**", "", `\`, "").Replace(md)
}
