// Package view defines the schema of the state document and derives values from it.
//
// [State] describes every path in the document. The site's TypeScript types are generated from it
// ("go run ./site/build -types"), and a test checks it against real runs, so a component that
// writes a new path must also add it to State. In these types, omitempty marks a field that may be
// absent, and an enum tag lists the possible values of a string.
//
// A trace records facts only. Conclusions, such as whether a controller is a zombie or its cache is
// stale, are functions of a document that callers evaluate when they need them. Scripts can write
// anything to a znode, so these functions treat malformed data as if it were absent.
package view
