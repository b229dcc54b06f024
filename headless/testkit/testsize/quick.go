//go:build !slow

package testsize

const hasSlowTag = false
