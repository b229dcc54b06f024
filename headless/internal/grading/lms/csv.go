package lms

// This file reads and writes the CSV dialects that spreadsheets and LMSs produce.

import (
	"bytes"
	"encoding/csv"
	"errors"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

// dialect describes a CSV file, so that it can be written back as it came.
type dialect struct {
	encoding  encoding.Encoding
	separator rune
	crlf      bool
}

func detectEncoding(data []byte) (encoding.Encoding, error) {
	switch {
	case bytes.HasPrefix(data, []byte("\xff\xfe")):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), nil
	case bytes.HasPrefix(data, []byte("\xfe\xff")):
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM), nil
	case !utf8.Valid(data) || bytes.Contains(data, []byte{0}):
		return nil, errors.New(`not UTF-8 or UTF-16 text (in Excel, save it as "CSV UTF-8")`)
	case bytes.HasPrefix(data, []byte("\ufeff")):
		return unicode.UTF8BOM, nil
	}
	return unicode.UTF8, nil
}

func readCSV(data []byte) (rows [][]string, d dialect, err error) {
	if d.encoding, err = detectEncoding(data); err != nil {
		return nil, d, err
	}
	text, err := d.encoding.NewDecoder().String(string(data))
	if err != nil {
		return nil, d, err
	}
	d.separator, d.crlf = ',', strings.Contains(text, "\r\n")
	newReader := func(separator rune) *csv.Reader {
		reader := csv.NewReader(strings.NewReader(text))
		reader.Comma, reader.FieldsPerRecord = separator, -1
		return reader
	}
	columns := 0
	for _, separator := range ",;\t" {
		if header, err := newReader(separator).Read(); err == nil && len(header) > columns {
			d.separator, columns = separator, len(header)
		}
	}
	rows, err = newReader(d.separator).ReadAll()
	return rows, d, err
}

// CSV formats a table for a spreadsheet. Excel needs the byte order mark to recognize UTF-8.
func CSV(rows [][]string) ([]byte, error) {
	return dialect{encoding: unicode.UTF8BOM, separator: ','}.format(rows)
}

func (d dialect) format(rows [][]string) ([]byte, error) {
	escaped := make([][]string, len(rows))
	for i, row := range rows {
		for _, cell := range row {
			escaped[i] = append(escaped[i], escapeFormulas(cell))
		}
	}
	var table bytes.Buffer
	writer := csv.NewWriter(&table)
	writer.Comma, writer.UseCRLF = d.separator, d.crlf
	if err := writer.WriteAll(escaped); err != nil {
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

// IsFormula reports whether a spreadsheet could evaluate part of a cell.
func IsFormula(cell string) bool {
	return formulaStart.MatchString(cell) && !signedNumber.MatchString(cell)
}

func escapeFormulas(cell string) string {
	if !IsFormula(cell) {
		return cell
	}
	return formulaStart.ReplaceAllString(cell, "$1'$2")
}
