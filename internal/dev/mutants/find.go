package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// replacements has the new operator for an old one, by the names that Gremlins gives to its kinds of mutants.
var replacements = map[string]map[string]string{
	"ARITHMETIC_BASE":         {"+": "-", "-": "+", "*": "/", "/": "*", "%": "*"},
	"CONDITIONALS_BOUNDARY":   {"<": "<=", "<=": "<", ">": ">=", ">=": ">"},
	"CONDITIONALS_NEGATION":   {"<": ">=", "<=": ">", ">": "<=", ">=": "<", "==": "!=", "!=": "=="},
	"INCREMENT_DECREMENT":     {"++": "--", "--": "++"},
	"INVERT_LOGICAL":          {"&&": "||", "||": "&&"},
	"INVERT_LOOPCTRL":         {"break": "continue", "continue": "break"},
	"REMOVE_SELF_ASSIGNMENTS": {"+=": "=", "-=": "=", "*=": "=", "/=": "="},
}

var operator = regexp.MustCompile(`^(break|continue|\+\+|--|&&|\|\||[-+*/%<>=!]=?)`)

// source is a file of the package.
type source struct {
	path, text string
	syntax     *ast.File
	positions  *token.File
}

func (s *source) offset(p token.Pos) int { return s.positions.Offset(p) }

// mutant replaces one operator in a function.
type mutant struct {
	*source
	function *ast.FuncDecl
	at       token.Position
	from, to string
}

func (m mutant) String() string {
	line := strings.TrimSpace(strings.Split(m.text, "\n")[m.at.Line-1])
	return fmt.Sprintf("%s: %s becomes %s in: %s", m.at, m.from, m.to, line)
}

// readSources reads some files of a package. Without names, it reads all that are compiled on this system.
func readSources(folder string, names []string) (map[string]*source, error) {
	if len(names) == 0 {
		p, err := build.ImportDir(folder, 0)
		if err != nil {
			return nil, err
		}
		names = p.GoFiles
	}
	sources := map[string]*source{}
	for _, name := range names {
		path, files := filepath.Join(folder, name), token.NewFileSet()
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		syntax, err := parser.ParseFile(files, path, text, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		sources[name] = &source{path, string(text), syntax, files.File(syntax.Pos())}
	}
	return sources, nil
}

// find returns the mutants that Gremlins finds. Even a dry run first tests the module that it is in, so it gets the
// sources as the test data of an empty module.
func find(ctx context.Context, gremlins string, sources map[string]*source, scratch string) ([]mutant, error) {
	files := map[string]string{"go.mod": "module empty\n", "empty.go": "package empty\n"}
	for name, s := range sources {
		files[filepath.Join("testdata", name)] = s.text
	}
	if err := writeFiles(scratch, files); err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, gremlins, "unleash", "--dry-run", "--workers", "1", "--output", "found.json",
		"--invert-logical", "--invert-loopctrl", "--remove-self-assignments")
	cmd.Dir = scratch
	if output, err := cmd.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("find mutants: %w\n%s", err, output)
	}
	report, err := os.ReadFile(filepath.Join(scratch, "found.json"))
	if err != nil {
		return nil, fmt.Errorf("found no mutants: %w", err)
	}
	return mutantsIn(report, sources)
}

// mutantsIn returns the mutants of a report that are within functions.
func mutantsIn(report []byte, sources map[string]*source) (all []mutant, err error) {
	var found struct {
		Files []struct {
			Name      string `json:"file_name"`
			Mutations []struct {
				Type         string
				Line, Column int
			}
		}
	}
	if err := json.Unmarshal(report, &found); err != nil {
		return nil, fmt.Errorf("read the report of Gremlins: %w", err)
	}
	for _, file := range found.Files {
		s := sources[filepath.Base(file.Name)]
		for _, mutation := range file.Mutations {
			pos := s.positions.LineStart(mutation.Line) + token.Pos(mutation.Column-1)
			from := operator.FindString(s.text[s.offset(pos):])
			to := replacements[mutation.Type][from]
			for _, declaration := range s.syntax.Decls {
				if f, ok := declaration.(*ast.FuncDecl); ok && to != "" && f.Type.End() < pos && pos < f.End() {
					all = append(all, mutant{s, f, s.positions.Position(pos), from, to})
				}
			}
		}
	}
	return all, nil
}

// shuffle gives mutants an order that depends only on the seed and on the code.
func shuffle(all []mutant, seed int) {
	slices.SortFunc(all, func(a, b mutant) int {
		return cmp.Or(cmp.Compare(a.path, b.path), cmp.Compare(a.at.Offset, b.at.Offset), cmp.Compare(a.to, b.to))
	})
	rand.New(rand.NewPCG(uint64(seed), 0)).Shuffle(len(all), func(i, k int) { all[i], all[k] = all[k], all[i] })
}

func writeFiles(folder string, files map[string]string) error {
	for name, text := range files {
		path := filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}
