package lab

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// inLabFolder reports whether the working directory has a lab or a Compose project.
func inLabFolder() bool {
	return slices.ContainsFunc(append(compose.Names(), labs.FormatFile), func(name string) bool {
		_, err := os.Lstat(name)
		return err == nil
	})
}

// lintSubject describes what `lab lint` checks for these arguments.
func lintSubject(dirs []string) string {
	var names []string
	for _, dir := range dirs {
		if _, err := os.Stat(dir); err != nil {
			dir = "the built-in lab " + dir
		} else if full, err := filepath.Abs(dir); err == nil && dir == "." {
			dir = full
		}
		names = append(names, dir)
	}
	return cmp.Or(strings.Join(names, ", "), "the built-in labs (to check your own, name its folder)")
}
