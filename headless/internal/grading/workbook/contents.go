package workbook

// This file reads what someone has typed in a workbook.

import (
	"regexp"
	"strings"

	"github.com/xuri/excelize/v2"
)

// Row has what was typed in a row of a sheet, by column.
type Row struct {
	Values []string // a cell with a formula has that formula, and not its value
	Notes  []string
}

// Contents returns the rows of every sheet, by its name.
func Contents(data []byte) (map[string][]Row, error) {
	first, err := Read(data, "")
	if err != nil {
		return nil, err
	}
	sheets := map[string][]Row{}
	for _, name := range first.book.GetSheetList() {
		values, err := typedRows(first.book, name)
		if err != nil {
			return nil, unreadable(err)
		}
		noteRows, err := notes(first.book, name)
		if err != nil {
			return nil, unreadable(err)
		}
		count := max(len(values), len(noteRows))
		values, noteRows = extend(values, count), extend(noteRows, count)
		for i := range count {
			sheets[name] = append(sheets[name], Row{Values: values[i], Notes: noteRows[i]})
		}
	}
	return sheets, nil
}

func typedRows(book *excelize.File, sheet string) ([][]string, error) {
	rows, err := book.GetRows(sheet, excelize.Options{RawCellValue: true})
	if err != nil {
		return nil, err
	}
	for y, row := range rows {
		for x, value := range row {
			formula, err := book.GetCellFormula(sheet, address(y, x))
			if err != nil {
				return nil, err
			}
			row[x] = plainNumber(value)
			if formula != "" {
				row[x] = "=" + formula
			}
		}
	}
	return rows, nil
}

// HasNote reports whether a note is attached to a cell, or may be because the notes cannot be read.
func (s *Sheet) HasNote(row, column int) bool {
	rows, err := notes(s.book, s.Name)
	return err != nil || row < len(rows) && column < len(rows[row]) && rows[row][column] != ""
}

// threadPreamble matches what Excel puts before the text of a threaded comment, in the copy that it saves as a note.
// It translates all but the link: "[Threaded comment] Your version of Excel … ?linkid=870924 Comment: ".
var threadPreamble = regexp.MustCompile(`^.*?fwlink/\?linkid=870924\S* (?:\pL+ ?[:：] )?`)

// notes returns rows that have the text of each note in place of its cell.
func notes(book *excelize.File, sheet string) (rows [][]string, err error) {
	comments, err := book.GetComments(sheet)
	if err != nil {
		return nil, err
	}
	for _, comment := range comments {
		column, row, err := excelize.CellNameToCoordinates(comment.Cell) // counting from 1
		if err != nil {
			return nil, err
		}
		text := comment.Text
		for _, run := range comment.Paragraph {
			text += run.Text
		}
		rows = extend(rows, row)
		rows[row-1] = extend(rows[row-1], column)
		text = strings.Join(strings.Fields(text), " ") // programs differ in how they save a line break
		rows[row-1][column-1] = threadPreamble.ReplaceAllString(text, "")
	}
	return rows, nil
}

func extend[T any](list []T, length int) []T {
	return append(list, make([]T, max(0, length-len(list)))...)
}
