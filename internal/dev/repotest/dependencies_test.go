package repotest

import (
	"encoding/json"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

// direct asks the go command for the modules that go.mod requires by itself.
func direct(t *testing.T) map[string]bool {
	t.Helper()
	ostest.NeedsGo(t)
	out, err := exec.CommandContext(t.Context(), "go", "mod", "edit", "-json").Output()
	if err != nil {
		t.Fatalf("read go.mod: %v", err)
	}
	var file struct {
		Require []struct {
			Path     string
			Indirect bool
		}
	}
	if err := json.Unmarshal(out, &file); err != nil {
		t.Fatal(err)
	}
	modules := map[string]bool{}
	for _, r := range file.Require {
		if !r.Indirect {
			modules[r.Path] = true
		}
	}
	return modules
}

// reasons returns the reason for each module. An item of the document's lists is "- `MODULE`, `MODULE`: REASON".
func reasons(t *testing.T) map[string]string {
	t.Helper()
	text, err := os.ReadFile("docs/authors/dependencies.md")
	if err != nil {
		t.Fatal(err)
	}
	rows := map[string]string{}
	for line := range strings.Lines(string(text)) {
		item, listed := strings.CutPrefix(strings.TrimSpace(line), "- ")
		if !listed {
			continue
		}
		names, why, _ := strings.Cut(item, ": ")
		for name := range strings.SplitSeq(strings.ReplaceAll(names, "`", ""), ", ") {
			if _, twice := rows[name]; twice {
				t.Errorf("docs/authors/dependencies.md names %s twice", name)
			}
			rows[name] = why
		}
	}
	return rows
}

func TestEveryDirectDependencyHasItsReason(t *testing.T) {
	t.Chdir(root)
	modules, rows := direct(t), reasons(t)
	for name := range modules {
		switch why, ok := rows[name]; {
		case !ok:
			t.Errorf("docs/authors/dependencies.md has no line for %s", name)
		case len(why) < 10:
			t.Errorf("docs/authors/dependencies.md gives no reason for %s", name)
		}
	}
	for name := range rows {
		if !modules[name] {
			t.Errorf("docs/authors/dependencies.md has a line for %s, which go.mod does not require directly", name)
		}
	}
}
