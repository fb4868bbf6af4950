package main

import (
	"go/parser"
	"maps"
	"math"
	"path"
	"slices"
	"strings"
)

// program is the folder of ddsctl's main package.
const program = "cmd/ddsctl"

// distances has packages of this module by their folders, each with the length of the shortest chain of imports that
// leads to it.
type distances map[string]int

// importsOf returns the folders of the packages of this module that a package imports on any system.
func (s *source) importsOf(folder string) []string {
	folders, known := s.imported[folder]
	if known {
		return folders
	}
	for _, file := range s.glob(folder + "/*.go") {
		if !isCode(file) {
			continue
		}
		for _, spec := range s.parse(file, parser.ImportsOnly).Imports {
			if imported, own := strings.CutPrefix(literal(spec.Path), module); own {
				folders = append(folders, imported)
			}
		}
	}
	if s.imported == nil {
		s.imported = map[string][]string{}
	}
	s.imported[folder] = folders
	return folders
}

// reachable returns some packages, at the distance 0, and all that they import.
func (s *source) reachable(folders ...string) distances {
	found := distances{}
	for distance := 0; len(folders) > 0; distance++ {
		var next []string
		for _, folder := range folders {
			if _, known := found[folder]; !known {
				found[folder] = distance
				next = append(next, s.importsOf(folder)...)
			}
		}
		folders = next
	}
	return found
}

// addTested makes a suite the test of the code at or below some paths.
func (c *catalogue) addTested(s *suite, subject string, paths ...string) {
	s.triggers = append(s.triggers, trigger{codeTest, subject, c.codeIn(paths...), 0})
	for _, root := range paths {
		for _, file := range c.below(root) {
			if path.Ext(file) == ".go" && isCode(file) {
				s.tested = append(s.tested, path.Dir(file))
			}
		}
	}
}

// addImports lets a package trigger each suite whose tested code imports it. The nearest of these suites are its tests.
// The fallback is the test of each package of the program that no tested code imports, and that is not part of a role.
func (c *catalogue) addImports(fallback *suite) {
	reached, nearest := map[*suite]distances{}, distances{}
	for _, s := range c.suites {
		reached[s] = c.reachable(s.tested...)
		for folder, distance := range reached[s] {
			if other, known := nearest[folder]; !known || distance < other {
				nearest[folder] = distance
			}
		}
	}
	for s, imports := range reached {
		for _, folder := range slices.Sorted(maps.Keys(imports)) {
			t := trigger{importer, "code that it imports", packageIn(folder), -imports[folder]}
			if imports[folder] == nearest[folder] {
				t.rank = codeTest
			}
			if imports[folder] > 0 {
				s.triggers = append(s.triggers, t)
			}
		}
	}
	for folder := range c.reachable(program) {
		if _, imported := nearest[folder]; !imported && !within(nodeFolder, rolesFolder)(folder) {
			fallback.triggers = append(fallback.triggers, trigger{codeTest, "the program", packageIn(folder), 0})
		}
	}
}

// addModules lets go.mod trigger every lab and every group of slow tests, as their most distant import.
func (c *catalogue) addModules() {
	for _, s := range c.suites {
		if s.kind == labKind || s.kind == slowKind {
			s.triggers = append(s.triggers, trigger{importer, "the modules", within("go.mod"), math.MinInt})
		}
	}
}

// packageIn returns a function that reports whether a file is Go code of the package in a folder. What a package
// embeds, such as labs and scenarios, has suites of its own.
func packageIn(folder string) func(string) bool {
	return func(file string) bool {
		name, ok := strings.CutPrefix(file, folder)
		return ok && strings.LastIndexByte(name, '/') == 0 && path.Ext(name) == ".go" && isCode(name)
	}
}
