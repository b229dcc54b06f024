package main

// This test covers the encoding of screenshots as a GIF.

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/gif"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestAnimationStoresOnlyChanges(t *testing.T) {
	screen := image.NewRGBA(image.Rect(0, 0, 8, 8))
	draw.Draw(screen, screen.Rect, image.White, image.Point{}, draw.Src)
	var recorded animation
	for range 2 {
		recorded.add(screen)
		recorded.hold(50 * time.Millisecond)
	}
	screen.Set(2, 3, color.Black)
	screen.Set(4, 5, color.RGBA{R: 47, G: 84, B: 200, A: 255})
	recorded.add(screen)
	recorded.hold(time.Second)

	var encoded bytes.Buffer
	require.NoError(t, gif.EncodeAll(&encoded, &recorded.GIF))
	decoded, err := gif.DecodeAll(&encoded)
	require.NoError(t, err)
	require.Equal(t, []int{10, 100}, decoded.Delay)
	require.Equal(t, image.Rect(2, 3, 5, 6), decoded.Image[1].Rect)
	played := image.NewRGBA(screen.Rect)
	for _, frame := range decoded.Image {
		draw.Draw(played, frame.Rect, frame, frame.Rect.Min, draw.Over)
	}
	require.Equal(t, screen, played)
}
