package strict

import (
	"strings"
	"unicode/utf8"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"github.com/ddsctl/ddsctl/labs/code/diag"
)

// place is a position in the file, with a width.
type place struct{ line, column, width int }

// Places contains the positions of all values, so that later checks can mark problems too.
type Places struct {
	source *diag.Source
	at     map[string]place // by path
}

// Problem returns a problem at a path. If the path does not exist in the file, it marks the nearest parent.
func (p *Places) Problem(path, format string, args ...any) diag.Problem {
	where := place{}
	for around := path; ; {
		if found, ok := p.at[around]; ok {
			where = found
			break
		}
		cut := strings.LastIndexAny(around, ".[")
		if cut < 0 {
			where = p.at[""]
			break
		}
		around = around[:cut]
	}
	problem := p.source.Problem(where.line, where.column, where.width, format, args...)
	problem.Field = path
	return problem
}

func (p *Places) mark(at place, path, format string, args ...any) diag.Problem {
	problem := p.source.Problem(at.line, at.column, at.width, format, args...)
	problem.Field = path
	return problem
}

func placeOfToken(t *token.Token) place {
	if t == nil || t.Position == nil {
		return place{}
	}
	return place{t.Position.Line, t.Position.Column, max(1, utf8.RuneCountInString(strings.TrimSpace(t.Value)))}
}

// placeOf returns the start of a node. A mapping or list starts at its first entry.
func placeOf(node ast.Node) place {
	switch n := node.(type) {
	case nil:
		return place{}
	case *ast.MappingNode:
		if !n.IsFlowStyle && len(n.Values) > 0 {
			return placeOf(n.Values[0])
		}
		return placeOfToken(n.Start)
	case *ast.MappingValueNode:
		return placeOfToken(n.Key.GetToken())
	case *ast.SequenceNode:
		return placeOfToken(n.Start)
	case *ast.AnchorNode:
		return placeOfToken(n.Start)
	case *ast.AliasNode:
		return placeOfToken(n.Start)
	case *ast.LiteralNode:
		return placeOfToken(n.Start)
	}
	return placeOfToken(node.GetToken())
}
