package lms

// This file reads and writes scores the way a roster does, with a decimal point or a decimal comma.

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// localizedNumber splits numbers like 1,000.00 and 100,00 into the whole part, the decimal separator and the
// fraction. A separator before exactly three digits is taken to group thousands.
var localizedNumber = regexp.MustCompile(`^([\d.,]+?)(?:([.,])(\d\d?|\d{4,}))?$`)

// parseNumber returns the number in a cell, which may have either decimal separator.
func (r *Roster) parseNumber(text string) (value float64, ok bool) {
	match := localizedNumber.FindStringSubmatch(strings.TrimSpace(text))
	if match == nil {
		return 0, false
	}
	if value, err := strconv.ParseFloat(text, 64); err == nil && r.sheet != nil {
		return value, true // in a workbook, 2.125 is never two thousand
	}
	whole := strings.NewReplacer(",", "", ".", "").Replace(match[1])
	value, err := strconv.ParseFloat(whole+"."+match[3], 64)
	return value, err == nil
}

// usesDecimalComma reports whether to write 8,5 instead of 8.5 in a column, given its own cells. It follows the first
// decimal number among those. Failing that, a semicolon between cells implies a decimal comma, unless all of the
// roster's decimal numbers have points.
func (r *Roster) usesDecimalComma(own ...string) bool {
	if separators := decimalSeparators(own); separators != "" {
		return separators[0] == ','
	}
	separators := decimalSeparators(slices.Concat(r.table[r.Source.HeaderRow:]...))
	return r.dialect.separator == ';' && (separators == "" || strings.Contains(separators, ","))
}

// decimalSeparators returns the separator of each cell that is a decimal number.
func decimalSeparators(cells []string) string {
	var separators strings.Builder
	for _, cell := range cells {
		match := localizedNumber.FindStringSubmatch(strings.TrimSpace(cell))
		if match == nil {
			continue
		}
		whole, separator := match[1], match[2]
		if !strings.Contains(whole, separator) { // a date such as 5.1.2027 is not a number
			separators.WriteString(separator)
		}
	}
	return separators.String()
}

// Format converts points to the column's scale and decimal separator.
func (c Column) Format(points, maxPoints int) string {
	return c.formatNumber(c.Scale(points, maxPoints))
}

// Scale converts points to the column's scale.
func (c Column) Scale(points, maxPoints int) float64 {
	return round(c.Maximum * float64(points) / float64(max(maxPoints, 1)))
}

func round(score float64) float64 { return math.Round(100*score) / 100 }

func (c Column) formatNumber(number float64) string {
	text := strconv.FormatFloat(number, 'f', -1, 64)
	if c.decimalComma {
		return strings.Replace(text, ".", ",", 1)
	}
	return text
}
