// Package tracefile reads the traces that users name on the command line.
package tracefile

import (
	"encoding/json"
	"os"
	"regexp"

	"controllerscope/core/input"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// asRecorded has room for the trace of the largest run. Only a file that starts as we write one may be that
// large, so that a log or an archive given by mistake is refused early.
var asRecorded = input.Kind{Name: locale.NewMessage("file.recordedTrace"), MaxBytes: 4 << 30}

// recordedStart includes the version's first digit, because Kafka Connect's JSON starts with the same key.
var recordedStart = regexp.MustCompile(`^\{"schema":\d`)

// Read reads a trace file. If the trace was recorded by this version of the simulator, its setup and script
// must parse too, because it can be rerun from them.
func Read(name string) (*trace.Trace, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, input.OpenError(err)
	}
	defer file.Close()
	kind, start := input.Trace, make([]byte, 16)
	if _, err := file.ReadAt(start, 0); err == nil && recordedStart.Match(start) {
		kind = asRecorded
		// Such a file is neither compressed nor UTF-16, so its size is that of its text.
		if info, err := file.Stat(); err == nil && info.Size() > kind.MaxBytes {
			return nil, locale.At(name, &input.TooLargeError{Kind: kind})
		}
	}
	data, err := kind.Read(file)
	if err != nil {
		return nil, locale.At(name, err)
	}
	t, err := trace.Read(name, data)
	if err != nil || t.Version != scenario.Version {
		return t, err
	}
	var setup string // stays empty for a live cluster, whose setup is an object
	_ = json.Unmarshal(t.Setup, &setup)
	if _, err = scenario.Parse(name+": setup", setup); err == nil {
		_, err = scenario.Parse(name+": script", t.Script)
	}
	return t, err
}
