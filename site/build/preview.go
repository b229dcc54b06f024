package main

// This file makes the picture that other sites show beside a link to this one.

import (
	"bytes"
	"fmt"
	"image"
	"image/draw"
	"image/gif"
	"image/png"
	"os"
)

// previewSource is the README's animation, relative to the site's source directory.
const previewSource = "../.github/images/failover.gif"

// previewRatio is the aspect ratio to which Open Graph consumers crop a picture.
const previewRatio = 1.91

// previewPicture returns the end of the GIF in file as a PNG. It widens the picture to previewRatio by
// repeating the outermost columns, so that nothing is cropped.
func previewPicture(file string) ([]byte, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	animation, err := gif.DecodeAll(bytes.NewReader(data))
	if err != nil {
		return nil, fmt.Errorf("decode %s: %w", file, err)
	}
	width, height := animation.Config.Width, animation.Config.Height
	margin := max(0, int(float64(height)*previewRatio)-width) / 2
	picture := image.NewRGBA(image.Rect(-margin, 0, width+margin, height))
	// A frame holds only what has changed.
	for _, frame := range animation.Image {
		draw.Draw(picture, frame.Rect, frame, frame.Rect.Min, draw.Over)
	}
	for y := range height {
		for x := range margin {
			picture.SetRGBA(-1-x, y, picture.RGBAAt(0, y))
			picture.SetRGBA(width+x, y, picture.RGBAAt(width-1, y))
		}
	}
	var encoded bytes.Buffer
	err = png.Encode(&encoded, picture)
	return encoded.Bytes(), err
}
