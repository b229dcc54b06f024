//go:build slow

package e2e

// These tests cover the lecture plan, and the form that makes assignment links.

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestClickerFollowsTheLecturePlan(t *testing.T) {
	t.Parallel()
	for _, lang := range sample([]string{"en", "zh"}, 2, 1) {
		home := strings.TrimPrefix(lang+"/", "en/")
		p := newPage(t, pageOptions{viewport: smallProjector})
		p.reduceMotion()
		p.load(home + "teach/")
		const links = ".definitions dt a"
		plan := eval[[]string](p, "e2e.all("+quote(links)+").map(a => a.pathname.split('/').at(-2))")
		require.Len(t, plan, 5)
		p.click(links)
		p.waitForLesson(plan[0])
		p.press("p")
		for i, id := range plan[:len(plan)-1] {
			for presses := 0; !p.exists(".lesson-summary"); presses++ {
				require.Less(t, presses, 100, "the clicker is stuck in %s", id)
				p.press("PageDown")
			}
			if len(builtLesson(t, id, lang).Summary.Notes) > 0 {
				p.press("PageDown") // The notes are a second slide.
			}
			p.press("PageDown")
			p.waitUntil("!location.pathname.includes("+quote(id)+")", query(lessonRendered)+" !== null")
			require.Equal(t, "/"+home+"lessons/"+plan[i+1]+"/", eval[string](p, "location.pathname"))
			p.waitFor("[data-presenting]")
		}
	}
}

// setLinkField sets a field of the form, as typing or choosing would.
func (p *page) setLinkField(name, value string) {
	p.t.Helper()
	p.execute(fmt.Sprintf(`const field = %s; field.value = %s;
		field.dispatchEvent(new Event('input', {bubbles: true}))`,
		query("[data-slot="+name+"]"), quote(value)))
}

func (p *page) copyLinkResult(name string) string {
	p.t.Helper()
	p.click("[data-copy=" + name + "]")
	return eval[string](p, "e2e.clipboard")
}

func TestMakeAssignmentLink(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{prefix: "/a/b/", script: "e2e.captureExports()"})
	p.load("teach/")
	p.waitFor(".link-builder:not([hidden])")
	p.setLinkField("class", " fall ")
	p.setLinkField("assignment", "week-2")
	require.Equal(t, p.base+"exercises/?assignment=week-2&class=fall&attempts=3&studentId=1", p.copyLinkResult("link"))
	require.Equal(t, "controllerscope grade submissions --assignment week-2 --class fall --attempts 3 "+
		"--roster roster.csv -o grades", p.copyLinkResult("command"))

	for _, invalid := range []string{"", "0", "2.5", "21"} {
		p.setLinkField("attempts", invalid)
		require.Contains(t, p.text("#link-problem"), "from 1 to 20")
		require.True(t, p.exists("[data-slot=results][hidden]"))
	}
	p.setLinkField("attempts", "2")
	p.setLinkField("class", "Practice")
	require.Contains(t, p.text("#link-problem"), "reserved")

	const code = "R&D's $(echo 秋) #1"
	p.setLinkField("class", code)
	p.setLinkField("language", "zh")
	arguments, err := exec.Command("sh", "-c", "printf '%s|' "+p.copyLinkResult("command")).Output()
	require.NoError(t, err)
	require.Contains(t, string(arguments), "|--class|"+code+"|--attempts|2|--lang|zh|")

	link := p.copyLinkResult("link")
	require.Regexp(t, `/a/b/zh/exercises/\?assignment=week-2&class=[^&#]+&attempts=2&studentId=1$`, link)
	p.load(strings.TrimPrefix(link, p.base))
	p.waitForText("main", code)
	require.True(t, p.exists("#student-id"))
}

func TestAssignmentLinkInOwnCourse(t *testing.T) {
	t.Parallel()
	i := newCourse(t)
	i.edit("course.yaml", "assignments:\n", "assignments:\n"+
		"  - {id: quiz, title: Quiz, exercises: [20-failover], checking: false}\n"+
		"  - {id: lab, title: Lab, exercises: [20-failover], class: spring, attempts: 5}\n")
	p := newTab(t, serveAtNewOrigin(t, i.site())+"/", pageOptions{script: "delete Navigator.prototype.clipboard;"})
	p.load("")
	require.False(t, p.exists(`nav a[href$="teach/"]`))
	p.click("footer a")
	p.waitFor(".link-builder:not([hidden])")
	require.NotContains(t, p.text("main"), "90-minute")
	p.click("[data-slot=student-id]")
	require.Equal(t, p.base+"exercises/?assignment=quiz&class=", p.text("[data-slot=link]"))
	require.Contains(t, p.text("[data-slot=command]"), "--course my-course --assignment quiz --class '' --roster")

	p.setLinkField("assignment", "lab")
	require.Contains(t, p.text("[data-slot=command]"), "--class spring --attempts 5")
	require.Equal(t, p.base+"exercises/?assignment=lab&class=spring&attempts=5", p.text("[data-slot=link]"))
	p.setLinkField("attempts", "3")
	p.click("[data-copy=link]")
	p.waitForText("[data-slot=status]", "copy it yourself")
	require.Equal(t, p.base+"exercises/?assignment=lab&class=spring&attempts=3",
		eval[string](p, "getSelection().toString()"))
}
