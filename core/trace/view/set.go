package view

import (
	"maps"
	"slices"
)

// This file defines two small collections: a set of strings and a map of such sets.

// set is a set of strings, used for the projector's indexes.
type set map[string]bool

// put adds member if present is true and removes it otherwise.
func (s set) put(member string, present bool) {
	if present {
		s[member] = true
	} else {
		delete(s, member)
	}
}

func (s set) sorted() []string { return slices.Sorted(maps.Keys(s)) }

// multimap maps keys to sets. It drops empty sets so that a long-running cluster does not leak.
type multimap[K comparable] map[K]set

// put adds member to the set of key if present is true and removes it otherwise.
func (m multimap[K]) put(key K, member string, present bool) {
	if present && m[key] == nil {
		m[key] = set{}
	}
	m[key].put(member, present)
	if len(m[key]) == 0 {
		delete(m, key)
	}
}
