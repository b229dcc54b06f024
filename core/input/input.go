// Package input turns a user's file into text. Nothing else does, so every parser can expect UTF-8 without a
// byte order mark, of a bounded size, and with lines that end in LF or CRLF.
//
// A file may be compressed with gzip, and may be UTF-8 or UTF-16 with a byte order mark. Without a mark, its
// bytes are not decoded, unless its kind says otherwise.
package input

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/flate"
	"compress/gzip"
	"errors"
	"io"
	"io/fs"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"controllerscope/core/locale"
)

// Read returns the text of a file. Its errors do not name the file.
func (k Kind) Read(source io.Reader) ([]byte, error) { return k.ReadBytes(k.NewReader(source)) }

// ReadBytes applies the limit without decoding anything. It is for a binary file, or for the rest of a NewReader.
func (k Kind) ReadBytes(source io.Reader) ([]byte, error) {
	// Unlike io.ReadAll, this copies nothing until the end, so a refusal takes no more memory than the limit.
	var chunks [][]byte
	for total := int64(0); total <= k.MaxBytes; {
		chunk := make([]byte, min(max(total, 4<<10), 1<<20))
		n, err := io.ReadFull(source, chunk)
		chunks, total = append(chunks, chunk[:n]), total+int64(n)
		if isEnd := err == io.EOF || err == io.ErrUnexpectedEOF; isEnd && total <= k.MaxBytes {
			return bytes.Join(chunks, nil), nil
		} else if err != nil && !isEnd {
			return nil, err
		}
	}
	return nil, &TooLargeError{k}
}

// TooLargeError reports that a file exceeds the limit for its kind.
type TooLargeError struct{ Kind Kind }

func (e *TooLargeError) Error() string { return e.Text("en") }

// Text implements [locale.Translatable].
func (e *TooLargeError) Text(language string) string {
	return locale.NewMessage("file.tooLarge", "limit", e.Kind.MaxBytes>>20, "kind", e.Kind.Name).Text(language)
}

// NewReader returns the text of a file as a stream, which has no limit. Once a read fails, all later ones do.
func (k Kind) NewReader(source io.Reader) io.Reader { return k.Decode(Decompress(source)) }

// Decompress is like NewReader, but leaves the text in its own encoding.
func Decompress(source io.Reader) io.Reader {
	return &unpacker{file: source, source: bufio.NewReader(source)}
}

// Decode is like NewReader for a stream that must not be read ahead, and so cannot be compressed.
func (k Kind) Decode(source io.Reader) io.Reader {
	decoder := unicode.BOMOverride(cmp.Or(k.unmarked, encoding.Nop).NewDecoder())
	return transform.NewReader(source, transform.Chain(decoder, lineEnds{}))
}

// unpacker decompresses its source, if necessary. It reads nothing before it is read itself.
type unpacker struct {
	file     io.Reader
	source   *bufio.Reader // of file
	contents io.Reader
}

var errGzip = locale.NewMessage("file.damagedGzip")

func (u *unpacker) Read(p []byte) (n int, err error) {
	if u.contents == nil {
		u.contents, err = unpack(u.source)
	}
	if err == nil {
		n, err = u.contents.Read(p)
	}
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok && isDirectory(u.file) {
		return n, ErrDirectory
	} else if ok {
		return n, SystemError(pathErr.Err)
	}
	_, isCorrupt := errors.AsType[flate.CorruptInputError](err)
	if isCorrupt || err == io.ErrUnexpectedEOF || err == gzip.ErrHeader || err == gzip.ErrChecksum {
		return n, errGzip
	}
	return n, err
}

var gzipMagic = []byte{0x1f, 0x8b}

// otherArchives names the formats that would otherwise be read as junk, by their first four bytes.
var otherArchives = map[string]string{"\xfd7zX": "xz", "\x28\xb5\x2f\xfd": "zstd", "PK\x03\x04": "zip", "BZh9": "bzip2"}

// unpack decompresses gzip, and rejects other archives.
func unpack(source *bufio.Reader) (io.Reader, error) {
	if start, _ := source.Peek(len(gzipMagic)); bytes.Equal(start, gzipMagic) {
		contents, err := gzip.NewReader(source)
		if err != nil {
			return nil, err
		}
		source = bufio.NewReader(contents)
	}
	const tarMagic, tarMagicOffset = "ustar", 257
	start, err := source.Peek(tarMagicOffset + len(tarMagic))
	format := otherArchives[string(start[:min(len(start), 4)])]
	if err == nil && string(start[tarMagicOffset:]) == tarMagic {
		format = "tar"
	}
	if format != "" {
		return nil, locale.NewMessage("file.archive", "format", format)
	}
	if err == io.EOF { // a terminal reports that only once
		return bytes.NewReader(start), nil
	}
	return source, nil
}
