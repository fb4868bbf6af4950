package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/ddsctl/ddsctl/runtime/fault"
)

// Code that compares names treats a new kind wrongly, and the compiler does not notice.
func TestNoCodeComparesTheNameOfAFaultKind(t *testing.T) {
	t.Chdir(root)
	for _, s := range sources(t) {
		readsOldFiles := strings.HasSuffix(s.file, "/migrate.go") // their kinds are fixed
		if readsOldFiles || strings.HasSuffix(s.file, "_test.go") || strings.HasPrefix(s.file, "runtime/fault/") {
			continue
		}
		for _, at := range comparedKinds(t, s.file, read(t, s.file)) {
			t.Errorf("%s: ask fault.TraitsOf instead of comparing the name of a kind, and add a trait if none fits", at)
		}
	}
}

func TestComparedKindsAreFound(t *testing.T) {
	for code, want := range map[string]int{
		`_ = f.Kind == "restart"`:                                1,
		`_ = "kill" != kind`:                                     1,
		`_ = step.Inject[0] == "stop"`:                           1,
		`_ = help.Name == string(wire.Request)`:                  1,
		`_ = slices.Contains([]string{"kill", "stop"}, f.Kind)`:  1,
		`switch spec.Kind { case "other": case "clock", "io": }`: 1,
		`_ = map[string]string{"kill": "a", "pause": "b"}`:       1,
		`_ = fault.Spec{Kind: "kill"}`:                           0,
		`_ = f.Kind == spec.Kind`:                                0,
		`_ = n.Kind == "redis"`:                                  0,
		`_ = word == "stop"`:                                     0,
		`_ = map[string]int{"cpu": 1, "pods": 2}`:                0,
	} {
		if got := comparedKinds(t, "p.go", "package p; func f() {"+code+"}"); len(got) != want {
			t.Errorf("%s: found %d comparisons, want %d", code, len(got), want)
		}
	}
}

// holdsKind matches the expressions that have the name of a fault's kind as their value.
var holdsKind = regexp.MustCompile(`(\b[kK]ind|\b(Inject|Fault|words)\[0\]|\b[hH]elp(\(\))?\.Name)$`)

// comparedKinds returns the positions of the code that decides by the name of a kind.
func comparedKinds(t *testing.T, name, text string) (found []token.Position) {
	t.Helper()
	files := token.NewFileSet()
	parsed, err := parser.ParseFile(files, name, text, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for node := range ast.Preorder(parsed) {
		if operands := operandsOf(node); isTableOfKinds(node) || comparesKind(operands) {
			found = append(found, files.Position(node.Pos()))
		}
	}
	return found
}

func comparesKind(operands []ast.Expr) bool {
	isKind := func(e ast.Expr) bool { return holdsKind.MatchString(types.ExprString(e)) }
	return slices.ContainsFunc(operands, namesKind) && slices.ContainsFunc(operands, isKind)
}

// operandsOf returns the expressions that a node compares with each other.
func operandsOf(node ast.Node) (all []ast.Expr) {
	switch node := node.(type) {
	case *ast.BinaryExpr:
		if node.Op == token.EQL || node.Op == token.NEQ {
			all = []ast.Expr{node.X, node.Y}
		}
	case *ast.SwitchStmt:
		if node.Tag != nil {
			all = []ast.Expr{node.Tag}
			for _, clause := range node.Body.List {
				all = append(all, clause.(*ast.CaseClause).List...)
			}
		}
	case *ast.CallExpr:
		if types.ExprString(node.Fun) == "slices.Contains" {
			if list, ok := node.Args[0].(*ast.CompositeLit); ok {
				all = append(slices.Clone(list.Elts), node.Args[1])
			}
		}
	}
	return all
}

// isTableOfKinds reports whether a node is a map with several keys, all of which are kinds.
func isTableOfKinds(node ast.Node) bool {
	table, ok := node.(*ast.CompositeLit)
	return ok && len(table.Elts) > 1 && !slices.ContainsFunc(table.Elts, func(e ast.Expr) bool {
		pair, ok := e.(*ast.KeyValueExpr)
		return !ok || !namesKind(pair.Key)
	})
}

// namesKind reports whether an expression is the name of a kind, as a literal or as a constant of the wire.
func namesKind(e ast.Expr) bool {
	text := types.ExprString(e)
	if constant, ok := strings.CutPrefix(text, "string(wire."); ok {
		text = strconv.Quote(strings.ToLower(strings.TrimSuffix(constant, ")")))
	}
	name, _ := strconv.Unquote(text)
	_, err := fault.Lookup(name)
	return err == nil
}
