package lms

// This file recognizes an assignment's title, and its points, in the heading of a column.

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// Parts of the patterns below.
const (
	pointsNumber  = `(\d+(?:[.,]\d\d?)?)`
	pointsUnit    = `\s*(?:pts?\.?|points?|marks?|分)`
	pointsPrefix  = `(?:out of|max\.?|maximum|满分|总分|共):?\s*`
	pointsInWords = `(?:` + pointsPrefix + pointsNumber + `(?:` + pointsUnit + `)?|` + pointsNumber + pointsUnit + `)`
)

var (
	// decoratedTitle captures an assignment's title in the heading that an LMS gives its column.
	decoratedTitle = regexp.MustCompile(`^(?:` +
		`(.*?) *(?:\[[^\[]*\] *)?\|\d+|` + // Blackboard: Lab [Total Pts: 20 Score] |123
		`(.*) Points Grade(?: <.*>)?|` + // Brightspace: Lab Points Grade <Numeric MaxPoints:20>
		`(.*) \(\d+\)|` + // Canvas: Lab (123)
		`[^:：]+[:：] ?(.*?) ?[(（][^(（]+[)）]` + // Moodle's gradebook: Assignment: Lab (Real)
		`)$`)
	// statedWorth matches the end of a heading that says what the assignment is worth, and captures any points.
	statedWorth = regexp.MustCompile(`(?i)(?:` +
		`[(\[【]\s*(?:` + pointsInWords + `|/\s*` + pointsNumber + `)\s*[)\]】]|` + // Lab (10 pts), Lab (/10)
		`,?\s` + pointsInWords + `|` + // Lab out of 10
		`\s/` + pointsNumber + `|` + // Lab /10, but neither the date in Lab 1/8 nor the pair in Lab 1 / 2
		`\([\d.,]+\s*%\)` + // Lab (10%), which is its weight in the course
		`)$`)
	// titlePart matches a whole number, or any other character that does not only separate words.
	titlePart = regexp.MustCompile(`\d+(?:\.\d+)*|[^\s._#:–—-]`)
)

func isTitle(heading, title string) bool { return strings.EqualFold(heading, title) }

func isDecoratedTitle(heading, title string) bool { return isTitle(withoutDecoration(heading), title) }

func withoutDecoration(heading string) string {
	return decoratedTitle.ReplaceAllString(heading, "$1$2$3$4")
}

// isLikeTitle reports whether a heading differs from a title only in spacing, separators, leading zeros, an LMS's
// decoration and what the assignment is worth. Any other addition, as in "HW1 (late days)", makes it another column.
func isLikeTitle(heading, title string) bool {
	bare := norm.NFKC.String(heading)
	if !statedWorth.MatchString(bare) { // or else "Retake: HW1 (10 pts)" would pass for Moodle's decoration
		bare = withoutDecoration(bare)
	}
	want := titleParts(title)
	isEqual := func(text string) bool { return slices.Equal(titleParts(text), want) }
	return len(want) > 0 && (isEqual(heading) || isEqual(bare) || isEqual(statedWorth.ReplaceAllString(bare, "")))
}

// titleParts splits a title into lowercase characters and whole numbers, without separators or leading zeros. "HW 01"
// and "hw1" have the same parts, but "HW 1 1" and "HW11" do not.
func titleParts(title string) []string {
	parts := titlePart.FindAllString(strings.ToLower(norm.NFKC.String(title)), -1)
	for i, part := range parts {
		parts[i] = strings.TrimLeft(part, "0")
	}
	return parts
}

// StatedMaximum returns the points in a heading such as "HW1 (10 pts)", or 0. Unlike an LMS's Maximum, it is only a
// label, so the instructor may choose another scale.
func (c Column) StatedMaximum() float64 {
	match := statedWorth.FindStringSubmatch(strings.TrimSpace(norm.NFKC.String(c.Heading)))
	if match == nil {
		return 0
	}
	number := strings.Join(match[1:], "") // at most one group has matched
	points, _ := strconv.ParseFloat(strings.Replace(number, ",", ".", 1), 64)
	return points
}
