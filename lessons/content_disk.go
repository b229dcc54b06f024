//go:build disklessons

package lessons

import "os"

// Content is this directory, for a program that runs in the root of the checkout. The Makefile builds the site
// builder with this tag, so that editing a lesson changes neither its binary nor the key of its cache.
var Content = os.DirFS("lessons")
