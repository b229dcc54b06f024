package cli

import (
	"cmp"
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
	briefRows        = 24 // beyond this, background material would distract from a problem
	screenColumns    = 100
	maxFindings      = 6 // later ones are shown only if they are critical or have a warning
	maxTreated       = 3 // critical findings that always keep their remedies
	maxEvidence      = 4
	maxEvidenceBytes = 160
	maxCommandBytes  = 500 // per remedy
)

// cut is how much a report leaves out. Each cut includes the earlier ones. A remedy never appears
// without its precondition or a risk of data loss or an outage, unless it refers to an earlier remedy for them.
// Nor does one that deletes a topic appear without the remedy that keeps it.
type cut int

const (
	cutNothing  cut = iota
	cutEvidence     // and lessons
	cutAdvice       // about risks
	cutLimits       // of the simulation
	cutInfo         // all but the titles of informational findings; the last of the background material
	cutRisks
	cutCommands // and minor risks, except those of each finding's first remedy
	cutRemedies // of findings that are neither the first nor among the first critical ones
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

// report makes one cut after another until the report fits, or nothing more may be left out.
func (l reportLayout) report(report *diagnosis.Report) []string {
	plain, level := reportLayout{catalog: l.catalog}, cutNothing
	for ; !l.all && level < cutRemedies; level++ {
		rows := screenRows
		if level < cutInfo && report.Problems() > 0 {
			rows = briefRows
		}
		if countRows(plain.reportWith(report, level)) <= rows {
			break
		}
	}
	return l.reportWith(report, level)
}

func countRows(lines []string) (rows int) {
	for _, line := range lines {
		rows += 1 + (prose.Columns(line)-1)/screenColumns
	}
	return rows
}

// page is one attempt to lay out a report. It remembers what has been said, to say it only once.
type page struct {
	reportLayout
	cut                    cut
	warnedIn               map[string]int    // the number of the finding that gave each warning
	cautionedIn            map[string]string // the number of the remedy that gave each caution, or pair of them
	placeholders           []string          // of the commands that are shown
	showsDelete, showsKeep bool              // whether a remedy so far deletes a topic, or keeps the marked ones
}

// mustShow reports whether a remedy is the way to avoid a deletion that the page has mentioned.
func (p *page) mustShow(remedy diagnosis.Remedy) bool {
	return remedy.Kind == diagnosis.KeepTopic && p.showsDelete && !p.showsKeep
}

func (l reportLayout) reportWith(report *diagnosis.Report, level cut) []string {
	p := &page{reportLayout: l, cut: level, warnedIn: map[string]int{}, cautionedIn: map[string]string{}}
	lines, hidden := l.heading(report.Cluster, report.Headline), 0
	for i, f := range report.Findings {
		if l.all || i < maxFindings || f.Severity == diagnosis.Critical || len(f.Warnings) > 0 ||
			slices.ContainsFunc(f.Remedies, p.mustShow) {
			lines = slices.Concat(lines, []string{""}, p.finding(i+1, f))
		} else {
			hidden++
		}
	}
	if hidden > 0 {
		lines = append(lines, "", l.label("moreFindings", "count", hidden))
	}
	if level < cutRisks {
		lines = append(lines, l.risks(report.Risks, level < cutAdvice)...)
	}
	notes := slices.Concat(p.placeholders, report.Notes)
	if level < cutLimits {
		notes = append(notes, report.Limits...)
	}
	shortened := level > cutNothing || hidden > 0 ||
		slices.ContainsFunc(report.Findings, func(f diagnosis.Finding) bool {
			return diagnosis.CountFitting(f.Evidence, maxEvidence, maxEvidenceBytes) < len(f.Evidence)
		}) ||
		slices.ContainsFunc(report.Risks, func(r diagnosis.Risk) bool { return omitsAny(r.Text, r.Topics) })
	return append(lines, l.footer(notes, shortened)...)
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
	lines = slices.Concat(lines, p.effects(f.Effects), paragraph("   ", f.Explanation), paragraph("   ", f.Outlook))
	if p.cut < cutEvidence || len(f.Partitions) == 0 { // then the znodes are the symptoms
		lines = append(lines, paragraph("   ", p.evidence(f.Evidence))...)
	}
	if p.cut < cutEvidence {
		lines = append(lines, paragraph("   ", p.labelIfSet("lesson", f.Lesson))...)
	}
	lines = append(lines, p.warningsOnce(number, f.Warnings)...)
	lines = append(lines, painted(p.style.Bold, paragraph("   ", p.labelIfSet("check", f.Check)))...)
	isUrgent := number == 1 || f.Severity == diagnosis.Critical && number <= maxTreated
	hidden := 0
	for i, remedy := range f.Remedies {
		if p.cut >= cutRemedies && !isUrgent && !p.mustShow(remedy) {
			hidden++
			continue
		}
		lines = append(lines, p.remedy(remedyNumber(number, i+1), remedy, i > 0 && p.cut >= cutCommands)...)
		p.showsDelete = p.showsDelete || len(remedy.Deletes) > 0
		p.showsKeep = p.showsKeep || remedy.Kind == diagnosis.KeepTopic
	}
	if hidden > 0 {
		lines = append(lines, "   "+p.label("moreRemedies", "count", hidden))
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
		lines = append(lines, p.warnings([]string{warning})...)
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

func (p *page) remedy(number string, remedy diagnosis.Remedy, brief bool) []string {
	const indent = "       "
	lines := painted(p.style.Bold, paragraph("   "+number+" ", remedy.Action+" ["+remedy.VerdictText+"]"))
	var cautions []string
	for _, caution := range p.cautionsOnce(number, remedy, brief) {
		cautions = append(cautions, paragraph(indent, caution)...)
	}
	if remedy.LosesData {
		cautions = painted(p.style.Red, cautions)
	}
	lines = append(lines, cautions...)
	size := len(strings.Join(remedy.Commands, ""))
	if size > 0 && brief || size > maxCommandBytes && !p.all {
		return append(lines, indent+p.label("commands", "number", number))
	}
	for _, command := range remedy.Commands {
		lines = append(lines, painted(p.style.Green, foldCommand(indent, terminal.Escape(command)))...)
	}
	for _, placeholder := range remedy.Placeholders {
		if !slices.Contains(p.placeholders, placeholder) {
			p.placeholders = append(p.placeholders, placeholder)
		}
	}
	return lines
}

// cautionsOnce gives the precondition and the risk of a remedy, or refers to the earlier remedy that gave them.
func (p *page) cautionsOnce(number string, remedy diagnosis.Remedy, brief bool) []string {
	precondition, risk := p.labelIfSet("precondition", remedy.Precondition), p.labelIfSet("risk", remedy.Risk)
	earlier := p.cautionedIn[precondition+risk]
	if brief && !remedy.LosesData && len(remedy.Offline)+len(remedy.BelowMinISR)+len(remedy.Interrupts) == 0 {
		risk, earlier = "", cmp.Or(earlier, p.cautionedIn[precondition])
	}
	switch {
	case precondition+risk == "":
		return nil
	case earlier != "" && remedy.LosesData:
		return []string{p.label("dataLossAbove", "number", earlier)}
	case earlier != "":
		return []string{p.label("cautionsAbove", "number", earlier)}
	}
	earlier, p.cautionedIn[precondition+risk] = p.cautionedIn[risk], number
	if earlier != "" {
		risk = p.label("riskAbove", "number", earlier)
	} else if risk != "" {
		p.cautionedIn[risk] = number
	}
	return []string{precondition, risk}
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
	texts := []string{finding.Title, l.labelIfSet("check", finding.Check)}
	for _, warning := range finding.Warnings {
		texts = append(texts, l.labelIfSet("warning", warning))
	}
	texts = append(texts, remedy.Action+" ["+remedy.VerdictText+"]",
		l.labelIfSet("precondition", remedy.Precondition), l.labelIfSet("risk", remedy.Risk))
	for _, text := range append(texts, remedy.Placeholders...) {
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
	lines = append(lines, l.effects(slices.Concat(p.Resolved, p.Remaining))...)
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
	if text == "" {
		return nil
	}
	indent := strings.Repeat(" ", prose.Columns(prefix))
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
