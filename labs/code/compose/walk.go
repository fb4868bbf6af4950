package compose

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/internal/yamlsize"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// place is a position in a file.
type place struct {
	source              *diag.Source
	line, column, width int
}

func (p place) problem(field, format string, args ...any) diag.Problem {
	problem := p.source.Problem(p.line, p.column, p.width, format, args...)
	problem.Field = field
	return problem
}

// untrusted returns the problem that the project does something for which it needs trust.
func (p place) untrusted(field, format string, args ...any) diag.Problem {
	what := fmt.Sprintf(format, args...)
	problem := p.problem(field, "%s; refused unless the lab is trusted (--trust)", what)
	problem.Untrusted = what
	return problem
}

// surface is the table, indexed for lookups.
type surface struct {
	keys   map[string]Key
	inside map[string][]string // child keys by path
}

func newSurface() *surface {
	s := &surface{keys: map[string]Key{}, inside: map[string][]string{}}
	for _, key := range Keys() {
		s.keys[key.Path] = key
		parent, name := "", key.Path
		if before, after, found := strings.CutLast(key.Path, "."); found {
			parent, name = before, after
		}
		s.inside[parent] = append(s.inside[parent], name)
		if above, named := strings.CutSuffix(parent, ".*"); named {
			if !slices.Contains(s.inside[above], "*") {
				s.inside[above] = append(s.inside[above], "*")
			}
		}
	}
	return s
}

// walker goes through the nodes of the original Compose files before they are merged, because only these nodes have
// line numbers.
type walker struct {
	surface  *surface
	problems diag.Problems
	warnings diag.Problems    // about keys and values without effect
	places   map[string]place // by path with names, such as services.web.privileged; the last file wins
	meter    *yamlsize.Meter[*yaml.Node]
	source   *diag.Source
	fill     func(text string) string // with variables replaced
	trust    bool                     // large ranges of ports are allowed
	refusals refusals                 // of keys in services
}

// parse returns the documents of the current file, but no more than one past their limit.
func (w *walker) parse(data []byte) []*yaml.Node {
	if err := userfile.Symbols.Check(yamlsize.Symbols(data)); err != nil {
		w.add(&yaml.Node{}, "", "%s", err)
		return nil
	}
	var documents []*yaml.Node
	decoder := yaml.NewDecoder(bytes.NewReader(data))
	for count := int64(0); count <= userfile.Documents.Max(); count++ {
		var document yaml.Node
		err := decoder.Decode(&document)
		if errors.Is(err, io.EOF) {
			return documents
		}
		if err != nil {
			w.syntax(err)
			return documents
		}
		if document.Kind != yaml.DocumentNode || len(document.Content) != 1 {
			continue
		}
		root := document.Content[0]
		if root.Kind != yaml.MappingNode {
			w.add(root, "", "a Compose file must be a mapping with services")
			continue
		}
		documents = append(documents, root)
	}
	return documents
}

// describeSyntax returns the message and position of a YAML parser error. For an unterminated construct, such as a
// quoted string, it returns the start position. The line is 0 if it is unknown.
func describeSyntax(err error) (text string, line, column int) {
	load, ok := errors.AsType[*yaml.LoadError](err)
	if !ok {
		return strings.TrimPrefix(err.Error(), "yaml: "), 0, 1
	}

	text = load.Message
	at := load.Mark
	if load.ContextMsg != "" && load.ContextMark.Line > 0 {
		at = load.ContextMark
		if at.Line != load.Mark.Line {
			text = fmt.Sprintf("line %d: %s", load.Mark.Line, text)
		}
		text = load.ContextMsg + ": " + text
	}
	return text, at.Line, max(at.Column, 1)
}

// syntax adds an error from the YAML parser.
func (w *walker) syntax(err error) {
	text, line, column := describeSyntax(err)
	if strings.Contains(text, "exceeded max depth") { // the parser's own limit, which is higher
		w.problems = append(w.problems, w.source.Problem(line, column, 1, "%s", userfile.Depth.Check(math.MaxInt64)))
		return
	}
	if strings.Contains(text, "cannot start any token") && w.source.At(line, column) == '\t' {
		text = "there is a tab; indent with spaces"
	}
	w.problems = append(w.problems, w.source.Problem(line, column, 1, "is not valid YAML: %s", text))
}

func (w *walker) add(node *yaml.Node, field, format string, args ...any) {
	w.problems = append(w.problems, w.place(node).problem(field, format, args...))
}

func (w *walker) place(node *yaml.Node) place {
	return place{w.source, node.Line, node.Column, max(1, utf8.RuneCountInString(node.Value))}
}

// mapping checks the keys of a mapping. pattern is its path in the table, path the one with names. The node has been
// measured, so following its aliases is safe.
func (w *walker) mapping(node *yaml.Node, pattern, path string) {
	lines := map[string]int{}
	for i := 0; i+1 < len(node.Content); i += 2 {
		key, value := node.Content[i], node.Content[i+1]
		if line, twice := lines[key.Value]; twice {
			w.add(key, below(path, key.Value), "%s is already in line %d", key.Value, line)
			continue
		}
		lines[key.Value] = key.Line
		if key.Value == "<<" || key.Tag == "!!merge" {
			w.merge(value, pattern, path)
			continue
		}
		if strings.HasPrefix(key.Value, "x-") {
			continue
		}
		inner := below(path, key.Value)
		w.remember(inner, w.place(key))
		known := w.surface.inside[pattern]
		if slices.Contains(known, "*") {
			if pattern == "services" {
				w.refusals.current = key.Value
			}
			w.value(value, below(pattern, "*"), inner)
			continue
		}
		entry, ok := w.surface.keys[below(pattern, key.Value)]
		switch {
		case !ok:
			w.unknown(key, inner, known)
		case entry.Support == Refused && value.Tag != "!reset" && !empty(value):
			w.refuse(key, inner, entry)
		case entry.Support == Ignored:
			if value.Tag != "!reset" && !empty(value) {
				words := strings.Split(entry.Path, ".")
				w.warn(w.place(key), inner, "%s has no effect: %s", strings.Join(words[2:], "."), entry.Note)
			}
		default:
			w.value(value, entry.Path, inner)
		}
	}
}

func (w *walker) warn(at place, path, format string, args ...any) {
	warning := at.problem(path, format, args...)
	warning.Severity = diag.Warning
	w.warnings = append(w.warnings, warning)
}

// empty reports whether a value has no effect. `docker compose config` prints many of these.
func empty(node *yaml.Node) bool {
	node = alias(node)
	return node.Kind != yaml.ScalarNode && len(node.Content) == 0
}

func (w *walker) merge(value *yaml.Node, pattern, path string) {
	value = alias(value)
	switch value.Kind {
	case yaml.MappingNode:
		w.mapping(value, pattern, path)
	case yaml.SequenceNode:
		for _, item := range value.Content {
			w.merge(item, pattern, path)
		}
	}
}

// value checks a value that has keys below it in the table.
func (w *walker) value(node *yaml.Node, pattern, path string) {
	node = alias(node)
	switch node.Kind {
	case yaml.ScalarNode:
		if pattern == "services.*.extends" || pattern == "services.*.extends.service" {
			w.refusals.bases = append(w.refusals.bases, w.fill(node.Value))
		}
	case yaml.MappingNode:
		if len(w.surface.inside[pattern]) > 0 {
			w.mapping(node, pattern, path)
		}
	case yaml.SequenceNode:
		for _, item := range node.Content {
			if item = alias(item); item.Kind == yaml.ScalarNode {
				w.remember(path+"="+item.Value, w.place(item))
				w.ports(item, pattern, path)
				w.mounts(item, pattern, path)
				continue
			}
			w.value(item, pattern, path)
		}
	}
}

// mounts also records SOURCE:TARGET[:OPTIONS] by its target, because a loaded project keeps only that of the original
// text.
func (w *walker) mounts(item *yaml.Node, pattern, path string) {
	if pattern != "services.*.volumes" {
		return
	}
	for _, part := range strings.Split(w.fill(item.Value), ":")[1:] {
		w.remember(path+"="+part, w.place(item))
	}
}

// maxRange is the maximum number of ports in one line, unless the lab is trusted. compose-go expands the range and compares each port with all
// others.
const maxRange = 1000

var portRange = lazyre.New(`(\d{1,5})-(\d{1,5})`)

func (w *walker) ports(node *yaml.Node, pattern, path string) {
	if pattern != "services.*.ports" || w.trust {
		return
	}
	for _, found := range portRange.FindAllStringSubmatch(w.fill(node.Value), -1) {
		low, _ := strconv.Atoi(found[1])
		high, _ := strconv.Atoi(found[2])
		if high-low >= maxRange {
			problem := w.place(node).untrusted(path, "%s has more than %d ports in one line", found[0], maxRange)
			w.problems = append(w.problems, problem)
			return
		}
		if err := w.meter.Add(int64(max(0, high-low)), 0); err != nil && len(w.problems) == 0 {
			w.add(node, path, "%s", err)
		}
	}
}

func (w *walker) remember(path string, at place) {
	w.places[path] = at
}

func alias(node *yaml.Node) *yaml.Node {
	if node.Kind == yaml.AliasNode && node.Alias != nil {
		return node.Alias
	}
	return node
}

func (w *walker) unknown(key *yaml.Node, path string, known []string) {
	switch near := spelling.Nearest(key.Value, known); {
	case near != "":
		w.add(key, path, "unknown key %q; did you mean %q?", key.Value, near)
	case path == key.Value:
		w.add(key, path, "unknown key %q at the top level of a Compose file; the known keys are: %s", key.Value, strings.Join(known, ", "))
	default:
		w.add(key, path, "the Compose specification has no key %q here", key.Value)
	}
}

// at returns the place of the first path that exists, or else of its nearest parent.
func (w *walker) at(paths ...string) place {
	for _, path := range paths {
		if found, ok := w.places[path]; ok {
			return found
		}
	}
	for _, path := range paths {
		for around := path; ; {
			cut := strings.LastIndexAny(around, ".=")
			if cut < 0 {
				break
			}
			around = around[:cut]
			if found, ok := w.places[around]; ok {
				return found
			}
		}
	}
	return place{source: w.source}
}

func below(path, key string) string {
	if path == "" {
		return key
	}
	return path + "." + key
}
