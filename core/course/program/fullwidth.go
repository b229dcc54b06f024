package program

// This file recognizes the punctuation of a Chinese input method, which looks almost like the ASCII that code needs.

import (
	"strconv"
	"strings"

	"golang.org/x/text/width"
)

// chinesePunctuation has the marks that Unicode does not define as a wide form of an ASCII character.
var chinesePunctuation = map[string]string{
	"“": `"`, "”": `"`, "‘": "'", "’": "'", "。": ".", "、": ",", "【": "[", "】": "]", "《": "<", "》": ">", "—": "_",
}

// FullWidth returns the full-width character that has caused a syntax error, and the one that was meant. Both are
// empty for any other error.
func (e *Error) FullWidth() (found, want string) {
	quoted, isCharacter := strings.CutPrefix(e.Detail, "unexpected input character ")
	found, err := strconv.Unquote(quoted)
	if e.Kind != SyntaxError || !isCharacter || err != nil {
		return "", ""
	}
	if want, known := chinesePunctuation[found]; known {
		return found, want
	}
	if narrow := width.Narrow.String(found); len(narrow) == 1 && narrow != found {
		return found, narrow
	}
	return "", ""
}
