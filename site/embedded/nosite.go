//go:build !withsite

package embedded

// archive is empty in development builds, which serve the site from disk.
var archive []byte
