package modelcheck

// This file words a result for the student.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/core/zk"
)

// narrator words one result.
type narrator struct {
	Result
	catalog *locale.Catalog
	initial Cluster
	paths   []string // of the znodes that every row lists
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

// Title names the violation for a heading.
func (v Violation) Title(catalog *locale.Catalog) string {
	return catalog.Format("modelcheck." + string(v) + ".title")
}

var faultNames = map[MoveKind]string{Crash: "crash", Expire: "expire", Delete: "delete"}

// title names the most important thing in a step.
func (n narrator) title(s Step) string {
	key, subject := "call", ""
	if s.Op != nil {
		subject = strings.TrimSpace(s.Op.Kind.String() + " " + s.Op.Path)
	}
	switch {
	case s.Kind == Delete && s.Op.Kind == zk.Multi:
		key, subject = "deleteAll", fmt.Sprint(*s.Before.znode(s.Op.Ops[0].Path).Owner)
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
		if s.Stat != nil {
			say("stat", "stat", quote(s.Stat.String()))
		}
		if s.IsUnsorted {
			say("unsorted")
		}
		if s.missesWatch() {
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

// conclusion states the broken property, and the facts that break it.
func (n narrator) conclusion(last Step) string {
	c := last.After
	var controllers []string
	var subject Broker
	for _, b := range c.Brokers {
		if b.IsController {
			controllers = append(controllers, fmt.Sprint(b.ID))
		}
		if isAboutIdle := n.Violation == OldEpoch || n.Violation == LostDecision; isAboutIdle && b.IsController ||
			!isAboutIdle && b.ID == last.Broker {
			subject = b
		}
	}
	var line int
	var detail string
	if n.Error != nil {
		line, detail = n.Error.Line, cmp.Or(n.Error.Detail, n.format("tooManySteps"))
	}
	return n.format(string(n.Violation)+".text",
		"broker", subject.ID, "epoch", subject.Epoch, "controllers", strings.Join(controllers, n.format("and")),
		"highest", c.HighestEpoch, "stored", c.StoredEpoch,
		"written", epochOfDecision([]byte(c.znode(decisionPath).Data)),
		"calls", maxCalls, "steps", maxStepsToIdle, "line", line, "detail", quote(detail))
}

// advice says where to look for the cause of the violation, given the final state.
func (n narrator) advice(c Cluster) string {
	key := string(n.Violation) + ".advice"
	if n.Violation == NoController && slices.ContainsFunc(c.Znodes, func(z Znode) bool { return z.Owner != nil }) {
		key = "noController.ownerAdvice"
	}
	return n.format(key)
}

// quote marks a text that the program controls as code.
func quote(text string) string {
	return "`" + strings.NewReplacer("`", "'", "\n", " ", "\r", " ").Replace(shorten(text, 300)) + "`"
}
