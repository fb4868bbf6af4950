// Package yamltext writes YAML from which every parser reads the same strings.
package yamltext

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"unicode"

	"go.yaml.in/yaml/v4"
)

// Marshal returns a value as a YAML document. If escape is not nil, it replaces each string that is not a key. In each
// mapping, the leading keys come first, in the given order.
//
// The encoder writes text with several lines as a literal block, which changes text that starts with white space. In
// flow style it uses quotes instead. So Marshal takes the document's tree from that style, and chooses the blocks itself.
func Marshal(value any, escape func(string) string, leading ...string) ([]byte, error) {
	flow, err := yaml.Marshal(struct {
		Value any `yaml:"value,flow"`
	}{value})
	if err != nil {
		return nil, err
	}
	var document yaml.Node
	if err := yaml.Unmarshal(flow, &document); err != nil {
		return nil, err
	}
	tree := document.Content[0].Content[1]
	restyle(tree, escape)
	reorder(tree, leading)
	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	if err := errors.Join(encoder.Encode(tree), encoder.Close()); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

// restyle converts a tree from flow style to block style.
func restyle(node *yaml.Node, escape func(string) string) {
	node.Style &^= yaml.FlowStyle | yaml.SingleQuotedStyle // the encoder adds single quotes again if they are needed
	for i, inner := range node.Content {
		if node.Kind == yaml.MappingNode && i%2 == 0 {
			restyle(inner, nil)
		} else {
			restyle(inner, escape)
		}
	}
	if node.Tag != "!!str" {
		return
	}
	if escape != nil {
		node.Value = escape(node.Value)
	}
	switch text := node.Value; {
	case strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsGraphic(r) && r != '\n' && r != '\t' }):
		node.Style = yaml.DoubleQuotedStyle
	case strings.Contains(text, "\n") && !strings.ContainsAny(text[:1], " \t\n"):
		node.Style = yaml.LiteralStyle
	}
}

// reorder moves the leading keys of all mappings in a tree to the front.
func reorder(node *yaml.Node, leading []string) {
	for _, inner := range node.Content {
		reorder(inner, leading)
	}
	if node.Kind != yaml.MappingNode {
		return
	}

	rank := func(pair []*yaml.Node) int {
		if at := slices.Index(leading, pair[0].Value); at >= 0 {
			return at
		}
		return len(leading)
	}
	byRank := func(a, b []*yaml.Node) int { return rank(a) - rank(b) }
	node.Content = slices.Concat(slices.SortedStableFunc(slices.Chunk(node.Content, 2), byRank)...)
}

// Comment returns a text as a comment of one line. YAML does not allow control characters even there.
func Comment(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool {
		return unicode.IsSpace(r) || !unicode.IsGraphic(r) && !unicode.Is(unicode.Cf, r)
	})
	return "# " + strings.ToValidUTF8(strings.Join(words, " "), "?") + "\n"
}

// List returns a heading and its items as a paragraph of comments, or "" if there are no items.
func List(heading string, items []string) string {
	if len(items) == 0 {
		return ""
	}

	var text strings.Builder
	text.WriteString("#\n" + Comment(heading))
	for _, item := range items {
		text.WriteString(Comment("- " + item))
	}
	return text.String()
}
