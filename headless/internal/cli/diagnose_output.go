package cli

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"controllerscope/core/diagnosis"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/terminal"
)

// This file lays out a diagnosis so that it fits on one screen, however large the cluster is.

// Limits that --all lifts, except for the width.
const (
	screenRows       = 40
	screenColumns    = 100
	maxFindings      = 10
	maxEvidence      = 4
	maxEvidenceBytes = 160
	maxCommandBytes  = 500 // per remedy
)

// detail is how much of a finding is shown.
type detail int

// A remedy never appears without its precondition, or without a risk of data loss.
const (
	titleOnly detail = iota
	firstRemedy
	remedyActions // the others without commands, and with their risk only if it is data loss
	remedyRisks
	remedyCommands
	everything // with complete lists
)

// reportLayout turns reports and predictions into lines of text.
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

// report starts from the titles and adds detail for as long as there is room: first to the problems
// and open questions, then to the risks, and last to the informational findings.
func (l reportLayout) report(report *diagnosis.Report) []string {
	if l.all {
		return l.reportWith(report, slices.Repeat([]detail{everything}, len(report.Findings)), true)
	}
	plain, advice := reportLayout{catalog: l.catalog}, false
	details := make([]detail, min(len(report.Findings), maxFindings))
	fits := func() bool { return countRows(plain.reportWith(report, details, advice)) <= screenRows }
	expand := func(group []detail, limit detail) {
		for level := firstRemedy; level <= limit; level++ {
			for i, previous := range group {
				if group[i] = max(level, previous); !fits() {
					group[i] = previous
					break
				}
			}
		}
	}
	urgent := min(len(report.Findings)-report.Count(diagnosis.Info), len(details))
	if urgent > 0 {
		details[0] = firstRemedy // even if that takes more than a screen
		expand(details[:1], remedyActions)
	}
	expand(details[:urgent], remedyCommands)
	if advice = true; !fits() {
		advice = false
	}
	expand(details[urgent:], remedyCommands)
	return l.reportWith(report, details, advice)
}

func countRows(lines []string) (rows int) {
	for _, line := range lines {
		rows += 1 + (terminal.Width(line)-1)/screenColumns
	}
	return rows
}

func (l reportLayout) reportWith(report *diagnosis.Report, details []detail, advice bool) []string {
	lines := l.heading(report.Cluster, report.Headline)
	for i, level := range details {
		if i == 0 || level > titleOnly || details[i-1] > titleOnly {
			lines = append(lines, "")
		}
		lines = append(lines, l.finding(i+1, report.Findings[i], level)...)
	}
	if hidden := len(report.Findings) - len(details); hidden > 0 {
		lines = append(lines, l.label("moreFindings", "count", hidden))
	}
	lines = append(lines, l.risks(report.Risks, advice)...)
	shortened := slices.ContainsFunc(details, func(level detail) bool { return level < remedyCommands }) ||
		slices.ContainsFunc(report.Findings, func(f diagnosis.Finding) bool {
			return diagnosis.CountFitting(f.Evidence, maxEvidence, maxEvidenceBytes) < len(f.Evidence)
		}) ||
		slices.ContainsFunc(report.Risks, func(r diagnosis.Risk) bool { return !advice || omitsAny(r.Text, r.Topics) })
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

func (l reportLayout) risks(risks []diagnosis.Risk, advice bool) []string {
	if len(risks) == 0 {
		return nil
	}
	lines := []string{"", l.style.Yellow(l.label("risks"))}
	for _, risk := range risks {
		lines = append(lines, l.item(risk.Text, risk.Topics)...)
		if l.all {
			lines = append(lines, paragraph("       ", strings.Join(risk.Partitions, " "))...)
		}
		if advice {
			lines = append(lines, paragraph("     ", risk.Advice)...)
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

func (l reportLayout) finding(number int, f diagnosis.Finding, level detail) []string {
	color := map[diagnosis.Severity]func(string) string{
		diagnosis.Critical: l.style.Red, diagnosis.Warning: l.style.Yellow,
		diagnosis.Undecided: l.style.Yellow, diagnosis.Info: l.style.Cyan,
	}[f.Severity]
	severity := l.catalog.Format("diagnosis.severity." + string(f.Severity))
	lines := painted(color, paragraph(fmt.Sprintf("%d. %s  ", number, severity), f.Title))
	if level == titleOnly {
		return lines
	}
	lines = append(lines, l.effects(f.Effects)...)
	for _, text := range []string{
		f.Explanation, f.Outlook, l.evidence(f.Evidence), l.labelIfSet("lesson", f.Lesson),
	} {
		lines = append(lines, paragraph("   ", text)...)
	}
	lines = append(lines, l.warnings(f.Warnings)...)
	lines = append(lines, painted(l.style.Bold, paragraph("   ", l.labelIfSet("check", f.Check)))...)
	for i, remedy := range f.Remedies {
		if i > 0 && level == firstRemedy {
			return append(lines, "   "+l.label("moreRemedies", "count", len(f.Remedies)-1))
		}
		shown := level
		if i == 0 {
			shown = remedyCommands
		}
		lines = append(lines, l.remedy(remedyNumber(number, i+1), remedy, shown)...)
	}
	return lines
}

func remedyNumber(finding, remedy int) string { return fmt.Sprintf("%d.%d", finding, remedy) }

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

func (l reportLayout) warnings(warnings []string) (lines []string) {
	for _, warning := range warnings {
		lines = append(lines, painted(l.style.Red, paragraph("   ", l.labelIfSet("warning", warning)))...)
	}
	return lines
}

func (l reportLayout) evidence(paths []string) string {
	shown := diagnosis.CountFitting(paths, maxEvidence, maxEvidenceBytes)
	if l.all || shown == len(paths) {
		return l.labelIfSet("evidence", strings.Join(paths, ", "))
	}
	return l.labelIfSet("evidence", l.catalog.Format("narration.list.more",
		"first", strings.Join(paths[:shown], ", "), "rest", len(paths)-shown))
}

func (l reportLayout) remedy(number string, remedy diagnosis.Remedy, level detail) []string {
	const indent = "       "
	lines := painted(l.style.Bold, paragraph("   "+number+" ", remedy.Action+" ["+remedy.VerdictText+"]"))
	lines = append(lines, paragraph(indent, l.labelIfSet("precondition", remedy.Precondition))...)
	risk := paragraph(indent, l.labelIfSet("risk", remedy.Risk))
	if remedy.LosesData {
		risk = painted(l.style.Red, risk)
	}
	if level > remedyActions || remedy.LosesData {
		lines = append(lines, risk...)
	}
	if level == remedyActions {
		return lines
	}
	size := len(strings.Join(remedy.Commands, ""))
	if size > 0 && level == remedyRisks || size > maxCommandBytes && !l.all {
		return append(lines, indent+l.label("commands", "number", number))
	}
	for _, command := range remedy.Commands {
		lines = append(lines, painted(l.style.Green, foldCommand(indent, terminal.Escape(command)))...)
	}
	return lines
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

// remedyScript returns the commands of the remedy with the given number as a shell script.
func (l reportLayout) remedyScript(report *diagnosis.Report, number string) (lines []string, err error) {
	for i, finding := range report.Findings {
		for j, remedy := range finding.Remedies {
			if remedyNumber(i+1, j+1) == number {
				return painted(terminal.Escape, append(l.scriptComments(finding, remedy), remedy.Commands...)), nil
			}
		}
	}
	return nil, fmt.Errorf("invalid --remedy %q (want the number of a remedy in the report, such as 1.2)", number)
}

// scriptComments repeats the report's cautions, because a script may be run by someone who never saw it.
func (l reportLayout) scriptComments(finding diagnosis.Finding, remedy diagnosis.Remedy) (comments []string) {
	texts := []string{finding.Title}
	for _, warning := range finding.Warnings {
		texts = append(texts, l.labelIfSet("warning", warning))
	}
	texts = append(texts, remedy.Action+" ["+remedy.VerdictText+"]",
		l.labelIfSet("precondition", remedy.Precondition), l.labelIfSet("risk", remedy.Risk))
	for _, text := range texts {
		if text != "" {
			comments = append(comments, "# "+text)
		}
	}
	return comments
}

func (l reportLayout) prediction(p *diagnosis.Prediction) []string {
	lines := append(l.heading(p.Cluster, p.Headline), l.effects(p.Problems)...)
	for _, doubt := range p.Doubts {
		lines = append(lines, painted(l.style.Yellow, l.item(l.labelIfSet("doubt", doubt.Text), doubt.Partitions))...)
		lines = append(lines, paragraph("     ", l.labelIfSet("check", doubt.Check))...)
	}
	lines = append(lines, l.effects(p.Resolved)...)
	for _, change := range p.Changes {
		lines = append(lines, paragraph("   - ", change)...)
	}
	if l.all {
		for _, move := range p.Moves {
			lines = append(lines, fmt.Sprintf("       %s: %d -> %d", move.Partition, move.From, move.To))
		}
	}
	shortened := len(p.Moves) > 0 ||
		slices.ContainsFunc(p.Problems, func(e diagnosis.Effect) bool { return omitsAny(e.Text, e.Partitions) })
	return slices.Concat(lines, l.warnings(p.Warnings), l.footer(p.Notes, shortened))
}

// paragraph escapes text and wraps it, with a hanging indent as wide as the prefix.
func paragraph(prefix, text string) []string {
	indent := strings.Repeat(" ", terminal.Width(prefix))
	lines := terminal.Wrap(terminal.Escape(text), screenColumns-len(indent))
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
