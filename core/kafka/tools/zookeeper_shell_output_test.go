// This file tests the dates that the ZooKeeper shell prints.

package tools

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestJavaDate(t *testing.T) {
	for date := time.Unix(0, 0).UTC(); date.Year() < 2500; date = date.Add(1234567891 * time.Millisecond) {
		require.Equal(t, date.Format("Mon Jan 02 15:04:05 MST 2006"), javaDate(date.UnixMilli()))
	}
}
