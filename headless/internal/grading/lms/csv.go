package lms

// This file reads and writes the CSV dialects that spreadsheets and LMSs produce.

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"io"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"

	"controllerscope/core/input"
	"controllerscope/core/locale"
)

// dialect describes a CSV file, so that it can be written back as it came.
type dialect struct {
	encoding  encoding.Encoding
	separator rune
	crlf      bool
	declared  bool // whether the first line is Excel's "sep=;"
}

// spreadsheetDialect has the byte order mark that Excel needs to recognize UTF-8.
var spreadsheetDialect = dialect{encoding: unicode.UTF8BOM, separator: ','}

// encodingOf returns the encoding in which to write a file back.
func encodingOf(data []byte) encoding.Encoding {
	start, _ := io.ReadAll(io.LimitReader(input.Decompress(bytes.NewReader(data)), 3)) // readCSV has read it all
	switch {
	case bytes.HasPrefix(start, []byte("\xff\xfe")):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	case bytes.HasPrefix(start, []byte("\xfe\xff")):
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	case bytes.HasPrefix(start, []byte("\ufeff")):
		return unicode.UTF8BOM
	}
	return unicode.UTF8
}

// separatorLine also matches the empty cells that a spreadsheet adds if it takes the line for a row.
var separatorLine = regexp.MustCompile(`^(?i)"?sep=([,;\t|])"?[,;\t]*(\r?\n)`)

// readCSV returns the rows, each at the index of the line on which it starts.
func readCSV(data []byte, options RosterOptions) (rows [][]string, d dialect, err error) {
	decoded, err := input.Roster.Read(bytes.NewReader(data))
	if err != nil {
		return nil, d, err
	}
	text := string(decoded)
	if !utf8.ValidString(text) || strings.Contains(text, "\x00") { // a legacy code page cannot be told from another
		return nil, d, locale.NewMessage("grade.notUnicode")
	}
	d.encoding = encodingOf(data)
	d.crlf = strings.Contains(text, "\r\n")
	if line := separatorLine.FindStringSubmatch(text); line != nil {
		whole, separator, newline := line[0], line[1], line[2]
		d.separator = rune(separator[0])
		d.declared = true
		text = newline + text[len(whole):] // leave an empty line, so that the rows keep their numbers
	} else {
		d.separator = findSeparator(text, options)
	}
	rows, err = splitCSV(text, d.separator, math.MaxInt)
	if invalid, ok := errors.AsType[*csv.ParseError](err); ok { // with these settings, only a quote can be wrong
		err = locale.NewMessage("grade.strayQuote", "line", invalid.StartLine)
	}
	return rows, d, err
}

// findSeparator returns the separator that gives a row the most known headings, and then the most columns.
func findSeparator(text string, options RosterOptions) rune {
	bestSeparator := ','
	var bestHeader candidate
	for _, separator := range ",;\t" {
		// The wrong separator can break quotes, so ignore an error and judge the rows before it.
		rows, _ := splitCSV(text, separator, cmp.Or(options.HeaderRow, maxTitleRows+1))
		first := max(0, slices.IndexFunc(rows, hasText), options.HeaderRow-1)
		for i := first; i < len(rows); i++ {
			c := options.candidate(rows[i])
			mayBeHeader := i == first || c.known != nil
			isBetter := cmp.Or(len(c.known)-len(bestHeader.known), len(c.cells)-len(bestHeader.cells)) > 0
			if mayBeHeader && isBetter {
				bestSeparator, bestHeader = separator, c
			}
		}
	}
	return bestSeparator
}

// splitCSV reads up to a number of lines. It returns the rows before an error too.
func splitCSV(text string, separator rune, maxLines int) (rows [][]string, err error) {
	reader := csv.NewReader(strings.NewReader(text))
	reader.Comma = separator
	reader.FieldsPerRecord = -1 // rows may differ in length
	for len(rows) < maxLines {
		row, err := reader.Read()
		if err == io.EOF {
			break
		} else if err != nil {
			return rows, err
		}
		// The reader skips empty lines, and a cell may span several. Add empty rows for those, so that a row's index
		// gives its line in messages.
		line, _ := reader.FieldPos(0)
		for len(rows) < line-1 {
			rows = append(rows, nil)
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// CSV formats a table for a spreadsheet, which will not take any cell for a formula.
func CSV(rows [][]string) ([]byte, error) {
	escaped := make([][]string, len(rows))
	for i, row := range rows {
		for _, cell := range row {
			escaped[i] = append(escaped[i], escapeFormulas(cell))
		}
	}
	return spreadsheetDialect.format(escaped)
}

func (d dialect) format(rows [][]string) ([]byte, error) {
	if d.declared { // two cells, so that the separator is not quoted
		rows = append([][]string{{"sep=", ""}}, rows...)
	}
	var table bytes.Buffer
	writer := csv.NewWriter(&table)
	writer.Comma = d.separator
	writer.UseCRLF = d.crlf
	if err := writer.WriteAll(rows); err != nil {
		return nil, err
	}
	return d.encoding.NewEncoder().Bytes(table.Bytes())
}

var (
	// formulaStart matches a formula character wherever a spreadsheet may begin a cell. Quoting is
	// not enough: a spreadsheet that expects another separator ignores the quotes.
	formulaStart = regexp.MustCompile(`(^|[,;\t\r\n])([\pZ"]*[-=+@－＝＋＠])`)
	// signedNumber also matches a lone hyphen, which Moodle writes for "never".
	signedNumber = regexp.MustCompile(`^[-+][\d.]*$`)
)

// escapeFormulas puts an apostrophe before whatever a spreadsheet could evaluate.
func escapeFormulas(cell string) string {
	if signedNumber.MatchString(cell) {
		return cell
	}
	return formulaStart.ReplaceAllString(cell, "$1'$2")
}
