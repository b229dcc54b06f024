package workbook

// This file makes a new column show its scores. An empty cell can have a format of its own, its row's or its column's,
// which was usually meant for the cells beside it.

import (
	"errors"
	"maps"
	"regexp"
	"slices"
)

// Built-in number formats, by their IDs in ECMA-376.
const (
	generalFormat            = 0
	twoDecimalsFormat        = 2 // 0.00
	groupedTwoDecimalsFormat = 4 // #,##0.00
)

// scoreFormat matches the custom number formats that show a score as it is, with both of its decimals.
var scoreFormat = regexp.MustCompile(`(?i)^(General|[#,]*0\.[0#]{2,})(_.)?(;|$)`)

// prepareColumn makes a new column visible, and gives its empty cells a number format that suits scores. That includes
// the cells of students without a score, which the instructor may fill in.
func (s *Sheet) prepareColumn(e Edit, values map[int]any) error {
	replacements := map[int]int{} // by style ID
	for _, row := range slices.Concat(e.Rows, slices.Sorted(maps.Keys(values))) {
		cell := address(row, e.Column)
		style, err := s.book.GetCellStyle(s.Name, cell)
		if err != nil {
			return err
		}
		if s.showsScores(style) || s.isFilled(row, e.Column) {
			continue
		}
		if replacements[style] == 0 {
			replacements[style] = s.addGeneralStyle(style)
		}
		if err := s.book.SetCellStyle(s.Name, cell, cell, replacements[style]); err != nil {
			return err
		}
	}
	return s.showColumn(columnName(e.Column))
}

// showsScores reports whether a style's number format suits scores.
func (s *Sheet) showsScores(style int) bool {
	styles := s.book.Styles
	if styles.CellXfs == nil || style < 0 || style >= len(styles.CellXfs.Xf) {
		return true // an undefined style has no format
	}
	id := styles.CellXfs.Xf[style].NumFmtID
	if id == nil {
		return true
	}
	if styles.NumFmts != nil {
		for _, format := range styles.NumFmts.NumFmt {
			if format.NumFmtID == *id {
				return scoreFormat.MatchString(format.FormatCode)
			}
		}
	}
	return *id == generalFormat || *id == twoDecimalsFormat || *id == groupedTwoDecimalsFormat
}

// addGeneralStyle adds a copy of a style with the General number format, and returns its ID. It copies the record,
// because excelize's GetStyle and NewStyle do not keep every detail of fonts, fills and borders.
func (s *Sheet) addGeneralStyle(style int) int {
	all := s.book.Styles.CellXfs
	general := all.Xf[style]
	general.NumFmtID, general.ApplyNumberFormat = new(generalFormat), new(true)
	all.Xf = append(all.Xf, general)
	all.Count = len(all.Xf)
	return all.Count - 1
}

// showColumn unhides a column, and widens one that is too narrow for a score, such as a spacer.
func (s *Sheet) showColumn(name string) error {
	const minWidth, defaultWidth = 4, 9 // in characters
	isVisible, err := s.book.GetColVisible(s.Name, name)
	if err == nil && !isVisible {
		err = s.book.SetColVisible(s.Name, name, true)
	}
	width, widthErr := s.book.GetColWidth(s.Name, name)
	if widthErr == nil && width < minWidth {
		widthErr = s.book.SetColWidth(s.Name, name, name, defaultWidth)
	}
	return errors.Join(err, widthErr)
}
