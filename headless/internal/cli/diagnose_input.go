package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	"golang.org/x/term"

	"controllerscope/core/dump"
	"controllerscope/core/input"
	"controllerscope/core/locale"
)

// This file opens the files of the diagnose command. Any of them may be a pipe, which can be read
// only once and may never end.

// sampledFile is an open file whose start has been read, to tell a dump from a log.
type sampledFile struct {
	name     string // for messages
	sample   string
	contents io.Reader // decoded, including the sample
}

// openFile opens a file, or standard input for "-".
func (a *app) openFile(name string) (io.ReadCloser, error) {
	if name == "-" {
		if stdinIsTerminal() {
			fmt.Fprintln(a.stderr, "Paste a dump or log lines, and end with Ctrl+D.")
		}
		return io.NopCloser(os.Stdin), nil
	}
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		return nil, locale.NewMessage("cli.logDirectory", "name", name, "directory", strings.TrimSuffix(name, "/"))
	}
	file, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) && strings.Contains(name, ":") {
		return nil, locale.NewMessage("cli.addressAsFile", "error", input.OpenError(err), "address", name)
	}
	return file, input.OpenError(err)
}

func stdinIsTerminal() bool { return term.IsTerminal(int(os.Stdin.Fd())) }

// sampleFile reads the start of an open file.
func sampleFile(name string, file io.Reader) sampledFile {
	contents := namedReader{scriptName(name), input.Log.NewReader(file)}
	sample, _ := io.ReadAll(io.LimitReader(contents, dump.SampleBytes)) // the next read repeats an error
	if name == "-" {
		name = scriptName(name)
	}
	return sampledFile{name, string(sample), io.MultiReader(strings.NewReader(string(sample)), contents)}
}

// namedReader starts its errors with a name.
type namedReader struct {
	name   string
	source io.Reader
}

func (r namedReader) Read(p []byte) (int, error) {
	n, err := r.source.Read(p)
	if err != nil && err != io.EOF {
		err = locale.At(r.name, err)
	}
	return n, err
}

// untilDone returns a reader that ends when ctx does, even while a read of source is blocked.
func untilDone(ctx context.Context, source io.Reader) io.Reader {
	reader, writer := io.Pipe()
	context.AfterFunc(ctx, func() { writer.Close() })
	go func() {
		_, err := io.Copy(writer, source)
		writer.CloseWithError(err)
	}()
	return reader
}

// parseDump reads the rest of the file as a dump.
func (f sampledFile) parseDump() (dump.Dump, error) {
	// The start is enough to refuse another kind of file, which may be huge. A short sample may end at a read error.
	if len(f.sample) == dump.SampleBytes && !dump.HasHeader(f.sample) {
		_, err := dump.Parse(f.name, f.sample)
		return dump.Dump{}, err
	}
	text, err := input.Dump.ReadBytes(f.contents)
	if _, isTooLarge := errors.AsType[*input.TooLargeError](err); isTooLarge {
		return dump.Dump{}, locale.At(f.name, err)
	} else if err != nil {
		return dump.Dump{}, err
	}
	return dump.Parse(f.name, string(text))
}
