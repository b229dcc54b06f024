package render

// This file lets a build skip the work that an edit does not affect.

import (
	"bytes"
	"crypto/sha256"
	"encoding/gob"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"sync"
)

// Cache carries results from one call of Generate to the next. The calls must not overlap, and must
// use the same assets and options. The zero value is ready to use.
type Cache struct {
	// Dir, if set, is an existing directory for the results of simulations, which later processes can then
	// reuse. Those may have other assets and options, but must run the same binary.
	Dir string

	entries sync.Map // of cacheEntry, by name
}

type cacheEntry struct {
	inputs []any
	result any
	files  Files
}

// fork returns a copy of b that has no files yet.
func (b *builder) fork() *builder {
	forked := *b
	forked.files = Files{}
	return &forked
}

// cached runs a task, unless it last succeeded with equal inputs. Either way, b receives the files
// that the task adds to the builder it is given.
func cached[T any](b *builder, name string, inputs []any, task func(*builder) (T, error)) (T, error) {
	cache := b.options.Cache
	if cache == nil {
		return task(b)
	}
	stored, _ := cache.entries.Load(name)
	entry, ok := stored.(cacheEntry)
	if !ok || !reflect.DeepEqual(entry.inputs, inputs) {
		forked := b.fork()
		result, err := task(forked)
		if err != nil {
			return result, err
		}
		entry = cacheEntry{inputs, result, forked.files}
		cache.entries.Store(name, entry)
	}
	maps.Copy(b.files, entry.files)
	return entry.result.(T), nil
}

// diskEntry is a cacheEntry in a file. It is preceded by a hash of the inputs and of its own encoding, so one
// comparison rejects a file that is outdated, damaged or still being written.
type diskEntry struct {
	Result []byte // JSON, which unlike gob keeps empty and nil values apart
	Files  Files
}

// cachedOnDisk is like cached, but also uses the cache's directory. The task must not use the assets, and JSON
// must preserve its inputs and whatever the pages need of its result.
func cachedOnDisk[T any](b *builder, name string, inputs []any, task func(*builder) (T, error)) (T, error) {
	if b.options.Cache == nil || b.options.Cache.Dir == "" {
		return cached(b, name, inputs, task)
	}
	file := filepath.Join(b.options.Cache.Dir, name)
	hash := func(encoded []byte) []byte {
		sum := sha256.Sum256(append(toJSON(inputs), encoded...))
		return sum[:]
	}
	return cached(b, name, inputs, func(b *builder) (result T, err error) {
		data, _ := os.ReadFile(file)
		if len(data) > sha256.Size && bytes.HasPrefix(data, hash(data[sha256.Size:])) {
			var entry diskEntry
			if err := gob.NewDecoder(bytes.NewReader(data[sha256.Size:])).Decode(&entry); err != nil {
				return result, err
			}
			maps.Copy(b.files, entry.Files)
			err = json.Unmarshal(entry.Result, &result)
			return result, err
		}
		if result, err = task(b); err != nil {
			return result, err
		}
		var encoded bytes.Buffer
		if err := gob.NewEncoder(&encoded).Encode(diskEntry{toJSON(result), b.files}); err != nil {
			return result, err
		}
		return result, os.WriteFile(file, append(hash(encoded.Bytes()), encoded.Bytes()...), 0o644)
	})
}

// once is like cached for a task without a result.
func (b *builder) once(name string, inputs []any, task func(*builder) error) error {
	_, err := cached(b, name, inputs, func(b *builder) (struct{}, error) { return struct{}{}, task(b) })
	return err
}

// outline returns everything that a page's navigation and links depend on, as inputs for cached.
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
