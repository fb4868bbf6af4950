package compose

import (
	"bytes"
	"cmp"
	"fmt"
	"iter"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/labs/code/diag"
)

// parsedFile is a Compose file whose keys have been checked.
type parsedFile struct {
	data      []byte
	source    *diag.Source
	documents []*yaml.Node
	services  map[string]definition // that `extends` can name: its own, and those that it includes
	open      bool                  // it is being walked
	extended  map[string]bool       // folders and variables with which it has been walked as the base of services
}

// role is the reason why a file is part of a project.
type role int

const (
	own      role = iota // one of the project's own files, whose name counts
	included             // by `include`
	extended             // by `extends`
	other                // not a Compose file
)

// walk checks the limits and the keys of a file, and of the files that it includes or extends, whose paths are relative
// to dir. A file counts towards the limits each time that it is included. It returns an error if the project is past a
// limit.
func (l *loading) walk(name string, data []byte, dir string, role role) error {
	file, known := l.parsed[l.folder.absolute(name)]
	if !known {
		l.walker.source = diag.NewSource(l.shown(name), data)
		file = &parsedFile{data: data, source: l.walker.source, documents: l.walker.parse(data),
			services: map[string]definition{}, extended: map[string]bool{}}
		l.parsed[l.folder.absolute(name)] = file
		l.texts = append(l.texts, types.ConfigFile{Filename: l.shown(name), Content: data})
	}
	scope := fmt.Sprintf("%s %p", dir, l.env)
	if file.open || role == extended && file.extended[scope] { // compose-go reports a cycle
		return nil
	}
	file.open = true
	defer func() { file.open, l.walker.source = false, file.source }()
	file.extended[scope] = role == extended
	if err := l.measure(file); err != nil {
		return err
	}
	for _, root := range file.documents {
		l.walker.source = file.source
		if !known {
			l.walker.mapping(root, "", "")
		}
		if called := child(root, "name"); role == own && called != nil {
			l.own = loader.NormalizeProjectName(l.substituted(called.Value))
			if l.own == "" && called.Value != "" {
				l.walker.add(called, "name", "%q has no letter from a to z and no digit, which a project's name needs", called.Value)
			}
		}
		for _, ref := range references(root) {
			if err := l.follow(file.source, dir, ref); err != nil {
				return err
			}
			if inner := l.bases[ref.node]; inner != nil && ref.role == included {
				maps.Copy(file.services, inner.services)
			}
		}
		file.define(root)
		if role != extended {
			if err := l.measureExtends(file, root); err != nil {
				return err
			}
		}
	}
	return nil
}

// shown returns the name of a file for messages, with the folder as the user wrote it.
func (l *loading) shown(name string) string {
	inside, ok := l.folder.inside(name)
	switch dir := cmp.Or(l.in.Shown, l.in.Dir); {
	case !ok:
		return l.folder.absolute(name)
	case l.folder.fsys != nil:
		return path.Join(dir, inside)
	default:
		return filepath.Join(dir, inside)
	}
}

// reference is a file that a Compose file refers to.
type reference struct {
	node    *yaml.Node
	field   string
	role    role
	first   *yaml.Node // file whose folder the paths in it are relative to, in a list of files
	include *yaml.Node // item of `include` that names it
}

// scalars returns a scalar, or those of a list.
func scalars(node *yaml.Node) (list []*yaml.Node) {
	if node == nil {
		return nil
	}
	if node.Kind == yaml.ScalarNode {
		return []*yaml.Node{node}
	}
	for _, item := range node.Content {
		if item = alias(item); node.Kind == yaml.SequenceNode && item.Kind == yaml.ScalarNode {
			list = append(list, item)
		}
	}
	return list
}

// references returns the files in `include` and `extends`.
func references(root *yaml.Node) []reference {
	var refs []reference
	add := func(node *yaml.Node, field string, role role, include *yaml.Node) {
		files := scalars(node)
		for _, file := range files {
			refs = append(refs, reference{file, field, role, files[0], include})
		}
	}
	if include := child(root, "include"); include != nil && include.Kind == yaml.SequenceNode {
		for _, item := range include.Content {
			item = alias(item)
			add(item, "include", included, item)
			add(child(item, "project_directory"), "include.project_directory", other, item)
			add(child(item, "env_file"), "include.env_file", other, item)
			add(child(item, "path"), "include.path", included, item)
		}
	}
	for name, service := range entries(child(root, "services")) {
		add(child(child(service, "extends"), "file"), "services."+name+".extends.file", extended, nil)
	}
	return refs
}

// entries yields the keys and values of a mapping, followed by those that are merged in with <<. It yields nothing for nil
// and for other nodes.
func entries(mapping *yaml.Node) iter.Seq2[string, *yaml.Node] {
	return func(yield func(string, *yaml.Node) bool) { eachEntry(mapping, yield) }
}

func eachEntry(mapping *yaml.Node, yield func(string, *yaml.Node) bool) bool {
	if mapping == nil || mapping.Kind != yaml.MappingNode {
		return true
	}
	var merged []*yaml.Node
	for i := 0; i+1 < len(mapping.Content); i += 2 {
		switch key, value := alias(mapping.Content[i]).Value, alias(mapping.Content[i+1]); {
		case key == "<<" && value.Kind == yaml.SequenceNode:
			merged = append(merged, value.Content...)
		case key == "<<":
			merged = append(merged, value)
		case !yield(key, value):
			return false
		}
	}
	return !slices.ContainsFunc(merged, func(m *yaml.Node) bool { return !eachEntry(alias(m), yield) })
}

// child returns the value of a key, which may be merged in with <<, or nil.
func child(mapping *yaml.Node, key string) *yaml.Node {
	for name, value := range entries(mapping) {
		if name == key {
			return value
		}
	}
	return nil
}

// follow checks that a file may be read, and checks its keys if it is a Compose file.
func (l *loading) follow(source *diag.Source, dir string, ref reference) error {
	l.walker.source = source
	name := l.substituted(ref.node.Value)
	switch {
	case l.folder.fsys != nil:
		l.walker.add(ref.node, ref.field, "a lab of the catalogue must be a single Compose file: it cannot refer to %q", name)
		return nil
	case remote(name):
		l.walker.add(ref.node, ref.field, "%q is not on this machine; ddsctl reads only files in the lab's folder", name)
		return nil
	}
	name = within(dir, name)
	if !l.options.Trust && !l.folder.contains(name) {
		l.walker.add(ref.node, ref.field, "%q is %s; ddsctl reads it only if the lab is trusted (--trust)", ref.node.Value, inFolder)
		return nil
	}
	if ref.role == other {
		if _, err := l.variableFile(name); err != nil {
			l.walker.add(ref.node, ref.field, "%s", err)
		}
		return nil
	}
	inner := filepath.Dir(l.substituted(ref.first.Value))
	if named := child(ref.include, "project_directory"); named != nil {
		inner = l.substituted(named.Value)
	}
	inner = within(dir, inner)
	data, err := l.text(name)
	if err == nil && ref.role == included {
		defer func(outer types.Mapping) { l.env = outer }(l.env)
		l.env, err = l.includedEnv(ref.include, dir, inner)
	}
	if err != nil {
		l.walker.add(ref.node, ref.field, "%s", err)
		return nil
	}
	err = l.walk(name, data, inner, ref.role)
	l.bases[ref.node] = l.parsed[l.folder.absolute(name)]
	return err
}

// text reads a Compose file, once.
func (l *loading) text(name string) ([]byte, error) {
	if file, known := l.parsed[l.folder.absolute(name)]; known {
		return file.data, nil
	}
	if err := l.requireOriginal(name); err != nil {
		return nil, err
	}
	return l.folder.readAny(name)
}

// within returns the file that compose-go reads for a path in `include` or `extends`. Unlike paths.Resolve, it takes /x
// for a relative path on Windows.
func within(dir, name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(dir, name)
}

// substituted returns a text with its variables replaced. If that fails, the loader reports the error later.
func (l *loading) substituted(text string) string {
	filled, err := template.SubstituteWithOptions(text, func(name string) (string, bool) {
		value, ok := l.env[name]
		return value, ok
	}, template.WithoutLogging)
	if err != nil {
		return text
	}
	return filled
}

// remote reports whether compose-go would download the file.
func remote(name string) bool {
	for _, prefix := range []string{"http://", "https://", "git://", "ssh://", "oci://", "github.com/", "git@"} {
		if strings.HasPrefix(name, prefix) {
			return true
		}
	}
	return false
}

// fill replaces the variables in a text, and remembers those without a value.
func (l *loading) fill(text string, mapping template.Mapping) (string, error) {
	if strings.Contains(text, "$") {
		for name, v := range template.ExtractVariables(map[string]any{"": text}, nil) {
			if _, set := mapping(name); set || v.Required || hasDefault(text, name) {
				continue
			}
			l.unset[name] = true
		}
	}
	return template.SubstituteWithOptions(text, mapping, template.WithoutLogging)
}

// warnUnset adds a warning for each variable without a value, at its first use.
func (l *loading) warnUnset() {
	for _, name := range slices.Sorted(maps.Keys(l.unset)) {
		use := regexp.MustCompile(`(?m)^(?:[^#\n]*[^$#\n])?(\$\{?` + regexp.QuoteMeta(name) + `)\b`)
		at := place{source: l.walker.source}
		for _, file := range l.texts {
			if found := use.FindSubmatchIndex(file.Content); found != nil {
				before := file.Content[:found[2]]
				column := utf8.RuneCount(before[bytes.LastIndexByte(before, '\n')+1:]) + 1
				at = place{diag.NewSource(file.Filename, file.Content), bytes.Count(before, []byte("\n")) + 1, column, found[3] - found[2]}
				break
			}
		}
		l.walker.warn(at, "", "the variable %s is not set and is replaced by an empty text", name)
	}
}

// hasDefault reports whether the text has a default for a variable that is not set.
func hasDefault(text, name string) bool {
	for _, sign := range []string{"-", ":-", "+", ":+"} {
		if strings.Contains(text, "${"+name+sign) {
			return true
		}
	}
	return false
}
