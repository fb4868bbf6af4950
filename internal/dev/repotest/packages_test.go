package repotest

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const module = "github.com/ddsctl/ddsctl"

// root is the repository's root, relative to this package. Tests change to it.
const root = "../../.."

// layers lists the top-level folders with Go code. The rules for imports between them are in .golangci.yml.
var layers = []string{"lib", "images", "runtime", "labs", "scenarios", "tui", "internal", "cmd", "bench"}

// leftovers lists package names that do not describe what a package contains.
var leftovers = []string{"common", "context", "helpers", "manager", "misc", "types", "util", "utils"}

// source is a Go file of the project, for any platform.
type source struct {
	file    string // path in the repository, with slashes
	pkg     string
	imports []string
}

func (s source) test() bool { return strings.HasSuffix(s.file, "_test.go") }

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// sources returns the Go files below the current folder.
func sources(t *testing.T) []source {
	t.Helper()
	var all []source
	err := filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && (strings.HasPrefix(entry.Name(), ".") || entry.Name() == "testdata"):
			return filepath.SkipDir
		case entry.IsDir() || filepath.Ext(name) != ".go":
			return nil
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		s := source{file: filepath.ToSlash(name), pkg: parsed.Name.Name}
		for _, spec := range parsed.Imports {
			imported, err := strconv.Unquote(spec.Path.Value)
			if err != nil {
				return err
			}
			s.imports = append(s.imports, imported)
		}
		all = append(all, s)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(all) < 50 {
		t.Fatalf("found only %d Go files: this test looks in the wrong place", len(all))
	}
	return all
}

// The import rules in .golangci.yml do not cover a folder that they do not name.
func TestEveryPackageIsInALayer(t *testing.T) {
	t.Chdir(root)
	for _, s := range sources(t) {
		if top, _, _ := strings.Cut(s.file, "/"); !slices.Contains(layers, top) {
			t.Errorf("%s is in none of the layers %v", s.file, layers)
		}
	}
}

func TestPackagesAreNamedForWhatIsInThem(t *testing.T) {
	t.Chdir(root)
	for _, s := range sources(t) {
		name := strings.TrimSuffix(s.pkg, "_test")
		if slices.Contains(leftovers, name) {
			t.Errorf("%s: the name of package %s does not describe its contents", s.file, s.pkg)
		}
		if name == "runtime" {
			t.Errorf("%s: package runtime shadows the standard library's", s.file)
		}
	}
}

// ARCHITECTURE.md is a map: it need not name every package, but what it names must exist.
func TestArchitectureNamesOnlyWhatExists(t *testing.T) {
	t.Chdir(root)
	paths := regexp.MustCompile(`(?:^|[^\w/])((?:` + strings.Join(layers, "|") + `)(?:/[\w*-]+(?:\.\w+)?)+)`)
	placeholders := regexp.MustCompile(`/[^/]*[A-Z]{2}.*`) // as in images/node/ROLE

	matches := paths.FindAllStringSubmatch(read(t, "ARCHITECTURE.md"), -1)
	if len(matches) == 0 {
		t.Fatal("ARCHITECTURE.md names no package")
	}
	for _, match := range matches {
		name := placeholders.ReplaceAllString(match[1], "")
		if found, _ := filepath.Glob(name); len(found) == 0 {
			t.Errorf("ARCHITECTURE.md names %s, which does not exist", name)
		}
	}
}

// In the map of ARCHITECTURE.md, a name that is indented by four spaces is a package of the layer above it.
func TestTheMapHasEveryLayerAndItsPackagesExist(t *testing.T) {
	t.Chdir(root)
	_, section, _ := strings.Cut(read(t, "ARCHITECTURE.md"), "## The map\n")
	_, drawing, _ := strings.Cut(section, "```\n")
	drawing, _, _ = strings.Cut(drawing, "```")

	layer, shown := "", map[string]bool{"bench": true} // the benchmarks are no part of the program
	for line := range strings.Lines(drawing) {
		names, _, _ := strings.Cut(strings.TrimSpace(line), "  ")
		if !strings.HasPrefix(line, " ") {
			layer = names
			top, _, _ := strings.Cut(layer, "/")
			shown[top] = true
		}

		for name := range strings.SplitSeq(names, ", ") {
			if strings.HasPrefix(line, "    ") {
				name = path.Join(layer, name)
			}
			if _, err := os.Stat(name); err != nil {
				t.Errorf("the map of ARCHITECTURE.md has %s: %v", name, err)
			}
		}
	}

	for _, name := range layers {
		if !shown[name] {
			t.Errorf("the map of ARCHITECTURE.md lacks the layer %s", name)
		}
	}
}
