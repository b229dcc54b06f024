package cli

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/diagnosis"
	"controllerscope/core/trace/locale"
	"controllerscope/headless/internal/terminal"
)

// This file lays out a diagnosis so that it fits on one screen, however large the cluster is.

// Limits that --all lifts, except for the width.
const (
	screenRows      = 40
	screenColumns   = 100
	maxFindings     = 10
	maxEvidence     = 4
	maxCommandBytes = 500 // per remedy
)

// detail is how much of a finding is shown.
type detail int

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

// report starts from the titles and adds detail for as long as there is room, problems first.
func (l reportLayout) report(report *diagnosis.Report) []string {
	if l.all {
		return l.reportWith(report, slices.Repeat([]detail{everything}, len(report.Findings)))
	}
	plain := reportLayout{catalog: l.catalog}
	details := make([]detail, min(len(report.Findings), maxFindings))
	problems := min(report.Problems(), len(details))
	expand := func(group []detail, limit detail) {
		for level := firstRemedy; level <= limit; level++ {
			for i, previous := range group {
				if group[i] = max(level, previous); countRows(plain.reportWith(report, details)) > screenRows {
					group[i] = previous
					break
				}
			}
		}
	}
	expand(details[:min(problems, 1)], remedyActions) // all options for the worst problem
	expand(details[:problems], remedyCommands)
	expand(details[problems:], remedyCommands)
	return l.reportWith(report, details)
}

func countRows(lines []string) (rows int) {
	for _, line := range lines {
		rows += 1 + (terminal.Width(line)-1)/screenColumns
	}
	return rows
}

func (l reportLayout) reportWith(report *diagnosis.Report, details []detail) []string {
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
	shortened := slices.ContainsFunc(details, func(level detail) bool { return level < remedyCommands }) ||
		slices.ContainsFunc(report.Findings, func(f diagnosis.Finding) bool { return len(f.Evidence) > maxEvidence })
	return append(lines, l.footer(report.Notes, shortened)...)
}

func (l reportLayout) heading(cluster diagnosis.Summary, headline string) []string {
	return append(paragraph("", cluster.Text), l.style.Bold(headline))
}

func (l reportLayout) footer(notes []string, shortened bool) []string {
	lines := []string{""}
	for _, note := range notes {
		lines = append(lines, painted(l.style.Dim, paragraph("", note))...)
	}
	if shortened && !l.all {
		lines = append(lines, l.label("shortened"))
	}
	return lines
}

func (l reportLayout) finding(number int, f diagnosis.Finding, level detail) []string {
	color := map[diagnosis.Severity]func(string) string{
		diagnosis.Critical: l.style.Red, diagnosis.Warning: l.style.Yellow, diagnosis.Info: l.style.Cyan,
	}[f.Severity]
	severity := l.catalog.Format("diagnosis.severity." + string(f.Severity))
	lines := painted(color, paragraph(fmt.Sprintf("%d. %s  ", number, severity), f.Title))
	if level == titleOnly {
		return lines
	}
	lines = append(lines, l.effects(f.Effects)...)
	lesson := l.label("lesson", "lesson", f.Lesson)
	for _, text := range []string{f.Explanation, f.Outlook, l.evidence(f.Evidence), lesson} {
		lines = append(lines, paragraph("   ", text)...)
	}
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
		lines = append(lines, paragraph("   - ", effect.Text)...)
		if l.all && isAbbreviated(effect) {
			lines = append(lines, paragraph("       ", strings.Join(effect.Partitions, " "))...)
		}
	}
	return lines
}

func isAbbreviated(effect diagnosis.Effect) bool {
	return diagnosis.CountFitting(effect.Partitions, diagnosis.MaxNames) < len(effect.Partitions)
}

func (l reportLayout) evidence(paths []string) string {
	shown := diagnosis.CountFitting(paths, maxEvidence)
	if l.all || shown == len(paths) {
		return l.label("evidence", "paths", strings.Join(paths, ", "))
	}
	return l.label("evidence", "paths", l.catalog.Format("narration.list.more",
		"first", strings.Join(paths[:shown], ", "), "rest", len(paths)-shown))
}

func (l reportLayout) remedy(number string, remedy diagnosis.Remedy, level detail) []string {
	const indent = "       "
	lines := painted(l.style.Bold, paragraph("   "+number+" ", remedy.Action+" ["+remedy.VerdictText+"]"))
	risk := paragraph(indent, l.label("risk", "risk", remedy.Risk))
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
				comments := []string{
					"# " + finding.Title, "# " + remedy.Action + " [" + remedy.VerdictText + "]",
					"# " + l.label("risk", "risk", remedy.Risk),
				}
				return painted(terminal.Escape, append(comments, remedy.Commands...)), nil
			}
		}
	}
	return nil, fmt.Errorf("invalid --remedy %q (want the number of a remedy in the report, such as 1.2)", number)
}

func (l reportLayout) prediction(p *diagnosis.Prediction) []string {
	lines := slices.Concat(l.heading(p.Cluster, p.Headline), l.effects(p.Problems), l.effects(p.Resolved))
	for _, change := range p.Changes {
		lines = append(lines, paragraph("   - ", change)...)
	}
	if l.all {
		for _, move := range p.Moves {
			lines = append(lines, fmt.Sprintf("       %s: %d -> %d", move.Partition, move.From, move.To))
		}
	}
	return append(lines, l.footer(p.Notes, len(p.Moves) > 0 || slices.ContainsFunc(p.Problems, isAbbreviated))...)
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
