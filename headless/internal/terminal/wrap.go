package terminal

import (
	"strings"

	"golang.org/x/text/width"
)

// This file measures and wraps text in terminal columns.

// Width returns the number of columns that text takes. Chinese characters take two.
func Width(text string) (columns int) {
	for _, r := range text {
		columns += runeWidth(r)
	}
	return columns
}

func runeWidth(r rune) int {
	if kind := width.LookupRune(r).Kind(); kind == width.EastAsianWide || kind == width.EastAsianFullwidth {
		return 2
	}
	return 1
}

// Wrap breaks a paragraph into lines, at spaces and after Chinese characters. A word that is wider
// than the limit stays whole.
func Wrap(text string, columns int) (lines []string) {
	start, lastBreak, used, canBreak := 0, 0, 0, false
	for i, r := range text {
		if canBreak && !strings.ContainsRune(" ，。、：；）", r) {
			lastBreak = i
		}
		if r != ' ' && used+runeWidth(r) > columns && lastBreak > start {
			lines = append(lines, strings.TrimRight(text[start:lastBreak], " "))
			start, used = lastBreak, Width(text[lastBreak:i])
		}
		used += runeWidth(r)
		canBreak = r == ' ' || runeWidth(r) == 2 && r != '（'
	}
	if start < len(text) {
		lines = append(lines, text[start:])
	}
	return lines
}
