package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"controllerscope/core/dump"
	"controllerscope/core/kafkalog"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/terminal"
)

// This file summarizes the logs of a real cluster for the diagnose command.

// diagnoseLogs prints the summary of some files, which end early if ctx does.
func (a *app) diagnoseLogs(ctx context.Context, opts diagnoseOptions, files []sampledFile) error {
	catalog, err := locale.Load(opts.language)
	if err != nil {
		return err
	}
	logs := make([]io.Reader, len(files))
	for i, file := range files {
		logs[i] = file.contents
	}
	// A damaged archive is reported after the summary, so that the rest of the logs is not lost.
	summary, readErr := kafkalog.Load().Explain(opts.language, logs...)
	if !summary.HasMessages && ctx.Err() == nil {
		// The file may be what a failed dump has left behind, which must not pass for a quiet log.
		switch {
		case readErr != nil:
			return readErr
		case summary.Lines == 0:
			return &dump.FileError{File: files[0].name, Kind: dump.Empty}
		}
		return &dump.FileError{File: files[0].name, Kind: dump.NeitherDumpNorLog}
	}
	if !opts.json {
		fmt.Fprintln(a.stdout, strings.Join(logLayout{catalog, a.style}.summary(summary), "\n"))
	} else if err := a.printJSON(summary); err != nil {
		return err
	}
	if ctx.Err() != nil {
		return withExitCode(exitInterrupted, errors.New("interrupted; the summary has the lines read so far"))
	}
	if readErr != nil {
		return fmt.Errorf("the summary is incomplete: %s", strings.ReplaceAll(readErr.Error(), "\n", "; "))
	}
	return nil
}

// logLayout formats a summary of logs for a terminal.
type logLayout struct {
	catalog *locale.Catalog
	style   terminal.Style
}

func (l logLayout) text(key string, args ...any) string {
	return l.catalog.Format("logs."+key, args...)
}

// summary puts unrecognized fatal errors right after data loss, and the other unrecognized warnings before the
// harmless messages, since they may be the worst.
func (l logLayout) summary(s kafkalog.Summary) []string {
	heading := l.text("read", "count", s.Lines)
	if s.Warnings > 0 {
		heading += " " + l.text("recognized", "recognized", s.RecognizedWarnings, "count", s.Warnings)
	} else if len(s.Findings) == 0 && s.Lines > 0 {
		heading += " " + l.text("nothing")
	}
	if s.Uneventful {
		heading += " " + l.text("uneventful")
	}
	var losses, explained []string
	brief := map[kafkalog.Severity][]string{}
	for i, f := range s.Findings {
		switch {
		case f.Brief:
			brief[f.Severity] = append(brief[f.Severity], "   - "+f.Title+" · "+l.latest(f.Occurrences))
		case f.Severity == kafkalog.Loss:
			losses = append(losses, l.finding(i+1, f)...)
		default:
			explained = append(explained, l.finding(i+1, f)...)
		}
	}
	unrecognized := l.unrecognized(s, false)
	if s.MoreUnrecognized > 0 {
		unrecognized = append(unrecognized, "   "+l.text("moreUnrecognized", "count", s.MoreUnrecognized))
	}
	return slices.Concat(paragraph("", heading), losses, l.section("fatal", l.unrecognized(s, true)), explained,
		l.section("otherProblems", brief[kafkalog.Problem]),
		l.section("otherChecks", brief[kafkalog.Check]), l.section("unrecognized", unrecognized),
		l.section("severity.harmless", brief[kafkalog.Harmless]),
		[]string{""}, painted(l.style.Dim, paragraph("", l.text("caveat"))))
}

// unrecognized lists either the fatal records or the others. It quotes the worst few in full, and gives the rest
// a line each.
func (l logLayout) unrecognized(s kafkalog.Summary, fatal bool) (lines []string) {
	const maxQuoted = 3
	listed := slices.DeleteFunc(slices.Clone(s.Unrecognized), func(o kafkalog.Occurrences) bool {
		return o.Fatal != fatal
	})
	for i, o := range listed {
		if i < maxQuoted {
			lines = slices.Concat(lines, paragraph("   - ", strings.TrimSpace(o.Level+" "+l.frequency(o))),
				l.names("     ", o), example("     ", o))
		} else {
			lines = append(lines, oneLine(o.Level+" "+l.text("times", "count", o.Count)+" · "+o.Example))
		}
	}
	return lines
}

// oneLine returns a list item that is cut to the width of the screen.
func oneLine(text string) string {
	lines := paragraph("   - ", strings.Join(strings.Fields(text), " "))
	if len(lines) > 1 {
		lines[0] += "…"
	}
	return lines[0]
}

func (l logLayout) section(titleKey string, lines []string) []string {
	if len(lines) == 0 {
		return nil
	}
	return append([]string{"", l.style.Bold(l.text(titleKey))}, lines...)
}

func (l logLayout) finding(number int, f kafkalog.Finding) []string {
	paint := map[kafkalog.Severity]func(string) string{
		kafkalog.Loss: l.style.Red, kafkalog.Problem: l.style.Red,
		kafkalog.Check: l.style.Yellow, kafkalog.Harmless: l.style.Bold,
	}[f.Severity]
	title := strings.ToUpper(l.text("severity."+string(f.Severity))) + " · " + f.Title
	var frequency []string
	if f.Loop == nil || f.Loop.Count < f.Count {
		frequency = paragraph("   ", l.frequency(f.Occurrences))
	}
	if loop := f.Loop; loop != nil {
		streak := kafkalog.Occurrences{Count: loop.Count, First: loop.First, Last: loop.Last}
		frequency = append(frequency, paragraph("   ", l.text("loop", "frequency", l.frequency(streak)))...)
	}
	lines := slices.Concat([]string{""}, painted(paint, paragraph(fmt.Sprintf("%d. ", number), title)),
		frequency, l.names("   ", f.Occurrences),
		painted(l.style.Dim, example("   ", f.Occurrences)),
		paragraph("   ", f.Meaning), paragraph("   ", l.text("check", "text", f.Check)))
	if link, isLesson := strings.CutPrefix(f.See[0], "lesson:"); isLesson {
		id, _, _ := strings.Cut(link, "#")
		lines = append(lines, "   "+l.catalog.Format("diagnosis.label.lesson", "text", id))
	}
	return lines
}

// frequency returns the count and the times, as in "3 times · 2026-03-02 04:12:42 to 04:13:07".
func (l logLayout) frequency(o kafkalog.Occurrences) string {
	text := l.text("times", "count", o.Count)
	date, _, _ := strings.Cut(o.First, " ")
	switch {
	case o.First == "":
		return text
	case o.First == o.Last:
		return text + " · " + o.First
	}
	return text + " · " + l.text("period", "first", o.First, "last", strings.TrimPrefix(o.Last, date+" "))
}

// latest returns the count and the last time, as in "3 times · last 2026-03-02 04:13:07".
func (l logLayout) latest(o kafkalog.Occurrences) string {
	if o.First == o.Last {
		return l.frequency(o)
	}
	return l.text("times", "count", o.Count) + " · " + l.text("last", "time", o.Last)
}

func (l logLayout) names(indent string, o kafkalog.Occurrences) []string {
	list := func(key string, names kafkalog.Names) []string {
		text := strings.Join(names.Shown, ", ")
		switch {
		case text == "":
			return nil
		case names.AtLeast:
			text = l.text("atLeastMore", "names", text, "count", names.More)
		case names.More > 0:
			text = l.text("more", "names", text, "count", names.More)
		}
		return paragraph(indent, l.text(key, "names", text))
	}
	return append(list("brokers", o.Brokers), list("partitions", o.Partitions)...)
}

func example(indent string, o kafkalog.Occurrences) (lines []string) {
	for line := range strings.SplitSeq(o.Example, "\n") {
		lines = append(lines, paragraph(indent+"> ", line)...)
	}
	return lines
}
