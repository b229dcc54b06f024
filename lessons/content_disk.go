//go:build disklessons

package lessons

import "os"

// Content is not embedded in the site builder, which runs in the root of the checkout. Its binary then stays
// the same when a lesson is edited, and so identifies the code that computed a cached result.
var Content = os.DirFS("lessons")
