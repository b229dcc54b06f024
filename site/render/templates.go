package render

// This file loads the HTML templates and defines the functions that they can call.

import (
	"bytes"
	"embed"
	"html/template"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"

	"controllerscope/core/locale"
)

//go:embed templates/*.html icons/*.svg
var templateFiles embed.FS

var templates = template.Must(template.New("").Funcs(template.FuncMap{
	"md":       markdown,
	"inlineMD": inlineMarkdown,
	"fill":     locale.Fill,
	"json":     func(v any) string { return string(toJSON(v)) },
	"icon":     inlineIcon,
	"dict":     dict,
	"add":      func(a, b int) int { return a + b },
}).ParseFS(templateFiles, "templates/*.html"))

// dict builds a map from alternating keys and values, to pass several arguments to a template.
func dict(pairs ...any) map[string]any {
	out := map[string]any{}
	for i := 0; i+1 < len(pairs); i += 2 {
		out[pairs[i].(string)] = pairs[i+1]
	}
	return out
}

// inlineIcon returns the markup of icons/NAME.svg. Icons are inlined so that they can use the
// page's colors.
func inlineIcon(name string) (template.HTML, error) {
	svg, err := templateFiles.ReadFile("icons/" + name + ".svg")
	return template.HTML(bytes.TrimSpace(svg)), err
}

var pageMarkdown = goldmark.New(
	goldmark.WithExtensions(extension.Table),
	goldmark.WithParserOptions(parser.WithAutoHeadingID()),
)

// markdown renders Markdown as HTML.
func markdown(text string) (template.HTML, error) {
	var b bytes.Buffer
	err := pageMarkdown.Convert([]byte(text), &b)
	return template.HTML(b.String()), err
}

// inlineMarkdown renders one paragraph of Markdown as HTML, without the p element.
func inlineMarkdown(text string) (template.HTML, error) {
	html, err := markdown(text)
	return template.HTML(strings.TrimSuffix(strings.TrimPrefix(string(html), "<p>"), "</p>\n")), err
}
