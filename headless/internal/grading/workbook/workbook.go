// Package workbook reads the first visible sheet of an Excel workbook, and saves the workbook again with some of
// that sheet's cells changed. Rows and columns count from 0.
package workbook

import (
	"bytes"
	"errors"
	"fmt"
	"path"
	"regexp"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

const (
	maxBytes = 64 << 20 // uncompressed
	// maxCells includes the empty cells before each row's last, because excelize allocates those too.
	maxCells = 2_000_000
)

// Sheet is the first visible sheet of a workbook.
type Sheet struct {
	Name   string
	Others []string // the other sheets' names
	// Rows has the stored values. A formula is blank if its value was not saved with it.
	Rows [][]string

	book  *excelize.File
	width int
	// labels has the stored values of the headings and identifiers that were read, by address.
	labels map[string]string
}

// Read opens a workbook. It calculates no formula.
func Read(data []byte) (*Sheet, error) {
	// With equal limits, everything stays in memory, and there is nothing to close.
	limits := excelize.Options{UnzipSizeLimit: maxBytes, UnzipXMLSizeLimit: maxBytes}
	book, err := excelize.OpenReader(bytes.NewReader(data), limits)
	if err != nil {
		return nil, unreadable(err)
	}
	if err := checkParts(book); err != nil {
		return nil, err
	}
	s := &Sheet{book: book, labels: map[string]string{}}
	for _, name := range book.GetSheetList() {
		if isVisible, _ := book.GetSheetVisible(name); isVisible && s.Name == "" {
			s.Name = name
		} else {
			s.Others = append(s.Others, name)
		}
	}
	if s.Rows, err = book.GetRows(s.Name, excelize.Options{RawCellValue: true}); err != nil {
		return nil, unreadable(err)
	}
	filledRows := 0
	for _, row := range s.Rows {
		s.width, filledRows = max(s.width, len(row)), filledRows+min(len(row), 1)
		for i, cell := range row {
			row[i] = plainNumber(cell)
		}
	}
	if s.width*filledRows > maxCells {
		return nil, tooLarge(s.width)
	}
	return s, nil
}

// farCell matches the address of a cell beyond column Z in a sheet's XML.
var farCell = regexp.MustCompile(` r="([A-Z]{2,3})(\d+)"`)

// checkParts refuses a workbook that could not be saved again as an .xlsx file, or only very slowly.
func checkParts(book *excelize.File) error {
	cells, width, hasMacros := 0, 0, false
	for name, content := range book.Pkg.Range {
		hasMacros = hasMacros || path.Base(name.(string)) == "vbaProject.bin"
		lastColumns := map[string]int{} // by row
		for _, address := range farCell.FindAllSubmatch(content.([]byte), -1) {
			lastColumns[string(address[2])], _ = excelize.ColumnNameToNumber(string(address[1]))
		}
		for _, column := range lastColumns {
			cells, width = cells+column, max(width, column)
		}
	}
	switch {
	case hasMacros:
		return errors.New("the workbook has macros (save a copy as .xlsx)")
	case cells > maxCells:
		return tooLarge(width)
	}
	return nil
}

func tooLarge(width int) error {
	column, _ := excelize.ColumnNumberToName(width)
	return fmt.Errorf("the workbook extends to column %s, which makes more than %d cells (delete the unused columns)",
		column, maxCells)
}

func unreadable(cause error) error {
	return fmt.Errorf(`not a readable Excel workbook (save it as .xlsx or "CSV UTF-8"): %w`, cause)
}

var floatingPoint = regexp.MustCompile(`^-?\d+(\.\d+([eE][-+]?\d+)?|[eE][-+]\d+)$`)

// plainNumber writes a stored number such as 2.02700012345E11 or 2.7000000000000002 with Excel's 15 digits, and
// without an exponent. Other text is returned as it is.
func plainNumber(stored string) string {
	if !floatingPoint.MatchString(stored) {
		return stored
	}
	number, _ := strconv.ParseFloat(stored, 64)
	number, _ = strconv.ParseFloat(strconv.FormatFloat(number, 'g', 15, 64), 64)
	return strconv.FormatFloat(number, 'f', -1, 64)
}

func address(row, column int) string {
	name, _ := excelize.CoordinatesToCellName(column+1, row+1) // excelize rejects the blank name of a bad one
	return name
}

func (s *Sheet) formula(row, column int) string {
	formula, _ := s.book.GetCellFormula(s.Name, address(row, column))
	return formula
}

// value returns a cell's stored value. Only a spreadsheet saves the values of formulas, so it calculates one that a
// script wrote. If it cannot, it returns the formula.
func (s *Sheet) value(row, column int) string {
	if stored := s.Rows[row][column]; stored != "" || s.formula(row, column) == "" {
		return stored
	}
	value, err := s.book.CalcCellValue(s.Name, address(row, column), excelize.Options{RawCellValue: true})
	if err != nil {
		return "=" + s.formula(row, column)
	}
	return plainNumber(value)
}

// Score returns a cell's value, however it is displayed. A formula whose value is blank is returned itself, because
// the cell is not free.
func (s *Sheet) Score(row, column int) string {
	if value := s.value(row, column); value != "" || s.formula(row, column) == "" {
		return value
	}
	return "=" + s.formula(row, column)
}

// Displayed returns a cell as a spreadsheet shows it.
func (s *Sheet) Displayed(row, column int) string {
	if s.Rows[row][column] == "" { // excelize would return the value of a merged cell that covers it
		return s.value(row, column)
	}
	displayed, _ := s.book.GetCellValue(s.Name, address(row, column))
	return displayed
}

// Headings returns a row as it is displayed, followed by blanks up to the first column that is free for more.
func (s *Sheet) Headings(row int) []string {
	free := s.width
	merged, _ := s.book.GetMergeCells(s.Name, true) // Save reports an error
	for _, area := range merged {
		left, _, _ := excelize.CellNameToCoordinates(area.GetStartAxis())
		if right, _, _ := excelize.CellNameToCoordinates(area.GetEndAxis()); left > 1 { // not a title or a divider
			free = max(free, right)
		}
	}
	const maxHidden = 100 // some hide all the rest
	for column := free; column < free+maxHidden; column++ {
		name, _ := excelize.ColumnNumberToName(column + 1)
		if isVisible, _ := s.book.GetColVisible(s.Name, name); isVisible {
			free = column
			break
		}
	}
	cells := make([]string, free)
	for column, stored := range s.Rows[row] {
		cells[column], s.labels[address(row, column)] = s.Displayed(row, column), stored
	}
	return cells
}

// Identifier is like Displayed, but a number has all of its digits. A format may only put something before them,
// such as zeros.
func (s *Sheet) Identifier(row, column int) string {
	s.labels[address(row, column)] = s.Rows[row][column]
	value, displayed := s.value(row, column), s.Displayed(row, column)
	kind, _ := s.book.GetCellType(s.Name, address(row, column))
	isText := kind == excelize.CellTypeSharedString || kind == excelize.CellTypeInlineString
	if isText || strings.Trim(value, "0123456789") != "" || strings.HasSuffix(displayed, value) {
		return displayed
	}
	return value
}
