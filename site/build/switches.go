package main

// This file finds the statements in Kafka's functions that Kafka does not have, because they serve the switches
// fix.NAME and guard.NAME. See env.Fixes and env.Guards.

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"controllerscope/site/build/codejson"
)

var (
	// switchSelector matches the methods that read a switch, and those that apply a fix.
	switchSelector = regexp.MustCompile(`^(?:Fix|Guard|fix[A-Z]\w*)$`)
	// fixStatement matches the statements that do nothing but apply a fix, so that a function is complete without
	// them: "c.fixA()", "x = c.fixA(x)", "if c.fixA() {" and "if err := c.fixA(); err != nil {".
	fixStatement = regexp.MustCompile(
		`^(?:\w+ = |if |if [\w, ]+ := )?\w+\.(fix[A-Z]\w*)\([\w., ]*\)(?:$| \{|; )`)
	guardStatement = regexp.MustCompile(`^if !\w+\.env\.Guard\(env\.(\w+)\) \{`)

	fixRead = regexp.MustCompile(`\.Fix\(env\.(\w+)\)`)
	fixCall = regexp.MustCompile(`\.(fix[A-Z]\w*)\(`)
)

func (d *declaration) isFix() bool { return path.Base(d.file) == "fixes.go" }

// switchesIn returns the statements of a function that serve a switch. It fails if the function uses a switch in any
// other way, which the Code view would present as Kafka's code.
func (s *sources) switchesIn(f *declaration) (switches []codejson.Switch, err error) {
	if f.isFix() {
		return nil, nil
	}
	for _, statement := range f.statements {
		found := codejson.Switch{First: statement.first, Last: statement.last}
		if match := guardStatement.FindStringSubmatch(statement.text); match != nil {
			found.Guard = s.constants["env."+match[1]]
		} else if match := fixStatement.FindStringSubmatch(statement.text); match != nil {
			if fix := s.fixCalledBy(f, match[1]); fix != nil {
				found.Function, found.Fixes = fix.name, s.fixesOf(fix)
			}
		}
		if found.Guard != "" || found.Fixes != nil {
			switches = append(switches, found)
		}
	}
	for _, line := range f.switchLines {
		if !slices.ContainsFunc(switches, func(s codejson.Switch) bool { return s.First == line }) {
			return nil, fmt.Errorf("%s:%d: read a fix's switch in fixes.go, and give each fix or guard a statement "+
				"of its own (see env.Fixes)", f.file, line)
		}
	}
	return switches, nil
}

// fixCalledBy returns the method with a name in the fixes.go of the caller's package, or nil.
func (s *sources) fixCalledBy(caller *declaration, method string) *declaration {
	for _, f := range s.functions {
		if f.isFix() && path.Dir(f.file) == path.Dir(caller.file) && strings.HasSuffix(f.name, "."+method) {
			return f
		}
	}
	return nil
}

// fixesOf returns the names of the fixes whose switches a function in fixes.go reads, itself or through another.
func (s *sources) fixesOf(f *declaration) (names []string) {
	for _, match := range fixRead.FindAllStringSubmatch(f.text, -1) {
		names = append(names, s.constants["env."+match[1]])
	}
	for _, match := range fixCall.FindAllStringSubmatch(f.text, -1) {
		if callee := s.fixCalledBy(f, match[1]); callee != nil && callee != f {
			names = append(names, s.fixesOf(callee)...)
		}
	}
	return names
}
