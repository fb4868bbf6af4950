package main

import (
	"cmp"
	"go/ast"
	"go/token"
	"path"
	"strconv"
	"strings"
)

const (
	module      = "github.com/ddsctl/ddsctl/"
	rolesFolder = "internal/cli/node" // its function NewCommand is the table of roles
	nodeFolder  = "images/node"
)

// role is a subcommand of `ddsctl node`, such as "web" or "workqueue worker".
type role struct {
	// code has the files of rolesFolder that the role uses, and the folders of the packages that implement it.
	code map[string]bool
}

func (r role) contains(file string) bool {
	return isCode(file) && (r.code[file] || r.code[path.Dir(file)])
}

// declaration is a top-level declaration of the package in rolesFolder.
type declaration struct {
	file    string
	node    ast.Node
	imports map[string]string // the folders of the packages in nodeFolder that its file imports, by their names
}

// roleReader follows the table of roles to the code of each role.
type roleReader struct {
	*source
	// declared has the declarations of each name: one for each system, and the methods of a type.
	declared map[string][]declaration
}

// loadRoles returns the roles by name. A role that is a group of commands has the code of all of them, and each of
// these is also a role.
func loadRoles(s *source) map[string]role {
	r := roleReader{source: s, declared: map[string][]declaration{}}
	for _, file := range s.glob(rolesFolder + "/*.go") {
		if isCode(file) {
			r.declare(file)
		}
	}
	roles := map[string]role{}
	_, constructors := r.command("NewCommand")
	for _, constructor := range constructors {
		name, members := r.command(constructor)
		roles[name] = r.roleOf(constructor)
		for _, member := range members {
			memberName, _ := r.command(member)
			roles[name+" "+memberName] = r.roleOf(member)
		}
	}
	return roles
}

// declare adds the declarations of a file.
func (r roleReader) declare(file string) {
	parsed := r.parse(file, 0)
	imports := map[string]string{}
	for _, spec := range parsed.Imports {
		folder := strings.TrimPrefix(literal(spec.Path), module)
		switch {
		case !within(nodeFolder)(folder):
		case spec.Name != nil:
			imports[spec.Name.Name] = folder
		default:
			imports[path.Base(folder)] = folder
		}
	}
	ast.Inspect(parsed, func(node ast.Node) bool {
		names := declaredNames(node)
		for _, name := range names {
			r.declared[name.Name] = append(r.declared[name.Name], declaration{file, node, imports})
		}
		return len(names) == 0
	})
}

// declaredNames returns the names that a node declares. For a method, it returns the name of its type.
func declaredNames(node ast.Node) []*ast.Ident {
	switch d := node.(type) {
	case *ast.ValueSpec:
		return d.Names
	case *ast.TypeSpec:
		return []*ast.Ident{d.Name}
	case *ast.FuncDecl:
		if d.Recv == nil {
			return []*ast.Ident{d.Name}
		}
		for part := range ast.Preorder(d.Recv.List[0].Type) {
			if name, ok := part.(*ast.Ident); ok {
				return []*ast.Ident{name}
			}
		}
	}
	return nil
}

// command returns the name of the command that a function builds. For a group, it also returns the functions that
// build its members. If the function does not spell out the name, it is that of its file.
func (r roleReader) command(constructor string) (name string, members []string) {
	for _, d := range r.declared[constructor] {
		for node := range ast.Preorder(d.node) {
			if call, ok := node.(*ast.CallExpr); ok && isGroup(call) {
				return literal(call.Args[0]), r.called(call.Args)
			}
			name = cmp.Or(name, r.usage(node))
		}
		name, _, _ = strings.Cut(cmp.Or(name, stem(d.file)), " ")
	}
	return name, nil
}

func isGroup(call *ast.CallExpr) bool {
	function, ok := call.Fun.(*ast.SelectorExpr)
	return ok && function.Sel.Name == "Group" && len(call.Args) > 0
}

// usage returns the usage line that a node gives to a command: as its field Use, or as the first string that it passes
// to a function of the package.
func (r roleReader) usage(node ast.Node) (line string) {
	switch n := node.(type) {
	case *ast.KeyValueExpr:
		if key, ok := n.Key.(*ast.Ident); ok && key.Name == "Use" {
			return literal(n.Value)
		}
	case *ast.CallExpr:
		if len(r.called([]ast.Expr{n})) > 0 {
			for _, argument := range n.Args {
				line = cmp.Or(line, literal(argument))
			}
		}
	}
	return line
}

// called returns the functions of the package that some expressions call directly.
func (r roleReader) called(expressions []ast.Expr) (functions []string) {
	for _, expression := range expressions {
		if call, ok := expression.(*ast.CallExpr); ok {
			if function, ok := call.Fun.(*ast.Ident); ok && r.declared[function.Name] != nil {
				functions = append(functions, function.Name)
			}
		}
	}
	return functions
}

// roleOf returns the code that a function can reach.
func (r roleReader) roleOf(constructor string) role {
	code, seen := map[string]bool{}, map[string]bool{}
	var visitName func(name string)
	visitName = func(name string) {
		if seen[name] {
			return
		}
		seen[name] = true
		for _, d := range r.declared[name] {
			code[d.file] = true
			ast.Inspect(d.node, func(node ast.Node) bool {
				if selector, ok := node.(*ast.SelectorExpr); ok {
					if qualifier, ok := selector.X.(*ast.Ident); ok && d.imports[qualifier.Name] != "" {
						for folder := range r.reachable(d.imports[qualifier.Name]) {
							code[folder] = true
						}
						return false
					}
				}
				if identifier, ok := node.(*ast.Ident); ok {
					visitName(identifier.Name)
				}
				return true
			})
		}
	}
	visitName(constructor)
	return role{code}
}

// literal returns the value of a string literal, and "" for any other expression.
func literal(expression ast.Expr) string {
	text, ok := expression.(*ast.BasicLit)
	if !ok || text.Kind != token.STRING {
		return ""
	}
	value, _ := strconv.Unquote(text.Value) // the parser has checked it
	return value
}
