// Package prose renders the Markdown of lessons, as HTML for the site and as text for the terminal.
//
// The dialect is CommonMark with tables, but without raw HTML. A link leads to an HTTPS
// URL, a glossary term (term:ID), a lesson (lesson:ID or lesson:ID#STEP) or another page of the site
// (page:PATH). A link to diagram:ID marks a phrase that stands for a part of the cluster diagram.
// An image is a file in the same folder as the Markdown.
package prose

import (
	"bytes"
	"errors"
	"fmt"
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	coursesource "controllerscope/core/course/source"
)

var (
	// The site's Content Security Policy forbids the style attributes that align cells by default.
	markdown = goldmark.New(goldmark.WithExtensions(
		extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))))
	// inlineParser knows only paragraphs, so that an answer such as "2." does not become a list.
	inlineParser = parser.NewParser(
		parser.WithBlockParsers(util.Prioritized(parser.NewParagraphParser(), 0)),
		parser.WithInlineParsers(parser.DefaultInlineParsers()...))
	linkTarget   = regexp.MustCompile(`^(https://.+|term:[\w-]+|lesson:[\w-]+(#[\w-]+)?|page:([\w-]+/)+(#.+)?)$`)
	phraseTarget = regexp.MustCompile(`^diagram:(\S+)$`)
)

// document is parsed Markdown.
type document struct {
	source []byte
	root   ast.Node
	links  Links // for plain text; may be nil
}

// parse parses source and removes the line breaks that would show up as spaces in Chinese text.
func parse(p parser.Parser, source string) document {
	d := document{source: []byte(source)}
	d.root = p.Parse(text.NewReader(d.source))
	var before string
	var lineEnd *ast.Text
	for _, node := range descendants(d.root) {
		leaf, ok := node.(*ast.Text)
		if !ok {
			continue
		}
		if value := d.value(leaf); value != "" {
			if lineEnd != nil {
				lineEnd.SetSoftLineBreak(coursesource.NeedsSpace(before, value))
			}
			before, lineEnd = value, nil
		}
		if leaf.SoftLineBreak() {
			lineEnd = leaf
		}
	}
	return d
}

// value returns the characters that a text node stands for.
func (d document) value(node *ast.Text) string {
	if node.IsRaw() {
		return strings.ReplaceAll(string(node.Value(d.source)), "\n", " ")
	}
	return html.UnescapeString(string(util.UnescapePunctuations(node.Value(d.source))))
}

func children(node ast.Node) []ast.Node {
	var nodes []ast.Node
	for child := node.FirstChild(); child != nil; child = child.NextSibling() {
		nodes = append(nodes, child)
	}
	return nodes
}

// descendants returns the nodes below node in document order.
func descendants(node ast.Node) []ast.Node {
	var nodes []ast.Node
	for _, child := range children(node) {
		nodes = append(append(nodes, child), descendants(child)...)
	}
	return nodes
}

// Check reports the constructs in a Markdown file that would not render as its author meant.
func Check(file, source string) error {
	d := parse(markdown.Parser(), source)
	return d.report(file, d.check)
}

// CheckLinks reports the links in a Markdown file that do not resolve.
func CheckLinks(file, source string, resolve Resolver) error {
	return parse(markdown.Parser(), source).report(file, func(node ast.Node) error {
		if link, ok := node.(*ast.Link); ok {
			return resolveLink(link, resolve)
		}
		return nil
	})
}

// report returns the first problem that check finds on each line.
func (d document) report(file string, check func(ast.Node) error) error {
	var problems []error
	offset, line, reported := 0, 1, 0
	for _, node := range descendants(d.root) {
		if next := node.Pos(); next > offset {
			line += bytes.Count(d.source[offset:next], []byte("\n"))
			offset = next
		}
		if err := check(node); err != nil && line != reported {
			problems, reported = append(problems, fmt.Errorf("%s:%d: %w", file, line, err)), line
		}
	}
	return errors.Join(problems...)
}

func (d document) check(node ast.Node) error {
	switch node := node.(type) {
	case *ast.RawHTML, *ast.HTMLBlock, *ast.AutoLink:
		return errors.New("raw HTML is not supported; put text with <angle brackets> in backticks")
	case *ast.Image:
		return d.checkImage(node)
	case *ast.Link:
		if !linkTarget.Match(node.Destination) && !phraseTarget.Match(node.Destination) {
			return fmt.Errorf("invalid link %q (want https://…, term:ID, lesson:ID#STEP, page:PATH/ or diagram:ID)",
				node.Destination)
		}
	case *ast.Text:
		// CommonMark does not end emphasis between punctuation and a letter, which is common in Chinese.
		rest := d.source[node.Segment.Start:min(node.Segment.Stop+1, len(d.source))]
		if !node.IsRaw() && bytes.Contains(rest, []byte("**")) {
			return errors.New("unmatched **; move punctuation, code and links at its edges outside the bold text")
		}
	}
	return nil
}
