//go:build slow

package live

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// noticeList is a Follower that keeps only the notices.
type noticeList struct {
	noFollower
	notices []Notice
}

func (l *noticeList) Notify(notice Notice) { l.notices = append(l.notices, notice) }

func TestSuspensionOfTheProcessIsReported(t *testing.T) {
	recorder, err := NewRecorder(nil, nil)
	require.NoError(t, err)
	list := &noticeList{}
	recorder.SetFollower(list)
	recorder.mayHaveChanged(time.Now())
	recorder.mayHaveChanged(time.Now().Add(-25 * time.Second))
	recorder.Flush()
	require.Len(t, list.notices, 1)
	assert.Equal(t, "processPaused", list.notices[0].Key)
	assert.GreaterOrEqual(t, list.notices[0].Args[1], 25)
}
