package input

// This file lists the kinds of file and their limits, which "Limits" in headless/docs/command-line.md states.

import (
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"

	"controllerscope/core/locale"
)

// Kind is a kind of file.
type Kind struct {
	Name     *locale.Message   // with its article, for error messages
	MaxBytes int64             // after decompression and decoding
	unmarked encoding.Encoding // of a file without a byte order mark, or nil
}

// The kinds of file. A log is only ever streamed, so it has no limit.
var (
	Log         = Kind{Name: locale.NewMessage("file.log")}
	Dump        = Kind{Name: locale.NewMessage("file.dump"), MaxBytes: 200 << 20}
	Description = Kind{Name: locale.NewMessage("file.description"), MaxBytes: 200 << 20}
	Trace       = Kind{Name: locale.NewMessage("file.trace"), MaxBytes: 200 << 20}
	Script      = Kind{Name: locale.NewMessage("file.script"), MaxBytes: 16 << 20}
	ToolFile    = Kind{Name: locale.NewMessage("file.toolInput"), MaxBytes: 64 << 20}
	Roster      = Kind{Name: locale.NewMessage("file.roster"), MaxBytes: 16 << 20}
	Program     = Kind{Name: locale.NewMessage("file.code"), MaxBytes: 1 << 20}
	Submission  = Kind{Name: locale.NewMessage("file.submission"), MaxBytes: 1 << 20}
	CourseFile  = Kind{Name: locale.NewMessage("file.courseFile"), MaxBytes: 1 << 20}
	Credentials = Kind{Name: locale.NewMessage("file.credentials"), MaxBytes: 4 << 20}
	// Properties is read as ISO 8859-1, as Kafka's Utils.loadProps does.
	Properties = Kind{Name: locale.NewMessage("file.properties"), MaxBytes: 1 << 20, unmarked: charmap.ISO8859_1}
)
