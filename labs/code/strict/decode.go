// Package strict decodes YAML into Go types and reports every mistake, not only the first one. Mistakes are unknown
// keys (with the nearest known one), wrong types, values out of range and missing keys. Each has its file, line and
// column. Tags of the types define the keys and limits. The JSON Schema is generated from the same tags.
package strict

import (
	"encoding"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Decode reads a YAML file into the struct or map that into points to. name is the prefix of error messages. what describes
// the contents of the file in messages, such as "a lab". The error lists all problems: diag.Problems. Places finds the
// positions of keys later.
func Decode(name string, data []byte, into any, what string) (*Places, error) {
	return decode(name, data, into, &decoder{what: what, size: userfile.Text})
}

func decode(name string, data []byte, into any, d *decoder) (*Places, error) {
	data, notText := diag.Text(name, data)
	if notText != nil {
		return nil, notText
	}
	d.Places = &Places{source: diag.NewSource(name, data), at: map[string]place{"": {line: 1, column: 1, width: 1}}}
	d.anchors = map[string]ast.Node{}
	d.fields = map[reflect.Type][]field{}
	d.document(data, reflect.ValueOf(into).Elem())
	if d.problems.Err() != nil {
		return nil, d.withSpaces(data).Err()
	}
	return d.Places, nil
}

// decoder walks the tree of goccy/go-yaml together with the Go types. It collects all problems with their positions.
type decoder struct {
	*Places
	what     string
	size     userfile.Limit
	partial  bool // see DecodePartial
	problems diag.Problems
	anchors  map[string]ast.Node
	fields   map[reflect.Type][]field
}

func (d *decoder) refuse(at place, path, format string, args ...any) {
	d.problems = append(d.problems, d.mark(at, path, format, args...))
}

// withSpaces returns the problems together with misplaced no-break spaces and their kin, which can be the cause of a
// problem in another line.
func (d *decoder) withSpaces(data []byte) diag.Problems {
	problems := d.problems
	marked := map[int]bool{}
	for _, p := range problems {
		marked[p.Line] = true
	}
	for found := range diag.MisplacedSpace(data) {
		if !marked[found.Line] {
			problems = append(problems, d.source.SpaceProblem(found))
		}
	}
	return problems
}

func (d *decoder) document(data []byte, to reflect.Value) {
	tokens, past := tokenize(data, d.size)
	if past != nil {
		d.refuse(past.place, "", "%s", past.err)
		return
	}
	file, err := parse(tokens)
	if err != nil {
		d.syntax(err)
		return
	}
	if past := measure(file, d.size, len(tokens)); past != nil { // from here on, following aliases is safe
		d.refuse(past.place, "", "%s", past.err)
		return
	}
	var body ast.Node
	for _, doc := range file.Docs {
		switch {
		case doc.Body == nil || doc.Body.Type() == ast.CommentType:
		case body != nil && d.partial:
		case body != nil:
			d.refuse(placeOf(doc.Body), "", "there is a second YAML document, but %s must be a single one", d.what)
			return
		default:
			body = doc.Body
		}
	}
	switch {
	case body != nil:
		d.value(body, to, "")
	case to.Kind() != reflect.Map && !d.partial: // a map needs no entries
		d.refuse(place{1, 1, 1}, "", "is empty: it needs at least version and title")
	}
}

func (d *decoder) syntax(err error) {
	var known yaml.Error
	if !errors.As(err, &known) {
		d.refuse(place{}, "", "is not valid YAML: %s", firstLine(err.Error()))
		return
	}
	text := firstLine(known.GetMessage())
	if strings.Contains(text, "'\t'") {
		text = "there is a tab; indent with spaces"
	}
	d.refuse(placeOfToken(known.GetToken()), "", "is not valid YAML: %s", text)
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

// resolve follows anchors, aliases and tags to the actual node.
func (d *decoder) resolve(node ast.Node, path string) (ast.Node, bool) {
	for {
		switch n := node.(type) {
		case *ast.AnchorNode:
			d.anchors[n.Name.GetToken().Value] = n.Value
			node = n.Value
		case *ast.AliasNode:
			name := n.Value.GetToken().Value
			value, ok := d.anchors[name]
			if !ok {
				d.refuse(placeOf(n), path, "alias *%s has no earlier anchor", name)
				return nil, false
			}
			node = value
		case *ast.TagNode:
			if tag := n.Start.Value; !strings.HasPrefix(tag, "!!") {
				d.refuse(placeOfToken(n.Start), path, "tag %s is not supported here", tag)
				return nil, false
			}
			node = n.Value
		case *ast.CommentGroupNode, nil:
			return nil, true
		default:
			return node, true
		}
	}
}

// textsUnmarshaler is a text that can also be written as a list.
type textsUnmarshaler interface{ UnmarshalTexts([]string) error }

// textMapUnmarshaler is a text that can also be written as a mapping.
type textMapUnmarshaler interface{ UnmarshalTextMap(map[string]string) error }

var (
	textMapType = reflect.TypeFor[textMapUnmarshaler]()
	textsType   = reflect.TypeFor[textsUnmarshaler]()
	textType    = reflect.TypeFor[encoding.TextUnmarshaler]()
	customType  = reflect.TypeFor[yaml.InterfaceUnmarshaler]()
)

// value decodes a node into to.
func (d *decoder) value(node ast.Node, to reflect.Value, path string) {
	at := placeOf(node)
	written := node
	node, ok := d.resolve(node, path)
	if !ok || d.partial && (binary(written, to) || d.partialValue(node, to, path)) {
		return
	}
	if _, known := d.at[path]; !known || path == "" {
		d.at[path] = at
	}
	if empty(node) {
		d.refuse(at, path, "%s is empty: add a value, or leave it out", Last(path))
		return
	}
	if text, scalar := textOf(node); scalar && !d.shown(at, path, text) {
		return
	}
	t := to.Type()
	switch pointer := reflect.PointerTo(t); {
	case pointer.Implements(textsType) && node.Type() == ast.SequenceType:
		var texts []string
		d.sequence(node, reflect.ValueOf(&texts).Elem(), path)
		if err := to.Addr().Interface().(textsUnmarshaler).UnmarshalTexts(texts); err != nil {
			d.refuse(at, path, "%s", firstLine(err.Error()))
		}
		return
	case pointer.Implements(textMapType) && (node.Type() == ast.MappingType || node.Type() == ast.MappingValueType):
		var texts map[string]string
		before := len(d.problems)
		d.dictionary(node, reflect.ValueOf(&texts).Elem(), path)
		err := to.Addr().Interface().(textMapUnmarshaler).UnmarshalTextMap(texts)
		if err != nil && len(d.problems) == before {
			d.refuse(at, path, "%s", firstLine(err.Error()))
		}
		return
	case pointer.Implements(textType):
		text, scalar := textOf(node)
		if !scalar {
			d.mismatch(at, path, "text", node)
			return
		}
		if err := to.Addr().Interface().(encoding.TextUnmarshaler).UnmarshalText([]byte(text)); err != nil {
			d.refuse(at, path, "%s", firstLine(err.Error()))
		}
		return
	case pointer.Implements(customType):
		decode := func(v any) error { return yaml.NodeToValue(node, v, yaml.Strict()) }
		if err := to.Addr().Interface().(yaml.InterfaceUnmarshaler).UnmarshalYAML(decode); err != nil {
			d.refuse(at, path, "%s", firstLine(err.Error()))
		}
		return
	}
	switch t.Kind() {
	case reflect.Pointer:
		to.Set(reflect.New(t.Elem()))
		d.value(node, to.Elem(), path)
	case reflect.Struct:
		d.mapping(node, to, path)
	case reflect.Map:
		d.dictionary(node, to, path)
	case reflect.Slice:
		d.sequence(node, to, path)
	default:
		d.scalar(at, node, to, path)
	}
}

// mapping decodes the keys of a struct.
func (d *decoder) mapping(node ast.Node, to reflect.Value, path string) {
	entries, ok := d.entriesOf(node, path)
	if !ok {
		return
	}
	fields, known := d.fields[to.Type()]
	if !known {
		fields = fieldsOf(to.Type())
		d.fields[to.Type()] = fields
	}
	seen := map[string]bool{}
	for _, e := range entries {
		seen[e.key] = true
		inner := Join(path, e.key)
		i := slices.IndexFunc(fields, func(f field) bool { return f.name == e.key })
		if i < 0 {
			d.unknown(placeOf(e.node), inner, e.key, names(fields))
			continue
		}
		if empty(e.node.Value) { // the value has no position, so mark the key
			if !d.partial {
				d.refuse(placeOf(e.node), inner, "%s is empty: add a value, or leave it out", e.key)
			}
			continue
		}
		if word, _ := textOf(e.node.Value); word != "" && word == fields[i].truth {
			d.at[inner] = placeOf(e.node.Value)
			to.Field(fields[i].index).SetBool(true)
			continue
		}
		before := len(d.problems)
		d.value(e.node.Value, to.Field(fields[i].index), inner)
		if len(d.problems) == before && !d.partial {
			d.bounds(to.Field(fields[i].index), fields[i], inner)
		}
	}
	for _, f := range fields {
		if f.required && !seen[f.name] && !d.partial {
			d.problems = append(d.problems, d.Problem(Join(path, f.name), "%s needs %s", d.called(path), f.name))
		}
	}
}

func empty(node ast.Node) bool { return node == nil || node.Type() == ast.NullType }

func (d *decoder) unknown(at place, path, key string, known []string) {
	advice := "the known keys are: " + strings.Join(known, ", ")
	if near := spelling.Nearest(key, known); near != "" {
		advice = fmt.Sprintf("did you mean %q?", near)
	}
	p := d.mark(at, path, "unknown key %q; %s", key, advice)
	p.UnknownKey = key
	d.problems = append(d.problems, p)
}

// dictionary decodes a mapping whose keys are names.
func (d *decoder) dictionary(node ast.Node, to reflect.Value, path string) {
	entries, ok := d.entriesOf(node, path)
	if !ok {
		return
	}
	to.Set(reflect.MakeMapWithSize(to.Type(), len(entries)))
	for _, e := range entries {
		d.at[Join(path, e.key)] = placeOf(e.node) // mark problems with a name at the name
		item := reflect.New(to.Type().Elem()).Elem()
		d.value(e.node.Value, item, Join(path, e.key))
		to.SetMapIndex(reflect.ValueOf(e.key).Convert(to.Type().Key()), item)
	}
}

func (d *decoder) sequence(node ast.Node, to reflect.Value, path string) {
	list, ok := node.(*ast.SequenceNode)
	if !ok {
		d.mismatch(placeOf(node), path, "a list", node)
		return
	}
	to.Set(reflect.MakeSlice(to.Type(), len(list.Values), len(list.Values)))
	for i, item := range list.Values {
		d.value(item, to.Index(i), fmt.Sprintf("%s[%d]", path, i))
	}
}

// entry is one key of a mapping.
type entry struct {
	key  string
	node *ast.MappingValueNode
}

// entriesOf returns a mapping's own keys, followed by those that are merged in with <<, which never replace earlier
// ones.
func (d *decoder) entriesOf(node ast.Node, path string) ([]entry, bool) {
	var own []*ast.MappingValueNode
	switch n := node.(type) {
	case *ast.MappingNode:
		own = n.Values
	case *ast.MappingValueNode:
		own = []*ast.MappingValueNode{n}
	default:
		d.mismatch(placeOf(node), path, "a mapping", node)
		return nil, false
	}
	var entries []entry
	var merged []ast.Node
	has := map[string]bool{}
	for _, e := range own {
		if e.Key.IsMergeKey() {
			merged = append(merged, e.Value)
			continue
		}
		key, scalar := textOf(e.Key)
		switch {
		case !scalar:
			d.refuse(placeOf(e), path, "a key must be a single word")
		case !d.shown(placeOf(e), path, key):
		case has[key]:
			d.refuse(placeOf(e), Join(path, key), "%q appears twice", key)
		default:
			entries, has[key] = append(entries, entry{key, e}), true
		}
	}
	for _, value := range merged {
		for _, e := range d.merged(value, path) {
			if !has[e.key] {
				entries, has[e.key] = append(entries, e), true
			}
		}
	}
	return entries, true
}

// merged returns the entries that the value of a merge key adds: those of a mapping, or of a list of mappings.
func (d *decoder) merged(value ast.Node, path string) (entries []entry) {
	value, ok := d.resolve(value, path)
	if !ok || value == nil {
		return nil
	}
	if list, ok := value.(*ast.SequenceNode); ok {
		for _, item := range list.Values {
			entries = append(entries, d.merged(item, path)...)
		}
		return entries
	}
	entries, _ = d.entriesOf(value, path)
	return entries
}

// Join returns the path of a key within the mapping at path.
func Join(path, key string) string {
	if path == "" {
		return key
	}
	return path + "." + key
}

// Last returns the last word of a path, for messages.
func Last(path string) string {
	if _, key, found := strings.CutLast(path, "."); found {
		path = key
	}
	if path == "" {
		return "the file"
	}
	return path
}

// called returns the name of the mapping at a path for messages.
func (d *decoder) called(path string) string {
	if path == "" {
		return d.what
	}
	return path
}
