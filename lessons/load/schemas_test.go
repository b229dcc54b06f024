package load

// This file derives the JSON Schemas in schemas/ from the Go types that the YAML files decode into.
// The comments on their fields become the descriptions that editors show.

import (
	"cmp"
	"encoding/json"
	"flag"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course"
	"controllerscope/core/course/exercise"
	"controllerscope/core/course/lesson"
)

var update = flag.Bool("update", false, "rewrite the JSON Schemas and other golden files")

type schema = map[string]any

func TestSchemasMatchGoTypes(t *testing.T) {
	roots := map[string]any{"course": courseSpec{}, "lesson": lesson.Lesson{}, "exercise": exercise.Exercise{}}
	for name, value := range roots {
		b := schemaBuilder{t: t, definitions: schema{}}
		root := b.object(reflect.TypeOf(value))
		root["$schema"] = "http://json-schema.org/draft-07/schema#"
		root["title"] = "Controllerscope " + name
		b.definitions["text"] = schema{"type": []string{"string", "number", "boolean"}} // quotes are optional
		root["definitions"] = b.definitions
		want, err := json.MarshalIndent(root, "", "  ")
		require.NoError(t, err)

		file := filepath.Join("..", "schemas", name+".json")
		if *update {
			require.NoError(t, os.WriteFile(file, append(want, '\n'), 0o644))
		}
		got, err := os.ReadFile(file)
		require.NoError(t, err)
		require.JSONEq(t, string(want), string(got), "run: go test ./lessons/load -run Schemas -update")
	}
}

type schemaBuilder struct {
	t           *testing.T
	definitions schema // by type name
}

func (b schemaBuilder) schema(typ reflect.Type) schema {
	if typ == reflect.TypeFor[course.Localized]() {
		return schema{"type": []string{"string", "object"}, "propertyNames": schema{"enum": lesson.Languages()}}
	}
	switch typ.Kind() {
	case reflect.Pointer:
		return b.schema(typ.Elem())
	case reflect.String:
		return schema{"$ref": "#/definitions/text"}
	case reflect.Bool:
		return schema{"type": "boolean"}
	case reflect.Int, reflect.Int64, reflect.Uint64:
		return schema{"type": "integer"}
	case reflect.Slice:
		return schema{"type": "array", "items": b.schema(typ.Elem())}
	case reflect.Map:
		return schema{"type": "object", "additionalProperties": b.schema(typ.Elem())}
	}
	require.Equal(b.t, reflect.Struct, typ.Kind(), "no schema for %s", typ)
	b.definitions[typ.Name()] = b.object(typ)
	return schema{"$ref": "#/definitions/" + typ.Name()}
}

func (b schemaBuilder) object(typ reflect.Type) schema {
	return schema{"type": "object", "additionalProperties": false, "properties": b.properties(typ)}
}

func (b schemaBuilder) properties(typ reflect.Type) schema {
	properties, comments := schema{}, b.fieldComments(typ)
	for field := range typ.Fields() {
		name, option, _ := strings.Cut(cmp.Or(field.Tag.Get("yaml"), field.Tag.Get("json")), ",")
		name = cmp.Or(name, strings.ToLower(field.Name))
		if option == "inline" {
			maps.Copy(properties, b.properties(field.Type))
		} else if field.IsExported() && name != "-" {
			property := b.schema(field.Type)
			if values := field.Tag.Get("enum"); values != "" {
				property = schema{"enum": strings.Split(values, ",")}
			}
			if words := strings.Fields(comments[field.Name]); len(words) > 0 {
				if values := field.Tag.Get("enum"); values != "" {
					property = schema{"enum": strings.Split(values, ",")}
				}
				if words[0] == field.Name {
					words[0] = name
				}
				property["description"] = strings.Join(words, " ")
			}
			properties[name] = property
		}
	}
	return properties
}

// fieldComments returns the comments on a struct's fields, by field name.
func (b schemaBuilder) fieldComments(typ reflect.Type) map[string]string {
	info, ok := debug.ReadBuildInfo()
	require.True(b.t, ok)
	names, err := filepath.Glob("../.." + strings.TrimPrefix(typ.PkgPath(), info.Main.Path) + "/*.go")
	require.NoError(b.t, err)
	require.NotEmpty(b.t, names, "no source files for %s", typ)
	comments := map[string]string{}
	for _, name := range names {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
		require.NoError(b.t, err)
		for node := range ast.Preorder(file) {
			if spec, ok := node.(*ast.TypeSpec); ok && spec.Name.Name == typ.Name() {
				for _, field := range spec.Type.(*ast.StructType).Fields.List {
					for _, name := range field.Names {
						comments[name.Name] = field.Doc.Text() + field.Comment.Text()
					}
				}
			}
		}
	}
	return comments
}
