package conform

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"controllerscope/headless/internal/conform/kafkaplay"
)

// ReadRecordings reads recordings of real Kafka clusters. Each path is a file, or a directory whose
// .json and .json.gz files are read in name order.
func ReadRecordings(paths []string) ([]*kafkaplay.Recording, error) {
	var recordings []*kafkaplay.Recording
	for _, path := range paths {
		files := []string{path}
		if info, err := os.Stat(path); err != nil {
			return nil, fmt.Errorf("%w (want a recording or a directory of recordings)", err)
		} else if info.IsDir() {
			plain, _ := filepath.Glob(filepath.Join(path, "*.json"))
			compressed, _ := filepath.Glob(filepath.Join(path, "*.json.gz"))
			files = append(plain, compressed...)
			slices.Sort(files)
			if len(files) == 0 {
				return nil, fmt.Errorf("no recordings (.json or .json.gz) in %s", path)
			}
		}
		for _, file := range files {
			data, err := os.ReadFile(file)
			if err != nil {
				return nil, err
			}
			recording, err := kafkaplay.Read(file, data)
			if err != nil {
				return nil, err
			}
			recordings = append(recordings, recording)
		}
	}
	return recordings, nil
}
