//go:build slow

package e2e

import (
	"time"

	"controllerscope/headless/testkit/testsize"
)

// This file sets how thorough the browser tests are: how many combinations they try and how long
// they wait before reporting a hang.

// hangTimeout limits a single wait for the browser. It only turns a hang into a useful failure,
// so it is far longer than any wait takes on a slow machine.
const hangTimeout = 2 * time.Minute

// sample returns every nth item starting at offset, or all items in an exhaustive run. Passing the
// index of an outer loop as the offset covers the diagonal of a matrix: every value of each
// dimension is tested, but not every combination.
func sample[T any](items []T, n, offset int) []T {
	if testsize.IsExhaustive() {
		return items
	}
	var picked []T
	for i := offset % n; i < len(items); i += n {
		picked = append(picked, items[i])
	}
	return picked
}
