//go:build withsite

package embedded

import _ "embed"

// packed is written by headless/tools/release before it compiles, and never committed.
//
//go:embed site.zip
var packed []byte
