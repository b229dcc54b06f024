package cli

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"controllerscope/core/kafkalog"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/input"
	"controllerscope/headless/internal/terminal"
)

// This file implements the explain command, which summarizes the logs of a real cluster.

func (a *app) explainCommand() *cobra.Command {
	var language string
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "explain [LOG...]",
		Short: "Explain the messages in a real cluster's logs",
		Long: `Group the lines of controller.log, state-change.log and server.log by message,
worst first, and say what each means and what to check. Warnings and errors that
are not recognized are listed too.

Logs may be text or one JSON object per line, and may be gzipped. With
no LOG, or for "-", the command reads standard input. The exit code is 0 if
everything could be read, whatever the logs say.`,
		Example: `  controllerscope explain controller.log* state-change.log*
  kubectl logs kafka-0 | controllerscope explain`,
		RunE: func(cmd *cobra.Command, files []string) error {
			if len(files) == 0 {
				if term.IsTerminal(int(os.Stdin.Fd())) {
					return usageErrorf(cmd, `missing LOG (to paste lines, use "-" and end with Ctrl+D)`)
				}
				files = []string{"-"}
			}
			return a.explain(files, language, asJSON)
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON object, which omits empty lists")
	addLanguageFlag(cmd, &language)
	return cmd
}

func (a *app) explain(files []string, language string, asJSON bool) error {
	catalog, err := locale.Load(language)
	if err != nil {
		return err
	}
	var logs []io.Reader
	for _, name := range files {
		file, err := openLog(name)
		if err != nil {
			return err
		}
		defer file.Close()
		logs = append(logs, input.NewReader(scriptName(name), file))
	}
	// A damaged archive is reported after the summary, so that the rest of the logs is not lost.
	summary, readErr := kafkalog.Load().Explain(language, logs...)
	if !asJSON {
		fmt.Fprintln(a.stdout, strings.Join(logLayout{catalog, a.style}.summary(summary), "\n"))
	} else if err := a.printJSON(summary); err != nil {
		return err
	}
	if readErr != nil {
		return fmt.Errorf("the summary is incomplete: %s", strings.ReplaceAll(readErr.Error(), "\n", "; "))
	}
	return nil
}

func openLog(name string) (io.ReadCloser, error) {
	if name == "-" {
		return io.NopCloser(os.Stdin), nil
	}
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		return nil, fmt.Errorf("%s is a directory (name its files, as in %s/*.log*)",
			name, strings.TrimSuffix(name, "/"))
	}
	return os.Open(name)
}

// logLayout formats a summary of logs for a terminal.
type logLayout struct {
	catalog *locale.Catalog
	style   terminal.Style
}

func (l logLayout) text(key string, args ...any) string {
	return l.catalog.Format("logs."+key, args...)
}

// summary puts the unrecognized warnings before the harmless messages, since they may be the worst.
func (l logLayout) summary(s kafkalog.Summary) []string {
	heading := l.text("read", "count", s.Lines)
	if s.Warnings > 0 {
		heading += " " + l.text("recognized", "recognized", s.RecognizedWarnings, "count", s.Warnings)
	} else if len(s.Findings) == 0 && s.Lines > 0 {
		heading += " " + l.text("nothing")
	}
	var explained, unrecognized, harmless []string
	for i, f := range s.Findings {
		// Harmless messages take a line each, unless they are what the user asks about.
		if f.Severity != kafkalog.Harmless || len(s.Findings) <= 3 && len(s.Unrecognized) == 0 {
			explained = append(explained, l.finding(i+1, f)...)
		} else {
			harmless = append(harmless, paragraph("   - ", f.Title+" · "+l.frequency(f.Occurrences))...)
		}
	}
	for _, o := range s.Unrecognized {
		unrecognized = slices.Concat(unrecognized, paragraph("   - ", strings.TrimSpace(o.Level+" "+l.frequency(o))),
			l.names("     ", o), example("     ", o))
	}
	if s.MoreUnrecognized > 0 {
		unrecognized = append(unrecognized, "   "+l.text("moreUnrecognized", "count", s.MoreUnrecognized))
	}
	return slices.Concat(paragraph("", heading), explained, l.section("unrecognized", unrecognized),
		l.section("severity.harmless", harmless), []string{""}, painted(l.style.Dim, paragraph("", l.text("caveat"))))
}

func (l logLayout) section(titleKey string, lines []string) []string {
	if len(lines) == 0 {
		return nil
	}
	return append([]string{"", l.style.Bold(l.text(titleKey))}, lines...)
}

func (l logLayout) finding(number int, f kafkalog.Finding) []string {
	paint := map[kafkalog.Severity]func(string) string{
		kafkalog.Problem: l.style.Red, kafkalog.Check: l.style.Yellow, kafkalog.Harmless: l.style.Bold,
	}[f.Severity]
	title := strings.ToUpper(l.text("severity."+string(f.Severity))) + " · " + f.Title
	lines := slices.Concat([]string{""}, painted(paint, paragraph(fmt.Sprintf("%d. ", number), title)),
		paragraph("   ", l.frequency(f.Occurrences)), l.names("   ", f.Occurrences),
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
