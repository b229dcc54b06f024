package render

// This file lets a preview skip the work that an edit does not affect.

import (
	"maps"
	"reflect"
)

// Cache carries results from one call of Generate to the next. The calls must not overlap, and must
// use the same assets and options.
type Cache map[string]cacheEntry

type cacheEntry struct {
	inputs []any
	result any
	files  Files
}

// cached runs a task, unless it last succeeded with equal inputs. Either way, b receives the files
// that the task adds to the builder it is given.
func cached[T any](b *builder, name string, inputs []any, task func(*builder) (T, error)) (T, error) {
	cache := b.options.Cache
	if cache == nil {
		return task(b)
	}
	if entry, ok := cache[name]; !ok || !reflect.DeepEqual(entry.inputs, inputs) {
		scratch := *b
		scratch.files = Files{}
		result, err := task(&scratch)
		if err != nil {
			return result, err
		}
		cache[name] = cacheEntry{inputs, result, scratch.files}
	}
	maps.Copy(b.files, cache[name].files)
	return cache[name].result.(T), nil
}

// once is like cached for a task without a result.
func (b *builder) once(name string, inputs []any, task func(*builder) error) error {
	_, err := cached(b, name, inputs, func(b *builder) (struct{}, error) { return struct{}{}, task(b) })
	return err
}

// outline returns everything that a page's navigation and links depend on.
func (b *builder) outline(lang string) []any {
	outline := []any{b.course.Title, b.course.Languages, b.course.Omitted, b.route(lang)}
	for _, p := range b.pages {
		outline = append(outline, p.Path)
	}
	for _, l := range b.lessons {
		outline = append(outline, l.ID)
		for _, step := range l.steps {
			outline = append(outline, step.ID)
		}
	}
	return outline
}
