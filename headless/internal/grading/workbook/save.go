package workbook

// This file saves a workbook with some cells changed.

import (
	"errors"
	"fmt"
	"html"
	"io"
	"maps"
	"regexp"
	"slices"

	"github.com/xuri/excelize/v2"
)

// Save returns the workbook with new values, by row, in one column of the sheet. Its formulas are calculated when
// it is next opened. Save fails if a merged cell would show a value in another of the given rows.
func (s *Sheet) Save(column int, values map[int]any, rows []int) ([]byte, error) {
	if err := s.checkMerged(column, values, rows); err != nil {
		return nil, err
	}
	restoreFormulas := s.keepSharedFormulas(column, values)
	var errs []error
	for _, row := range slices.Sorted(maps.Keys(values)) {
		errs = append(errs, s.book.SetCellValue(s.Name, address(row, column), values[row]))
	}
	errs = append(errs, restoreFormulas(), s.book.SetCalcProps(&excelize.CalcPropsOptions{FullCalcOnLoad: new(true)}))
	errs = append(errs, s.book.Write(io.Discard)) // which turns the changed sheet back into XML
	s.dropSavedResults()
	file, err := s.book.WriteToBuffer()
	if err := errors.Join(append(errs, err)...); err != nil {
		return nil, err
	}
	return file.Bytes(), nil
}

// savedResult captures a cell up to the end of its formula, its address, and the value that was saved with it.
var savedResult = regexp.MustCompile(
	`(<c [^>]*?\br="(\w+)"[^>]*>\s*<f\b[^>]*(?:/>|>[^<]*</f>))\s*<v\b[^>]*>([^<]*)</v>`)

// dropSavedResults keeps LibreOffice and previews, which ignore FullCalcOnLoad, from showing stale totals. Unlike
// excelize's UpdateLinkedValue, it spares the labels, so that the workbook can be read again without a spreadsheet.
func (s *Sheet) dropSavedResults() {
	for name, content := range s.book.Pkg.Range {
		s.book.Pkg.Store(name, savedResult.ReplaceAllFunc(content.([]byte), func(cell []byte) []byte {
			match := savedResult.FindSubmatch(cell)
			if s.labels[string(match[2])] == plainNumber(html.UnescapeString(string(match[3]))) {
				return cell
			}
			return match[1]
		}))
	}
}

func (s *Sheet) checkMerged(column int, values map[int]any, rows []int) error {
	merged, err := s.book.GetMergeCells(s.Name, true)
	for _, area := range merged {
		left, top, _ := excelize.CellNameToCoordinates(area.GetStartAxis())
		right, bottom, _ := excelize.CellNameToCoordinates(area.GetEndAxis())
		left, top = left-1, top-1 // so that right and bottom are just outside
		for row := range values {
			if column < left || column >= right || row < top || row >= bottom {
				continue
			}
			isBelow := func(other int) bool { return row < other && other < bottom }
			if column != left || row != top || slices.ContainsFunc(rows, isBelow) {
				return fmt.Errorf("sheet %q: cells %s:%s are merged, so they cannot take a score (unmerge them)",
					s.Name, area.GetStartAxis(), area.GetEndAxis())
			}
		}
	}
	return err
}

// keepSharedFormulas returns a function that restores the formulas that writing the values removes from other
// cells. A formula that was filled down is stored only in its first cell.
func (s *Sheet) keepSharedFormulas(column int, values map[int]any) func() error {
	type cell struct {
		row, column int
		formula     string
	}
	var kept []cell
	hasFormula := func(row int) bool { return s.formula(row, column) != "" }
	if slices.ContainsFunc(slices.Collect(maps.Keys(values)), hasFormula) {
		for row := range s.Rows {
			for i := range s.Rows[row] {
				if formula := s.formula(row, i); formula != "" && (i != column || values[row] == nil) {
					kept = append(kept, cell{row, i, formula})
				}
			}
		}
	}
	return func() (err error) {
		for _, c := range kept {
			if s.formula(c.row, c.column) == "" {
				err = errors.Join(err, s.book.SetCellFormula(s.Name, address(c.row, c.column), c.formula))
			}
		}
		return err
	}
}
