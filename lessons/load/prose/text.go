package prose

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	extensionast "github.com/yuin/goldmark/extension/ast"

	"controllerscope/core/locale"
)

// This file renders Markdown as plain text for a terminal.

// Text renders Markdown as plain text. It wraps paragraphs, lists and tables at width columns.
func Text(source string, width int) string { return Links(nil).Text(source, width) }

// InlineText renders a single paragraph as one line.
func InlineText(source string) string { return Links(nil).InlineText(source) }

// Links words a link within the course, such as one to "lesson:03-election", for a reader who cannot click it.
// Without one, only the link's text remains.
type Links func(text, target string) string

// Text is like the function Text.
func (links Links) Text(source string, width int) string {
	d := parse(markdown.Parser(), source)
	d.links = links
	return d.block(d.root, width)
}

// InlineText is like the function InlineText.
func (links Links) InlineText(source string) string {
	d := parse(inlineParser, source)
	d.links = links
	return d.inline(d.root)
}

func (d document) block(node ast.Node, width int) string {
	switch node := node.(type) {
	case *ast.Paragraph, *ast.TextBlock, *ast.Heading:
		return Wrap(d.inline(node), width)
	case *ast.FencedCodeBlock, *ast.CodeBlock:
		return Indent("  ", strings.TrimRight(string(node.Lines().Value(d.source)), "\n"))
	case *ast.List:
		return d.list(node, width)
	case *extensionast.Table:
		return d.table(node, width)
	}
	var blocks []string
	for _, child := range children(node) {
		blocks = append(blocks, d.block(child, width))
	}
	return strings.Join(blocks, "\n\n")
}

func (d document) list(list *ast.List, width int) string {
	var items []string
	for i, item := range children(list) {
		marker := "- "
		if list.IsOrdered() {
			marker = fmt.Sprintf("%d. ", list.Start+i)
		}
		items = append(items, Indent(marker, d.block(item, width-len(marker))))
	}
	return strings.Join(items, "\n")
}

const columnGap = 2

// columnWidths fits a table into a width, as far as its words allow. The widest columns give way first, and
// short cells such as "Broker 2" are wrapped last.
func (d document) columnWidths(table *extensionast.Table, width int) []int {
	const short = 12
	count, total := len(table.Alignments), -columnGap
	widths, shortCells, longestWords := make([]int, count), make([]int, count), make([]int, count)
	for i := range widths {
		for j, row := range children(table) {
			text := d.inline(children(row)[i])
			widths[i] = max(widths[i], locale.Columns(text))
			if j > 0 {
				shortCells[i] = max(shortCells[i], min(locale.Columns(text), short))
			}
			for _, word := range unbreakable.FindAllString(text, -1) {
				longestWords[i] = max(longestWords[i], locale.Columns(strings.TrimSpace(word)))
			}
		}
		total += widths[i] + columnGap
	}
	for _, floors := range [][]int{shortCells, longestWords} {
		for limit := slices.Max(widths); limit > 0; limit-- {
			for i := range widths {
				if total > width && widths[i] == limit && limit > max(floors[i], longestWords[i]) {
					widths[i], total = limit-1, total-1
				}
			}
		}
	}
	return widths
}

// table aligns the columns itself, because text/tabwriter assumes that all characters are as wide.
func (d document) table(table *extensionast.Table, width int) string {
	widths := d.columnWidths(table, width)
	var lines []string
	for _, row := range children(table) {
		first, left := len(lines), 0
		for i, cell := range children(row) {
			for j, text := range strings.Split(Wrap(d.inline(cell), widths[i]), "\n") {
				if first+j == len(lines) {
					lines = append(lines, "")
				}
				line := &lines[first+j]
				if text != "" {
					*line += strings.Repeat(" ", left-locale.Columns(*line)) + text
				}
			}
			left += widths[i] + columnGap
		}
	}
	return strings.Join(lines, "\n")
}

func (d document) inline(node ast.Node) string {
	if leaf, ok := node.(*ast.Text); ok {
		if leaf.SoftLineBreak() || leaf.HardLineBreak() {
			return d.value(leaf) + " "
		}
		return d.value(leaf)
	}
	content := d.inlineContent(node)
	if link, ok := node.(*ast.Link); ok && strings.HasPrefix(string(link.Destination), "https:") {
		return fmt.Sprintf("%s (%s)", content, link.Destination)
	} else if ok && d.links != nil {
		return d.links(content, string(link.Destination))
	}
	if node.Kind() == ast.KindImage {
		return "[" + content + "]"
	}
	return content
}

func (d document) inlineContent(node ast.Node) string {
	var out strings.Builder
	for _, child := range children(node) {
		text := d.inline(child)
		if strings.HasSuffix(out.String(), "）") { // as Links may add to a Latin word that a space follows
			text = strings.TrimPrefix(text, " ")
		}
		out.WriteString(text)
	}
	return out.String()
}

// unbreakable matches a word or a Chinese character, with its punctuation and leading spaces.
var unbreakable = regexp.MustCompile(` *[（“《]*(\p{Han}|[^ \p{Han}（“《，。、；：]+|.)[，。、；：？！）”》]*`)

// Wrap breaks a line of plain text into lines of at most width columns, without splitting words.
func Wrap(text string, width int) string {
	var out strings.Builder
	used := 0
	for _, word := range unbreakable.FindAllString(text, -1) {
		if used > 0 && used+locale.Columns(word) > width {
			out.WriteByte('\n')
			word, used = strings.TrimLeft(word, " "), 0
		}
		out.WriteString(word)
		used += locale.Columns(word)
	}
	return out.String()
}

// Indent puts marker before the first line of text and aligns the other lines with it.
func Indent(marker, text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if i > 0 && line != "" {
			lines[i] = strings.Repeat(" ", locale.Columns(marker)) + line
		}
	}
	return marker + strings.Join(lines, "\n")
}
