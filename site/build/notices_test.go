package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/need"
)

// These tests cover the generated third-party license notices, including the error for a dependency
// without a license.

// TestNoticesCoverShippedDependencies checks that the third-party license notices include each
// kind of shipped dependency and leave out development tools.
func TestNoticesCoverShippedDependencies(t *testing.T) {
	need.NodeModules(t, "..")
	notices, err := thirdPartyNotices("..")
	require.NoError(t, err)
	for _, want := range []string{
		"Apache Kafka and Apache ZooKeeper",
		"\nGo 1.",
		"The Go Authors",
		"github.com/hack-pad/safejs v",
		"github.com/go-zookeeper/zk v",
		"\nlit-html ",
		"\n@preact/signals-core ",
	} {
		require.Contains(t, string(notices), want)
	}
	require.NotContains(t, string(notices), "axe-core")
}

func TestMissingLicenseIsAnError(t *testing.T) {
	_, err := readLicenses(t.TempDir())
	require.ErrorContains(t, err, "no license file")
}
