package main

import (
	"bytes"
	"image"
	"image/color"
	"image/gif"
	"image/png"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPreviewIsTheWidenedEndOfTheAnimation(t *testing.T) {
	red, blue := color.RGBA{R: 255, A: 255}, color.RGBA{B: 255, A: 255}
	var animation bytes.Buffer
	require.NoError(t, gif.EncodeAll(&animation, &gif.GIF{Delay: []int{1, 1}, Image: []*image.Paletted{
		image.NewPaletted(image.Rect(0, 0, 100, 100), color.Palette{red}),
		image.NewPaletted(image.Rect(50, 0, 100, 100), color.Palette{blue}),
	}}))
	file := filepath.Join(t.TempDir(), "animation.gif")
	require.NoError(t, os.WriteFile(file, animation.Bytes(), 0o600))

	data, err := previewPicture(file)
	require.NoError(t, err)
	picture, err := png.Decode(bytes.NewReader(data))
	require.NoError(t, err)
	require.Equal(t, image.Rect(0, 0, 190, 100), picture.Bounds())
	for x, want := range map[int]color.RGBA{0: red, 94: red, 95: blue, 144: blue, 145: red} {
		require.Equal(t, want, picture.At(x, 99), "x = %d", x)
	}
}
