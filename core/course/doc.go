// Package course groups the packages that turn simulations into teaching material.
//
// Package lesson models a narrated walk through one or more traces, with questions along the way.
// Package exercise models graded work: per-student variants, submissions and the grader.
//
// Both describe events and answers with expressions over a trace, so the material can be checked
// against the simulation. Neither performs I/O; the content and its loader are in the top-level
// lessons package.
package course
