package main

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlySlowTargetsNeedAChineseFont(t *testing.T) {
	const advice = "need a Chinese font: sudo apt-get install fontconfig fonts-wqy-microhei"
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	report := func(target, fontList string) string {
		script := "#!/bin/sh\nprintf '" + fontList + "'\n"
		require.NoError(t, os.WriteFile(filepath.Join(dir, "fc-list"), []byte(script), 0o755))
		return fmt.Sprint(findObstacles(targets[target]))
	}
	assert.NotContains(t, report("test", ""), "font")
	for _, target := range []string{"test-ci", "test-all"} {
		assert.Contains(t, report(target, ""), advice, target)
		assert.NotContains(t, report(target, "wqy-microhei.ttc"), "font", target)
	}
}
