package strict

import (
	"reflect"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// DecodePartial is like Decode, for a workload that arguments and flags complete, and that is validated afterwards.
// Keys may be missing or empty, a number may be in quotes, and values are not checked against their tags. Text is kept
// as it is written, as in Decode: 01234 does not become a number.
func DecodePartial(name string, data []byte, into any, what string) error {
	_, err := decode(name, data, into, &decoder{what: what, size: userfile.Workload, partial: true})
	return err
}

// partialValue decodes the nodes that only DecodePartial accepts, and reports whether the node is one of them.
func (d *decoder) partialValue(node ast.Node, to reflect.Value, path string) bool {
	switch to.Kind() {
	case reflect.String:
		if empty(node) && node != nil && node.GetToken().Type == token.NullType { // the word null in a list or a header
			to.SetString(node.GetToken().Value)
		}
	case reflect.Slice: // also a type that decodes itself, which would not know the anchors
		if node != nil && node.Type() == ast.SequenceType {
			d.sequence(node, to, path)
			return true
		}
	case reflect.Bool, reflect.Int, reflect.Uint64, reflect.Float64:
		if _, scalar := textOf(node); scalar && yaml.NodeToValue(node, to.Addr().Interface()) == nil {
			return true
		}
	default:
	}
	return empty(node)
}

// binary decodes a text with the tag !!binary, and reports whether the node is one.
func binary(node ast.Node, to reflect.Value) bool {
	if anchor, ok := node.(*ast.AnchorNode); ok {
		node = anchor.Value
	}
	tag, ok := node.(*ast.TagNode)
	if !ok || tag.Start.Value != string(token.BinaryTag) || to.Kind() != reflect.String {
		return false
	}
	return yaml.NodeToValue(node, to.Addr().Interface()) == nil
}
