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

// previewPicture returns the end of the GIF in file as a PNG. Margins in the color of its top left corner
// widen it to previewRatio, so that nothing is cropped.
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
	corner := image.NewUniform(animation.Image[0].At(0, 0))
	draw.Draw(picture, picture.Rect, corner, image.Point{}, draw.Src)
	// A frame holds only what has changed.
	for _, frame := range animation.Image {
		draw.Draw(picture, frame.Rect, frame, frame.Rect.Min, draw.Over)
	}
	var encoded bytes.Buffer
	err = png.Encode(&encoded, picture)
	return encoded.Bytes(), err
}
