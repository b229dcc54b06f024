package render

import (
	"bytes"
	"cmp"
	"html/template"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/text"

	"controllerscope/lessons/load/prose"
)

// This file renders Markdown as HTML with automatic links to the glossary.

// termLinker renders the Markdown of one page and links the first mention of each glossary term to
// its definition. The front end does the same for text that it renders at run time.
type termLinker struct {
	matcher *termMatcher
	resolve prose.Resolver
	home    string          // URL of the language root
	linked  map[string]bool // IDs of the terms already linked on this page
}

// termMatcher finds the glossary terms of one language in text.
type termMatcher struct {
	pattern *regexp.Regexp
	termIDs map[string]string // by lowercase alias
}

func newTermMatcher(terms map[string]termTooltip) *termMatcher {
	termIDs := map[string]string{}
	var aliases []string
	for id, term := range terms {
		for _, alias := range term.Aliases {
			termIDs[strings.ToLower(alias)] = id
			aliases = append(aliases, regexp.QuoteMeta(alias))
		}
	}
	// The first matching alternative wins, so "session expiry" must precede "session".
	slices.SortFunc(aliases, func(a, b string) int {
		return cmp.Or(len(b)-len(a), strings.Compare(a, b))
	})
	pattern := regexp.MustCompile("(?i)" + strings.Join(aliases, "|"))
	return &termMatcher{pattern: pattern, termIDs: termIDs}
}

func (m *termMatcher) newLinker(home string, resolve prose.Resolver) *termLinker {
	return &termLinker{matcher: m, resolve: resolve, home: home, linked: map[string]bool{}}
}

// Markdown renders content as HTML, linking the terms that the page has not mentioned yet.
func (l *termLinker) Markdown(content string) (template.HTML, error) {
	source := []byte(content)
	doc := pageMarkdown.Parser().Parse(text.NewReader(source))
	for _, node := range linkableText(doc) {
		l.insertLinks(node, source)
	}
	if err := prose.ResolveLinks(doc, l.resolve); err != nil {
		return "", err
	}
	var out bytes.Buffer
	err := pageMarkdown.Renderer().Render(&out, source, doc)
	return template.HTML(out.String()), err
}

// linkableText returns the text nodes outside headings, links, code and images.
func linkableText(node ast.Node) []*ast.Text {
	switch node.Kind() {
	case ast.KindHeading, ast.KindLink, ast.KindAutoLink, ast.KindCodeSpan, ast.KindImage:
		return nil
	case ast.KindText:
		return []*ast.Text{node.(*ast.Text)}
	}
	var nodes []*ast.Text
	for child := node.FirstChild(); child != nil; child = child.NextSibling() {
		nodes = append(nodes, linkableText(child)...)
	}
	return nodes
}

// insertLinks splits node at each new term. The node itself keeps the text after the last link.
func (l *termLinker) insertLinks(node *ast.Text, source []byte) {
	offset, line, parent := node.Segment.Start, node.Segment.Value(source), node.Parent()
	for _, match := range l.matcher.pattern.FindAllIndex(line, -1) {
		start, end := match[0], match[1]
		id := l.matcher.termIDs[strings.ToLower(string(line[start:end]))]
		if l.linked[id] || insideWord(line, start) || insideWord(line, end) {
			continue
		}
		l.linked[id] = true
		before := ast.NewTextSegment(text.NewSegment(node.Segment.Start, offset+start))
		link := ast.NewLink()
		link.Destination = []byte(l.home + "glossary/#" + id)
		link.SetAttributeString("class", []byte("term"))
		link.AppendChild(link, ast.NewTextSegment(text.NewSegment(offset+start, offset+end)))
		parent.InsertBefore(parent, node, before)
		parent.InsertBefore(parent, node, link)
		node.Segment = node.Segment.WithStart(offset + end)
	}
}

// insideWord reports whether offset splits an ASCII word. Chinese has no spaces between words, so
// a Chinese term may start and end anywhere.
func insideWord(line []byte, offset int) bool {
	before, _ := utf8.DecodeLastRune(line[:offset])
	after, _ := utf8.DecodeRune(line[offset:])
	return isWordCharacter(before) && isWordCharacter(after)
}

func isWordCharacter(r rune) bool {
	return r < utf8.RuneSelf && (unicode.IsLetter(r) || unicode.IsDigit(r) || r == '_')
}
