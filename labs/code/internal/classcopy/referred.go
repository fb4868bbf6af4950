package classcopy

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file finds out which files the texts of a lab refer to. It knows no file format, so it rather finds too many
// than too few.

// ReferenceIndex contains the texts of a lab. The zero value is empty.
type ReferenceIndex struct {
	text     []byte
	patterns []string // of names with wildcards or variables
	whole    []string // folders
}

var (
	comment = lazyre.New(`(?m)(^|\s)#.*$`)
	// beforeFolder matches what precedes a path that may have no slash.
	beforeFolder = lazyre.New(`\b(build|context): +["']?|:-`)
	thisFolder   = lazyre.New(`(?m)(?:^|[\s"'\[=])(\.\.?|\$\{?PWD\}?)/?(?:$|["':\s,\]}])`)
	variable     = lazyre.New(`\$\{[^}]*\}|\$\w+`)
	pattern      = lazyre.New(`[\w.*-]*\*[\w.*-]*\.\w+`)
)

// Add adds the text of a file.
func (x *ReferenceIndex) Add(name string, text []byte) {
	folder, base := path.Dir(name), path.Base(name)
	isYAML := path.Ext(name) == ".yaml" || path.Ext(name) == ".yml"
	if isYAML || isDockerfile(base) {
		text = comment.ReplaceAll(text, nil)
	}
	if isDockerfile(base) {
		x.whole = append(x.whole, folder)
	}
	if isYAML && base != "lab.yaml" {
		for _, match := range thisFolder.FindAllSubmatch(text, -1) {
			used := folder
			if string(match[1]) == ".." {
				used = path.Dir(folder)
			}
			x.whole = append(x.whole, used)
		}
	}
	for _, match := range pattern.FindAll(variable.ReplaceAll(text, []byte("*")), -1) {
		x.patterns = append(x.patterns, string(match))
	}
	x.text = append(x.text, '\n')
	x.text = append(x.text, beforeFolder.ReplaceAll(text, []byte("/"))...)
}

func isDockerfile(base string) bool { return strings.Contains(base, "Dockerfile") }

// Uses reports whether the lab may use a file or folder: a text has its name, a pattern for it or an import of it, or
// the folder that contains it is built or mounted.
func (x *ReferenceIndex) Uses(name string) bool {
	base := path.Base(name)
	matches := func(pattern string) bool {
		is, _ := path.Match(pattern, base) // it has no special characters other than *
		return is
	}
	if isDockerfile(base) || slices.Contains(x.whole, path.Dir(name)) || slices.ContainsFunc(x.patterns, matches) {
		return true
	}
	module := strings.TrimSuffix(base, path.Ext(base))
	if path.Ext(base) == ".py" && (x.has("import "+module) || x.has("from "+module)) {
		return true
	}
	return x.has(base) || x.has("./"+module)
}

// Names reports whether a text has the name of a file or folder as a path, and not only as a word.
func (x *ReferenceIndex) Names(name string) bool {
	base := path.Base(name)
	return path.Ext(base) != "" && x.has(base) || x.has("/"+base) || x.has(base+"/")
}

// has reports whether the texts contain a name that is not a part of a longer one.
func (x *ReferenceIndex) has(name string) bool {
	for from := 0; ; {
		i := bytes.Index(x.text[from:], []byte(name))
		if i < 0 {
			return false
		}
		start := from + i
		from = start + len(name)
		starts := name[0] == '/' || !x.inName(start-1) && x.at(start-1) != '.'
		ends := strings.HasSuffix(name, "/") || !x.inName(from) && (x.at(from) != '.' || !x.inName(from+1))
		if starts && ends {
			return true
		}
	}
}

func (x *ReferenceIndex) at(i int) byte {
	if i < 0 || i >= len(x.text) {
		return ' '
	}
	return x.text[i]
}

// inName reports whether the character at a position continues a name.
func (x *ReferenceIndex) inName(i int) bool {
	c := x.at(i)
	return c == '_' || c == '-' || '0' <= c && c <= '9' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
}
