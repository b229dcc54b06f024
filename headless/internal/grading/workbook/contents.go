package workbook

// This file reads what someone has typed in a workbook.

import (
	"strings"

	"github.com/xuri/excelize/v2"
)

// NotesSuffix cannot be part of a real sheet's name.
const NotesSuffix = "/notes"

// Contents returns the rows of every sheet, by its name. A cell with a formula has that formula, and not its value.
// The notes on a sheet's cells are in the same places of another sheet, whose name ends with NotesSuffix.
func Contents(data []byte) (map[string][][]string, error) {
	first, err := Read(data, "")
	if err != nil {
		return nil, err
	}
	sheets := map[string][][]string{}
	for _, name := range first.book.GetSheetList() {
		if sheets[name], err = typedRows(first.book, name); err != nil {
			return nil, unreadable(err)
		}
		if sheets[name+NotesSuffix], err = notes(first.book, name); err != nil {
			return nil, unreadable(err)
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
		rows[row-1][column-1] = strings.Join(strings.Fields(text), " ") // programs differ in how they save a line break
	}
	return rows, nil
}

func extend[T any](list []T, length int) []T {
	return append(list, make([]T, max(0, length-len(list)))...)
}
