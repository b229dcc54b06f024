//go:build !withsite

package embedded

var packed []byte
