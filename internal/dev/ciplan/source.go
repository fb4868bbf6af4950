package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"strings"
)

// source reads the files of the repository. It keeps the first error, so that its callers check only once.
type source struct {
	fsys fs.FS
	err  error

	imported map[string][]string // caches importsOf
}

func (s *source) fail(err error) {
	if s.err == nil {
		s.err = err
	}
}

func (s *source) read(file string) string {
	text, err := fs.ReadFile(s.fsys, file)
	s.fail(err)
	return string(text)
}

func (s *source) parse(file string, mode parser.Mode) *ast.File {
	parsed, err := parser.ParseFile(token.NewFileSet(), file, s.read(file), mode|parser.SkipObjectResolution)
	s.fail(err)
	return parsed
}

func (s *source) glob(pattern string) []string {
	files, err := fs.Glob(s.fsys, pattern)
	s.fail(err)
	return files
}

func (s *source) exists(file string) bool {
	_, err := fs.Stat(s.fsys, file)
	return err == nil
}

// below returns the files at or below a path, except those in hidden folders. The path need not exist.
func (s *source) below(root string) (files []string) {
	if !s.exists(root) {
		return nil
	}
	s.fail(fs.WalkDir(s.fsys, root, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case !entry.IsDir():
			files = append(files, name)
		case name != root && strings.HasPrefix(entry.Name(), "."):
			return fs.SkipDir
		}
		return nil
	}))
	return files
}

// text returns the contents of the files below some paths for which include returns true.
func (s *source) text(include func(string) bool, paths ...string) string {
	var text strings.Builder
	for _, root := range paths {
		for _, file := range s.below(root) {
			if include(file) {
				text.WriteString(s.read(file) + "\n")
			}
		}
	}
	return text.String()
}

// stem returns the name of a file without its folder and extension.
func stem(file string) string { return strings.TrimSuffix(path.Base(file), path.Ext(file)) }
