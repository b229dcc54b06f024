package cli

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"controllerscope/core/course/exercise"
)

// This file formats the output of the grade command: CSV, JSON, remarks and the summary line.

func (g *grader) writeResults(results []gradeResult) error {
	if g.json {
		for _, result := range results {
			if err := g.printJSON(result); err != nil {
				return err
			}
		}
		if g.csvFile == "" {
			return nil
		}
	}
	var table bytes.Buffer
	if err := csv.NewWriter(&table).WriteAll(csvRows(results, g.language)); err != nil {
		return err
	}
	if g.csvFile != "" {
		return writeOutput("--csv", g.csvFile, table.Bytes(), publicMode)
	}
	_, err := table.WriteTo(g.stdout)
	return err
}

// csvRows returns the score table, starting with its header.
func csvRows(results []gradeResult, language string) [][]string {
	rows := [][]string{{"file", "who", "exercise", "points", "of", "status", "remarks"}}
	for _, r := range results {
		var points, maximum string
		remarks := []string{r.Reason}
		if r.Report != nil {
			points, maximum, remarks = strconv.Itoa(r.Report.Points), strconv.Itoa(r.Report.MaxPoints), r.remarks
		}
		if r.DuplicateOf != "" {
			remarks = append(remarks, fmt.Sprintf(gradePhrases[language]["duplicate"], r.DuplicateOf))
		}
		row := []string{r.File, r.Student, r.Exercise, points, maximum, r.Status, strings.Join(remarks, "\n")}
		for i := range row {
			row[i] = escapeFormulas(row[i])
		}
		rows = append(rows, row)
	}
	return rows
}

// formulaStart matches a formula character wherever a spreadsheet may begin a cell. CSV quoting is
// not enough: a spreadsheet that splits on semicolons or tabs ignores quotes that follow a comma.
var formulaStart = regexp.MustCompile(`(^|[;\t\r\n])([\pZ"]*[-=+@－＝＋＠])`)

// escapeFormulas inserts an apostrophe before anything that a spreadsheet could evaluate.
func escapeFormulas(s string) string { return formulaStart.ReplaceAllString(s, "$1'$2") }

// summarize prints the number of files with each status. It fails if any file has no score.
func (g *grader) summarize(results []gradeResult) error {
	counts := map[string]int{}
	for _, result := range results {
		counts[result.Status]++
	}
	fmt.Fprintf(g.stderr, "%d graded, %d unreadable", counts[statusGraded], counts[statusUnreadable])
	for _, status := range []string{statusWrongVariant, statusWrongVersion} {
		if counts[status] > 0 {
			fmt.Fprintf(g.stderr, ", %d %s", counts[status], status)
		}
	}
	fmt.Fprintln(g.stderr)
	if counts[statusWrongVariant] > 0 {
		fmt.Fprintln(g.stderr,
			"wrong-variant submissions have no score; pass the word the students entered as --class WORD")
	}
	if counts[statusGraded] < len(results) {
		return &exitError{code: exitUsage}
	}
	return nil
}

// gradePhrases holds the format strings of remarks, by language. The second group in each language
// is indexed by the keys of the notes in an exercise.Report.
var gradePhrases = map[string]map[string]string{
	"en": {
		"variant": "not the variant for %q with --class %q: the student used another class word, " +
			"or the file was copied and edited",
		"noClass":   "the student entered no class word; to accept this file, grade it without --class",
		"version":   "made for version %d of the exercise, not %d; grade it with the release the student used",
		"duplicate": "this student also submitted the exercise as %s",
		"atEvent":   "%s.%s, event %d: ",

		"hash":       "the trace recorded in the browser differs from the rerun",
		"operations": "too many commands; ignored from %s onward",
		"verb":       "%s is not allowed here; the rest of the script was ignored",
		"refused":    "rejected: %s",
		"unknown":    "this exercise has no %s",
	},
	"zh": {
		"variant":   "与 %q 在 --class %q 下的变体不符：学生填写了其他班级口令，或文件是复制后修改的",
		"noClass":   "学生未填写班级口令；如要接受此文件，请不带 --class 重新评分",
		"version":   "作业对应练习的第 %d 版，当前为第 %d 版；请用学生所用的发行版评分",
		"duplicate": "该学生重复提交了此练习，另见 %s",
		"atEvent":   "%s.%s，事件 %d：",

		"hash":       "浏览器记录的轨迹与重新运行的结果不一致",
		"operations": "命令数超过上限，已忽略 %s 及之后的命令",
		"verb":       "此处不允许使用 %s，已忽略后续命令",
		"refused":    "被拒绝：%s",
		"unknown":    "本练习中没有 %s",
	},
}

// remarks explains each missed criterion and each irregularity in a report.
func (g *grader) remarks(report *exercise.Report, text *exercise.Text, variant exercise.Variant) []string {
	phrases := gradePhrases[g.language]
	var remarks []string
	for _, result := range report.Results {
		if result.Met() {
			continue
		}
		prefix := fmt.Sprintf("%s.%s: ", result.Part, result.Criterion)
		if result.EventIndex >= 0 {
			prefix = fmt.Sprintf(phrases["atEvent"], result.Part, result.Criterion, result.EventIndex)
		}
		remarks = append(remarks, prefix+variant.Fill(text.Parts[result.Part].Criteria[result.Criterion].Feedback))
	}
	for _, note := range report.Notes {
		remark := strings.Replace(phrases[note.Key], "%s", abbreviate(note.Text), 1)
		if note.Part != "" {
			remark = note.Part + ": " + remark
		}
		remarks = append(remarks, remark)
	}
	return remarks
}

// abbreviate puts untrusted text on one line and truncates it after 200 characters.
func abbreviate(s string) string {
	s = strings.Join(strings.Fields(s), " ")
	if r := []rune(s); len(r) > 200 {
		return string(r[:200]) + "…"
	}
	return s
}
