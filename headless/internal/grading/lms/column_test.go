package lms

// These tests cover which column gets the scores, and where and how a workbook gets a new one.

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"
)

// workbookOf takes rows that are separated by semicolons, and cells by commas.
func workbookOf(t *testing.T, text string) *excelize.File {
	var rows [][]any
	for line := range strings.SplitSeq(text, ";") {
		var row []any
		for cell := range strings.SplitSeq(line, ",") {
			number, err := strconv.Atoi(cell)
			switch {
			case err == nil:
				row = append(row, number)
			case cell == "":
				row = append(row, nil)
			default:
				row = append(row, cell)
			}
		}
		rows = append(rows, row)
	}
	return newWorkbook(t, rows...)
}

func TestNewColumnIsBesideTheStudents(t *testing.T) {
	for name, test := range map[string]struct{ cells, merged, filter, want string }{
		"date beside the title":   {cells: "CS 425,,,,Fall;;Name,Quiz;Ada,1;Bob,2", want: "C3"},
		"date just above":         {cells: "CS 425,,Fall;Name,Quiz;Ada,1;Bob,2", want: "C2"},
		"merged title":            {cells: ",CS 425;Name,Quiz;Ada,1;Bob,2", merged: "B1:H1", want: "C2"},
		"merged divider":          {cells: "Name,Quiz;Ada,1;Section B;Bob,2", merged: "A3:H3", want: "C1"},
		"note to the right":       {cells: "Name,Quiz;Ada,1,,,Average,=B2;Bob,2", want: "C1"},
		"note in the header row":  {cells: "Name,Quiz,,Updated today;Ada,1;Bob,2", want: "C1"},
		"notes without a heading": {cells: "Name,Quiz;Ada,1;Bob,2,ill,,,Average", want: "D1"},
		"formula without a value": {cells: "Name,Quiz;Ada,1;Bob,2,=B3", want: "D1"},
		"grading scale":           {cells: "Name,Quiz,,,From,Grade;Ada,1,,,90,A;Bob,2,,,80,B", want: "C1"},
		"one statistic":           {cells: "Name,Quiz,,Average;Ada,1,,=B2;Bob,2", want: "C1"},
		"spacers":                 {cells: "Name,,Quiz,,Total,,,Note;Ada,,1,,=C2;Bob,,EX,,=C3;Eve", want: "F1"},
		"spacer before the IDs":   {cells: "Name,,,Email;Ada,,,a@x.edu;Bob,,,b@x.edu", want: "E1"},
		"totals below":            {cells: "Name,Quiz;Ada,1;Bob,2;;,=B2+B3,points", want: "C1"},
		"footer":                  {cells: "Name,ID;Ada,1;Bob,2;;Signature,,Date", want: "C1"},
		"note in a later section": {cells: "Name,ID;Ada,1;;Bob,2,ill", want: "D1"},
		"upper headings":          {cells: ",Quiz,Exam;Name;Ada;Bob", want: "D2"},
		"lower headings":          {cells: "Name,Tests;,Quiz,Exam;Ada;Bob", want: "D1"},
		"filter before scores":    {cells: "Name,Quiz,,Exam;Ada,1,,1;Bob,2,,2", filter: "A1:B3", want: "C1"},
		"filter across a gap":     {cells: "Name,,,Note;Ada;Bob", filter: "A1:D3", want: "E1"},
		"filter with room":        {cells: "Name,Quiz;Ada,1;Bob,2", filter: "A1:F3", want: "C1"},
	} {
		t.Run(name, func(t *testing.T) {
			book := workbookOf(t, test.cells)
			if from, to, ok := strings.Cut(test.merged, ":"); ok {
				require.NoError(t, book.MergeCell(sheet, from, to))
			}
			if test.filter != "" {
				require.NoError(t, book.AutoFilter(sheet, test.filter, nil))
			}
			r := parseRoster(t, saved(t, book))
			book, _ = withScores(t, r, map[int]int{0: 3})
			score := fmt.Sprintf("%c%d", test.want[0], r.rowIndexes[0]+1)
			assert.Equal(t, []string{"Lab", "3"}, contentsOf(t, book, test.want, score))
		})
	}
}

func TestNewColumnLeavesAGapBeforeAGradingScale(t *testing.T) {
	book := workbookOf(t, "Name,Quiz,,From,Grade;Ada,1,,90,A;Bob,2,,80,B")
	_, err := parseRoster(t, saved(t, book)).Column("", "Lab")
	assert.ErrorContains(t, err, "insert a few empty columns before D1")

	require.NoError(t, book.AutoFilter(sheet, "A1:B3", nil)) // which sorts only its own columns
	book, _ = withScores(t, parseRoster(t, saved(t, book)), map[int]int{0: 3})
	assert.Equal(t, []string{"Lab", "3"}, contentsOf(t, book, "C1", "C2"))
}

func TestLaterAssignmentsStayBesideTheStudents(t *testing.T) {
	book, _ := withScores(t, parseRoster(t, saved(t, workbookOf(t, "Name;Ada,,,a note;Bob"))), map[int]int{0: 2})
	r := parseRoster(t, saved(t, book))
	for title, want := range map[string]Column{
		"Lab": {Heading: "Lab", index: 1}, "Lab 2": {Heading: "Lab 2", New: true, index: 2},
	} {
		got, err := r.Column("", title)
		require.NoError(t, err)
		assert.Equal(t, want, got)
	}
}

func TestNewColumnReplacesNothingInAFooter(t *testing.T) {
	r := parseRoster(t, saved(t, workbookOf(t, "Name,ID;Ada,1;;Bob,,auditing")))
	book, table := withScores(t, r, map[int]int{0: 2})
	assert.Equal(t, []string{"2", "auditing"}, contentsOf(t, book, "C2", "C4"))
	assert.Equal(t, "Name,ID,Lab\nAda,1,2\nBob,,\n", table)
	_, err := r.Workbook(labColumn(t, r), Scores{MaxPoints: 3, Points: map[int]int{1: 2}})
	assert.ErrorContains(t, err, "cell C4 is in the way")
}

func TestNewColumnShowsScoresAsNumbers(t *testing.T) {
	for source, apply := range map[string]func(*excelize.File, int) error{
		"cells":  func(book *excelize.File, style int) error { return book.SetCellStyle(sheet, "B2", "C3", style) },
		"column": func(book *excelize.File, style int) error { return book.SetColStyle(sheet, "B:F", style) },
		"rows":   func(book *excelize.File, style int) error { return book.SetRowStyle(sheet, 2, 3, style) },
	} {
		for format, want := range map[any]string{
			14: "2", 31: "2", 9: "2", 49: "2", 1: "2", "yyyy-mm-dd": "2", "h:mm": "2", "0.00%": "2", "$0.00": "2",
			"0000": "2", 2: "2.00", "0.000": "2.000",
		} {
			style := &excelize.Style{Font: &excelize.Font{Bold: true}}
			style.Border = []excelize.Border{{Type: "top", Style: 1}}
			style.NumFmt, _ = format.(int)
			if code, ok := format.(string); ok {
				style.CustomNumFmt = &code
			}
			book := workbookOf(t, "Name,Enrolled;Ada,46000;Bob,46001")
			id, err := book.NewStyle(style)
			require.NoError(t, err)
			require.NoError(t, apply(book, id))
			neighbor := styleOf(t, book, "B2")

			book, _ = withScores(t, parseRoster(t, saved(t, book)), map[int]int{0: 2})
			require.NoError(t, book.SetCellValue(sheet, "C3", 2)) // as the instructor might
			for _, cell := range []string{"C2", "C3"} {
				displayed, err := book.GetCellValue(sheet, cell)
				require.NoError(t, err)
				got := styleOf(t, book, cell)
				assert.Equal(t, []any{want, neighbor.Font, neighbor.Border}, []any{displayed, got.Font, got.Border},
					"%v in the %s", format, source)
			}
			assert.Equal(t, neighbor, styleOf(t, book, "B2"))
		}
	}
}

func styleOf(t *testing.T, book *excelize.File, cell string) *excelize.Style {
	id, err := book.GetCellStyle(sheet, cell)
	require.NoError(t, err)
	style, err := book.GetStyle(id)
	require.NoError(t, err)
	return style
}

func TestNewColumnIsWideEnough(t *testing.T) {
	book := workbookOf(t, "Name;Ada")
	require.NoError(t, book.SetColWidth(sheet, "B", "B", 1))
	book, _ = withScores(t, parseRoster(t, saved(t, book)), map[int]int{0: 2})
	width, err := book.GetColWidth(sheet, "B")
	require.NoError(t, err)
	assert.Equal(t, 9.0, width)
}

func TestColumnWithASimilarHeading(t *testing.T) {
	for _, test := range []struct {
		title, heading string
		maximum        float64
	}{
		{"HW1", "HW 1", 0}, {"HW 1", "hw_01", 0}, {"HW1", "HW #1", 0}, {"HW1", "ＨＷ１", 0}, {"HW1", "HW 1 (123)", 0},
		{"HW1", "HW1 (10 pts)", 10}, {"HW1", "HW 1\n[2,5 Points]", 2.5}, {"HW1", "HW1 /10", 10},
		{"HW1", "HW1 (out of 20)", 20}, {"HW1", "HW1 - 10 pts", 10}, {"HW1", "HW1 (10%)", 0},
		{"HW1 (10 pts)", "HW 1 (10pts)", 10}, {"作业1", "作业1（10分）", 10}, {"作业1", "作业 1（满分：20）", 20},
	} {
		r := parseRoster(t, "Name,HW10,\""+test.heading+"\"\nAda\n")
		for _, choice := range []string{test.title, ""} {
			got, err := r.Column(choice, test.title)
			require.NoError(t, err)
			assert.Equal(t, Column{Heading: test.heading, Maximum: test.maximum, index: 2}, got)
		}
	}
}

func TestAnotherAssignmentsColumnIsNotSimilar(t *testing.T) {
	for title, headings := range map[string][]string{
		"HW1": {
			"HW", "HW10", "HW 1.1", "HW11", "HW1b", "HW1 comments", "HW1 (late days)", "HW1 (resubmission)", "HW1 %",
			"HW1 (due 1/8)", "HW 1/8", "HW 1 / 2", "HW1 (bonus 2 pts)", "HW1 (-2 pts)", "Retake: HW 1 (10 pts)",
		},
		"HW11":         {"HW 1 1", "HW 1.1", "HW1 #1", "HW1 (1 pt)"},
		"HW1 (10 pts)": {"HW1 (20 pts)"},
		"作业1":          {"作业10分", "作业1（补交）", "作业1（10分钟）"},
		"E mail":       {"Email"},
		"#":            {""},
	} {
		for _, heading := range headings {
			got, err := parseRoster(t, "Name,"+heading+"\nAda\n").Column(title, "Lab")
			require.NoError(t, err)
			assert.Equal(t, Column{Heading: title, New: true, index: 2}, got, heading)
		}
	}
}

func TestExactHeadingWinsOverSimilarOnes(t *testing.T) {
	for cells, want := range map[string]int{
		"Name,HW 1,HW1;Ada": 2, "Name,HW 1,HW1 (7);Ada": 2, "Name,HW 1;,Draft,HW1;Ada": 2, "Name,HW;,Quiz,HW 1;Ada": 2,
	} {
		got, err := parseRoster(t, saved(t, workbookOf(t, cells))).Column("HW1", "Lab")
		require.NoError(t, err)
		assert.Equal(t, []any{want, false}, []any{got.index, got.New}, cells)
	}
	_, err := parseRoster(t, "Name,HW 1,HW1 (10 pts)\nAda\n").Column("HW1", "Lab")
	assert.EqualError(t, err,
		`columns "HW 1" and "HW1 (10 pts)" match "HW1" (choose one with --column B:B or --column C:C)`)
}

func TestAnonymousWorksheetAsAWorkbook(t *testing.T) {
	book := workbookOf(t, "Identifier,Status,Group,Grade,Maximum grade;Participant 5,Submitted,A,,10")
	book, _ = withScores(t, parseRoster(t, saved(t, book)), map[int]int{0: 2})
	assert.Equal(t, []string{"2"}, contentsOf(t, book, "D2"))
}
