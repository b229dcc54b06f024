// Package site embeds the site's text, so that a binary can generate pages without a checkout.
package site

import "embed"

// Content holds the prose and the published conformance results.
//
//go:embed text fidelity/results
var Content embed.FS
