package workbook

// This file finds a sheet's tables, filter and array formulas, and widens those that a new column must join. excelize
// can neither report most of them nor resize a table without losing its totals and formulas, so it works on the XML.

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"html"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"

	"controllerscope/core/locale"
)

// area is a range of cells, including its edges.
type area struct{ left, top, right, bottom int }

// reference captures the corners of a range such as A1:C5, $A$1:$C$5, A:C or A1.
var reference = regexp.MustCompile(`(\$?([A-Z]+)(\$?(\d*)))(?::\$?([A-Z]+)(\$?(\d*)))?$`)

// UnmarshalText reads a range. One that is invalid contains no cell.
func (a *area) UnmarshalText(text []byte) error {
	*a = area{right: -1, bottom: -1}
	match := reference.FindStringSubmatch(string(text))
	if match == nil {
		return nil
	}
	if match[5] == "" {
		match[5], match[7] = match[2], match[4]
	}
	left, _ := excelize.ColumnNameToNumber(match[2])
	right, _ := excelize.ColumnNameToNumber(match[5])
	top, _ := strconv.Atoi(match[4])
	bottom, err := strconv.Atoi(match[7])
	if err != nil { // whole columns
		top, bottom = 1, excelize.TotalRows
	}
	*a = area{left - 1, top - 1, right - 1, bottom - 1}
	return nil
}

func (a area) String() string               { return address(a.top, a.left) + ":" + address(a.bottom, a.right) }
func (a area) hasColumn(column int) bool    { return a.left <= column && column <= a.right }
func (a area) hasRows(top, bottom int) bool { return a.top <= bottom && top <= a.bottom }

func (a area) hasCell(row, column int) bool { return a.hasColumn(column) && a.hasRows(row, row) }

// sortable is a table or the sheet's AutoFilter. Sorting it moves only the cells within it.
type sortable struct {
	Area       area   `xml:"ref,attr"`
	Name       string `xml:"displayName,attr"`
	Type       string `xml:"tableType,attr"`
	HeaderRows string `xml:"headerRowCount,attr"`
	TotalsRows int    `xml:"totalsRowCount,attr"`
	Columns    []struct {
		ID   int    `xml:"id,attr"`
		Name string `xml:"name,attr"`
	} `xml:"tableColumns>tableColumn"`

	part string // the table's, or the sheet's for its AutoFilter
}

func (t sortable) isTable() bool { return t.Columns != nil }

// hasHeadings reports whether the first row must have the columns' names, or else Excel finds the file damaged.
func (t sortable) hasHeadings() bool { return t.isTable() && t.HeaderRows != "0" }

func (t sortable) name() *locale.Message {
	if t.isTable() {
		return locale.NewMessage("grade.table", "name", locale.Quoted(t.Name), "area", t.Area)
	}
	return locale.NewMessage("grade.filter", "area", t.Area)
}

func (s *Sheet) content(part string) []byte {
	content, _ := s.book.Pkg.Load(part)
	data, _ := content.([]byte)
	return data
}

func (s *Sheet) decode(part string, into any) error {
	decoder := xml.NewDecoder(bytes.NewReader(s.content(part)))
	decoder.CharsetReader = s.book.CharsetReader
	return decoder.Decode(into)
}

// related returns the name of the part that another one refers to by an ID or a type. The package itself is "".
func (s *Sheet) related(part, idOrType string) string {
	var links struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Type   string `xml:"Type,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	folder, file := path.Split(part)
	_ = s.decode(folder+"_rels/"+file+".rels", &links) // the caller fails to decode the part ""
	for _, link := range links.All {
		if link.ID == idOrType || link.Type == idOrType {
			target := strings.ReplaceAll(link.Target, `\`, "/")
			if path.IsAbs(target) {
				return path.Clean(target)[1:]
			}
			return path.Join(folder, target)
		}
	}
	return ""
}

func (s *Sheet) readRanges() error {
	var sheet struct {
		Formulas []struct {
			Type string `xml:"t,attr"`
			Area area   `xml:"ref,attr"`
		} `xml:"sheetData>row>c>f"`
		Filters []sortable `xml:"autoFilter"`
		Tables  []struct {
			ID string `xml:"id,attr"`
		} `xml:"tableParts>tablePart"`
	}
	mainPart := s.related("", excelize.SourceRelationshipOfficeDocument)
	s.part = s.related(mainPart, s.book.WorkBook.Sheets.Sheet[s.index].ID)
	err := s.decode(s.part, &sheet)
	for _, formula := range sheet.Formulas {
		if formula.Type == excelize.STCellFormulaTypeArray || formula.Type == excelize.STCellFormulaTypeDataTable {
			s.arrays = append(s.arrays, formula.Area)
		}
	}
	for _, filter := range sheet.Filters {
		s.sortables = append(s.sortables, sortable{Area: filter.Area, part: s.part})
	}
	for _, link := range sheet.Tables {
		if table := (sortable{part: s.related(s.part, link.ID)}); s.content(table.part) != nil {
			err = errors.Join(err, s.decode(table.part, &table))
			s.sortables = append(s.sortables, table)
		}
	}
	return err
}

// IsTotalsRow reports whether a row has the totals of a table that includes any of the columns.
func (s *Sheet) IsTotalsRow(row int, columns []int) bool {
	return slices.ContainsFunc(s.sortables, func(t sortable) bool {
		return t.TotalsRows > 0 && row == t.Area.bottom && slices.ContainsFunc(columns, t.Area.hasColumn)
	})
}

// toJoin returns the tables and the filter that would move students, but not the cells of their new column.
func (s *Sheet) toJoin(e Edit) []sortable {
	return slices.DeleteFunc(slices.Clone(s.sortables), func(t sortable) bool {
		// A filter that has only the headings extends to the rows below them.
		hasStudents := t.Area.hasRows(e.HeaderRow, slices.Max(e.Rows)) &&
			slices.ContainsFunc(e.Labels, t.Area.hasColumn)
		if slices.Contains(e.Rows, t.Area.top) { // its headings are not the list's, so it may be a grading scale
			isScored := func(row int) bool { return t.Area.hasRows(row, row) && e.Values[row] != nil }
			hasStudents = hasStudents && slices.ContainsFunc(e.Rows, isScored)
		}
		return !e.IsNew || !hasStudents || t.Area.hasColumn(e.Column)
	})
}

// checkJoin fails if a new column cannot become the last one of a table or filter.
func (s *Sheet) checkJoin(t sortable, e Edit) error {
	isInTheWay := func(other sortable) bool {
		return other.Area.hasColumn(e.Column) && other.Area.hasRows(t.Area.top, t.Area.bottom)
	}
	isRepeated := false
	for _, column := range t.Columns {
		isRepeated = isRepeated || strings.EqualFold(column.Name, e.Heading)
	}
	const maxName = 255 // Excel's limit
	usedRow, isBlocked := s.list(e).usedRow(t.Area.right + 1)
	var reason *locale.Message
	switch top := t.Area.top; {
	case e.Column > t.Area.right+1 && isBlocked:
		reason = locale.NewMessage("grade.cellBetween", "cell", address(usedRow, t.Area.right+1))
	case e.Column != t.Area.right+1:
		reason = locale.NewMessage("grade.notAdjacent")
	case slices.ContainsFunc(s.sortables, isInTheWay):
		reason = locale.NewMessage("grade.otherTable")
	case !t.isTable():
		return nil
	case t.Type != "" && t.Type != "worksheet":
		reason = locale.NewMessage("grade.dataSource")
	case isRepeated:
		reason = locale.NewMessage("grade.sameHeading", "heading", locale.Quoted(e.Heading))
	case utf8.RuneCountInString(e.Heading) > maxName || strings.ContainsFunc(e.Heading, unicode.IsControl):
		reason = locale.NewMessage("grade.longHeading", "limit", maxName)
	case t.hasHeadings() && (slices.Contains(e.Rows, top) || e.Values[top] != nil || s.stored(top, e.Column) != ""):
		reason = locale.NewMessage("grade.headingTaken", "cell", address(top, e.Column))
	default:
		return nil
	}
	return locale.NewMessage("grade.cannotJoin", "column", columnName(e.Column), "range", t.name(), "reason", reason)
}

var (
	// sortedRange captures the range of an element that must cover all columns of a table or filter.
	sortedRange = regexp.MustCompile(`(<(?:\w+:)?(?:table|autoFilter|sortState)\s(?:[^>]*?\s)?ref=["'])([^"']*)`)
	columnCount = regexp.MustCompile(`(<(?:\w+:)?tableColumns\s(?:[^>]*?\s)?count=["'])\d+`)
	columnsEnd  = regexp.MustCompile(`</(\w+:)?tableColumns\s*>`)
)

// widen adds a column to a range that ends just before it.
func widen(ref string, column int) string {
	var a area
	_ = a.UnmarshalText([]byte(ref))
	if a.right != column-1 {
		return ref
	}
	if !strings.Contains(reference.FindString(ref), ":") {
		ref += ":" + reference.FindString(ref)
	}
	letters := reference.FindStringSubmatchIndex(ref)[10:12]
	return ref[:letters[0]] + columnName(column) + ref[letters[1]:]
}

// join adds a column to a table or filter. The sheet must have been turned back into XML.
func (s *Sheet) join(t sortable, column int, heading string) {
	content := sortedRange.ReplaceAllStringFunc(string(s.content(t.part)), func(element string) string {
		match := sortedRange.FindStringSubmatch(element)
		return match[1] + widen(match[2], column)
	})
	id := 0
	for _, c := range t.Columns {
		id = max(id, c.ID)
	}
	content = columnCount.ReplaceAllString(content, fmt.Sprintf("${1}%d", len(t.Columns)+1))
	content = columnsEnd.ReplaceAllStringFunc(content, func(end string) string {
		prefix := columnsEnd.FindStringSubmatch(end)[1]
		return fmt.Sprintf(`<%stableColumn id="%d" name="%s"/>%s`, prefix, id+1, html.EscapeString(heading), end)
	})
	s.book.Pkg.Store(t.part, []byte(content))
	if names := s.book.WorkBook.DefinedNames; names != nil {
		for i, name := range names.DefinedName {
			if name.Name == "_xlnm._FilterDatabase" && name.LocalSheetID != nil && *name.LocalSheetID == s.index {
				names.DefinedName[i].Data = widen(name.Data, column)
			}
		}
	}
}
