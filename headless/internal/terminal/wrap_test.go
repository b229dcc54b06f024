package terminal

// This file tests line wrapping.

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWrap(t *testing.T) {
	assert.Empty(t, Wrap("", 7))
	assert.Equal(t, []string{"one two", "/a/long/path", "end"}, Wrap("one two /a/long/path end", 7))
	assert.Equal(t, []string{"分区离", "线。ISR"}, Wrap("分区离线。ISR", 8))
}
