// Package view defines the schema of the state document and derives its display model.
//
// [State] describes every path in the document. The site's TypeScript types are generated from it
// ("go run ./site/build -types"), and a test checks it against real runs, so a component that
// writes a new path must also add it to State. In these types, omitempty marks a field that may be
// absent, and an enum tag lists the possible values of a string.
//
// [View] is the part of the document that this package writes: summaries of znodes, comparisons of
// the controller cache with ZooKeeper, and so on. Because it is recorded in the trace, the site can
// play a lesson without loading the simulator or knowing Kafka's data formats.
//
// The view is a pure function of the rest of the document. [Compute] evaluates that function from
// scratch, and a [Projector] maintains the result incrementally.
package view
