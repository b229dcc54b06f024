package lms

// This file compares two gradebooks by their cells, because a spreadsheet changes the bytes of a file that it saves.

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/headless/internal/grading/workbook"
)

// Loss is a row that a new gradebook would not keep.
type Loss struct {
	Row
	IsNote bool // whether Text has the notes on the row's cells, and not their values
}

// LostRow returns the first row of a gradebook that has a cell which its replacement lacks, or nil if there is none.
// The rows may be in another order. Each file is a workbook or CSV.
func LostRow(gradebook, replacement []byte) (*Loss, error) {
	oldSheets, err := readSheets(gradebook)
	if err != nil {
		return nil, err
	}
	newSheets, err := readSheets(replacement)
	if err != nil {
		return nil, err
	}
	for _, sheet := range slices.Sorted(maps.Keys(oldSheets)) {
		newRows := newSheets[sheet]
		for i, row := range oldSheets[sheet] {
			keepsRow := func(other []string) bool { return keepsCells(other, row) }
			isInPlace := i < len(newRows) && keepsRow(newRows[i])
			if hasText(row) && !isInPlace && !slices.ContainsFunc(newRows, keepsRow) {
				return &Loss{Row: *newRow(i, row), IsNote: strings.HasSuffix(sheet, workbook.NotesSuffix)}, nil
			}
		}
	}
	return nil, nil
}

// readSheets returns a file's cells by the sheet's name, which is empty for CSV.
func readSheets(data []byte) (map[string][][]string, error) {
	if isZip(data) {
		return workbook.Contents(data)
	}
	rows, _, err := readCSV(data, RosterOptions{})
	return map[string][][]string{"": rows}, err
}

// keepsCells reports whether a row has each of the old cells that is not blank, in the same column.
func keepsCells(row, old []string) bool {
	for i, cell := range old {
		if strings.TrimSpace(cell) != "" && (i >= len(row) || !isSameValue(row[i], cell)) {
			return false
		}
	}
	return true
}

// isSameValue ignores how a number is written: a spreadsheet saves 8.50 as 8.5, or as 8,5.
func isSameValue(a, b string) bool {
	parse := func(cell string) (float64, error) { return strconv.ParseFloat(strings.Replace(cell, ",", ".", 1), 64) }
	a, b = strings.TrimSpace(a), strings.TrimSpace(b)
	if a == b {
		return true
	}
	x, errX := parse(a)
	y, errY := parse(b)
	return errX == nil && errY == nil && x == y
}
