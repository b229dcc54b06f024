package lms

// This file refers to a column by its letter, for when its heading is blank or repeated. The notation is a
// spreadsheet's own, "C:C", because a bare letter or three can be a heading.

import (
	"strings"

	"github.com/xuri/excelize/v2"
)

// columnLetter refers to the column with an index.
func columnLetter(column int) string {
	letter, _ := excelize.ColumnNumberToName(column + 1) // no roster is wider than a sheet
	return letter + ":" + letter
}

// parseColumnLetter is the inverse of columnLetter.
func parseColumnLetter(text string) (column int, ok bool) {
	// A Chinese keyboard types a full-width colon, and a range that was copied from a formula may be absolute.
	from, to, _ := strings.Cut(strings.NewReplacer("：", ":", "$", "").Replace(strings.TrimSpace(text)), ":")
	number, err := excelize.ColumnNameToNumber(from)
	return number - 1, err == nil && strings.EqualFold(from, to)
}
