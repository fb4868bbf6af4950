// Package overwrite keeps a command from replacing one of its own inputs. Every command that writes to a path that the
// user chooses calls Check first, before it spends any time.
package overwrite

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Check returns a usage error if output is the same file as one of the inputs, also under another name or through a
// link. An input that is a folder stands for all files in it. Paths that are empty or do not exist are ignored. flag is
// how the user names the output, such as "--csv".
func Check(flag, output string, inputs ...string) error {
	written, err := os.Stat(output)
	if err != nil || !written.Mode().IsRegular() {
		return nil // there is nothing to lose, and writing reports its own errors
	}
	for _, input := range inputs {
		if same := find(written, input); same != "" {
			return exit.AsUsage(hint.Wrap(
				fmt.Errorf("%s %s would overwrite %s, which this command needs as an input", flag, output, same),
				"choose another name for %s", flag))
		}
	}
	return nil
}

// find returns the path under which a file is at or below root, or "".
func find(file fs.FileInfo, root string) (found string) {
	info, err := os.Stat(root)
	switch {
	case err != nil:
		return ""
	case os.SameFile(file, info):
		return root
	case !info.IsDir():
		return ""
	}
	// The separator makes the walk follow root if that is a link.
	_ = filepath.WalkDir(root+string(filepath.Separator), func(path string, _ fs.DirEntry, _ error) error {
		if info, err := os.Stat(path); err == nil && os.SameFile(file, info) {
			found = path
			return fs.SkipAll
		}
		return nil
	})
	return found
}
