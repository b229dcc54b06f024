package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// This test covers the home page's animation of a fast broker restart.

// TestHomeAnimationShowsBrokerBounce checks the frames of the home page animation. In both runs,
// broker 2 restarts and loses its role. Only with the broker epoch check does leadership move to
// broker 0: first in ZooKeeper, then in the controller cache, then on the broker.
func TestHomeAnimationShowsBrokerBounce(t *testing.T) {
	l, err := testBuilder(t).findLesson(animationLesson)
	require.NoError(t, err)
	frames, err := animationFrames(l)
	require.NoError(t, err)
	var with, without []leadership
	for i, f := range frames {
		with, without = append(with, f.With), append(without, f.Without)
		require.True(t, i == 0 || f.TimeMS >= frames[i-1].TimeMS, "frames are out of order")
	}
	restarted := leadership{"2", "2", "2", "nothing"}
	require.Equal(t, []leadership{
		{"2", "2", "2", "leader"},
		{"2", "2", "2", "down"},
		restarted,
		{"0", "2", "2", "nothing"},
		{"0", "0", "0", "follower"},
		{"0", "0", "0", "leader"},
	}, with)
	require.Equal(t, []leadership{
		{"2", "2", "2", "leader"},
		{"2", "2", "2", "down"},
		restarted,
		restarted,
		restarted,
		restarted,
	}, without)
}
