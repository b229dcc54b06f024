package workbook

// This file reads what someone has typed in a workbook.

import "github.com/xuri/excelize/v2"

// Contents returns the rows of every sheet, by its name. A cell with a formula has that formula, and not its value.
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
