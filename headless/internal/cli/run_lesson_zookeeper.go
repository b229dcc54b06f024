package cli

// This file tells the reader of a lesson where to find its znodes on a real ZooKeeper.

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka/state"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/terminal"
	"controllerscope/headless/internal/zookeeper/zklocal"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/lessons/load/prose"
)

// javaDate is the format of java.util.Date.toString, in which zkCli prints times.
const javaDate = "Mon Jan 02 15:04:05 MST 2006"

// advance brings the real ZooKeeper to the end of a step. If that has become unreachable, the reader can bring
// it back and try again.
func (p *lessonPlayer) advance(step lesson.ResolvedStep) (now pause, err error) {
	var lookups []diagram.Lookup
	if step.Slider == nil { // which is about other runs
		lookups = p.run.scenes.Lookups(step.From, step.To, step.Show)
	}
	now, err = p.run.real.advance(step.To, lookups)
	if p.root == "" {
		p.root = now.root // for printEnsemble
	}
	if err == nil || !errors.Is(err, zkreal.ErrUnavailable) || p.input == nil || p.root == "" {
		return now, err
	}
	failure := err
	for errors.Is(err, zkreal.ErrUnavailable) {
		p.printNotice(p.catalog.Format("terminal.unreachable", "servers", strings.Join(p.address.Servers, ", ")))
		if p.wait("terminal.retry") != nil {
			return now, failure // which says what becomes of the znodes
		}
		p.run.real = p.run.restart()
		now, err = p.run.real.advance(step.To, lookups)
	}
	now.replayCause = failure
	return now, err
}

// continued returns a real run so far, followed by the rest of the same run on the emulator. It recomputes each
// later Diff.Before from the real state, so that rewinding does not restore the emulator's zxids.
func continued(real, emulated *trace.Trace) *trace.Trace {
	whole, cursor := *real, trace.NewCursor(real)
	whole.Events = slices.Clone(real.Events)
	cursor.Seek(len(real.Events) - 1)
	for _, event := range emulated.Events[len(real.Events):] {
		later := *event
		later.Diff = slices.Clone(event.Diff)
		for i, diff := range later.Diff {
			later.Diff[i].Before = cursor.Doc().Get(diff.Path...)
			cursor.Doc().Set(diff.After, diff.Path...)
		}
		whole.Events = append(whole.Events, &later)
	}
	return &whole
}

func (p *lessonPlayer) printNotice(text string) {
	p.printBlock("", p.style.Yellow(prose.Wrap(terminal.Escape(text), p.width())))
}

// printEnsemble introduces the real ZooKeeper, if there is one.
func (p *lessonPlayer) printEnsemble() {
	if p.address == nil {
		return
	}
	text := p.catalog.Format
	p.printTable([]row{
		{label: text("terminal.servers"), text: strings.Join(p.address.Servers, ", ")},
		p.openShellRow(),
		{label: text("terminal.simulated"), text: text("terminal.simulated.text")},
	})
}

// openShellRow returns the command that opens zkCli with the run root as its chroot, so that paths are the lesson's.
func (p *lessonPlayer) openShellRow() row {
	shell := binaryName() + " zkcli "
	if script := zklocal.InstalledShell(); script != "" {
		shell = script + " -server "
	}
	address := zkreal.Address{Servers: p.address.Servers, Chroot: p.root}
	return row{label: p.catalog.Format("terminal.shell"), text: shell + address.String(), isCommand: true}
}

// announceRun warns that the znodes are about to be reset, if the step with a number is in another run.
func (p *lessonPlayer) announceRun(number int) {
	if p.run.real != nil && p.hasStep(number) && p.step(number).RunIndex != p.run.index {
		p.printNotice(p.catalog.Format("terminal.newRun"))
	}
}

func (p *lessonPlayer) announceReplay() {
	terminal.ClearProgress(p.stderr)
	p.printNotice(p.catalog.Format("terminal.replay"))
}

// printRoot says why the run has been replayed, if it has, and where the znodes are if that has changed.
func (p *lessonPlayer) printRoot(now pause) {
	if difference, differs := errors.AsType[*zkreal.Difference](now.replayCause); differs {
		p.printNotice(p.catalog.Format("terminal.edited", "znode", difference.Znode))
		p.printBlock(stepIndent+"$ ", p.clusterCommandLine())
	} else if now.replayCause != nil {
		p.printNotice(p.catalog.Format("terminal.reconnected"))
	}
	if now.root != p.root {
		p.root = now.root
		p.printNotice(p.catalog.Format("terminal.root"))
		p.printTable([]row{p.openShellRow()})
	}
}

// clusterCommandLine returns the command that runs a cluster in real time on the lesson's ZooKeeper. The cluster's
// znodes are beside the run root, so the lesson can go on.
func (p *lessonPlayer) clusterCommandLine() string {
	words := append([]string{binaryName(), "cluster", "--zk", p.address.String()}, p.zk.securityArgs()...)
	if p.language != "en" {
		words = append(words, "--lang", p.language)
	}
	return strings.Join(words, " ")
}

// shellRows returns the zkCli commands that show a step's znodes. Below each are the values in which the real
// ZooKeeper differs from the lesson.
func (p *lessonPlayer) shellRows(step lesson.ResolvedStep, now pause) (rows []row) {
	label := p.catalog.Format("terminal.zkCli")
	for i, lookup := range now.lookups {
		fields, command := p.statFields(step, lookup, now.stats[i]), "get "
		if lookup.Children {
			command = "ls "
		} else if fields != nil {
			command = "get -s "
		}
		command += lookup.Path
		rows = append(rows, row{label: label, text: command, isCommand: true})
		for _, field := range fields {
			rows = append(rows, row{label: label, text: "  " + field})
		}
	}
	return rows
}

// statFields formats the fields of a real Stat that matter in a step, as zkCli does.
func (p *lessonPlayer) statFields(step lesson.ResolvedStep, lookup diagram.Lookup, real zk.Stat) (fields []string) {
	if real == (zk.Stat{}) {
		return nil // the reader has deleted it
	}
	cursor, znode := trace.NewCursor(p.run.trace), state.Znode(lookup.Path)
	cursor.Seek(step.To)
	hex := func(n int64) string { return fmt.Sprintf("%#x", uint64(n)) }
	// The text was written for the emulator, and may quote one of its zxids.
	inText := func(zxid state.Leaf[string], format string) string {
		n, _ := strconv.ParseInt(state.DecimalZxid(zxid.Get(cursor.Doc())), 10, 64)
		value := fmt.Sprintf(format, n)
		if !regexp.MustCompile(`\b` + value + `\b`).MatchString(p.text.Steps[step.ID].Body) {
			return ""
		}
		return p.catalog.Format("terminal.inText", "value", value)
	}
	add := func(key string, args ...any) { fields = append(fields, p.catalog.Format("terminal."+key, args...)) }
	if lookup.IsRegistration {
		add("brokerEpoch", "real", hex(real.Czxid), "epoch", real.Czxid, "lesson", inText(znode.Czxid(), "%d"))
	} else if lookup.Zxids {
		add("zxid", "field", "cZxid", "real", hex(real.Czxid), "lesson", inText(znode.Czxid(), "%#x"))
		add("zxid", "field", "mZxid", "real", hex(real.Mzxid), "lesson", inText(znode.Mzxid(), "%#x"))
	}
	if lookup.Age {
		createdMS, _ := state.ParseTime(znode.Ctime().Get(cursor.Doc()))
		var nowMS int64
		if event := cursor.Event(); event != nil {
			nowMS = event.TimeMS
		}
		age := p.catalog.Duration(max(0, sim.StartTimeMS+nowMS-createdMS))
		add("ctime", "real", time.UnixMilli(real.Ctime).Format(javaDate), "age", age)
	}
	if real.EphemeralOwner != 0 {
		add("owner", "real", hex(int64(real.EphemeralOwner)), "client", lookup.Owner)
	}
	return fields
}
