package chrome

import (
	"errors"
	"fmt"
	"os/exec"
	"runtime"
)

// FindChineseFont returns an error unless a font for Simplified Chinese is installed. Without one, the browser
// draws boxes of another width in place of the characters. macOS and Windows come with such a font.
func FindChineseFont() error {
	if runtime.GOOS != "linux" {
		return nil
	}
	fonts, err := exec.Command("fc-list", ":lang=zh-cn").Output()
	if err != nil {
		return fmt.Errorf("look for a Chinese font: %w", err)
	}
	if len(fonts) == 0 {
		return errors.New("cannot find a Chinese font (on Debian, install fonts-wqy-microhei)")
	}
	return nil
}
