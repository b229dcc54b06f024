package main

// This file turns screenshots into a small GIF. Each frame stores only the pixels that changed and
// has its own palette. Nothing is dithered, which keeps text sharp and flat areas compressible.

import (
	"cmp"
	"image"
	"image/color"
	"image/draw"
	"image/gif"
	"maps"
	"slices"
	"time"
)

const (
	delayUnit = 10 * time.Millisecond
	maxColors = 255 // GIF allows 256, and one is transparent
)

// animation builds a looping GIF from opaque images of equal size.
type animation struct {
	gif.GIF
	previous *image.RGBA
}

// add appends a frame, unless it looks the same as the last one.
func (a *animation) add(frame image.Image) {
	current := image.NewRGBA(frame.Bounds())
	draw.Draw(current, current.Rect, frame, current.Rect.Min, draw.Src)
	changed, bounds := changedPixels(a.previous, current)
	if len(changed) == 0 {
		return
	}
	colors := commonColors(changed)
	// Pixels start at index 0, which is transparent and lets the previous frame show through.
	patch := image.NewPaletted(bounds, append(color.Palette{color.Transparent}, colors...))
	for c, points := range changed {
		index := uint8(1 + colors.Index(c))
		for _, p := range points {
			patch.SetColorIndex(p.X, p.Y, index)
		}
	}
	a.Image = append(a.Image, patch)
	a.Delay = append(a.Delay, 0)
	a.Disposal = append(a.Disposal, gif.DisposalNone)
	a.previous = current
}

// hold extends the time for which the last frame is shown.
func (a *animation) hold(d time.Duration) {
	a.Delay[len(a.Delay)-1] += int(d / delayUnit)
}

// changedPixels returns the pixels that differ, grouped by their new color, and their bounding box.
// If previous is nil, every pixel differs.
func changedPixels(previous, current *image.RGBA) (map[color.RGBA][]image.Point, image.Rectangle) {
	changed := map[color.RGBA][]image.Point{}
	var bounds image.Rectangle
	for y := range current.Rect.Dy() {
		for x := range current.Rect.Dx() {
			if c := current.RGBAAt(x, y); previous == nil || c != previous.RGBAAt(x, y) {
				changed[c] = append(changed[c], image.Pt(x, y))
				bounds = bounds.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	return changed, bounds
}

// commonColors returns the most frequent colors. The rest occur only on antialiased edges.
func commonColors(pixels map[color.RGBA][]image.Point) color.Palette {
	sorted := slices.SortedFunc(maps.Keys(pixels), func(a, b color.RGBA) int {
		return cmp.Or(len(pixels[b])-len(pixels[a]),
			cmp.Compare(a.R, b.R), cmp.Compare(a.G, b.G), cmp.Compare(a.B, b.B))
	})
	var palette color.Palette
	for _, c := range sorted[:min(len(sorted), maxColors)] {
		palette = append(palette, c)
	}
	return palette
}
