package locale

// These tests cover errors that are put into words where they are shown.

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestErrorIsWordedWhereItIsShown(t *testing.T) {
	kafkaError := errors.New("NoNode")
	choice := NewMessage("at", "place", Quoted("a\n分区"), "error", Or([]any{1, Quoted("b"), "c"}))
	err := Join(nil, At("script:3", choice), At("zk get", kafkaError))
	assert.EqualError(t, err, `script:3: "a\n分区": 1, "b" or c`+"\nzk get: NoNode")
	assert.Equal(t, `script:3: “a\n分区”: 1、“b”或 c`+"\nzk get: NoNode", Describe(err, "zh"))
	assert.Equal(t, err.Error(), Describe(err, "fr"))
	assert.ErrorIs(t, err, kafkaError)
	assert.ErrorIs(t, err, choice)
	assert.NoError(t, Join(nil, nil))
}

func TestMapInputReachesNestedMessages(t *testing.T) {
	message := NewMessage("at", "place", Quoted("a"), "error", NewMessage("at", "place", "b", "error", Quoted("c")))
	assert.EqualError(t, message.MapInput(strings.ToUpper), `"A": b: "C"`)
	assert.EqualError(t, message, `"a": b: "c"`)
}

// Most errors are rare, so a wrong key or a missing argument could go unseen.
func TestEveryMessageMatchesItsTemplate(t *testing.T) {
	templates, used := errorCatalog("en").templates, map[string]bool{}
	literal := func(e ast.Expr) (text string) {
		if basic, ok := e.(*ast.BasicLit); ok {
			text, _ = strconv.Unquote(basic.Value)
		}
		return text
	}
	check := func(path string, call *ast.CallExpr) {
		key := "errors." + literal(call.Args[0])
		used[key], used[key+".one"] = true, true
		var names []string
		for i := 1; i < len(call.Args); i += 2 {
			names = append(names, "{"+literal(call.Args[i])+"}")
		}
		if assert.NotEmpty(t, templates[key], "%s: %s is not a literal key of a catalog", path, key) {
			assert.Equal(t, placeholders(templates[key]), placeholders(strings.Join(names, "")), key)
		}
	}
	require.NoError(t, filepath.WalkDir("../..", func(path string, entry fs.DirEntry, err error) error {
		if entry != nil && slices.Contains([]string{"node_modules", ".git", "out"}, entry.Name()) {
			return fs.SkipDir
		} else if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		for node := range ast.Preorder(file) {
			if call, ok := node.(*ast.CallExpr); ok {
				if selector, ok := call.Fun.(*ast.SelectorExpr); ok && selector.Sel.Name == "NewMessage" {
					check(path, call)
				}
			}
		}
		return err
	}))
	for key := range templates {
		isOwn := slices.Contains([]string{"errors.at", "errors.quoted", "errors.or", "errors.separator"}, key)
		assert.True(t, used[key] || isOwn, "%s is not used", key)
	}
}
