// Package embedded gives access to the copy of the site inside a release binary. Only builds with
// the withsite tag, such as those of "make release", include one.
package embedded

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
)

// Site returns the embedded site, or nil if this binary has none.
func Site() (fs.FS, error) {
	if len(archive) == 0 {
		return nil, nil
	}
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, fmt.Errorf("open embedded site: %w (download or build the binary again)", err)
	}
	return files, nil
}
