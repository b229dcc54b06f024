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
	for _, name := range slices.Sorted(maps.Keys(oldSheets)) {
		for i, old := range oldSheets[name] {
			keepsValues := func(row workbook.Row) bool { return keepsCells(row.Values, old.Values) }
			// A note is kept only beside the same values, because several students may have the same one.
			keepsNotes := func(row workbook.Row) bool { return keepsValues(row) && keepsCells(row.Notes, old.Notes) }
			switch {
			case hasText(old.Values) && !hasRow(newSheets[name], i, keepsValues):
				return &Loss{Row: *newRow(i, old.Values)}, nil
			case hasText(old.Notes) && !hasRow(newSheets[name], i, keepsNotes):
				return &Loss{Row: *newRow(i, old.Notes), IsNote: true}, nil
			}
		}
	}
	return nil, nil
}

// hasRow reports whether any row satisfies a condition. It tries the likeliest first.
func hasRow(rows []workbook.Row, likeliest int, holds func(workbook.Row) bool) bool {
	return likeliest < len(rows) && holds(rows[likeliest]) || slices.ContainsFunc(rows, holds)
}

// readSheets returns a file's rows by the sheet's name, which is empty for CSV.
func readSheets(data []byte) (map[string][]workbook.Row, error) {
	if isZip(data) {
		return workbook.Contents(data)
	}
	table, _, err := readCSV(data, RosterOptions{})
	rows := make([]workbook.Row, len(table))
	for i, values := range table {
		rows[i].Values = values
	}
	return map[string][]workbook.Row{"": rows}, err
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
