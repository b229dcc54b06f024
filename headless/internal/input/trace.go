package input

import (
	"encoding/json"
	"fmt"
	"os"

	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// ReadTrace reads a trace file, which may be compressed with gzip. If the trace was recorded by
// this version of the simulator, its setup and script must parse too, because it can be rerun from
// them.
func ReadTrace(file string) (*trace.Trace, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if data, err = Decompress(data); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	t, err := trace.Read(file, data)
	if err != nil || t.Version != scenario.Version {
		return t, err
	}
	var setup string // stays empty for a live cluster, whose setup is an object
	_ = json.Unmarshal(t.Setup, &setup)
	if _, err = scenario.Parse(file+": setup", setup); err == nil {
		_, err = scenario.Parse(file+": script", t.Script)
	}
	return t, err
}
