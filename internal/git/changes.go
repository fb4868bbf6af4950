package git

import (
	"context"
	"fmt"
	"path"
	"slices"
)

// Changed returns the sorted paths that the working tree has changed, added or deleted since the commit. It includes
// the untracked files that Git does not ignore. A submodule is one path.
func (e *Export) Changed(ctx context.Context) (paths []string, err error) {
	current, err := e.git.list(ctx, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	if err != nil {
		return nil, fmt.Errorf("list the files of %s: %w", e.root, err)
	}

	old := map[string]bool{}
	for _, f := range e.files {
		old[f.path] = true
		if f.relation == changed || f.twin != f.path {
			paths = append(paths, f.path)
		}
	}
	for _, name := range current {
		if !old[path.Clean(name)] {
			paths = append(paths, path.Clean(name))
		}
	}

	slices.Sort(paths)
	return slices.Compact(paths), nil
}
