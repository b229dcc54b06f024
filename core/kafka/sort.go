package kafka

import (
	"cmp"
	"maps"
	"slices"
)

// SortedKeys returns the keys of m in ascending order, for deterministic iteration.
func SortedKeys[K cmp.Ordered, V any](m map[K]V) []K { return slices.Sorted(maps.Keys(m)) }

// SortedFunc returns the keys of m in the order defined by compare.
func SortedFunc[K comparable, V any](m map[K]V, compare func(a, b K) int) []K {
	return slices.SortedFunc(maps.Keys(m), compare)
}

// Sort is slices.SortStableFunc.
func Sort[E any](list []E, compare func(a, b E) int) { slices.SortStableFunc(list, compare) }
