package prose

import (
	"html/template"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// This file renders Markdown as HTML.

// Resolver returns the URL of a link whose scheme is "term", "lesson" or "page". An empty URL
// leaves the text without a link.
type Resolver func(scheme, target string) (string, error)

// HTML renders Markdown. It fails on anything that Check rejects, so the result is safe to insert
// into a page.
func HTML(source string, resolve Resolver) (template.HTML, error) {
	out, err := parse(markdown.Parser(), source).html(resolve)
	return template.HTML(out), err
}

// InlineHTML is like HTML for a single paragraph, and omits the enclosing element.
func InlineHTML(source string, resolve Resolver) (template.HTML, error) {
	out, err := parse(inlineParser, source).html(resolve)
	return template.HTML(strings.TrimSuffix(strings.TrimPrefix(out, "<p>"), "</p>")), err
}

func (d document) html(resolve Resolver) (string, error) {
	for _, node := range descendants(d.root) {
		err := d.check(node)
		if link, ok := node.(*ast.Link); ok && err == nil {
			err = resolveLink(link, resolve)
		}
		if err != nil {
			return "", err
		}
	}
	var out strings.Builder
	err := markdown.Renderer().Render(&out, d.source, d.root)
	return strings.TrimSpace(out.String()), err
}

// ResolveLinks resolves the term:, lesson: and page: links of Markdown that was parsed elsewhere. It
// leaves other links as they are.
func ResolveLinks(root ast.Node, resolve Resolver) error {
	for _, node := range descendants(root) {
		if link, ok := node.(*ast.Link); ok && linkTarget.Match(link.Destination) {
			if err := resolveLink(link, resolve); err != nil {
				return err
			}
		}
	}
	return nil
}

func resolveLink(link *ast.Link, resolve Resolver) error {
	scheme, target, _ := strings.Cut(string(link.Destination), ":")
	switch scheme {
	case "https":
		return nil
	case "term":
		link.SetAttributeString("class", "term")
		link.SetAttributeString("data-term", target)
	}
	url, err := resolve(scheme, target)
	link.Destination = []byte(url)
	if url == "" {
		parent := link.Parent()
		for _, child := range children(link) {
			parent.InsertBefore(parent, link, child)
		}
		parent.RemoveChild(parent, link)
	}
	return err
}
