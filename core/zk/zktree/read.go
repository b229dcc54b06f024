// This file parses ZooKeeper snapshots in the zktree text format.

package zktree

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/core/zk"
)

// Error reports an invalid line in a zktree file. It quotes nothing but znode paths, because any
// other part of a malformed line may be a secret.
type Error struct {
	File string
	Line int // 1-based
	Err  error
}

func (e *Error) Error() string { return e.Text("en") }

// Text implements [locale.Translatable].
func (e *Error) Text(language string) string {
	return fmt.Sprintf("%s:%d: %s", e.File, e.Line, locale.Describe(e.Err, language))
}

func (e *Error) Unwrap() error { return e.Err }

// ErrHeader is wrapped by the error for a file that does not start with Format.
var ErrHeader error = locale.NewMessage("zktree.header", "format", Format)

// reader holds the state of the parser.
type reader struct {
	file     string
	line     int
	tree     Tree
	index    map[string]int // position in tree, by path
	lines    []int          // line number of each znode in tree
	children []int32        // child count of each znode in tree
}

// at adds the current position to err.
func (r *reader) at(err error) error { return &Error{r.file, r.line, err} }

// Read parses text and returns the sorted tree, which is nil if there are no znodes. Errors have
// type *Error and use file as the location.
//
// The dump of a chroot may have an ordinary znode named /zookeeper. Read omits that subtree: a tree
// is loaded at the root, where the name is reserved, and Kafka never reads it.
func Read(file, text string) (Tree, error) {
	size := strings.Count(text, " creates=")
	r := &reader{file: file, tree: slices.Grow(Tree(nil), size), index: make(map[string]int, size)}
	sawHeader := false
	for line := range strings.Lines(text) {
		r.line++
		// A terminal pads the lines that are copied from it. Data that ends in a space is written in quotes.
		line = strings.TrimRight(line, " \t\r\n")
		switch {
		case strings.TrimSpace(line) == "" || line[0] == '#':
		case !sawHeader && strings.TrimSpace(line) != Format:
			return nil, r.at(locale.NewMessage("zktree.invalidHeader", "header", ErrHeader))
		case !sawHeader:
			sawHeader = true
		default:
			if err := r.parseNode(line); err != nil {
				return nil, err
			}
		}
	}
	if !sawHeader {
		r.line++
		return nil, r.at(locale.NewMessage("zktree.missingHeader", "header", ErrHeader))
	}
	for i, n := range r.tree {
		if n.Creates < r.children[i] {
			r.line = r.lines[i]
			return nil, r.at(locale.NewMessage("zktree.childCount",
				"path", n.Path, "children", r.children[i], "creates", n.Creates))
		}
	}
	r.tree = slices.DeleteFunc(r.tree, func(n zk.SnapshotNode) bool { return zk.IsSystemPath(n.Path) })
	if len(r.tree) == 0 {
		return nil, nil // whether or not space was reserved
	}
	r.tree.Sort()
	return r.tree, nil
}

// parseNode parses one line and adds its znode to the tree.
func (r *reader) parseNode(line string) error {
	n := zk.SnapshotNode{Version: -1, Creates: -1}
	path, rest, err := cutPath(line)
	if err != nil {
		return r.at(err)
	}
	n.Path = path
	for rest != "" {
		var key string
		if key, rest, err = r.parseField(&n, rest); err != nil {
			return r.at(err)
		}
		if key == "data" || key == "quoted" {
			break
		}
	}
	if n.Version < 0 || n.Creates < 0 {
		return r.at(locale.NewMessage("zktree.missingFields"))
	}
	return r.add(n)
}

// cutPath splits line after its leading path, which may be quoted.
func cutPath(line string) (path, rest string, err error) {
	if !strings.HasPrefix(line, `"`) {
		path, rest, _ = strings.Cut(line, " ")
		return path, rest, nil
	}
	quoted, err := strconv.QuotedPrefix(line)
	if err == nil {
		path, err = strconv.Unquote(quoted)
	}
	if err != nil {
		return "", "", locale.NewMessage("zktree.invalidQuotedPath")
	}
	return path, strings.TrimPrefix(line[len(quoted):], " "), nil
}

// maxCreates is the largest count that fits in Stat.Cversion, which holds twice the count.
const maxCreates = math.MaxInt32 / 2

// parseField parses the first KEY=VALUE pair of text into n.
func (r *reader) parseField(n *zk.SnapshotNode, text string) (key, rest string, err error) {
	key, value, found := strings.Cut(text, "=")
	switch {
	case !found:
		key = ""
	case key == "data":
		n.Data = []byte(value)
		return key, "", nil
	case key == "quoted":
		data, err := strconv.Unquote(value)
		if err != nil {
			return "", "", locale.NewMessage("zktree.invalidQuotedData")
		}
		n.Data = []byte(data)
		return key, "", nil
	}
	value, rest, _ = strings.Cut(value, " ")
	switch key {
	case "version", "creates":
		limit := int64(math.MaxInt32)
		if key == "creates" {
			limit = maxCreates
		}
		number, err := strconv.ParseInt(value, 10, 32)
		if err != nil || number < 0 || number > limit {
			return "", "", locale.NewMessage("zktree.invalidNumber", "key", key, "max", limit)
		}
		if key == "version" {
			n.Version = int32(number)
		} else {
			n.Creates = int32(number)
		}
	case "owner":
		id, err := strconv.ParseUint(value, 0, 64)
		if err != nil || id == 0 {
			return "", "", locale.NewMessage("zktree.invalidOwner")
		}
		n.Owner = zk.SessionID(id)
	default:
		return "", "", locale.NewMessage("zktree.invalidField")
	}
	return key, rest, nil
}

// add validates n against the preceding znodes and appends it to the tree.
func (r *reader) add(n zk.SnapshotNode) error {
	if err := checkPath(n.Path); err != nil {
		return r.at(err)
	}
	if _, duplicate := r.index[n.Path]; duplicate {
		return r.at(locale.NewMessage("zktree.duplicate", "path", n.Path))
	}
	if n.Path == "/" && (len(r.tree) > 0 || n.Owner != 0) {
		return r.at(locale.NewMessage("zktree.invalidRoot"))
	}
	if cut := strings.LastIndexByte(n.Path, '/'); cut > 0 {
		parent, found := r.index[n.Path[:cut]]
		if !found {
			return r.at(locale.NewMessage("zktree.missingParent", "path", n.Path, "parent", n.Path[:cut]))
		}
		if r.tree[parent].Owner != 0 {
			return r.at(locale.NewMessage("zktree.ephemeralParent", "path", n.Path))
		}
		r.children[parent]++
	} else if root, found := r.index["/"]; found && n.Path != "/" {
		r.children[root]++
	}
	r.index[n.Path] = len(r.tree)
	r.tree = append(r.tree, n)
	r.lines = append(r.lines, r.line)
	r.children = append(r.children, 0)
	return nil
}

// checkPath returns an error unless path is a valid znode path.
func checkPath(path string) error {
	switch {
	case path == "/":
		return nil
	case !strings.HasPrefix(path, "/"):
		return locale.NewMessage("zktree.relativePath")
	}
	for name := range strings.SplitSeq(path[1:], "/") {
		if name == "" || name == "." || name == ".." {
			return locale.NewMessage("zktree.invalidComponent", "path", locale.Quoted(truncate(path)))
		}
	}
	for _, c := range path {
		if c <= 0x1F || c >= 0x7F && c <= 0x9F || c >= 0xD800 && c <= 0xF8FF || c >= 0xFFF0 {
			return locale.NewMessage("zktree.invalidCharacter",
				"path", locale.Quoted(truncate(path)), "character", strconv.QuoteRune(c))
		}
	}
	return nil
}

// truncate shortens text for use in an error message.
func truncate(text string) string {
	const limit = 60
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:limit]) + "…"
	}
	return text
}
