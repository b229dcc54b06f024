package zktest

import "slices"

// This file reduces a failing ZooKeeper test case to the steps needed to reproduce the failure.

// Shrink minimizes a failing case. It removes ever shorter runs of steps while fails returns true,
// until no single step or pair of steps can be removed. The fails function must return false for a
// case that cannot run.
func Shrink(c Case, fails func(*Case) bool) Case {
	for size := max(1, len(c.Steps)/2); size > 0; {
		dropped := false
		for from := 0; from+size <= len(c.Steps); {
			if smaller := c.without(from, from+size); len(smaller.Steps) > 0 && fails(&smaller) {
				c, dropped = smaller, true
				continue
			}
			from += size
		}
		if !dropped || size > 1 {
			size /= 2
		}
	}
	for second := 1; second < len(c.Steps); second++ {
		for first := range second { // for example, a close and the following open
			smaller := c.without(second, second+1)
			if smaller = smaller.without(first, first+1); len(smaller.Steps) > 0 && fails(&smaller) {
				return Shrink(smaller, fails)
			}
		}
	}
	return c
}

// without returns a copy of c without Steps[from:to].
func (c Case) without(from, to int) Case {
	c.Steps = slices.Delete(slices.Clone(c.Steps), from, to)
	return c
}
