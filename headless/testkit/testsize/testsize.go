// Package testsize decides how thorough a test run is. There are three sizes:
//
//	quick       go test ./...                 Small samples of random scripts and variants.
//	slow        go test -tags slow ./...      Larger samples, and the slow tests. CI runs this size.
//	exhaustive  CONTROLLERSCOPE_TEST_ALL=1    With the tag, full matrices and soak tests, as in "make test-all".
//
// A test file that has only slow tests starts with "//go:build slow", which also saves compiling it.
// At any size, package need decides whether the tests that need more than Go are run.
package testsize

import (
	"math/rand/v2"
	"os"
	"strconv"
	"testing"
)

// IsExhaustive reports whether tests run in full instead of being sampled.
func IsExhaustive() bool { return os.Getenv("CONTROLLERSCOPE_TEST_ALL") != "" }

// Pick returns the value for the size of this run, such as a number of random scripts.
func Pick[T any](quick, slow, exhaustive T) T {
	switch {
	case IsExhaustive():
		return exhaustive
	case hasSlowTag:
		return slow
	}
	return quick
}

// Sample returns every third item in a quick run, and otherwise all of them. It is for a test that checks one
// property on many inputs, and not for a table in which each case has its own point.
func Sample[T any](items []T) []T {
	var sample []T
	for i := 0; i < len(items); i += Pick(3, 1, 1) {
		sample = append(sample, items[i])
	}
	return sample
}

// Seed returns the seed for a test of random faults, and logs it. It is fixed, so that every run checks the same
// faults, except in an exhaustive run, which searches for new ones. CONTROLLERSCOPE_TEST_SEED overrides both.
func Seed(t testing.TB) uint64 {
	t.Helper()
	seed := Pick(1, 1, rand.Uint64())
	if text := os.Getenv("CONTROLLERSCOPE_TEST_SEED"); text != "" {
		var err error
		if seed, err = strconv.ParseUint(text, 10, 64); err != nil {
			t.Fatalf("CONTROLLERSCOPE_TEST_SEED: %v", err)
		}
	}
	t.Log("seed", seed)
	return seed
}

// SkipIfQuick skips a slow test that shares its file with quick ones.
func SkipIfQuick(t testing.TB, reason string) {
	t.Helper()
	if Pick(true, false, false) {
		t.Skipf("%s: run it with -tags slow", reason)
	}
}
