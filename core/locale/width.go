package locale

// This file measures text that mixes Chinese with Latin letters.

import "golang.org/x/text/width"

// Columns returns the width of text in a terminal, where East Asian characters take two columns.
func Columns(text string) (columns int) {
	for _, r := range text {
		switch width.LookupRune(r).Kind() {
		case width.EastAsianWide, width.EastAsianFullwidth:
			columns += 2
		default:
			columns++
		}
	}
	return columns
}
