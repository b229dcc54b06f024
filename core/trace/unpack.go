package trace

import (
	"errors"
	"fmt"

	"controllerscope/core/kafka/state"
)

// This file reads a state document that the site sends.

// UnpackDocument decodes a state document from a tree of JSON objects. A leaf that is a list or a
// record is wrapped in a one-element array to distinguish it from an inner node.
func UnpackDocument(data []byte) (*Document, error) {
	var object map[string]any
	if err := unmarshal(data, &object); err != nil || object == nil {
		return nil, errors.New("want an object")
	}
	tree, err := decodeValue(object)
	if err != nil {
		return nil, err
	}
	doc := NewDocument()
	return doc, unpackTree(tree, nil, doc)
}

func unpackTree(tree any, path state.Path, doc *Document) error {
	switch tree := tree.(type) {
	case nil:
		return fmt.Errorf("%s has no value", PathText(path))
	case state.Record:
		for _, child := range tree {
			if err := unpackTree(child.Value, append(path, child.Name), doc); err != nil {
				return err
			}
		}
	case []any:
		if len(tree) != 1 || tree[0] == nil {
			return fmt.Errorf("%s: want an array of exactly one value", PathText(path))
		}
		doc.Set(tree[0], path...)
	default:
		doc.Set(tree, path...)
	}
	return nil
}
