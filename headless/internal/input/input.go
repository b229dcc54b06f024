// Package input decodes the files that users pass to the command line.
package input

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
)

var gzipMagic = []byte{0x1f, 0x8b}

// Decompress returns the contents of gzip data, which it recognizes by the magic number. Any other
// data is returned unchanged.
func Decompress(data []byte) ([]byte, error) {
	if !bytes.HasPrefix(data, gzipMagic) {
		return data, nil
	}
	reader, err := gzip.NewReader(bytes.NewReader(data))
	if err == nil {
		data, err = io.ReadAll(reader)
	}
	if err != nil {
		return nil, fmt.Errorf("corrupt gzip data: %w", err)
	}
	return data, nil
}

// NewReader is like [Decompress] for a stream. Its errors start with name, and every later read
// repeats them.
func NewReader(name string, source io.Reader) io.Reader {
	return &reader{name: name, source: bufio.NewReader(source)}
}

// otherArchives names the formats that would otherwise be read as junk, by their first four bytes.
var otherArchives = map[string]string{"\xfd7zX": "xz", "\x28\xb5\x2f\xfd": "zstd", "PK\x03\x04": "zip", "BZh9": "bzip2"}

type reader struct {
	name     string
	source   *bufio.Reader
	contents io.Reader // nil until the first read
	err      error
}

func (r *reader) Read(p []byte) (n int, err error) {
	if r.contents == nil && r.err == nil {
		r.contents, r.err = open(r.source)
	}
	if r.err == nil {
		n, r.err = r.contents.Read(p)
	}
	if r.err != nil && r.err != io.EOF {
		return n, fmt.Errorf("%s: %w", r.name, r.err)
	}
	return n, r.err
}

// open decompresses gzip, and rejects other archives.
func open(source *bufio.Reader) (io.Reader, error) {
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
		return nil, fmt.Errorf("unpack this %s archive first", format)
	}
	if err == io.EOF { // a terminal reports that only once
		return bytes.NewReader(start), nil
	}
	return source, nil
}
