// Package workbook reads one sheet of an Excel workbook, and saves the workbook again with some of that sheet's
// cells changed. Rows and columns count from 0.
package workbook

import (
	"bytes"
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"controllerscope/core/locale"
)

const (
	maxBytes = 64 << 20 // uncompressed
	// maxCells includes the empty cells before each row's last, because excelize allocates those too.
	maxCells = 2_000_000
)

// Sheet is one sheet of a workbook.
type Sheet struct {
	Name      string
	Others    []string // the other sheets' names
	IsDefault bool     // whether nobody asked for this sheet
	// Rows has the stored values. A formula is blank if its value was not saved with it.
	Rows [][]string

	data      []byte // the whole file
	book      *excelize.File
	index     int    // among the sheets
	part      string // the name of its XML in the file
	width     int
	arrays    []area // the cells that array formulas fill
	sortables []sortable
	// labels has the addresses of the headings and identifiers that were read.
	labels       map[string]bool
	isCalculable bool
}

// Read opens the sheet with a name, or the first visible one if the name is empty. It calculates no formula.
func Read(data []byte, name string) (*Sheet, error) {
	// With equal limits, everything stays in memory, and there is nothing to close.
	limits := excelize.Options{UnzipSizeLimit: maxBytes, UnzipXMLSizeLimit: maxBytes}
	book, err := excelize.OpenReader(bytes.NewReader(data), limits)
	if err != nil {
		return nil, unreadable(err)
	}
	if err := checkParts(book); err != nil {
		return nil, err
	}
	names := book.GetSheetList()
	index := slices.IndexFunc(names, func(other string) bool {
		isVisible, _ := book.GetSheetVisible(other)
		return strings.EqualFold(other, name) || name == "" && isVisible
	})
	switch {
	case len(names) == 0:
		return nil, unreadable(locale.NewMessage("grade.noSheets"))
	case index < 0 && name == "":
		return nil, locale.NewMessage("grade.allHidden", "sheets", quoteAll(names))
	case index < 0:
		return nil, locale.NewMessage("grade.unknownSheet", "sheet", locale.Quoted(name), "sheets", quoteAll(names))
	}
	s := &Sheet{Name: names[index], data: data, book: book, index: index, IsDefault: name == ""}
	s.Others = append(s.Others, slices.Delete(names, index, index+1)...)
	s.labels, s.isCalculable = map[string]bool{}, isCalculable(book)
	if err := s.readCells(); err != nil {
		return nil, s.Refusal(err)
	}
	return s, nil
}

// Refusal says which sheet an error is about and, if that was only the default, how to choose another.
func (s *Sheet) Refusal(err error) error {
	if s.IsDefault && len(s.Others) > 0 {
		return locale.NewMessage("grade.inDefaultSheet", "sheet", locale.Quoted(s.Name), "error", err,
			"others", quoteAll(s.Others))
	}
	return locale.NewMessage("grade.inSheet", "sheet", locale.Quoted(s.Name), "error", err)
}

func quoteAll(names []string) string {
	var quoted []string
	for _, name := range names {
		quoted = append(quoted, strconv.Quote(name))
	}
	return strings.Join(quoted, ", ")
}

func (s *Sheet) readCells() (err error) {
	if s.Rows, err = s.book.GetRows(s.Name, excelize.Options{RawCellValue: true}); err == nil {
		err = s.readRanges()
	}
	if err != nil {
		return unreadable(err)
	}
	filledRows := 0
	for _, row := range s.Rows {
		s.width, filledRows = max(s.width, len(row)), filledRows+min(len(row), 1)
		for i, cell := range row {
			row[i] = plainNumber(cell)
		}
	}
	if s.width*filledRows > maxCells {
		return tooLarge(s.width)
	}
	return nil
}

// sharedAcrossSheets matches a formula that was filled into other cells and refers to another sheet.
var sharedAcrossSheets = regexp.MustCompile(`<(?:\w+:)?f\s[^>]*\bt=["']shared["'][^>]*>[^<]*!`)

// isCalculable reports whether excelize can be trusted with the formulas. It does not adjust a shared formula's
// references to another sheet, so every student would get the first one's value, in that column and any that uses it.
func isCalculable(book *excelize.File) bool {
	for _, content := range book.Pkg.Range {
		if sharedAcrossSheets.Match(content.([]byte)) {
			return false
		}
	}
	return true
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
	links, _ := book.Pkg.Load("_rels/.rels")
	switch links, _ := links.([]byte); {
	case bytes.Contains(links, []byte(excelize.StrictSourceRelationshipOfficeDocument)):
		return locale.NewMessage("grade.strict")
	case hasMacros:
		return locale.NewMessage("grade.macros")
	case cells > maxCells:
		return tooLarge(width)
	}
	return nil
}

func tooLarge(width int) error {
	return locale.NewMessage("grade.wideWorkbook", "column", columnName(width-1), "limit", maxCells)
}

func unreadable(cause error) error {
	return locale.NewMessage("grade.unreadableWorkbook", "error", cause)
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

func columnName(column int) string {
	name, _ := excelize.ColumnNumberToName(column + 1)
	return name
}

func (s *Sheet) stored(row, column int) string {
	if row < 0 || row >= len(s.Rows) || column >= len(s.Rows[row]) {
		return ""
	}
	return s.Rows[row][column]
}

// HasFormula reports whether a cell has a formula, or is filled by an array formula in another cell.
func (s *Sheet) HasFormula(row, column int) bool {
	return s.formula(row, column) != "" ||
		slices.ContainsFunc(s.arrays, func(a area) bool { return a.hasCell(row, column) })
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
	if value, ok := s.calculate(row, column); ok {
		return value
	}
	return "=" + s.formula(row, column)
}

func (s *Sheet) calculate(row, column int) (value string, ok bool) {
	if !s.isCalculable {
		return "", false
	}
	value, err := s.book.CalcCellValue(s.Name, address(row, column), excelize.Options{RawCellValue: true})
	if err != nil {
		return "", false
	}
	return plainNumber(value), true
}

// Score returns a cell's value, however it is displayed. A formula whose value is blank or unknown is returned itself,
// because the cell is not free.
func (s *Sheet) Score(row, column int) string {
	// A script that cannot calculate saves zeros as results, and asks the spreadsheet to replace them.
	settings := s.book.WorkBook.CalcPr
	if settings != nil && settings.FullCalcOnLoad != nil && *settings.FullCalcOnLoad && s.HasFormula(row, column) {
		value, _ := s.calculate(row, column)
		return cmp.Or(value, "="+s.formula(row, column))
	}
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
	for _, a := range s.reserved(row) {
		free = max(free, a.right+1)
	}
	const maxHidden = 100 // some hide all the rest
	for column := free; column < free+maxHidden; column++ {
		if isVisible, _ := s.book.GetColVisible(s.Name, columnName(column)); isVisible {
			free = column
			break
		}
	}
	cells := make([]string, free)
	for column := range s.Rows[row] {
		cells[column], s.labels[address(row, column)] = s.Displayed(row, column), true
	}
	return cells
}

// Identifier is like Displayed, but a number has all of its digits. A format may only put something before them,
// such as zeros.
func (s *Sheet) Identifier(row, column int) string {
	s.labels[address(row, column)] = true
	value, displayed := s.value(row, column), s.Displayed(row, column)
	kind, _ := s.book.GetCellType(s.Name, address(row, column))
	isText := kind == excelize.CellTypeSharedString || kind == excelize.CellTypeInlineString
	if isText || strings.Trim(value, "0123456789") != "" || strings.HasSuffix(displayed, value) {
		return displayed
	}
	return value
}
