package e2e

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

const (
	undoButton   = ".transport .space + .box"
	listButton   = ".transport > .box:last-of-type"
	submitButton = ".goal .row2:has(.primary) .box:last-of-type"
)

// secondTab opens a tab with the same origin as p, and so the same localStorage.
func (p *page) secondTab() *page {
	tab := open(p.t, setting{})
	tab.mu.Lock()
	defer tab.mu.Unlock()
	tab.base = p.base
	return tab
}

// execute runs JavaScript statements in one task and waits for the next frame.
func (p *page) execute(statements string) {
	p.t.Helper()
	eval[int](p, "{"+statements+"}; "+drawn)
}

// awaitExercise waits until the page is idle and shows an exercise, or the list if id is empty.
func (p *page) awaitExercise(id string) {
	p.t.Helper()
	p.until(`globalThis.controllerscopePage?.ready() === true &&
		(document.querySelector('.goal h2')?.textContent.split(' ')[0] ?? '') === ` + quote(id))
	eval[int](p, drawn)
}

// typeInto sets the value of the nth matching input without leaving the field.
func (p *page) typeInto(selector string, n int, text string) {
	p.t.Helper()
	p.execute(fmt.Sprintf(`const input = document.querySelectorAll(%q)[%d];
		input.value = %q; input.dispatchEvent(new Event('input'))`, selector, n, text))
}

// tryCommand enters a command that the page may refuse.
func (p *page) tryCommand(line string) {
	p.t.Helper()
	p.typeInto(".command input", 0, line)
	p.execute("document.querySelector('.command').requestSubmit()")
	p.until("controllerscopePage.ready()")
}

func (p *page) selectPart(index int) {
	p.t.Helper()
	tab := fmt.Sprintf(".goal .tabs button:nth-child(%d)", index+1)
	p.click(tab)
	p.until("document.querySelector('" + tab + "').ariaSelected === 'true' && controllerscopePage.ready()")
}

func (p *page) awaitScript(script string) {
	p.t.Helper()
	p.until("controllerscopePage.ready() && JSON.parse(controllerscopePage.inputs()).script === " + quote(script))
}

// submission clicks Hand in and parses the result.
func (p *page) submission() *exercise.Submission {
	p.t.Helper()
	p.click(submitButton + ":enabled")
	p.until("controllerscopePage.ready() && document.querySelector('.written') !== null")
	s, err := exercise.Read([]byte(eval[string](p, "document.querySelector('.written textarea').value")))
	require.NoError(p.t, err)
	return s
}

// workPrefix is the prefix of the localStorage keys of one exercise and variant.
func workPrefix(id, name, class string) string {
	return fmt.Sprintf("controllerscope.exercise.[%q,%q,%q].", id, name, class)
}

func TestExerciseSwitchKeepsOperations(t *testing.T) {
	p := open(t, setting{})
	exercises(p, "exercises/", "alice", "fall", "E10")
	// Leave while a pasted script is still running.
	p.execute(`const clipboardData = new DataTransfer();
		clipboardData.setData('text', 'hold 0.controller\nbroker kill 1\nbroker start 1\nrelease 0.controller');
		document.querySelector('.command input').dispatchEvent(new ClipboardEvent('paste', {clipboardData}));
		location.hash = 'E3'`)
	p.awaitExercise("E3")
	require.Empty(t, p.submission().Ops)
	p.execute("location.hash = 'E10'")
	p.awaitExercise("E10")
	p.until("document.querySelectorAll('.criteria .good').length === 3")
	require.Equal(t, 4, strings.Count(p.submission().Ops["drive"], "until idle"))
	p.clean()
}

func TestExerciseRadioButtonsShowRecordedAnswer(t *testing.T) {
	p := open(t, setting{})
	exercises(p, "exercises/", "alice", "fall", "E10")
	for part := 1; part <= 2; part++ {
		p.selectPart(part)
		require.Zero(t, eval[int](p, "document.querySelectorAll('.criteria :checked').length"))
		p.click(".criteria input[value=bounced]")
	}
	require.Equal(t, map[string]string{"first.case": "bounced", "second.case": "bounced"}, p.submission().Answers)
	p.clean()
}

func TestExerciseFailedRestoreKeepsSavedWork(t *testing.T) {
	const saved = "hold 0\nuntil idle\nbroker kill 9\nrelease 0\n"
	item := "localStorage[" + quote(workPrefix("E10", "alice", "fall")+"ops.drive") + "]"
	p := open(t, setting{script: "if (location.host) " + item + " = " + quote(saved)})
	exercises(p, "exercises/", "alice", "fall", "E10")
	p.until("document.querySelector('.restore-error')?.textContent.includes('no broker 9') === true")
	p.tryCommand("hold 1")
	p.click(undoButton)
	p.selectPart(1)
	p.click(".criteria input[value=dead]")
	p.selectPart(0)
	require.Equal(t, saved, p.submission().Ops["drive"])
	require.Equal(t, saved, eval[string](p, item))

	p.click(".restore-error button:last-of-type")
	p.command("hold 1")
	require.Equal(t, "hold 0\nuntil idle\nhold 1\nuntil idle\n", eval[string](p, item))
	p.clean()
}

func TestExerciseStaleTabDoesNotOverwrite(t *testing.T) {
	p := open(t, setting{})
	exercises(p, "exercises/", "alice", "fall", "E10")
	// A tab gets no storage event for its own writes, so this is a change that it missed.
	p.execute("localStorage[" + quote(workPrefix("E10", "alice", "fall")+"ops.drive") + `] = 'hold 0\n'`)
	p.tryCommand("hold 1")
	p.awaitScript("hold 0\n")
	p.until("document.querySelector('.notice').textContent.includes('another tab')")
	require.Equal(t, "hold 0\n", p.submission().Ops["drive"])
}

func TestExerciseWithFullStorage(t *testing.T) {
	p := open(t, setting{script: "Storage.prototype.setItem = () => { throw new Error('quota'); };"})
	exercises(p, "exercises/", "alice", "fall", "E10")
	p.command("hold 0")
	for _, id := range []string{"E3", "E10"} {
		p.execute("location.hash = " + quote(id))
		p.awaitExercise(id)
	}
	require.Contains(t, eval[string](p, "document.querySelector('.goal').textContent"), "could not save")
	require.Equal(t, "hold 0\nuntil idle\n", p.submission().Ops["drive"])
	p.clean()
}

func TestExerciseImportsLegacyWork(t *testing.T) {
	p := open(t, setting{script: `if (location.host) localStorage['controllerscope.exercise.E10.alice'] =
		JSON.stringify({ops: {drive: 'hold 0\n'}, answers: {'first.case': 'dead'}});`})
	exercises(p, "exercises/", "alice", "fall", "E10")
	p.awaitScript("hold 0\n")
	require.Equal(t, map[string]string{"first.case": "dead"}, p.submission().Answers)
}

// The grader runs the given script to its end, so the page must not branch inside it.
func TestExerciseRefusesOperationInsideGivenScript(t *testing.T) {
	p := open(t, setting{})
	exercises(p, "exercises/", "alice", "fall", "E3")
	p.press("ArrowLeft", false)
	p.tryCommand("until idle")
	require.Empty(t, p.submission().Ops)
	p.until("document.querySelector('.notice').textContent.includes('Go to step')")
}

// exerciseTab is a browser tab and what it is expected to show.
type exerciseTab struct {
	*page
	name, class string
	history     []string // exercise IDs, the current one last; "" is the list
	part        int
}

func (tab *exerciseTab) id() string     { return tab.history[len(tab.history)-1] }
func (tab *exerciseTab) prefix() string { return workPrefix(tab.id(), tab.name, tab.class) }

// exerciseModel predicts the saved work from the student's actions alone.
type exerciseModel struct {
	rng       *rand.Rand
	exercises map[string]*exercise.Exercise
	saved     map[string]string // by localStorage key
}

func (m *exerciseModel) pick(values ...string) string { return values[m.rng.IntN(len(values))] }

func (m *exerciseModel) variant(tab *exerciseTab) (exercise.Variant, []exercise.Part) {
	e := m.exercises[tab.id()]
	v := e.Variant(exercise.Seed(tab.class, tab.name, e.ID))
	return v, e.Instantiate(v)
}

// navigate performs one random navigation and describes it.
func (m *exerciseModel) navigate(tab *exerciseTab) string {
	switch n := m.rng.IntN(8); {
	case tab.id() == "":
		tab.name, tab.class = m.pick("alice", "alice", "alice", "bob"), m.pick("fall", "fall", "fall", "")
		tab.typeInto(".who input", 0, tab.name)
		tab.typeInto(".who input", 1, tab.class+m.pick("", " "))
		tab.history, tab.part = append(tab.history, m.pick("E10", "E10", "E10", "E1", "E3", "E8", "E16")), 0
		tab.click(".card[data-id=" + tab.id() + "]:enabled")
		return "open"
	case n == 0:
		tab.history = append(tab.history, "")
		tab.click(listButton)
		return "list"
	case n == 1:
		tab.part = 0
		require.NoError(tab.t, chromedp.Do(tab.ctx, chromedp.Reload()))
		return "reload"
	case n == 2:
		tab.history, tab.part = tab.history[:len(tab.history)-1], 0
		tab.execute("history.back()")
		return "back"
	case n == 3:
		id := "E10"
		if tab.id() == id {
			id = m.pick("E1", "E3", "E8")
		}
		tab.history, tab.part = append(tab.history, id), 0
		tab.execute("document.querySelector('.goal .tabs button').click(); location.hash = " + quote(id))
		return "switch while a part is loading"
	default:
		tab.part = m.rng.IntN(len(m.exercises[tab.id()].Parts))
		tab.selectPart(tab.part)
		return "select part"
	}
}

// work answers a question, adds an operation or undoes one.
func (m *exerciseModel) work(tab *exerciseTab) string {
	variant, parts := m.variant(tab)
	part := parts[tab.part]
	if part.Kind != exercise.Drive {
		i := m.rng.IntN(len(part.Criteria))
		criterion, value := part.Criteria[i], m.pick("0", "1", "true", "83")
		inputs := fmt.Sprintf(".criteria > li:nth-child(%d) input", i+1)
		if n := len(criterion.Choices); n > 0 {
			value = criterion.Choices[m.rng.IntN(n)].ID
			tab.click(inputs + "[value=" + value + "]")
		} else {
			tab.typeInto(inputs, 0, value)
		}
		m.saved[tab.prefix()+"answers."+part.ID+"."+criterion.ID] = value
		return "answer " + value
	}
	const idle = "\nuntil idle\n"
	commands := map[string][]string{
		"E1":  {"client children {b} {p}"},
		"E3":  {"hold zk.{a}", "release zk.{a}"},
		"E10": {"hold 0", "broker kill {b}", "broker start {b}", "release 0"},
	}[tab.id()]
	key := tab.prefix() + "ops." + part.ID
	done := strings.Count(m.saved[key], idle)
	if done == len(commands) || done > 0 && m.rng.IntN(4) == 0 {
		tab.click(undoButton + ":enabled")
		m.saved[key] = strings.TrimSuffix(m.saved[key], variant.Fill(commands[done-1])+idle)
		if done == 1 {
			delete(m.saved, key)
		}
		return "undo"
	}
	line := variant.Fill(commands[done])
	tab.command(line)
	m.saved[key] += line + idle
	return line
}

// verify compares localStorage, the screen and the submission with the model.
func (m *exerciseModel) verify(tab *exerciseTab, submit bool) {
	t := tab.t
	for key, value := range m.saved { // Writes reach the other tab asynchronously.
		tab.until("localStorage[" + quote(key) + "] === " + quote(value))
	}
	tab.until(fmt.Sprint("Object.keys(localStorage).filter(k => k.includes('exercise.[')).length === ", len(m.saved)))
	tab.awaitExercise(tab.id())
	if tab.id() == "" {
		return
	}
	_, parts := m.variant(tab)
	part := parts[tab.part]
	if part.Kind == exercise.Drive {
		ops := m.saved[tab.prefix()+"ops."+part.ID]
		tab.awaitScript(part.Script + ops)
		tab.until(fmt.Sprint("parseInt(document.querySelector('.used').textContent) === ", strings.Count(ops, "\n")/2))
	}
	for i, criterion := range part.Criteria {
		input := fmt.Sprintf(".criteria > li:nth-child(%d) :is(:checked, .field input)", i+1)
		want := m.saved[tab.prefix()+"answers."+part.ID+"."+criterion.ID]
		tab.until(fmt.Sprintf("(document.querySelector(%q)?.value ?? '') === %q", input, want))
	}
	require.Equal(t, part.Setup, eval[string](tab.page, "JSON.parse(controllerscopePage.inputs()).setup"))
	require.Empty(t, eval[string](tab.page, "document.querySelector('.notice').textContent"))

	if submit {
		tab.submission()
	}
	// A submission left on the screen from an earlier step must be up to date too.
	line := eval[string](tab.page, "document.querySelector('.written textarea')?.value ?? ''")
	if line == "" {
		return
	}
	s, err := exercise.Read([]byte(line))
	require.NoError(t, err)
	want, got := map[string]string{}, map[string]string{}
	for key, value := range m.saved {
		if field, ok := strings.CutPrefix(key, tab.prefix()); ok {
			want[field] = value
		}
	}
	for group, fields := range map[string]map[string]string{"ops.": s.Ops, "answers.": s.Answers} {
		for field, value := range fields {
			got[group+field] = value
		}
	}
	require.Equal(t, want, got)
	require.Equal(t, tab.name, s.Who)
	report, err := m.exercises[tab.id()].Grade(s, tab.class, func() zk.Store { return zkmem.New(zkmem.Options{}) })
	require.NoError(t, err)
	require.Empty(t, report.Notes)
	require.Equal(t, fmt.Sprintf("%d of %d points", report.Points, report.Of),
		eval[string](tab.page, "document.querySelector('.written h3').textContent"))
}

// TestExerciseInterleaving mixes working, switching, reloading and Back in two tabs.
func TestExerciseInterleaving(t *testing.T) {
	seeds := uint64(1)
	if exhaustive {
		seeds = 8
	}
	for seed := uint64(1); seed <= seeds; seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			first := open(t, setting{})
			m := exerciseModel{rand.New(rand.NewPCG(seed, 0)), map[string]*exercise.Exercise{}, map[string]string{}}
			for _, name := range []string{"01-znodes", "03-election", "08-broker-dies", "10-bounce", "16-purge"} {
				e := embedded(t, name).Exercise
				m.exercises[e.ID] = e
			}
			var tabs []*exerciseTab
			for _, p := range []*page{first, first.secondTab()} {
				exercises(p, "exercises/", "alice", "fall", "E10")
				tabs = append(tabs, &exerciseTab{page: p, name: "alice", class: "fall", history: []string{"", "E10"}})
			}
			for step := range 40 {
				i := m.rng.IntN(2)
				do := m.navigate
				if tabs[i].id() != "" && step%2 == 0 {
					do = m.work
				}
				action := do(tabs[i])
				t.Logf("step %d, tab %d: %s (%s, part %d)", step, i, action, tabs[i].prefix(), tabs[i].part)
				m.verify(tabs[i], true)
				m.verify(tabs[1-i], false)
			}
			for _, tab := range tabs {
				tab.clean()
			}
		})
	}
}
