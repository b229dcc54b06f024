package fuzz

import (
	"slices"
	"strings"
)

// This file reduces a failing random script to the lines needed to reproduce the failure.

// shrinker minimizes a failing script by removing lines for as long as it still fails.
type shrinker struct {
	lines []string // each with its trailing newline
	fails func(script string) bool
}

func newShrinker(script string, fails func(script string) bool) *shrinker {
	return &shrinker{lines: slices.Collect(strings.Lines(script)), fails: fails}
}

func (s *shrinker) script() string { return strings.Join(s.lines, "") }

// tryKeep reduces the script to the given parts if the result still fails.
func (s *shrinker) tryKeep(parts ...[]string) bool {
	lines := slices.Concat(parts...)
	if !s.fails(strings.Join(lines, "")) {
		return false
	}
	s.lines = lines
	return true
}

// removeChunks removes runs of consecutive lines, halving their length as in delta debugging,
// until no single line can be removed.
func (s *shrinker) removeChunks() {
	for size := len(s.lines) / 2; size > 0; {
		removed := false
		for i := 0; i+size <= len(s.lines); {
			if s.tryKeep(s.lines[:i], s.lines[i+size:]) {
				removed = true
			} else {
				i += size
			}
		}
		if size > 1 || !removed {
			size /= 2
		}
	}
}

// removeLines removes single lines, last to first, until none can be removed.
func (s *shrinker) removeLines() {
	for removed := true; removed; {
		removed = false
		for i := len(s.lines) - 1; i >= 0; i-- {
			removed = s.tryKeep(s.lines[:i], s.lines[i+1:]) || removed
		}
	}
}

// removePairs removes lines that can only be removed together, such as a hold and its release.
func (s *shrinker) removePairs() {
	for i := range s.lines {
		for j := i + 1; j < len(s.lines); j++ {
			if s.tryKeep(s.lines[:i], s.lines[i+1:j], s.lines[j+1:]) {
				s.removePairs()
				return
			}
		}
	}
}

// removeClusterOptions removes the options of the cluster command that the failure does not need.
func (s *shrinker) removeClusterOptions() {
	if len(s.lines) == 0 || !strings.HasPrefix(s.lines[0], "cluster ") {
		return
	}
	words := strings.Fields(s.lines[0])
	for i := len(words) - 1; i > 1; i-- { // the first is the list of brokers
		fewer := slices.Delete(slices.Clone(words), i, i+1)
		if s.tryKeep([]string{strings.Join(fewer, " ") + "\n"}, s.lines[1:]) {
			words = fewer
		}
	}
}
