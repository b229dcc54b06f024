package render

// This file has the helpers for reading the YAML content in site/text and for writing JSON.

import (
	"encoding/json"
	"fmt"

	"github.com/goccy/go-yaml"

	"controllerscope/core/course/lesson"
	"controllerscope/site"
)

// localized maps language codes to the translations of one text.
type localized map[string]string

// UnmarshalYAML rejects a text that is not translated into every language.
func (l *localized) UnmarshalYAML(decode func(any) error) error {
	if err := decode((*map[string]string)(l)); err != nil {
		return err
	}
	for _, lang := range lesson.Languages() {
		if (*l)[lang] == "" {
			return fmt.Errorf("missing %q translation of %v", lang, *l)
		}
	}
	return nil
}

// readYAML decodes the named file in site/text. Unknown fields are errors.
func readYAML(name string, into any) error {
	file := "text/" + name
	data, err := site.Content.ReadFile(file)
	if err != nil {
		return err
	}
	if err := yaml.UnmarshalWithOptions(data, into, yaml.Strict()); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return nil
}

// toJSON encodes plain data. It panics on a value that JSON cannot represent.
func toJSON(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return text
}
