package repotest

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestEveryDefenceNamesTestsThatExist checks SECURITY.md: each row of its tables ends with the names of existing tests.
func TestEveryDefenceNamesTestsThatExist(t *testing.T) {
	t.Chdir(root)
	there := map[string]bool{}
	function := regexp.MustCompile(`(?m)^func ((?:Test|Fuzz)\w+)\(`)
	err := filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || entry.IsDir():
			return err
		case filepath.Ext(name) == ".txtar":
			there[entry.Name()] = true
		case strings.HasSuffix(name, "_test.go"):
			text, err := os.ReadFile(name)
			if err != nil {
				return err
			}
			for _, found := range function.FindAllStringSubmatch(string(text), -1) {
				there[found[1]] = true
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile("SECURITY.md")
	if err != nil {
		t.Fatal(err)
	}
	code, rows := regexp.MustCompile("`([^`]+)`"), 0
	for line := range strings.Lines(string(text)) {
		cells := strings.Split(strings.Trim(strings.TrimSpace(line), "|"), "|")
		if len(cells) != 3 || strings.Contains(line, "---") || strings.TrimSpace(cells[2]) == "tested by" {
			continue
		}
		rows++
		tests := code.FindAllStringSubmatch(cells[2], -1)
		if len(tests) == 0 {
			t.Errorf("SECURITY.md names no test for: %s", strings.TrimSpace(cells[0]))
		}
		for _, test := range tests {
			if !there[test[1]] {
				t.Errorf("SECURITY.md names %s, which does not exist", test[1])
			}
		}
	}
	if rows < 15 {
		t.Errorf("found only %d defences: this test looks in the wrong place", rows)
	}
}
