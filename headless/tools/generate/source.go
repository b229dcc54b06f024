package main

// This file reads the type declarations of a package.

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
)

// declaration is a type declaration.
type declaration struct {
	name, file, doc string
	line            int
	typ             ast.Expr
	values          []string // the string constants of this type
}

// field is a field of a struct.
type field struct {
	name, doc string // name is empty for an embedded field
	typ       ast.Expr
	tag       reflect.StructTag
}

// pkg holds the type declarations of a package in source order.
type pkg []*declaration

func parsePackage(dir string) (pkg, error) {
	names, _ := filepath.Glob(filepath.Join(dir, "*.go")) // the pattern is well-formed
	if len(names) == 0 {
		return nil, fmt.Errorf("no Go files in %s; run this from the repository's root", dir)
	}
	var p pkg
	files := token.NewFileSet()
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") || strings.HasSuffix(name, "_gen.go") {
			continue
		}
		file, err := parser.ParseFile(files, name, nil, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		for _, decl := range file.Decls {
			if decl, ok := decl.(*ast.GenDecl); ok {
				p.add(decl, filepath.Base(name), files.Position(decl.Pos()).Line)
			}
		}
	}
	return p, nil
}

func (p *pkg) add(decl *ast.GenDecl, file string, line int) {
	for _, spec := range decl.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			*p = append(*p, &declaration{
				name: spec.Name.Name, file: file, line: line, doc: decl.Doc.Text(), typ: spec.Type,
			})
		case *ast.ValueSpec:
			if enum := p.find(spec.Type); enum != nil && len(spec.Values) == 1 {
				enum.values = append(enum.values, strings.Trim(types.ExprString(spec.Values[0]), `"`))
			}
		}
	}
}

// find returns the declaration that a type expression names, or nil.
func (p pkg) find(typ ast.Expr) *declaration {
	ident, ok := typ.(*ast.Ident)
	if i := slices.IndexFunc(p, func(d *declaration) bool { return ok && d.name == ident.Name }); i >= 0 {
		return p[i]
	}
	return nil
}

// fields returns the fields of a struct, or nil for another type.
func (d *declaration) fields() []field {
	structType, ok := d.typ.(*ast.StructType)
	if !ok {
		return nil
	}
	var fields []field
	for _, source := range structType.Fields.List {
		f := field{doc: cmp.Or(source.Doc, source.Comment).Text(), typ: source.Type}
		if source.Tag != nil {
			f.tag = reflect.StructTag(strings.Trim(source.Tag.Value, "`"))
		}
		if len(source.Names) == 0 {
			fields = append(fields, f)
		}
		for _, name := range source.Names {
			f.name = name.Name
			fields = append(fields, f)
		}
	}
	return fields
}

func (f field) jsonName() string {
	name, _, _ := strings.Cut(f.tag.Get("json"), ",")
	return name
}

// keys returns what the keys of a field's nested maps are, outermost first.
func (f field) keys() []string { return strings.Split(f.tag.Get("key"), ",") }
