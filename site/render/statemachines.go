package render

// This file builds the State machines page from text/transitions.yaml, recording an example of each
// transition.

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka/events"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// transitionsFile is the schema of text/transitions.yaml.
type transitionsFile struct {
	Cluster     string
	Transitions []transition
}

type transition struct {
	From, To                   string
	Triggers, Writes, Requests localized
	Example                    example `yaml:",inline"`
	Until                      string
	Messages                   []string
	Before, After              localized
}

type stateMachine struct {
	Panel       diagram.Panel
	Transitions []transition
}

// ID returns the transition's URL fragment.
func (t transition) ID() string { return t.From + "-" + t.To }

// Title returns the transition's name, which is the same in every language.
func (t transition) Title() string { return t.From + " → " + t.To }

func (t transition) edge() string { return t.From + ">" + t.To }

func machinePanel(m *diagram.Machine, text *locale.Catalog) diagram.Panel {
	title := text.Format("panel." + m.Kind + ".title")
	return diagram.Panel{ID: "panel:" + m.Kind + "-states", Title: title, Machine: m}
}

func (b *builder) stateMachines(lang string) ([]stateMachine, error) {
	var file transitionsFile
	if err := readYAML("transitions.yaml", &file); err != nil {
		return nil, err
	}
	text, err := locale.Load(lang)
	if err != nil {
		return nil, err
	}
	machines := []stateMachine{
		{Panel: machinePanel(diagram.NewPartitionMachine(text), text)},
		{Panel: machinePanel(diagram.NewReplicaMachine(text), text)},
	}
	var errs []error
	for _, t := range file.Transitions {
		i := slices.IndexFunc(machines, func(m stateMachine) bool {
			return slices.Contains(m.Panel.Machine.Edges, t.edge())
		})
		if i < 0 {
			return nil, fmt.Errorf("transitions.yaml: illegal transition %s", t.Title())
		}
		t.Example.Setup = file.Cluster + t.Example.Setup
		before, after, err := t.record(machines[i].Panel.Machine.Kind+"-states", text)
		beforeHTML, beforeErr := markdown(t.Before[lang])
		afterHTML, afterErr := markdown(t.After[lang])
		if err := cmp.Or(err, beforeErr, afterErr); err != nil {
			errs = append(errs, fmt.Errorf("transitions.yaml: %s: %w", t.Title(), err))
		}
		words := b.shared[lang].words
		before.Title, before.HTML = words["transitionBefore"], beforeHTML
		after.Title, after.HTML = words["transitionAfter"], afterHTML
		steps := []embeddedStep{before, after}
		t.Example.File = b.files.AddHashed(t.ID()+"-"+lang+".json", toJSON(steps))
		machines[i].Transitions = append(machines[i].Transitions, t)
	}
	return machines, errors.Join(errs...)
}

// record runs the example and returns a still picture from just before the transition, and the
// animation of the transition.
func (t transition) record(part string, text *locale.Catalog) (before, after embeddedStep, err error) {
	run, err := t.Example.run(t.ID())
	if err != nil {
		return before, after, err
	}
	from, to, err := t.locate(run)
	if err != nil {
		return before, after, err
	}
	show := diagram.Show{
		Znodes:     []string{"/brokers/topics/orders/partitions/0/state"},
		Partitions: []string{"orders"},
		Controller: []string{part},
		Messages:   append([]string{}, t.Messages...), // nil would select the default messages
	}
	scenes := diagram.NewBuilder(run, text)
	if len(t.Messages) > 0 {
		err = scenes.Check(from, to, show)
	}
	before.Scene, after.Scene = scenes.Scene(from, from, show), scenes.Scene(from, to, show)
	after.Log = logReference().Logged(run, from, to)
	return before, after, err
}

// locate returns the events after from, up to and including to, that show the transition. They start
// where the controller finished its previous work, because ZooKeeper writes precede the state change.
func (t transition) locate(run *trace.Trace) (from, to int, err error) {
	from, to = -1, -1
	for i, event := range run.Events {
		isMove := events.Is[events.PartitionStateChanged](event.Data) ||
			events.Is[events.ReplicaStateChanged](event.Data)
		if before, after := events.Transition(event.Data); isMove && before == t.From && after == t.To {
			to = i
		} else if isMove || events.Is[events.EventStarted](event.Data) {
			if to >= 0 {
				break
			}
			from = i
		}
	}
	switch {
	case to < 0:
		err = errors.New("the script does not make this transition")
	case t.Until != "":
		to, err = nextMatch(run, to, t.Until)
	}
	return from, to, err
}
