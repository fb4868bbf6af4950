package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"testing"
)

// A reader takes the header of an if or a switch for a question, and overlooks an action in it.
func TestHeadersHideNoStatement(t *testing.T) {
	t.Chdir(root)
	for _, s := range sources(t) {
		for _, at := range hiddenStatements(t, s.file, read(t, s.file)) {
			t.Errorf("%s: move the statement out of this header, to a line of its own", at)
		}
	}
}

func TestHiddenStatementsAreFound(t *testing.T) {
	for header, want := range map[string]int{
		"if stop(); err != nil":             1,
		"if ok {} else if stop(); done":     1,
		"if n++; n > 3":                     1,
		"if n += 2; n > 3":                  1,
		"if last = err; err == nil":         1,
		"switch err = nil;":                 1,
		"switch stop(); v.(type)":           1,
		"if err := stop(); err != nil":      0,
		"if n, s.err = f(); s.err != nil":   0,
		"switch n := len(found); n":         0,
		"if stopped() && !slices.Equal(a) ": 0,
	} {
		if got := hiddenStatements(t, "p.go", "package p; func f() {"+header+" {} }"); len(got) != want {
			t.Errorf("%s: found %d hidden statements, want %d", header, len(got), want)
		}
	}
}

// hiddenStatements returns the positions of the headers that do more than prepare their condition.
func hiddenStatements(t *testing.T, name, text string) []token.Position {
	t.Helper()
	files := token.NewFileSet()
	parsed, err := parser.ParseFile(files, name, text, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	var found []token.Position
	for node := range ast.Preorder(parsed) {
		var statement ast.Stmt
		var condition ast.Expr
		switch node := node.(type) {
		case *ast.IfStmt:
			statement, condition = node.Init, node.Cond
		case *ast.SwitchStmt:
			statement = node.Init
		case *ast.TypeSwitchStmt:
			statement = node.Init
		}
		if statement != nil && !prepares(statement, condition) {
			found = append(found, files.Position(statement.Pos()))
		}
	}
	return found
}

// prepares reports whether a statement declares variables, or assigns to one that the condition of an if reads.
func prepares(statement ast.Stmt, condition ast.Expr) bool {
	assignment, ok := statement.(*ast.AssignStmt)
	switch {
	case ok && assignment.Tok == token.DEFINE:
		return true
	case !ok || assignment.Tok != token.ASSIGN || condition == nil:
		return false
	}
	for node := range ast.Preorder(condition) {
		operand, ok := node.(ast.Expr)
		isOperand := func(target ast.Expr) bool { return types.ExprString(target) == types.ExprString(operand) }
		if ok && slices.ContainsFunc(assignment.Lhs, isOperand) {
			return true
		}
	}
	return false
}
