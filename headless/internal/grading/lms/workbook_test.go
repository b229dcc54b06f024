package lms

// These tests cover rosters that are Excel workbooks.

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"
)

const sheet = "Sheet1"

// newWorkbook takes a cell that starts with = for a formula.
func newWorkbook(t *testing.T, rows ...[]any) *excelize.File {
	book := excelize.NewFile()
	for i, row := range rows {
		for k, value := range row {
			cell := fmt.Sprintf("%c%d", 'A'+k, i+1)
			if formula, ok := strings.CutPrefix(fmt.Sprint(value), "="); ok {
				require.NoError(t, book.SetCellFormula(sheet, cell, formula))
			} else {
				require.NoError(t, book.SetCellValue(sheet, cell, value))
			}
		}
	}
	return book
}

func saved(t *testing.T, book *excelize.File) string {
	data, err := book.WriteToBuffer()
	require.NoError(t, err)
	return data.String()
}

func setFormat(t *testing.T, book *excelize.File, cell, format string) {
	style, err := book.NewStyle(&excelize.Style{CustomNumFmt: &format})
	require.NoError(t, err)
	require.NoError(t, book.SetCellStyle(sheet, cell, cell, style))
}

func labColumn(t *testing.T, r *Roster) Column {
	column, err := r.Column("", "Lab")
	require.NoError(t, err)
	column.Maximum = 3
	return column
}

// withScores returns the workbook and the CSV file, given points out of 3.
func withScores(t *testing.T, r *Roster, points map[int]int) (*excelize.File, string) {
	column, scores := labColumn(t, r), Scores{MaxPoints: 3, Points: points}
	data, err := r.Workbook(column, scores)
	require.NoError(t, err)
	book, err := excelize.OpenReader(bytes.NewReader(data))
	require.NoError(t, err)
	table, err := r.Gradebook(column, scores)
	require.NoError(t, err)
	return book, strings.TrimPrefix(string(table), "\ufeff")
}

// contentsOf returns the cells' formulas, or else their stored values.
func contentsOf(t *testing.T, book *excelize.File, cells ...string) (all []string) {
	for _, cell := range cells {
		text, err := book.GetCellFormula(sheet, cell)
		if text == "" {
			text, err = book.GetCellValue(sheet, cell, excelize.Options{RawCellValue: true})
		}
		require.NoError(t, err)
		all = append(all, text)
	}
	return all
}

func TestWorkbookStaysTheInstructors(t *testing.T) {
	book := newWorkbook(t, []any{"Class list"}, []any{"Name", "Student ID", "Lab", "Total"},
		[]any{"张三", 202700000000001, nil, 80}, []any{`="King, "&"Ada"`, 42, 2.7, "=C4+80"},
		[]any{"Bob", "1E+5", "=1+2"}, []any{"Eve", nil, `=IF(D6="","",D6)`}, []any{"Zoe", 7, 2.999})
	require.NoError(t, book.SetCellFormula(sheet, "D3", "C3+80")) // with a saved value
	require.NoError(t, book.SetCellDefault(sheet, "B6", "2.02700012345E11"))
	setFormat(t, book, "B3", "0.00E+00")
	setFormat(t, book, "B4", "0000")
	setFormat(t, book, "C4", "0")
	_, err := book.NewSheet("Notes")
	require.NoError(t, err)
	r := parseRoster(t, saved(t, book))
	assert.Equal(t,
		Source{sheet, []string{"Notes"}, 2, []string{"Name", "Student ID"}, []Row{{1, "Class list"}}}, r.Source)
	for student, want := range []Conflict{NoConflict, OtherScore, NoConflict, Formula, NoConflict} {
		cell, got := r.Conflict(labColumn(t, r), student, 3, 3)
		assert.Equal(t, want, got, cell)
	}

	book, table := withScores(t, r, map[int]int{0: 2, 2: 3})
	assert.Equal(t, "Name,Student ID,Lab\n张三,202700000000001,2\n\"King, Ada\",0042,2.7\nBob,1E+5,3\n"+
		"Eve,202700012345,\nZoe,7,2.999\n", table)
	assert.Equal(t, []string{"Class list", "202700000000001", "2", "C3+80", "2.7", "1+2"},
		contentsOf(t, book, "A1", "B3", "C3", "D3", "C4", "C5"))
	assert.Equal(t, []string{sheet, "Notes"}, book.GetSheetList())
	total, _ := book.GetCellValue(sheet, "D3")
	displayed, _ := book.GetCellValue(sheet, "C4")
	settings, _ := book.GetCalcProps()
	assert.Equal(t, []any{"", "3", true}, []any{total, displayed, *settings.FullCalcOnLoad})
}

func TestWorkbookGetsANewColumn(t *testing.T) {
	book := newWorkbook(t, []any{"Name", "ID"}, []any{"Ada", 1, "a note"}, nil, []any{"Bob", 2})
	_, err := book.NewSheet("Last year")
	require.NoError(t, err)
	require.NoError(t, book.MoveSheet("Last year", sheet))
	book.SetActiveSheet(1)
	require.NoError(t, book.SetSheetVisible("Last year", false))
	data := saved(t, book)
	book, table := withScores(t, parseRoster(t, data), map[int]int{1: 2})
	assert.Equal(t, "Name,ID,Lab\nAda,1,\nBob,2,2\n", table)
	assert.Equal(t, []string{"a note", "Lab", "", "2"}, contentsOf(t, book, "C2", "D1", "D2", "D4"))
	again, _ := withScores(t, parseRoster(t, data), map[int]int{1: 2})
	assert.Equal(t, saved(t, book), saved(t, again))
}

func TestNewColumnIsNeitherMergedNorHidden(t *testing.T) {
	book := newWorkbook(t, []any{"Name", "Notes"}, []any{"Ada"})
	require.NoError(t, book.MergeCell(sheet, "B1", "C1"))
	require.NoError(t, book.SetColVisible(sheet, "D", false))
	book, _ = withScores(t, parseRoster(t, saved(t, book)), map[int]int{0: 2})
	assert.Equal(t, []string{"Lab", "2"}, contentsOf(t, book, "D1", "D2"))
	isVisible, err := book.GetColVisible(sheet, "D")
	require.NoError(t, err)
	assert.True(t, isVisible)
}

func TestIdentifiersKeepTheirSavedValues(t *testing.T) {
	book := newWorkbook(t, []any{"ID"}, []any{1001})
	require.NoError(t, book.SetCellFormula(sheet, "A2", "[1]Registry!A1"))
	book, _ = withScores(t, parseRoster(t, saved(t, book)), map[int]int{0: 2})
	assert.Equal(t, "1001", namesIn(parseRoster(t, saved(t, book))))
}

func TestWorkbookWithTwoRowsOfHeadings(t *testing.T) {
	for _, headers := range [][2][]any{
		{{"Name", "Homework", nil}, {nil, "Quiz", "Lab"}},
		{{nil, "Quiz", "Lab"}, {"Name"}},
	} {
		r := parseRoster(t, saved(t, newWorkbook(t, headers[0], headers[1], []any{"Ada"}, []any{"Bob", nil, 2.4})))
		book, table := withScores(t, r, map[int]int{0: 2})
		assert.Equal(t, "Name,Lab\nAda,2\nBob,2.4\n", table)
		assert.Equal(t, []string{"2", ""}, contentsOf(t, book, "C3", "D3"))
	}
}

func TestFormulasAreNeverWritten(t *testing.T) {
	for kind, test := range map[string]struct{ formula, want string }{
		excelize.STCellFormulaTypeShared: {"B2*0.5", "Name,Lab\nAda,0.5\nBob,1\nEve,3\n"},
		excelize.STCellFormulaTypeArray:  {`IF(B2:B3>9,1,"")`, "Name,Lab\nAda,\nBob,\nEve,3\n"},
	} {
		book := newWorkbook(t, []any{"Name", "Raw", "Lab"}, []any{"Ada", 1}, []any{"Bob", 2}, []any{"Eve"})
		options := excelize.FormulaOpts{Type: &kind, Ref: new("C2:C3")}
		require.NoError(t, book.SetCellFormula(sheet, "C2", test.formula, options))
		before := contentsOf(t, book, "C2", "C3")
		r := parseRoster(t, saved(t, book))
		for student, want := range []Conflict{Formula, Formula, NoConflict} {
			_, got := r.Conflict(labColumn(t, r), student, 3, 3)
			assert.Equal(t, want, got, kind)
		}
		book, table := withScores(t, r, map[int]int{0: 3, 1: 3, 2: 3})
		assert.Equal(t, append(before, "3"), contentsOf(t, book, "C2", "C3", "C4"))
		assert.Equal(t, test.want, table)
	}
}

func TestGradebookFollowsAFormulaThatUsesANewScore(t *testing.T) {
	book := newWorkbook(t, []any{"Name", "Lab"}, []any{"Ada", 1}, []any{"Bob", "=B2"})
	_, table := withScores(t, parseRoster(t, saved(t, book)), map[int]int{0: 2})
	assert.Equal(t, "Name,Lab\nAda,2\nBob,2\n", table)
}

func TestPlaceholderResultIsNotAScore(t *testing.T) {
	book := newWorkbook(t, []any{"Name", "Lab"}, []any{"Ada", 0})
	require.NoError(t, book.SetCellFormula(sheet, "B2", "1+1"))
	require.NoError(t, book.SetCalcProps(&excelize.CalcPropsOptions{FullCalcOnLoad: new(true)}))
	_, table := withScores(t, parseRoster(t, saved(t, book)), nil)
	assert.Equal(t, "Name,Lab\nAda,2\n", table)
}

func TestNobodyGetsTheFirstValueOfASharedFormula(t *testing.T) {
	book := newWorkbook(t, []any{"Name", "Raw", "Lab"}, []any{"Ada", 1}, []any{"Bob", 2})
	shared := excelize.FormulaOpts{Type: new(excelize.STCellFormulaTypeShared), Ref: new("C2:C3")}
	require.NoError(t, book.SetCellFormula(sheet, "C2", "Sheet1!B2", shared))
	_, table := withScores(t, parseRoster(t, saved(t, book)), nil)
	assert.Equal(t, "Name,Lab\nAda,\nBob,\n", table)
}

const sheetPart, tablePart = "xl/worksheets/sheet1.xml", "xl/tables/table1.xml"

func partOf(book *excelize.File, name string) string {
	content, _ := book.Pkg.Load(name)
	return string(content.([]byte))
}

// replaceInPart makes what excelize cannot. It takes pairs of old and new text.
func replaceInPart(t *testing.T, book *excelize.File, name string, pairs ...string) *excelize.File {
	book, err := excelize.OpenReader(strings.NewReader(saved(t, book)))
	require.NoError(t, err)
	book.Pkg.Store(name, []byte(strings.NewReplacer(pairs...).Replace(partOf(book, name))))
	return book
}

func classWithTables(t *testing.T, ranges ...string) *excelize.File {
	book := newWorkbook(t, []any{"Name", "Quiz"}, []any{"Ada", 1}, []any{"Bob", 2}, []any{nil, "=SUM(B2:B3)"})
	for _, cells := range ranges {
		require.NoError(t, book.AddTable(sheet, &excelize.Table{Range: cells}))
	}
	return book
}

func TestNewColumnJoinsATable(t *testing.T) {
	book := replaceInPart(t, classWithTables(t, "A1:B4"), tablePart,
		`<autoFilter ref="A1:B4"></autoFilter>`,
		`<autoFilter ref="A1:B3"/><sortState ref="A2:B3"><sortCondition ref="B2:B3"/></sortState>`,
		`<table `, `<table totalsRowCount="1" `, `<tableColumn id="2"`, `<tableColumn id="7"`)
	require.NoError(t, book.SetCellValue(sheet, "A4", "Total"))
	r := parseRoster(t, saved(t, book))
	assert.Equal(t, []Row{{4, "Total"}}, r.Source.Skipped)
	book, _ = withScores(t, r, map[int]int{0: 2})
	assert.Equal(t, []string{"Lab", "2", "SUM(B2:B3)"}, contentsOf(t, book, "C1", "C2", "B4"))
	for _, want := range []string{
		`ref="A1:C4"`, `<autoFilter ref="A1:C3"/><sortState ref="A2:C3"><sortCondition ref="B2:B3"/>`,
		`<tableColumns count="3">`, `<tableColumn id="8" name="Lab"/></tableColumns>`,
	} {
		assert.Contains(t, partOf(book, tablePart), want)
	}
}

func TestNewColumnJoinsAFilter(t *testing.T) {
	book := classWithTables(t)
	require.NoError(t, book.AutoFilter(sheet, "A1:B3", nil))
	book = replaceInPart(t, book, sheetPart, "</autoFilter>", `</autoFilter><sortState ref="A2:B3"/>`)
	book, _ = withScores(t, parseRoster(t, saved(t, book)), map[int]int{0: 2})
	assert.Contains(t, partOf(book, sheetPart), `<autoFilter ref="$A$1:$C$3"></autoFilter><sortState ref="A2:C3">`)
	assert.Equal(t, "'Sheet1'!$A$1:$C$3", book.GetDefinedName()[0].RefersTo)
	used, _ := book.GetSheetDimension(sheet)
	assert.Equal(t, "A1:C4", used)
}

func TestNewColumnThatCannotJoinIsRefused(t *testing.T) {
	book := classWithTables(t, "A1:B3")
	require.NoError(t, book.SetCellValue(sheet, "E2", "a note"))
	r := parseRoster(t, saved(t, book))
	_, err := r.Column("F:F", "Lab")
	assert.ErrorContains(t, err, `F:F cannot join the table "Table1" (A1:B3), because it would not be next to`)
	_, err = r.Column("C:C", "quiz")
	assert.ErrorContains(t, err, `already has a column "quiz"`)
	filled, _ := withScores(t, r, map[int]int{0: 2})
	assert.Equal(t, []string{"Lab", "2"}, contentsOf(t, filled, "C1", "C2"), "by default, it goes before the note")

	require.NoError(t, book.SetCellValue(sheet, "C3", "another"))
	_, err = parseRoster(t, saved(t, book)).Column("", "Lab")
	assert.ErrorContains(t, err, `D:D cannot join the table "Table1" (A1:B3), because cell C3 is in the way`)

	// Sorting a table without students moves none.
	book, _ = withScores(t, parseRoster(t, saved(t, classWithTables(t, "B1:B3"))), nil)
	assert.NotContains(t, partOf(book, tablePart), "Lab")
}

func TestTableBelowTheListIsJoinedOnlyIfItGetsScores(t *testing.T) {
	book := newWorkbook(t, []any{"Name", "ID", "Quiz"}, []any{"Ada", 1}, nil, []any{"Grade", "From"}, []any{"A", 90})
	require.NoError(t, book.AddTable(sheet, &excelize.Table{Range: "A4:B5"}))
	r := parseRoster(t, saved(t, book))
	book, _ = withScores(t, r, map[int]int{0: 2})
	assert.Equal(t, []string{"Lab", "2"}, contentsOf(t, book, "D1", "D2"))
	_, err := r.Workbook(labColumn(t, r), Scores{MaxPoints: 3, Points: map[int]int{2: 2}})
	assert.ErrorContains(t, err, "cannot join")
}

func TestCalculationSettingsAreKept(t *testing.T) {
	for mode, wantTotal := range map[string]string{"auto": "", "manual": "80"} {
		book := newWorkbook(t, []any{"Name", "Lab", "Total"}, []any{"Ada", nil, 80})
		require.NoError(t, book.SetCellFormula(sheet, "C2", "B2+80"))
		require.NoError(t, book.SetCalcProps(&excelize.CalcPropsOptions{
			CalcMode: &mode, FullPrecision: new(false), Iterate: new(true), IterateDelta: new(0.5),
		}))
		want, _ := book.GetCalcProps()
		if mode == "auto" {
			want.FullCalcOnLoad = new(true)
		}
		book, _ = withScores(t, parseRoster(t, saved(t, book)), map[int]int{0: 2})
		got, _ := book.GetCalcProps()
		total, _ := book.GetCellValue(sheet, "C2")
		assert.Equal(t, []any{want, wantTotal}, []any{got, total})
	}
}

func TestWorkbookThatWouldComeBackChangedIsRefused(t *testing.T) {
	r := parseRoster(t, saved(t, classWithTables(t)))
	_, err := r.Column("", strings.Repeat("x", excelize.TotalCellChars+1)) // which excelize cuts short
	assert.ErrorContains(t, err, "cannot be saved correctly")
}

func TestStudentsDoNotShareAMergedCell(t *testing.T) {
	book := newWorkbook(t, []any{"Name", "Lab"}, []any{"Ada"}, []any{"Bob"})
	require.NoError(t, book.MergeCell(sheet, "B2", "B3"))
	r := parseRoster(t, saved(t, book))
	for student := range r.Students {
		_, err := r.Workbook(labColumn(t, r), Scores{MaxPoints: 3, Points: map[int]int{student: 2}})
		assert.ErrorContains(t, err, "cells B2:B3 are merged")
	}
}

func TestWorkbookFromAnLMSKeepsWhatItImports(t *testing.T) {
	for header, want := range map[string]string{
		"Student,ID,SIS Login ID,Section,Quiz (7)":                   "Student,ID,SIS Login ID,Section,Lab",
		"Username,Last Access,Quiz [Total Pts: 5 Score] |7":          "Username,Last Access,Lab",
		"Username,Notes,End-of-Line Indicator":                       "Username,End-of-Line Indicator,Lab",
		"Identifier,Full name,Grade,Maximum grade,Last modified (x)": "Identifier,Full name,Grade,Maximum grade,Last m",
	} {
		var cells []any
		for heading := range strings.SplitSeq(header, ",") {
			cells = append(cells, heading)
		}
		_, table := withScores(t, parseRoster(t, saved(t, newWorkbook(t, cells, []any{"Participant 5", 1}))), nil)
		assert.True(t, strings.HasPrefix(table, want), table)
	}
}

func TestInvalidWorkbooks(t *testing.T) {
	far := ""
	for row := range 200 {
		far += fmt.Sprintf(`<row r="%d"><c r="XFD%[1]d"/></row>`, row+1)
	}
	strict := contents{}
	for name, content := range newWorkbook(t).Pkg.Range {
		strict[name.(string)] = strings.ReplaceAll(string(content.([]byte)),
			excelize.SourceRelationshipOfficeDocument, excelize.StrictSourceRelationshipOfficeDocument)
	}
	withPart := func(name, content string) string {
		book := newWorkbook(t)
		book.Pkg.Store(name, []byte(content))
		return saved(t, book)
	}
	for want, file := range map[string]string{
		"not a readable Excel workbook": zipOf(t, contents{"content.xml": ""}),
		"extends to column XFD":         withPart("xl/worksheets/sheet2.xml", far),
		"Strict Open XML":               zipOf(t, strict),
		"has macros":                    withPart("xl/vbaProject.bin", ""),
		`sheet "Sheet1": it is empty`:   saved(t, newWorkbook(t)),
	} {
		_, err := ReadRoster(strings.NewReader(file), RosterOptions{})
		assert.ErrorContains(t, err, want)
	}
}
