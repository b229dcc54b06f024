package scenario

// This file embeds the references for course authors who have no checkout.

import _ "embed"

// Reference is the Markdown documentation of commands and expressions.
//
//go:embed README.md
var Reference string

// TraceReference is the Markdown list of the events and the state that expressions can name.
//
//go:embed TRACE.md
var TraceReference string
