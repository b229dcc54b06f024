//go:build slow

package testsize

const hasSlowTag = true
