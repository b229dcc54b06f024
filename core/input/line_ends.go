package input

import (
	"bytes"

	"golang.org/x/text/transform"
)

// lineEnds replaces each carriage return that no line feed follows with a line feed. Otherwise a file whose lines end
// that way would be one long line, which can pass for a comment or a single log message.
//
// CRLF stays, because parsers get it from the browser too, and a roster is written back with the line ends it had.
type lineEnds struct{ transform.NopResetter }

func (lineEnds) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	n := copy(dst, src)
	if n < len(src) {
		err = transform.ErrShortDst
	} else if !atEOF && bytes.HasSuffix(src, []byte("\r")) {
		n, err = n-1, transform.ErrShortSrc
	}
	for end := 0; ; {
		i := bytes.IndexByte(src[end:n], '\r')
		if i < 0 {
			return n, n, err
		}
		end += i + 1
		if end == len(src) || src[end] != '\n' {
			dst[end-1] = '\n'
		}
	}
}
