package modelcheck

// This file words a result for the student.

import (
	"cmp"
	"fmt"
	"strings"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/locale"
	"controllerscope/core/zk"
)

// PlaybackStep is a step for the player. Its text is plain, with `code` in backticks.
type PlaybackStep struct {
	Title string `json:"title"`
	Text  string `json:"text"`
	// Line is the line of the program to highlight, from 1, and Source is its text.
	Line   int           `json:"line,omitempty"`
	Source string        `json:"source,omitempty"`
	Scene  diagram.Scene `json:"scene" ts:"Scene"`
}

// narrator words and draws one result.
type narrator struct {
	Result
	catalog *locale.Catalog
	paths   []string // of the znodes to draw
}

func (n narrator) format(key string, args ...any) string {
	return n.catalog.Format("modelcheck."+key, args...)
}

// Summary says what was checked and what was found. It is empty if the program did not load.
func (r Result) Summary(catalog *locale.Catalog) string {
	n, key := narrator{Result: r, catalog: catalog}, "summary.passed"
	switch {
	case r.States == 0:
		return ""
	case r.Violation != "":
		key = "summary.failed"
	case r.Error != nil:
		key = "summary.inconclusive"
	}
	faults := n.format("faults", "count", r.Bounds.Faults)
	if r.Bounds.Faults == 0 {
		faults = n.format("noFaults")
	}
	return n.format(key, "stage", r.Bounds.Stage, "brokers", n.format("brokers", "count", r.Bounds.Brokers),
		"faults", faults, "states", n.format("states", "count", r.States))
}

// Playback returns the initial cluster and then, if there is a counterexample, its steps and the broken
// property. The zero Result shows the cluster of the first stage.
func (r Result) Playback(catalog *locale.Catalog) []PlaybackStep {
	if r.Bounds.Brokers == 0 {
		r.Bounds.Brokers = maxBrokers
	}
	n, cluster := narrator{r, catalog, pathsOf(r.Steps)}, initialCluster(r.Bounds)
	steps := []PlaybackStep{{Title: n.format("start.title"), Text: n.format("start.text"), Scene: n.still(cluster)}}
	for _, s := range r.Steps {
		steps = append(steps, PlaybackStep{n.title(s), n.text(s), s.Line, s.Source, n.scene(cluster, s)})
		cluster = s.After
	}
	if r.Violation != "" {
		steps = append(steps, n.conclusion(r.Steps[len(r.Steps)-1]))
	}
	return steps
}

var faultNames = map[MoveKind]string{Crash: "crash", Expire: "expire", Delete: "delete"}

// title names the most important thing in a step.
func (n narrator) title(s Step) string {
	key, subject := "call", ""
	if s.Op != nil {
		subject = n.label(*s.Op)
	}
	switch {
	case s.Kind == Delete && s.Op.Kind == zk.Multi:
		key, subject = "deleteAll", fmt.Sprint(*s.Sending.znode(s.Op.Ops[0].Path).Owner)
	case s.Kind == Delete:
		key, subject = "delete", s.Op.Path
	case s.Kind >= Crash:
		key = faultNames[s.Kind]
	case s.Loss == LostRequest:
		key = "lostRequest"
	case s.Loss == LostResponse:
		key = "lostResponse"
	case len(s.Roles) > 0 && s.Roles[len(s.Roles)-1].Resigns:
		key = "resign"
	case len(s.Roles) > 0:
		key = "become"
	case s.Op == nil:
		key = "noCall"
	}
	return n.format(key+".title", "broker", s.Broker, "subject", subject)
}

// text tells a step in order.
func (n narrator) text(s Step) string {
	var sentences []string
	say := func(key string, args ...any) { sentences = append(sentences, n.format(key+".text", args...)) }
	sayRoles := func(followCall bool) {
		for _, role := range s.Roles {
			switch {
			case role.FollowsCall != followCall:
			case role.Resigns:
				say("resign", "line", role.Line)
			case n.Bounds.Stage < stageZombies:
				say("become", "line", role.Line)
			default:
				say("becomeInEpoch", "line", role.Line, "epoch", role.Epoch)
			}
		}
	}
	if s.IsUndefined {
		say("undefinedHandler", "handler", quote(s.Handler))
	} else if s.Handler != "" {
		say("handler", "handler", quote(s.Handler))
	}
	sayRoles(false)
	switch {
	case s.Kind >= Crash:
		say(faultNames[s.Kind])
	case s.Op != nil:
		key := [...]string{NoLoss: "call", LostRequest: "lostRequest", LostResponse: "lostResponse"}[s.Loss]
		if s.Response == "" {
			key += "Succeeded"
		}
		say(key, "call", quote(describe(*s.Op)), "response", quote(s.Response))
		if s.Stat != "" {
			say("stat", "stat", quote(s.Stat))
		}
		if s.IsUnsorted {
			say("unsorted")
		}
		if s.Op.Watch && s.Code == zk.NoNode && s.Op.Kind != zk.Exists {
			say("noWatch")
		}
	}
	for _, sent := range s.Notifications {
		say("notified", "broker", sent.Broker, "event", sent.Event)
	}
	sayRoles(true)
	if s.Output != "" {
		say("printed", "output", quote(s.Output))
	}
	return n.join(sentences)
}

func (n narrator) join(sentences []string) string { return strings.Join(sentences, n.format("space")) }

// conclusion names the broken property, and the facts that break it.
func (n narrator) conclusion(last Step) PlaybackStep {
	c, scene := last.After, n.still(last.After)
	var controllers []string
	var subject Broker
	for _, b := range c.Brokers {
		if b.IsController {
			controllers = append(controllers, fmt.Sprint(b.ID))
			scene.Subjects = append(scene.Subjects, nodeID(b.ID))
		}
		if isAboutIdle := n.Violation == OldEpoch || n.Violation == LostDecision; isAboutIdle && b.IsController ||
			!isAboutIdle && b.ID == last.Broker {
			subject = b
		}
	}
	if n.Violation == StaleDecision || n.Violation == LostDecision {
		scene.Subjects = []string{znodeID(decisionPath)}
	}
	step := PlaybackStep{Title: n.format(string(n.Violation) + ".title"), Scene: scene}
	var detail string
	if n.Error != nil {
		step.Line, detail = n.Error.Line, cmp.Or(n.Error.Detail, n.format("tooManySteps"))
	}
	step.Text = n.format(string(n.Violation)+".text",
		"broker", subject.ID, "epoch", subject.Epoch, "controllers", strings.Join(controllers, n.format("and")),
		"highest", c.HighestEpoch, "stored", c.StoredEpoch,
		"written", epochOfDecision([]byte(c.znode(decisionPath).Data)),
		"calls", maxCalls, "steps", maxStepsToIdle, "line", step.Line, "detail", quote(detail))
	return step
}

// quote marks a text that the program controls as code.
func quote(text string) string {
	return "`" + strings.NewReplacer("`", "'", "\n", " ", "\r", " ").Replace(shorten(text, 300)) + "`"
}
