package strict

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/internal/yamlsize"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Check returns diag.Problems if a YAML file is past a limit. Call it before goccy/go-yaml gets a file that does not go
// through Decode. It leaves syntax errors to that call. size is the limit for this kind of file.
func Check(name string, data []byte, size userfile.Limit) error {
	tokens, past := tokenize(data, size)
	if past == nil && slices.ContainsFunc(tokens, func(t *token.Token) bool { return t.Type == token.AliasType }) {
		if file, err := parse(tokens); err == nil {
			past = measure(file, size, len(tokens))
		}
	}
	if past == nil {
		return nil
	}
	return diag.Problems{diag.NewSource(name, data).Problem(past.line, past.column, past.width, "%s", past.err)}
}

// excess is the place at which a file exceeds a limit.
type excess struct {
	place
	err error
}

// tokenize splits a file into tokens, and checks the limits that the parser depends on: its memory grows with the square
// of the depth, and its time with the square of the keys in a mapping.
func tokenize(data []byte, size userfile.Limit) (token.Tokens, *excess) {
	if err := cmp.Or(size.Check(int64(len(data))), userfile.Symbols.Check(yamlsize.Symbols(data))); err != nil {
		return nil, &excess{err: err}
	}
	// The lexer cannot be stopped, so it gets longer and longer beginnings of the file.
	for length := 32 << 10; ; length *= 4 {
		if length > len(data)/2 {
			length = len(data)
		}
		tokens := lexer.Tokenize(string(data[:length]))
		if past := scan(tokens, size); past != nil || length == len(data) {
			return tokens, past
		}
	}
}

// level is a list or a mapping that is open at a token.
type level struct {
	kind   token.Type // of the token that opened it
	column int        // of its dashes or keys
	keys   int64
	valued bool  // in braces: the current entry has had its colon
	path   int64 // length of the keys that lead to its current value
}

func (l level) flow() bool {
	return l.kind == token.SequenceStartType || l.kind == token.MappingStartType
}

// nesting follows the structure of a file by its brackets and its indentation.
type nesting struct {
	open      []level // the first one is the document
	documents int64
	entries   int64 // a lower bound
	loose     int64 // levels that the indentation may not show
	emptyItem bool  // the last dash has no value yet
}

// scan returns the first token that is past a limit. Unlike the parser, it needs no recursion.
func scan(tokens token.Tokens, size userfile.Limit) *excess {
	n := nesting{open: []level{{column: -1}}}
	var previous *token.Token
	start := 0 // column at which the current key or value starts, with its anchor and tag
	for _, t := range tokens {
		if t.Type == token.InvalidType {
			break // the parser refuses the file before it starts
		}
		if t.Type == token.CommentType {
			continue
		}
		newLine := previous == nil || previous.Position.Line != t.Position.Line
		if newLine || previous.Indicator == token.BlockStructureIndicator || previous.Indicator == token.FlowCollectionIndicator {
			start = t.Position.Column
		}
		n.countLoose(t, previous, newLine)
		n.read(t, previous, start)
		top := n.top()
		err := cmp.Or(userfile.Depth.Check(int64(len(n.open)-1)+n.loose), userfile.Keys.Check(top.keys),
			userfile.Path.Check(top.path), userfile.Documents.Check(n.documents))
		if size != userfile.Workload {
			err = cmp.Or(err, userfile.Entries.Check(n.entries))
		}
		if err != nil {
			if t.Type == token.MappingValueType && previous != nil {
				t = previous
			}
			return &excess{placeOfToken(t), err}
		}
		previous = t
	}
	return nil
}

// countLoose counts the rare forms after which the parser takes the rest of the file as a value, although it is not
// indented further: a tag or ? without a scalar, an anchor that starts a line, and an empty item before a key.
func (n *nesting) countLoose(t, previous *token.Token, newLine bool) {
	if previous == nil {
		n.emptyItem = t.Type == token.SequenceEntryType
		return
	}
	property := t.Type == token.AnchorType || t.Type == token.TagType
	switch {
	case previous.Type == token.TagType && (newLine || property),
		previous.Type == token.MappingKeyType && newLine,
		t.Type == token.AnchorType && newLine && !n.top().flow(),
		n.emptyItem && newLine && t.Type != token.SequenceEntryType && t.Position.Column <= n.top().column:
		n.loose++
	}
	n.emptyItem = t.Type == token.SequenceEntryType || n.emptyItem && (property || previous.Type == token.AnchorType)
}

func (n *nesting) top() *level { return &n.open[len(n.open)-1] }

func (n *nesting) push(kind token.Type, column int) {
	n.open = append(n.open, level{kind: kind, column: column, path: n.top().path})
}

// closeWhile closes indented levels, but none in brackets.
func (n *nesting) closeWhile(ended func(level) bool) {
	for len(n.open) > 1 && !n.top().flow() && ended(*n.top()) {
		n.open = n.open[:len(n.open)-1]
	}
}

func (n *nesting) read(t, previous *token.Token, start int) {
	all := func(level) bool { return true }
	switch t.Type {
	case token.DocumentHeaderType, token.DocumentEndType:
		n.documents++
		n.open = n.open[:1]
	case token.SequenceStartType, token.MappingStartType:
		n.push(t.Type, 0)
	case token.SequenceEndType, token.MappingEndType:
		n.closeWhile(all)
		n.open = n.open[:max(1, len(n.open)-1)]
	case token.CollectEntryType:
		n.closeWhile(all)
		if n.top().kind == token.MappingStartType {
			n.top().keys++
			n.top().valued = false
		} else {
			n.entries++
		}
	case token.SequenceEntryType:
		n.entries++
		n.enter(token.SequenceEntryType, t.Position.Column)
	case token.MappingKeyType, token.MappingValueType:
		if t.Type == token.MappingValueType {
			n.entries++
		}
		// In braces, the first colon of an entry belongs to that mapping.
		if top := n.top(); top.kind != token.MappingStartType || top.valued {
			n.enter(token.MappingValueType, start)
			n.top().keys++
		} else if t.Type == token.MappingValueType {
			top.valued = true
		}
		if previous != nil {
			n.top().path = n.open[len(n.open)-2].path + int64(len(previous.Value))
		}
	}
}

// enter continues the indented list or mapping in a column, or opens one. A list can be in the column of its key.
func (n *nesting) enter(kind token.Type, column int) {
	n.closeWhile(func(l level) bool {
		return l.column > column || l.column == column && l.kind == token.SequenceEntryType && kind != l.kind
	})
	if top := n.top(); top.kind != kind || top.column != column {
		n.push(kind, column)
	}
}

// parse runs the YAML parser, and converts its panics into errors.
func parse(tokens token.Tokens) (file *ast.File, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the YAML parser failed: %v", p)
		}
	}()
	return parser.Parse(tokens, 0)
}

// measure checks the size that a file has with its aliases expanded.
func measure(file *ast.File, size userfile.Limit, tokens int) *excess {
	defined := anchors{}
	for _, doc := range file.Docs {
		ast.Walk(defined, doc)
	}
	meter := yamlsize.Meter[ast.Node]{Limit: userfile.Entries, Parts: func(node ast.Node) (yamlsize.Parts[ast.Node], error) {
		return defined.parts(node), nil
	}}
	if size == userfile.Workload {
		meter.Entries = -int64(tokens) // only what aliases add counts, because a trace can be long
	}
	for _, doc := range file.Docs {
		if at, err := meter.Measure(doc.Body); err != nil {
			return &excess{placeOf(at), err}
		}
	}
	return nil
}

// anchors contains the definitions of each anchor. If there are several, the order of decoding decides which one an alias
// means, so all of them count.
type anchors map[string][]ast.Node

// Visit collects an anchor.
func (a anchors) Visit(node ast.Node) ast.Visitor {
	if anchor, ok := node.(*ast.AnchorNode); ok {
		name := anchor.Name.GetToken().Value
		a[name] = append(a[name], anchor.Value)
	}
	return a
}

func (a anchors) parts(node ast.Node) (parts yamlsize.Parts[ast.Node]) {
	switch n := node.(type) {
	case *ast.AliasNode:
		parts.Alias, parts.Means = true, a[n.Value.GetToken().Value]
	case *ast.AnchorNode:
		parts.Means = []ast.Node{n.Value}
	case *ast.TagNode:
		parts.Means = []ast.Node{n.Value}
	case *ast.MappingKeyNode:
		parts.Means = []ast.Node{n.Value}
	case *ast.MergeKeyNode:
		parts.MergeKey = true
	case *ast.SequenceNode:
		parts.Values = n.Values
	case *ast.MappingValueNode:
		parts.Keys, parts.Values = []ast.Node{n.Key}, []ast.Node{n.Value}
	case *ast.MappingNode:
		for _, e := range n.Values {
			parts.Keys, parts.Values = append(parts.Keys, e.Key), append(parts.Values, e.Value)
		}
	default:
		text, _ := textOf(node)
		parts.Text = int64(len(text))
	}
	return parts
}
