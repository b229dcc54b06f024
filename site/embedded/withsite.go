//go:build withsite

package embedded

import _ "embed"

// archive is the zipped site. headless/tools/release generates site.zip, which is not committed.
//
//go:embed site.zip
var archive []byte
