package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// This file parses the project's own Go packages so that pages can quote them.

// inspectPackage calls visit for every syntax node in the non-test files of one of our Go packages.
// Pages use it to quote comments and file names from the code, so that they cannot go stale. dir
// and the file passed to visit are relative to the repository root.
func (b *builder) inspectPackage(dir string, visit func(file string, node ast.Node)) error {
	root := filepath.Join(b.site, "..")
	entries, err := os.ReadDir(filepath.Join(root, dir))
	if err != nil {
		return err
	}
	for _, entry := range entries {
		file := path.Join(dir, entry.Name())
		if path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go") {
			continue
		}
		const mode = parser.ParseComments | parser.SkipObjectResolution
		tree, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, file), nil, mode)
		if err != nil {
			return err
		}
		for node := range ast.Preorder(tree) {
			visit(file, node)
		}
	}
	return nil
}
