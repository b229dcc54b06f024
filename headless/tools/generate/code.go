package main

// This file generates the list of events and the typed paths of the state document.

import (
	"fmt"
	"go/ast"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// events returns the exported structs that embed the marker of events, directly or not.
func (p pkg) events() []*declaration {
	return slices.DeleteFunc(slices.Clone(p), func(d *declaration) bool {
		return !ast.IsExported(d.name) || !p.isEvent(d)
	})
}

func (p pkg) isEvent(d *declaration) bool {
	return d != nil && (d.name == "event" || slices.ContainsFunc(d.fields(), func(f field) bool {
		return f.name == "" && p.isEvent(p.find(f.typ))
	}))
}

func eventList(events pkg) string {
	var b strings.Builder
	b.WriteString("package events\n\n// all has a value of every event type.\nvar all = []Event{\n")
	for _, event := range events.events() {
		fmt.Fprintf(&b, "%s{},\n", event.name)
	}
	return b.String() + "}\n"
}

// rootType is the struct that declares the top level of the state document.
const rootType = "document"

// isSubtree reports whether d is one of the unexported structs that make up the state document.
func isSubtree(d *declaration) bool {
	return d != nil && d.file == "schema.go" && !ast.IsExported(d.name)
}

type pathWriter struct {
	strings.Builder
	state  pkg
	leaves map[string]bool // the types of the values at leaves
}

// checkTags reports a field of the state document that lacks a tag.
func checkTags(state pkg) error {
	for _, d := range slices.DeleteFunc(slices.Clone(state), func(d *declaration) bool { return !isSubtree(d) }) {
		for _, f := range d.fields() {
			levels := 0
			for m, ok := f.typ.(*ast.MapType); ok; m, ok = m.Value.(*ast.MapType) {
				levels++
			}
			where := fmt.Sprintf("%s/%s:%d: %s.%s", stateDir, d.file, d.line, d.name, f.name)
			switch {
			case f.jsonName() == "":
				return fmt.Errorf(`%s needs a tag such as json:"%s,omitempty"`, where, argumentName(f.name))
			case levels > 0 && (f.tag.Get("key") == "" || len(f.keys()) < levels):
				return fmt.Errorf(`%s needs a tag for the keys of each map, such as key:"broker,partition"`, where)
			}
		}
	}
	return nil
}

func paths(state pkg) string {
	w := &pathWriter{state: state, leaves: map[string]bool{}}
	for _, d := range state {
		if isSubtree(d) {
			w.writeSubtree(d)
		}
	}
	w.WriteString("\n// leafValues has a value of every type that a leaf holds.\nvar leafValues = []any{\n")
	for _, typ := range slices.Sorted(maps.Keys(w.leaves)) {
		fmt.Fprintf(w, "*new(%s),\n", typ)
	}
	imports := `import "controllerscope/core/kafka"`
	if strings.Contains(w.String(), "Leaf[zk.") {
		imports += "\n" + `import "controllerscope/core/zk"`
	}
	return "package state\n\n" + imports + "\n" + w.String() + "}\n"
}

func (w *pathWriter) writeSubtree(d *declaration) {
	name := pathTypeName(d)
	if d.name != rootType {
		w.writeComment(fmt.Sprintf("%s is the path of a subtree of type %s.", name, d.name))
		fmt.Fprintf(w, "type %s struct{ Node }\n", name)
	}
	for _, f := range d.fields() {
		typ, receiver, self := w.pathType(f.typ), "", f.name
		if f.doc == "" {
			f.doc = fmt.Sprintf("%s is the path of %q.", f.name, f.jsonName())
		}
		w.writeComment(f.doc)
		if d.name == rootType {
			fmt.Fprintf(w, "var %s = %s{Node{Path{%q}}}\n", f.name, typ, f.jsonName())
		} else {
			receiver, self = "(p "+name+") ", "p."+f.name+"()"
			fmt.Fprintf(w, "func %s%s() %s {\nreturn %[3]s{p.child(%q)}\n}\n", receiver, f.name, typ, f.jsonName())
		}
		w.writeElement(f, receiver, self)
	}
}

// writeElement adds a shortcut for a map with a plural name: Broker(id) is Brokers.At(id).
func (w *pathWriter) writeElement(f field, receiver, self string) {
	singular, plural := strings.CutSuffix(f.name, "s")
	if strings.HasSuffix(singular, "che") || strings.HasSuffix(singular, "xe") {
		singular = strings.TrimSuffix(singular, "e")
	}
	if stem, ok := strings.CutSuffix(singular, "ie"); ok {
		singular = stem + "y"
	}
	var params []string
	typ := f.typ
	for m, ok := typ.(*ast.MapType); ok; m, ok = typ.(*ast.MapType) {
		key := f.keys()[len(params)]
		if slices.Contains(params, key) {
			key += "2"
		}
		params, self, typ = append(params, key), self+".At("+key+")", m.Value
	}
	if plural && len(params) > 0 {
		w.writeComment(fmt.Sprintf("%s is the path of one element of %s.", singular, f.name))
		fmt.Fprintf(w, "func %s%s(%s string) %s {\nreturn %s\n}\n",
			receiver, singular, strings.Join(params, ", "), w.pathType(typ), self)
	}
}

func (w *pathWriter) pathType(typ ast.Expr) string {
	if m, ok := typ.(*ast.MapType); ok {
		return "Map[" + w.pathType(m.Value) + "]"
	}
	if d := w.state.find(typ); isSubtree(d) {
		return pathTypeName(d)
	}
	w.leaves[types.ExprString(typ)] = true
	return "Leaf[" + types.ExprString(typ) + "]"
}

func pathTypeName(d *declaration) string { return strings.ToUpper(d.name[:1]) + d.name[1:] + "Path" }

func (w *pathWriter) writeComment(text string) {
	w.WriteString("\n// " + strings.ReplaceAll(strings.TrimSpace(text), "\n", "\n// ") + "\n")
}
