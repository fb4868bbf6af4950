// Package overwrite decides what happens to a file at a path that the user names as a command's output. It is never one
// of the command's inputs, and only a finished result replaces it.
//
// A command calls Check before it spends any time. It then writes with Replace if it has nothing but a finished result,
// with Save if it also keeps the result of work that has ended early, and with Begin if it writes while it works.
package overwrite

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Check returns a usage error if a result cannot be written to output, or if output is the same file as one of the
// inputs, also under another name or through a link. An input that is a folder stands for all files in it. Empty paths
// and missing inputs are ignored. flag is how the user names the output, such as "--csv".
func Check(flag, output string, inputs ...string) error {
	if output == "" {
		return nil
	}
	if info, err := os.Stat(filepath.Dir(output)); err != nil || !info.IsDir() {
		return hint.Wrap(exit.Usagef("%s %s: the folder %s does not exist", flag, output, filepath.Dir(output)),
			"create it first")
	}
	if err := CheckInputs(flag, output, inputs...); err != nil {
		return err
	}

	found, _ := occupantOf(output)
	if err := found.refusal(output); err != nil {
		return exit.Usagef("%s %w", flag, err)
	}
	return nil
}

// CheckInputs is the part of Check that protects the inputs. It is enough for a command that calls Begin, or that
// creates the output's folder.
func CheckInputs(flag, output string, inputs ...string) error {
	written, err := os.Stat(output)
	if err != nil || !written.Mode().IsRegular() {
		return nil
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
