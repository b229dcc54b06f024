//go:build slow

package cli

// These tests check that the built-in lessons make sense without their pictures.

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/locale"
	"controllerscope/lessons/load"
	"controllerscope/lessons/load/prose"
)

// printedSteps splits the output of a lesson at its steps' titles, so that the first step has the index 1.
func printedSteps(out string) []string { return titlePattern.Split(out, -1) }

func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }

func TestEveryLessonStandsWithoutItsPictures(t *testing.T) {
	t.Parallel()
	unseen := regexp.MustCompile(`(?i)\b(tokens?|lanes?|bars?|tabs?|colou?rs?|purple|red|click|drag|hover|slider|` +
		`buttons?|pictures?|diagrams?|drawn|arrows?|cards?|wedges?)\b|★|图中|图上|箭头|卡片|方块|泳道|紫色|红色|点击|拖动|滑块|按钮|` +
		`斜坡|(哪些|个|们的|分区的|副本 \d 的)标记(会移动|表示|不必|都|要等| —)`)
	// One note is about the website by its title, and Kafka has tokens of its own.
	exempt := regexp.MustCompile(`(?s)(How to read the website's diagrams|怎么看网站上的图).*?\n\n|delegation\s+tokens`)
	for _, name := range load.LessonIDs() {
		for _, language := range lesson.Languages() {
			t.Run(name+"/"+language, func(t *testing.T) {
				t.Parallel()
				out := mustRun(t, "run", name, "--full", "--lang", language)
				assert.Empty(t, unseen.FindAllString(exempt.ReplaceAllString(out, ""), -1))
				assertNoHistory(t, out, language)
				assertLinksHaveAddresses(t, out, name, language)
			})
		}
	}
}

// assertNoHistory checks that, outside a recap, a step's events neither start as those of the step before do, nor
// include one with a time that the run has already printed.
func assertNoHistory(t *testing.T, out, language string) {
	catalog, err := locale.Load(language)
	require.NoError(t, err)
	tableRow := regexp.MustCompile(`^ +([\d.]+ (s|秒) +)?(ZooKeeper|Controller|Broker \d|Producer|生产者)  `)
	timedRow := regexp.MustCompile(`^[\d.]+ (s|秒) `)
	var previous, timed []string
	for block := range strings.SplitSeq(out, "\n\n") {
		if strings.Contains(block, catalog.Format("terminal.state")) { // another run may repeat the events
			previous, timed = nil, nil
		}
		if !tableRow.MatchString(block) { // a recap starts with its label instead
			continue
		}
		rows := lines(block)
		for i, row := range rows {
			if rows[i] = singleSpaced(row); timedRow.MatchString(rows[i]) {
				assert.NotContains(t, timed, rows[i])
				timed = append(timed, rows[i])
			}
		}
		assert.False(t, len(rows) > 2 && len(previous) > 2 && slices.Equal(rows[:3], previous[:3]), block)
		previous = rows
	}
}

func assertLinksHaveAddresses(t *testing.T, out, name, language string) {
	l, err := openLesson(name)
	require.NoError(t, err)
	text := l.Texts[language]
	sources := []string{text.Summary}
	for _, step := range text.Steps {
		sources = append(sources, step.Body, step.Source)
		for _, note := range step.Notes {
			sources = append(sources, note.Body)
		}
	}
	out = unwrap(out)
	site := map[string]string{"en": "(http://localhost:8080/", "zh": "(http://localhost:8080/zh/"}[language]
	numbered := map[string]string{"en": "(lesson N)", "zh": "（第 N 课）"}[language]
	titled := map[string]string{"en": "(see “N”)", "zh": "（见“N”）"}[language]
	prose.Links(func(phrase, target string) string {
		kind, path, _ := strings.Cut(target, ":")
		switch id, step, _ := strings.Cut(path, "#"); {
		case kind == "page":
			assert.Contains(t, out, unwrap(phrase+site+path+")"))
			assert.Equal(t, 1, strings.Count(out, "controllerscopeserve"))
		case kind == "lesson" && id == name:
			assert.Contains(t, out, unwrap(phrase+strings.Replace(titled, "N", text.Steps[step].Title, 1)))
		case kind == "lesson":
			assert.Contains(t, out, unwrap(phrase+strings.Replace(numbered, "N", strings.TrimPrefix(id[:2], "0"), 1)))
		}
		return phrase
	}).Text(strings.Join(sources, "\n\n"), 80)
}

func TestBounceListsEachStepsOwnEvents(t *testing.T) {
	t.Parallel()
	out := mustRun(t, "run", "bounce", "--only", "main", "--zk", serveTree(t, "zktree/1\n")+"/lab")
	steps := printedSteps(out)
	assert.Regexp(t, `ZooKeeper /brokers/ids/2: broker epoch \d+ Controller Cached broker epochs: .* broker 2: \d+ `+
		`.* get -s \S*/brokers/ids/2 cZxid`, singleSpaced(steps[1]))
	assert.Contains(t, singleSpaced(steps[2]), "change. ZooKeeper has a watch on /brokers/ids 0 s Controller becomes")
	assert.Contains(t, singleSpaced(steps[5]), "10 s Controller returns to its events after 10 s "+
		"lists /brokers/ids → brokers: [0, 1, 2] watches /brokers/ids")
	const stop = "2 s Broker 2 begins to shut down ZooKeeper deletes /brokers/ids/2"
	for i, step := range steps {
		assert.Equal(t, i == 3 || i == 9, strings.Contains(singleSpaced(step), stop), "step %d", i)
		assert.Equal(t, i == 9, strings.Contains(step, "The whole run so far:"), "step %d", i)
	}
}

func TestStepsEndWithTheStatesOfTheirMachines(t *testing.T) {
	t.Parallel()
	out := mustRun(t, "run", "8")
	steps := printedSteps(out)
	assert.Equal(t, 1, strings.Count(out, "Each state, and the states that can follow it:"))
	assert.Contains(t, steps[1], " Offline → Online, Offline, NonExistent\n")
	assert.Contains(t, steps[1], " DeletionStarted → DeletionSuccessful, DeletionIneligible\n")
	assert.Contains(t, singleSpaced(steps[10]), "Current states (* made a transition in this step): "+
		"Partitions orders-0: Offline Replicas replica 1: Offline; replica 2: Online*; replica 3: Offline")
	assert.Contains(t, out, "20 partitions: Online*; 40 partitions: Online\n")
	assert.Contains(t, printedSteps(mustRun(t, "run", "2"))[3], "broker 1: RUNNING; broker 2: RECOVERY*\n")
}

func TestAMessageOnItsWayIsSentOnce(t *testing.T) {
	t.Parallel()
	out := singleSpaced(mustRun(t, "run", "bounce", "--only", "stale"))
	assert.Equal(t, 1, strings.Count(out, "sends “LeaderAndIsr: broker epoch 63"))
	assert.Contains(t, out, "Broker 2 receives “LeaderAndIsr: broker epoch 63” from Controller")
}

func TestStepsPrintTheEventsThatTheirProseIsAbout(t *testing.T) {
	t.Parallel()
	for lesson, phrases := range map[string][]string{
		"2": {"sends “UpdateMetadata” to Broker 2, where it waits to be processed"},
		"3": {
			"ZooKeeper /controller: broker 0; ephemeral, owned by Broker 0; watched by 1, 2",
			"Broker 0 crashed ZooKeeper /controller: broker 0",
			"Broker 2 gets a request with controller epoch 2",
			"Broker 0 resumes after its pause",
		},
		"4": {"Broker 2 Controller epoch: 1 → 2 Controller 1 writes"},
		"6": {"drops BrokerChange from its queue queues Expire", "Broker 0 no no The first that passes"},
		"8": {
			"deletes /brokers/topics/orders deletes /admin/delete_topics/orders",
			"orders-0 on broker 2: A B C orders-0 on broker 3: A B C D E",
		},
		"10": {"In the “Crash” rows: Exactly 18 s or 28 s is a tie"},
		"12": {"Broker 0 resigns as the controller"},
		"13": {"sends “stopped” to Controller orders-0: deleted sends “deleted” to Controller"},
		"14": {"leader 1, ISR [1,2], leader epoch 0 → 1", "resumes the reassignment of orders-0 writes"},
		"15": {"max.message.bytes=3000000 creates /config/changes/config_change_0000000001"},
		"16": {
			"Broker 1 lists /config/changes → notifications: none",
			"no notifications in /config/changes Broker 0 last read: #4",
			"Broker 2 last read: #4; clock 20 min fast",
			"because no broker knows that. Broker 0 creates /config/changes/config_change_0000000003",
		},
		"17": {"Broker 1 orders-0: follower sends “Fetch: from offset 8”"},
		"18": {
			"ZooKeeper loses its quorum Broker 0 disconnected",
			"restarts every session's timeout Broker 0 disconnected → running",
		},
	} {
		t.Run(lesson, func(t *testing.T) {
			t.Parallel()
			out := singleSpaced(mustRun(t, "run", lesson))
			for _, phrase := range phrases {
				assert.Contains(t, out, phrase)
			}
		})
	}
}
