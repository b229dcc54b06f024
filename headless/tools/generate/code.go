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

// events returns the structs that embed a marker, directly or not, and that no other event embeds.
func (p pkg) events() []*declaration {
	var isEvent func(d *declaration) bool
	embedded := map[*declaration]bool{}
	isEvent = func(d *declaration) bool {
		return d != nil && (d.name == "fact" || slices.ContainsFunc(d.fields(), func(f field) bool {
			embedded[p.find(f.typ)] = true
			return f.name == "" && isEvent(p.find(f.typ))
		}))
	}
	events := slices.DeleteFunc(slices.Clone(p), func(d *declaration) bool { return !isEvent(d) })
	return slices.DeleteFunc(events, func(d *declaration) bool { return embedded[d] })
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

func paths(state pkg) string {
	w := &pathWriter{state: state, leaves: map[string]bool{}}
	w.WriteString("package state\n\nimport \"controllerscope/core/kafka\"\n")
	for _, d := range state {
		if isSubtree(d) {
			w.writeSubtree(d)
		}
	}
	w.WriteString("\n// leafValues has a value of every type that a leaf holds.\nvar leafValues = []any{\n")
	for _, typ := range slices.Sorted(maps.Keys(w.leaves)) {
		fmt.Fprintf(w, "*new(%s),\n", typ)
	}
	return w.String() + "}\n"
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
