//go:build slow

package e2e

// These tests check that every step of the lessons, the bugs, the map and the sandbox's suggested runs is readable
// on a laptop and on a phone: no text is clipped, covered or under 14 px (12 px on a phone or in a short window),
// no word is broken, and the step's subjects and messages are in view. A lesson shows all that a step changes or
// marks without scrolling, and no button covers text. On a laptop, the brokers also stay put within a run, except
// after the election race, and a presenter never has to scroll.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
	"controllerscope/site/render/lessonjson"
)

// This checks every lesson at the two smallest sizes, in one language at each. The third size, at which brokers must
// stay put, gets the short path, and there every question's options must be in view.
func TestEveryStepIsReadable(t *testing.T) {
	t.Parallel()
	course, err := load.BuiltInCourse()
	require.NoError(t, err)
	for i, size := range []viewport{shortLaptop, shortPhone, laptop} {
		for j, prefix := range []string{"", "zh/"} {
			t.Run(fmt.Sprintf("%s%dx%d", prefix, size.width, size.height), func(t *testing.T) {
				t.Parallel()
				needFont(t, prefix)
				p := newPage(t, pageOptions{viewport: size})
				p.visit(prefix + sampleLessonPath)
				for l := range p.eachLesson(prefix, sample(load.LessonIDs(), 2, i+j)) {
					if size != laptop || slices.Contains(course.ShortPath, l.ID) || testsize.IsExhaustive() {
						p.assertLessonIsReadable(l, size == laptop)
					}
					if size == laptop {
						p.assertOptionsAreInView(l)
					}
				}
			})
		}
	}
}

func (p *page) assertOptionsAreInView(l lessonjson.Lesson) {
	p.t.Helper()
	for _, step := range l.Steps {
		if step.Question != nil {
			p.openAnchor(step.ID)
			isInView := eval[bool](p, isUncovered(".answer-option:not(:has(~ .answer-option)), .answer-value input"))
			assert.True(p.t, isInView, "an option is hidden in %s, step %s", l.ID, step.ID)
		}
	}
}

func (p *page) assertLessonIsReadable(l lessonjson.Lesson, brokersStayPut bool) {
	p.t.Helper()
	brokerCorners := map[string]string{} // by run and zoom level
	for _, anchor := range lessonAnchors(l) {
		p.openAnchor(anchor)
		assert.Empty(p.t, eval[[]string](p, "e2e.lessonProblems()"), "%s, step %s", l.ID, anchor)
		if l.ID == "03-election" && anchor == "standby" {
			clear(brokerCorners) // The race is over.
		}
		if !brokersStayPut || p.exists(".side-by-side, .time-axis") {
			continue
		}
		run := fmt.Sprint(eval[string](p, "String(controllerscopePage.player.step.value.run)"),
			p.exists(".cluster-inside"))
		corners := eval[string](p, "e2e.brokerCorners()")
		brokerCorners[run] = cmp.Or(brokerCorners[run], corners)
		assert.Equal(p.t, brokerCorners[run], corners, "the brokers move in %s, step %s", l.ID, anchor)
	}
}

func TestTheElectionRaceHasRoomForItsRequests(t *testing.T) {
	t.Parallel()
	for _, size := range []viewport{laptop, smallProjector} {
		p := newPage(t, pageOptions{viewport: size})
		p.visit("lessons/03-election/")
		if size == smallProjector {
			p.press("p")
		}
		const broker = `[data-id="broker:0"] > .cluster-box`
		p.openAnchor("standby")
		title := p.bounds(`[data-id="broker:0"] text`).Height
		for _, anchor := range []string{"no-controller", "race", "winner"} {
			p.openAnchor(anchor)
			gap := p.bounds(broker).Top - p.bounds("[data-id=zookeeper] .cluster-box").Bottom
			assert.Greater(t, gap, 280.0, "%v, step %s", size, anchor)
			assert.InDelta(t, title, p.bounds(`[data-id="broker:0"] text`).Height, 0.1, "%v, step %s", size, anchor)
			assert.Empty(t, eval[[]string](p, "e2e.stepProblems()"), "%v, step %s", size, anchor)
		}
	}
}

func TestEveryExampleIsReadable(t *testing.T) {
	t.Parallel()
	var bugs []string
	for _, name := range slices.Concat(env.Guards(), env.GalleryFixes()) {
		bugs = append(bugs, "bugs/"+name+"/")
	}
	for i, size := range []viewport{laptop, phone} {
		for _, prefix := range sample([]string{"zh/", ""}, 2, i) {
			t.Run(fmt.Sprintf("%s%dx%d", prefix, size.width, size.height), func(t *testing.T) {
				t.Parallel()
				needFont(t, prefix)
				p := newPage(t, pageOptions{viewport: size})
				p.reduceMotion() // or the map would play by itself
				for _, path := range bugs {
					p.load(prefix + path)
					p.waitFor("#headline")
					p.assertStepsAreReadable(path)
				}
				p.load(prefix + "controller/")
				p.waitForExample("BrokerChange")
				// The first example is showing already, so it comes last. Otherwise nothing would wait for its replay.
				for _, id := range slices.Backward(eval[[]string](p, "e2e.all('[data-steps]').map(e => e.id)")) {
					p.execute("location.hash = " + quote(id)) // chooses an event or a transition
					p.waitForExample(id)
					p.assertStepsAreReadable(id)
				}
			})
		}
	}
}

func TestSandboxIsReadable(t *testing.T) {
	t.Parallel()
	for i, size := range []viewport{laptop, phone} {
		for _, prefix := range sample([]string{"zh/", ""}, 2, i) {
			t.Run(fmt.Sprintf("%s%dx%d", prefix, size.width, size.height), func(t *testing.T) {
				needFont(t, prefix)
				p := newPage(t, pageOptions{viewport: size})
				p.openSandbox(prefix + "sandbox/")
				for n := range p.count(".topics button") {
					p.assertSuggestionIsReadable("default", fmt.Sprintf(".topics button:nth-of-type(%d)", n+1))
					p.changeRun(func() { p.press("u") })
				}
				p.openTool("cluster")
				presets := eval[[]string](p, "e2e.all('.modal [data-item]').map((item) => item.dataset.item)")
				p.press("Escape")
				for _, id := range sample(presets[1:], 2, i) {
					p.openPreset(id)
					p.assertSuggestionIsReadable(id, ".suggestion")
				}
			})
		}
	}
}

// assertSuggestionIsReadable clicks a topic or a suggestion, and checks every step.
func (p *page) assertSuggestionIsReadable(preset, button string) {
	p.t.Helper()
	p.changeRun(func() { p.click(button) })
	p.assertStepsAreReadable(preset + ", " + button)
}

func (p *page) assertStepsAreReadable(name string) {
	p.t.Helper()
	for i := range eval[int](p, "controllerscopePage.player.steps.value.length") {
		p.goTo(i)
		p.waitFor(".player-stage:not([aria-busy=true])")
		assert.Empty(p.t, eval[[]string](p, "e2e.stepProblems()"), "%s, step %d", name, i+1)
	}
}

func TestLiveClusterIsReadable(t *testing.T) {
	t.Parallel()
	cluster := startCluster(t, embeddedZooKeeper...)
	control := cluster.open(cluster.controlPath, pageOptions{})
	control.runLive("topic create orders 3x3\nuntil idle\nzk delete /controller\nuntil idle\nbroker kill 1\nuntil idle")
	control.waitForLive("[data-id='broker:1'].is-down", "")
	for i, prefix := range []string{"", "zh/"} {
		needFont(t, prefix)
		for _, size := range sample([]viewport{laptop, phone}, 2, i+1) {
			p := cluster.open(prefix+cluster.controlPath, pageOptions{viewport: size})
			for i := range p.stepCount() {
				p.goTo(i)
				assert.Empty(t, eval[[]string](p, "e2e.stepProblems()"), "%s%v, step %d", prefix, size, i+1)
			}
			p.requireAccessible(prefix + "live/")
		}
	}
}

func TestEveryStepFitsASmallProjector(t *testing.T) {
	t.Parallel()
	ask := map[string]string{"": "Ask the question", "zh/": "提问"}
	for i, prefix := range []string{"", "zh/"} {
		t.Run(prefix+"lessons", func(t *testing.T) {
			t.Parallel()
			needFont(t, prefix)
			p := newPage(t, pageOptions{viewport: smallProjector})
			p.visit(prefix + sampleLessonPath)
			p.press("p")
			for l := range p.eachLesson(prefix, sample(load.LessonIDs(), 2, i)) {
				for _, anchor := range lessonAnchors(l) {
					p.openAnchor(anchor)
					assert.Empty(t, eval[[]string](p, "e2e.scrollingPanes()"), "%s, step %s", l.ID, anchor)
					assert.Empty(t, eval[[]string](p, "e2e.stepProblems()"), "%s, step %s", l.ID, anchor)
					if anchor == "summary" || strings.Contains(p.text("[data-action=next]"), ask[prefix]) {
						p.press("PageDown")
						assert.Empty(t, eval[[]string](p, "e2e.scrollingPanes()"), "%s, second slide %s", l.ID, anchor)
					}
					if p.exists(".poll") {
						p.press("PageDown")
						assert.Empty(t, eval[[]string](p, "e2e.scrollingPanes()"), "%s, answer %s", l.ID, anchor)
					}
				}
			}
		})
	}
}

// Many projectors have the size of a tablet.
func TestEverySummaryFitsANarrowProjector(t *testing.T) {
	t.Parallel()
	for _, prefix := range []string{"", "zh/"} {
		t.Run(prefix+"lessons", func(t *testing.T) {
			t.Parallel()
			needFont(t, prefix)
			p := newPage(t, pageOptions{viewport: tablet})
			p.visit(prefix + sampleLessonPath)
			for l := range p.eachLesson(prefix, load.LessonIDs()) {
				p.openAnchor("summary")
				p.press("p")
				if p.exists(".side-by-side") {
					// The short link may take the end of the lesson's title.
					problems := slices.DeleteFunc(eval[[]string](p, "e2e.stepProblems()"), func(problem string) bool {
						return strings.Contains(problem, p.text(".header-title"))
					})
					assert.Empty(t, problems, l.ID)
				}
				assert.Empty(t, eval[[]string](p, "e2e.scrollingPanes()"), l.ID)
				p.press("PageDown")
				assert.Empty(t, eval[[]string](p, "e2e.scrollingPanes()"), "%s, second slide", l.ID)
				p.press("p")
			}
		})
	}
}

// Labels depend on the room that a value leaves them, so this tries both ends of every range.
func TestEverySliderIsReadable(t *testing.T) {
	t.Parallel()
	for i, size := range []viewport{smallProjector, phone} {
		mode := map[viewport]string{smallProjector: "?present=1"}[size]
		for _, prefix := range sample([]string{"zh/", ""}, 2, i) {
			t.Run(fmt.Sprintf("%s%dx%d", prefix, size.width, size.height), func(t *testing.T) {
				needFont(t, prefix)
				p := newPage(t, pageOptions{viewport: size})
				for _, id := range load.LessonIDs() {
					for _, step := range builtLesson(t, id, "en").Steps {
						if step.Slider != nil {
							first := step.Slider.Values[0].Number
							p.visit(fmt.Sprintf("%slessons/%s/%s#s=%s&value=%d", prefix, id, mode, step.ID, first))
							p.assertSliderIsReadable(prefix+id, step.Slider)
						}
					}
				}
			})
		}
	}
}

const regionsOutsideTheirBox = `e2e.all('.slider-regions b').filter(name => {
	const [text, box] = [name, name.closest('.time-slider')].map(element => element.getBoundingClientRect());
	return text.bottom > box.bottom || text.right > box.right;
}).map(name => name.textContent)`

func (p *page) assertSliderIsReadable(name string, slider *lessonjson.Slider) {
	p.t.Helper()
	for i, variant := range slider.Variants {
		if i > 0 {
			p.execute(fmt.Sprintf("e2e.all('.slider-buttons .view-switch button')[%d].click()", i))
		}
		for _, r := range variant.Ranges {
			for _, position := range []int{r.Start, r.Start + r.Length - 1} {
				p.dragSlider(position)
				assert.Empty(p.t, eval[[]string](p, "e2e.stepProblems()"),
					"%s, %s, %s", name, variant.ID, slider.Values[position].Text)
				assert.Empty(p.t, eval[[]string](p, regionsOutsideTheirBox), "%s, %s", name, variant.ID)
			}
		}
	}
}

// Broker 1 gets no LeaderAndIsr request. A label on the producer's arrow to it would suggest that it does.
func TestLabelKeepsClearOfTheProducersArrow(t *testing.T) {
	t.Parallel()
	needFont(t, "zh/")
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit("zh/lessons/14-reassignment/#s=leader")
	label, broker := p.bounds(`[data-id="message:2"] .cluster-box`), p.bounds(`[data-id="broker:1"] > .cluster-box`)
	assert.Greater(t, label.Left, broker.Left+broker.Width)
}

func TestHighWatermarkIsNamedAtItsLine(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit("lessons/12-shutdown/")
	assert.False(t, p.exists(".cluster-watermark"), "only a step that explains it shows it")

	p.visit("lessons/17-lost-write/#s=watermark")
	require.Equal(t, 1, p.count(".cluster-watermark"))
	line, name := p.bounds(".cluster-watermark"), p.bounds(".cluster-watermark + text")
	assert.InDelta(t, line.Left, name.Left+name.Width/2, name.Width/2)
	assert.InDelta(t, line.Bottom, name.Top, 4)
}

func TestReadabilityCheckFindsDefects(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: laptop})
	p.visit(sampleLessonPath)
	p.goTo(eval[int](p, `controllerscopePage.player.steps.value.findIndex(
		(step) => step.scene.messages)`))
	p.execute(`
		const [first, second, third] = e2e.all('.cluster-node').map((node) => node.querySelector('text'));
		const word = e2e.all('.cluster-item text').find((text) => text.textContent === 'follower');
		const rest = word.insertAdjacentElement('afterend', word.cloneNode());
		[word.textContent, rest.textContent] = ['followe', 'r'];
		first.setAttribute('font-size', 12);
		second.setAttribute('x', first.getAttribute('x'));
		third.setAttribute('y', 2000);
		document.querySelector('.cluster-message[data-id]').remove();`)
	problems := strings.Join(eval[[]string](p, "e2e.stepProblems()"), "\n")
	for _, want := range []string{
		"is 12 px", "followe / r", "overlaps", "overflows its box", "is hidden", "is not drawn",
	} {
		assert.Contains(t, problems, want)
	}
}

func TestLessonCheckFindsDefects(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: shortPhone})
	p.visit("lessons/08-states/#s=elected")
	require.Empty(t, eval[[]string](p, "e2e.lessonProblems()"))
	p.execute(`
		document.querySelector('.cluster-item.is-changed').remove();
		document.querySelector('.narration-content').style.translate = '0 -100px';
		Object.assign(document.querySelector('[data-action=next]').style, {translate: '0 -170px', zIndex: 2});`)
	problems := strings.Join(eval[[]string](p, "e2e.lessonProblems()"), "\n")
	for _, want := range []string{"/state is not drawn", "broker:1 is covered", `"More" covers`} {
		assert.Contains(t, problems, want)
	}
}
