package prose

import (
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// This file renders Markdown as HTML.

// Resolver returns the URL of a link whose scheme is "term", "lesson" or "page". An empty URL
// leaves the text without a link. The scheme "image" asks for the URL of an image, given its path.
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
		if image, ok := node.(*ast.Image); ok && err == nil {
			err = resolveImage(image, resolve)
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
	case "diagram":
		unwrap(link, `<span class="phrase" data-part="`+template.HTMLEscapeString(target)+`">`, "</span>")
		return nil
	case "term":
		link.SetAttributeString("class", "term")
		link.SetAttributeString("data-term", target)
	}
	url, err := resolve(scheme, target)
	link.Destination = []byte(url)
	if url == "" {
		unwrap(link, "", "")
	}
	return err
}

// unwrap replaces a link with its content, between two pieces of HTML.
func unwrap(link *ast.Link, before, after string) {
	verbatim := func(html string) []ast.Node {
		node := ast.NewString([]byte(html))
		node.SetCode(true)
		return []ast.Node{node}
	}
	parent := link.Parent()
	for _, node := range slices.Concat(verbatim(before), children(link), verbatim(after)) {
		parent.InsertBefore(parent, link, node)
	}
	parent.RemoveChild(parent, link)
}
