// Package input decodes the files that users pass to the command line.
package input

import (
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
