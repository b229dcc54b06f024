package workbook

// This file saves a workbook with some cells changed.

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"

	"github.com/xuri/excelize/v2"

	"controllerscope/core/locale"
)

// Edit puts numbers in one column of a list of students.
type Edit struct {
	Column int
	Values map[int]any // by row; each is a float64

	IsNew   bool // whether the column is empty, and gets the Heading
	Heading string

	HeaderRow int
	Rows      []int // those of the students; there is at least one
	Labels    []int // the columns that identify them
}

// Save returns a copy of the workbook with an edit. It fails if a value would replace a formula, if a merged cell or
// sorting would show it beside another student, or if the copy cannot be read again as it should be.
func (s *Sheet) Save(e Edit) ([]byte, error) {
	edited, err := Read(s.data, s.Name)
	if err != nil {
		return nil, err
	}
	values, joined := map[int]any{}, edited.toJoin(e)
	maps.Copy(values, e.Values)
	if e.IsNew {
		values[e.HeaderRow] = e.Heading
	}
	for _, t := range joined {
		if err := edited.checkJoin(t, e); err != nil {
			return nil, err
		}
		if t.hasHeadings() {
			values[t.Area.top] = e.Heading
		}
	}
	if err := cmp.Or(edited.checkFree(e), edited.checkGap(e)); err != nil {
		return nil, err
	}
	if err := edited.checkMerged(e.Column, values, e.Rows); err != nil {
		return nil, err
	}
	if e.IsNew {
		if err := edited.prepareColumn(e, values); err != nil {
			return nil, err
		}
	}
	if err := edited.set(e.Column, values); err != nil {
		return nil, err
	}
	// Writing turns the changed sheet back into XML.
	if err := errors.Join(edited.coverColumn(e.Column), edited.book.Write(io.Discard)); err != nil {
		return nil, err
	}
	for _, t := range joined {
		edited.join(t, e.Column, e.Heading)
	}
	if err := edited.recalculateOnLoad(s.labels); err != nil {
		return nil, err
	}
	file, err := edited.book.WriteToBuffer()
	if err == nil {
		err = s.verify(file.Bytes(), edited.Rows, e, values)
	}
	if err != nil {
		return nil, locale.NewMessage("grade.cannotSave", "error", err)
	}
	return file.Bytes(), nil
}

func (s *Sheet) set(column int, values map[int]any) error {
	for _, row := range slices.Sorted(maps.Keys(values)) {
		if s.HasFormula(row, column) {
			return locale.NewMessage("grade.formulaInTheWay", "cell", address(row, column))
		}
		if err := s.book.SetCellValue(s.Name, address(row, column), values[row]); err != nil {
			return err
		}
	}
	return nil
}

// coverColumn extends the range that the sheet says it uses, because some libraries read no further.
func (s *Sheet) coverColumn(column int) error {
	var used area
	ref, err := s.book.GetSheetDimension(s.Name)
	_ = used.UnmarshalText([]byte(ref))
	if err != nil || used.right < 0 || used.right >= column {
		return err
	}
	used.right, used.bottom = column, max(used.bottom, len(s.Rows)-1)
	return s.book.SetSheetDimension(s.Name, used.String())
}

// verify reads a saved workbook again, and compares it with the rows from before the edit.
func (s *Sheet) verify(data []byte, before [][]string, e Edit, values map[int]any) error {
	saved, err := Read(data, s.Name)
	if err != nil {
		return err
	}
	if left := saved.toJoin(e); len(left) > 0 {
		return fmt.Errorf("%v does not include the new column", left[0].name())
	}
	for row, value := range values {
		want := plainNumber(fmt.Sprint(value))
		if number, ok := value.(float64); ok {
			want = plainNumber(strconv.FormatFloat(number, 'f', -1, 64))
		}
		if got := saved.stored(row, e.Column); got != want {
			return fmt.Errorf("cell %s has %q instead of %q", address(row, e.Column), got, want)
		}
	}
	for row, cells := range before {
		for column, want := range cells {
			got := saved.stored(row, column)
			if got == want || column == e.Column && values[row] != nil {
				continue
			}
			if s.labels[address(row, column)] || !saved.HasFormula(row, column) {
				return fmt.Errorf("cell %s has %q instead of %q", address(row, column), got, want)
			}
		}
	}
	return nil
}

// Dependents returns the new values, by row, of the students' formulas in the column that depend on the edit, as when
// one student gets their partner's score.
func (s *Sheet) Dependents(e Edit) (map[int]string, error) {
	rows := slices.DeleteFunc(slices.Clone(e.Rows), func(row int) bool { return !s.HasFormula(row, e.Column) })
	if len(rows) == 0 {
		return nil, nil
	}
	edited, err := Read(s.data, s.Name)
	if err == nil {
		err = edited.set(e.Column, e.Values)
	}
	if err != nil {
		return nil, err
	}
	changed := map[int]string{}
	for _, row := range rows {
		// A value that a spreadsheet saved is more reliable than excelize's, as long as it is not stale.
		before, _ := s.calculate(row, e.Column)
		if after, _ := edited.calculate(row, e.Column); after != before {
			changed[row] = after
		}
	}
	return changed, nil
}

// IsCalculatedManually reports whether formulas keep their results until the instructor asks for new ones.
func (s *Sheet) IsCalculatedManually() bool {
	return s.book.WorkBook.CalcPr != nil && s.book.WorkBook.CalcPr.CalcMode == "manual"
}

// savedResult captures a cell up to the end of its formula, and its address. It matches the saved value too.
var savedResult = regexp.MustCompile(`(<c [^>]*?\br="(\w+)"[^>]*>\s*<f\b[^>]*(?:/>|>[^<]*</f>))\s*<v\b[^>]*>[^<]*</v>`)

// recalculateOnLoad keeps a spreadsheet from showing stale totals. LibreOffice and previews ignore FullCalcOnLoad, so
// it also drops the saved results. Unlike excelize's UpdateLinkedValue, it spares the labels, so that the workbook can
// be read again without a spreadsheet.
func (s *Sheet) recalculateOnLoad(labels map[string]bool) error {
	settings := s.book.WorkBook.CalcPr
	if s.IsCalculatedManually() {
		return nil // nothing would replace the results until the instructor asks for it
	}
	for name, content := range s.book.Pkg.Range {
		s.book.Pkg.Store(name, savedResult.ReplaceAllFunc(content.([]byte), func(cell []byte) []byte {
			match := savedResult.FindSubmatch(cell)
			if name == s.part && labels[string(match[2])] {
				return cell
			}
			return match[1]
		}))
	}
	if settings != nil { // SetCalcProps would reset the others, such as "precision as displayed"
		settings.FullCalcOnLoad = new(true)
		return nil
	}
	return s.book.SetCalcProps(&excelize.CalcPropsOptions{FullCalcOnLoad: new(true)})
}

// checkFree fails if a value in a new column would replace something, in a row that was taken for a footer.
func (s *Sheet) checkFree(e Edit) error {
	for _, row := range e.Rows {
		if e.IsNew && e.Values[row] != nil && s.isFilled(row, e.Column) {
			return locale.NewMessage("grade.cellInTheWay", "cell", address(row, e.Column))
		}
	}
	return nil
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
				return locale.NewMessage("grade.merged", "from", area.GetStartAxis(), "to", area.GetEndAxis())
			}
		}
	}
	return err
}
