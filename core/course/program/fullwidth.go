package program

// This file recognizes the punctuation of a Chinese input method, which looks almost like the ASCII that code needs.

import (
	"cmp"
	"strconv"
	"strings"

	"controllerscope/core/scenario/spelling"
)

// otherMarks has the punctuation that matters in code, but that [spelling.NarrowInList] does not convert.
var otherMarks = map[string]string{
	"“": `"`, "”": `"`, "‘": "'", "’": "'", "。": ".", "《": "<", "》": ">", "—": "_",
}

const fullWidthSpace = "\u3000"

// FullWidth returns the full-width character that has caused a syntax error, and the one that was meant. Both are
// empty for any other error.
func (e *Error) FullWidth() (found, want string) {
	quoted, isCharacter := strings.CutPrefix(e.Detail, "unexpected input character ")
	found, err := strconv.Unquote(quoted)
	if e.Kind != SyntaxError || !isCharacter || err != nil {
		return "", ""
	}
	want = cmp.Or(otherMarks[found], strings.Map(spelling.NarrowInList, found))
	isOtherSpace := want == " " && found != fullWidthSpace // such as a no-break one, which no input method types
	if want == found || isOtherSpace {
		return "", ""
	}
	return found, want
}
