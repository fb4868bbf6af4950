package revision

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// Export writes the commit's files to a folder, with those of the submodules that are checked out.
func (r Revision) Export(ctx context.Context, to string) error {
	if err := os.MkdirAll(to, 0o755); err != nil {
		return err
	}
	index := to + ".index"
	defer func() { _ = os.Remove(index) }()

	var entries string
	for _, args := range [][]string{
		{"read-tree", "--no-recurse-submodules", r.Commit},
		{"checkout-index", "--all", "--prefix=" + filepath.ToSlash(to) + "/"},
		{"ls-files", "--stage", "-z"},
	} {
		var err error
		if entries, err = (call{dir: r.Root, index: index}).run(ctx, args...); err != nil {
			return fmt.Errorf("read the commit %s of %s: %w", r.Short(), r.Root, err)
		}
	}

	for entry := range strings.SplitSeq(entries, "\x00") {
		const submoduleMode = "160000 "
		about, path, _ := strings.Cut(entry, "\t")
		if !strings.HasPrefix(about, submoduleMode) {
			continue
		}

		module := Revision{Root: filepath.Join(r.Root, path), Commit: strings.Fields(about)[1]}
		if _, err := os.Stat(filepath.Join(module.Root, ".git")); err != nil {
			continue
		}
		if err := module.Export(ctx, filepath.Join(to, path)); err != nil {
			return err
		}
	}
	return nil
}

// Ignored returns the files and folders of the working tree that Git ignores, relative to the Root.
func (r Revision) Ignored(ctx context.Context) (paths []string, err error) {
	list, err := git(ctx, r.Root, "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory")
	if err != nil {
		return nil, fmt.Errorf("list the ignored files of %s: %w", r.Root, err)
	}

	for path := range strings.SplitSeq(list, "\x00") {
		if path != "" {
			paths = append(paths, filepath.Clean(path))
		}
	}
	return paths, nil
}
