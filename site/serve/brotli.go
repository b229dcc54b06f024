package serve

import (
	"bytes"

	"github.com/andybalholm/brotli"
)

// Brotli returns data compressed with Brotli, as stored in the .br files of a built site. It uses
// the highest quality and the largest window that all browsers support.
func Brotli(data []byte) []byte {
	var b bytes.Buffer
	w := brotli.NewWriterOptions(&b, brotli.WriterOptions{Quality: brotli.BestCompression, LGWin: 24})
	_, _ = w.Write(data) // Writing to a bytes.Buffer cannot fail.
	_ = w.Close()
	return b.Bytes()
}
