// Package memtest measures memory use in tests. The figures cover the whole process, so a test that
// uses them must not run in parallel with others.
package memtest

import "runtime"

// Allocated returns the number of bytes allocated while f runs.
func Allocated(f func()) int {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return int(after.TotalAlloc - before.TotalAlloc)
}

// LiveHeap returns the number of reachable heap bytes.
func LiveHeap() int {
	runtime.GC()
	runtime.GC() // sync.Pool contents survive one collection
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}
