package input

import (
	"bytes"
	"compress/gzip"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func compress(t *testing.T, data string) string {
	var packed bytes.Buffer
	writer := gzip.NewWriter(&packed)
	_, err := io.WriteString(writer, data)
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	return packed.String()
}

func TestEveryEncodingGivesTheSameText(t *testing.T) {
	const want = "a中😀"
	for _, data := range []string{
		want, "\xef\xbb\xbf" + want, "\xff\xfea\x00\x2d\x4e\x3d\xd8\x00\xde", "\xfe\xff\x00a\x4e\x2d\xd8\x3d\xde\x00",
	} {
		for _, file := range []string{data, compress(t, data)} {
			got, err := Script.Read(iotest.OneByteReader(strings.NewReader(file)))
			require.NoError(t, err)
			assert.Equal(t, want, string(got))
		}
	}
}

func TestFileWithoutAMark(t *testing.T) {
	for kind, want := range map[*Kind]string{&Script: "\xe9", &Properties: "é"} {
		got, err := kind.Read(strings.NewReader("\xe9"))
		require.NoError(t, err)
		assert.Equal(t, want, string(got), kind.Name)
	}
}

func TestCarriageReturnEndsALine(t *testing.T) {
	for file, want := range map[string]string{
		"a\rb\r":                             "a\nb\n",
		"a\r\nb\r\r\nc\n\rd":                 "a\r\nb\n\r\nc\n\nd",
		"\xff\xfe\x0d\x4e\r\x00\r\x00\n\x00": "不\n\r\n",
		strings.Repeat("a\r\nb\r", 5000):     strings.Repeat("a\r\nb\n", 5000), // crosses the buffers at every offset
	} {
		for _, source := range []io.Reader{strings.NewReader(file), iotest.OneByteReader(strings.NewReader(file))} {
			got, err := io.ReadAll(Script.Decode(source))
			require.NoError(t, err)
			assert.Equal(t, want, string(got))
		}
	}
}

// endless counts the bytes that are read from it.
type endless int

func (e *endless) Read(p []byte) (int, error) {
	*e += endless(len(p))
	return len(p), nil
}

func TestLimit(t *testing.T) {
	const tooLarge = "the file is larger than 1 MiB, which is the limit for a submission"
	full := strings.Repeat(" ", 1<<20)
	got, err := Submission.Read(strings.NewReader(full))
	require.NoError(t, err)
	assert.Len(t, got, len(full))
	for _, file := range []string{full + " ", compress(t, full+" ")} {
		_, err = Submission.Read(strings.NewReader(file))
		assert.EqualError(t, err, tooLarge)
	}

	var source endless
	_, err = Submission.Read(&source)
	assert.EqualError(t, err, tooLarge)
	assert.Less(t, int(source), 3<<20)
}

func TestArchives(t *testing.T) {
	packed := compress(t, strings.Repeat("broker start 0\n", 100))
	for file, want := range map[string]string{
		packed[:2]:                   "truncated or damaged",
		packed[:len(packed)/2]:       "truncated or damaged",
		packed[:len(packed)-1]:       "truncated or damaged",
		packed[:len(packed)-1] + "x": "truncated or damaged",
		packed[:10] + "\xff":         "truncated or damaged",
		"PK\x03\x04":                 "unpack this zip archive first",
	} {
		_, err := Script.Read(strings.NewReader(file))
		assert.ErrorContains(t, err, want, "%q", file)
	}
}
