package cli

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"controllerscope/core/diagnosis"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/terminal"
	"controllerscope/lessons/load/prose"
)

// This file lays out a diagnosis. It aims for one screen, however large the cluster is, but never at the
// cost of a critical finding's symptoms or of any warning.

// Limits that --all lifts, except for the width.
const (
	screenRows       = 40
	screenColumns    = 100
	maxFindings      = 4 // later ones are shown only if they are critical or have a warning
	maxEvidence      = 4
	maxEvidenceBytes = 160
)

// cut is how much a report leaves out. Each cut includes the earlier ones.
type cut int

const (
	cutNothing cut = iota
	cutEvidence
	cutRiskExplanations
	cutInfo // all but the titles and warnings of informational findings
	cutRisks
)

// reportLayout turns reports into lines of text.
type reportLayout struct {
	catalog *locale.Catalog
	style   terminal.Style
	all     bool
}

func (l reportLayout) label(key string, args ...any) string {
	return l.catalog.Format("diagnosis.label."+key, args...)
}

// labelIfSet labels a text, unless it is empty.
func (l reportLayout) labelIfSet(key, text string) string {
	if text == "" {
		return ""
	}
	return l.label(key, "text", text)
}

// report makes one cut after another until the report fits, or nothing more may be left out.
func (l reportLayout) report(report *diagnosis.Report) []string {
	plain, level := reportLayout{catalog: l.catalog}, cutNothing
	for !l.all && level < cutRisks && countRows(plain.reportWith(report, level)) > screenRows {
		level++
	}
	return l.reportWith(report, level)
}

func countRows(lines []string) (rows int) {
	for _, line := range lines {
		rows += 1 + (locale.Columns(line)-1)/screenColumns
	}
	return rows
}

// page is one attempt to lay out a report. It remembers what has been said, to say it only once.
type page struct {
	reportLayout
	cut      cut
	warnedIn map[string]int // the number of the finding that gave each warning
}

func (l reportLayout) reportWith(report *diagnosis.Report, level cut) []string {
	p := &page{reportLayout: l, cut: level, warnedIn: map[string]int{}}
	lines, hidden := l.heading(report.Cluster, report.Headline), 0
	lines = append(lines, painted(l.style.Red, paragraph("", l.labelIfSet("warning", report.Warning)))...)
	for i, f := range report.Findings {
		if l.all || i < maxFindings || f.Severity == diagnosis.Critical || len(f.Warnings) > 0 {
			lines = slices.Concat(lines, []string{""}, p.finding(i+1, f))
		} else {
			hidden++
		}
	}
	if hidden > 0 {
		lines = append(lines, "", l.label("moreFindings", "count", hidden))
	}
	if level < cutRisks {
		lines = append(lines, l.risks(report.Risks, level < cutRiskExplanations)...)
	}
	shortened := level > cutNothing || hidden > 0 ||
		slices.ContainsFunc(report.Findings, func(f diagnosis.Finding) bool {
			return diagnosis.CountFitting(f.Evidence, maxEvidence, maxEvidenceBytes) < len(f.Evidence)
		}) ||
		slices.ContainsFunc(report.Risks, func(r diagnosis.Risk) bool { return omitsAny(r.Text, r.Topics) })
	return append(lines, l.footer(report.Notes, shortened)...)
}

func (l reportLayout) heading(cluster diagnosis.Summary, headline string) []string {
	text := cluster.Text
	if cluster.ElectedMS > 0 { // a recent election is the only trace of a controller that keeps failing
		elected := time.UnixMilli(cluster.ElectedMS).UTC().Format("2006-01-02 15:04")
		text = l.label("elected", "summary", text, "time", elected)
	}
	return append(paragraph("", text), l.style.Bold(headline))
}

func (l reportLayout) risks(risks []diagnosis.Risk, explained bool) []string {
	if len(risks) == 0 {
		return nil
	}
	lines := []string{"", l.style.Yellow(l.label("risks"))}
	for _, risk := range risks {
		lines = append(lines, l.item(risk.Text, risk.Topics)...)
		if l.all {
			lines = append(lines, paragraph("       ", strings.Join(risk.Partitions, " "))...)
		}
		if explained {
			lines = append(lines, paragraph("     ", risk.Explanation)...)
		}
	}
	return lines
}

func (l reportLayout) footer(notes []string, shortened bool) []string {
	lines := []string{""}
	for _, note := range notes {
		lines = append(lines, painted(l.style.Dim, paragraph("", note))...)
	}
	if shortened && !l.all {
		lines = append(lines, l.label("shortened"))
	}
	if len(lines) == 1 {
		return nil
	}
	return lines
}

func (p *page) finding(number int, f diagnosis.Finding) []string {
	color := map[diagnosis.Severity]func(string) string{
		diagnosis.Critical: p.style.Red, diagnosis.Warning: p.style.Yellow,
		diagnosis.Undecided: p.style.Yellow, diagnosis.Info: p.style.Cyan,
	}[f.Severity]
	severity := p.catalog.Format("diagnosis.severity." + string(f.Severity))
	lines := painted(color, paragraph(fmt.Sprintf("%d. %s  ", number, severity), f.Title))
	if f.Severity == diagnosis.Info && p.cut >= cutInfo {
		return append(lines, p.warningsOnce(number, f.Warnings)...)
	}
	lines = slices.Concat(lines, p.effects(f.Effects), paragraph("   ", f.Explanation))
	if p.cut < cutEvidence || len(f.Partitions) == 0 { // then the znodes are the symptoms
		lines = append(lines, paragraph("   ", p.evidence(f.Evidence))...)
	}
	return slices.Concat(lines, p.warningsOnce(number, f.Warnings), p.check(f),
		paragraph("   ", p.labelIfSet("lesson", f.Lesson)))
}

func (l reportLayout) check(f diagnosis.Finding) []string {
	lines := painted(l.style.Bold, paragraph("   ", l.label("check", "text", f.Check)))
	for _, command := range f.Commands {
		lines = append(lines, painted(l.style.Green, foldCommand("     ", terminal.Escape(command)))...)
	}
	return lines
}

// warningsOnce gives the warnings of a finding. It shortens one that an earlier finding gave to its first
// sentence, which names the subject and the harm.
func (p *page) warningsOnce(number int, warnings []string) (lines []string) {
	for _, warning := range warnings {
		first, _, hasMore := strings.Cut(warning, p.catalog.Format("diagnosis.sentenceEnd"))
		if earlier := p.warnedIn[warning]; earlier == 0 {
			p.warnedIn[warning] = number
		} else if hasMore {
			warning = p.label("warningAbove", "text", first, "number", earlier)
		}
		lines = append(lines, painted(p.style.Red, paragraph("   ", p.label("warning", "text", warning)))...)
	}
	return lines
}

func (l reportLayout) effects(effects []diagnosis.Effect) (lines []string) {
	for _, effect := range effects {
		lines = append(lines, l.item(effect.Text, effect.Partitions)...)
	}
	return lines
}

// item is a list item whose text mentions the first few of the names.
func (l reportLayout) item(text string, names []string) []string {
	lines := paragraph("   - ", text)
	if l.all && omitsAny(text, names) {
		lines = append(lines, paragraph("       ", strings.Join(names, " "))...)
	}
	return lines
}

func omitsAny(text string, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return !strings.Contains(text, name) })
}

func (l reportLayout) evidence(paths []string) string {
	shown := diagnosis.CountFitting(paths, maxEvidence, maxEvidenceBytes)
	if l.all || shown == len(paths) {
		return l.labelIfSet("evidence", strings.Join(paths, ", "))
	}
	return l.labelIfSet("evidence", l.catalog.Format("narration.list.more",
		"first", strings.Join(paths[:shown], ", "), "rest", len(paths)-shown))
}

// foldCommand continues a long shell command on further lines. It breaks only before an option,
// and never where that might be inside quotes.
func foldCommand(indent, command string) (lines []string) {
	line := indent + command
	for len(line) > screenColumns {
		unquoted, _, _ := strings.Cut(line[:screenColumns], "'")
		cut := strings.LastIndex(unquoted, " --")
		if cut <= len(indent)+2 {
			break
		}
		lines, line = append(lines, line[:cut]+` \`), indent+" "+line[cut:]
	}
	return append(lines, line)
}

// paragraph escapes text and wraps it, with a hanging indent as wide as the prefix.
func paragraph(prefix, text string) []string {
	if text == "" {
		return nil
	}
	indent := strings.Repeat(" ", locale.Columns(prefix))
	lines := strings.Split(prose.Wrap(terminal.Escape(text), screenColumns-len(indent)), "\n")
	for i := range lines {
		lines[i], prefix = prefix+lines[i], indent
	}
	return lines
}

func painted(paint func(string) string, lines []string) []string {
	for i := range lines {
		lines[i] = paint(lines[i])
	}
	return lines
}
