package git

import (
	"path"
	"strings"
)

// selection is a set of paths, each of which stands for everything at or below it.
type selection map[string]bool

func (s selection) add(paths []string) {
	for _, p := range paths {
		s[p] = true
	}
}

// covers reports whether a path, or a folder that contains it, is selected.
func (s selection) covers(p string) bool {
	return s[p] || (p != "." && s.covers(path.Dir(p)))
}

// inside returns the selected parts of a folder, relative to that folder.
func (s selection) inside(folder string) (paths []string) {
	if s.covers(folder) {
		return []string{"."}
	}

	for p := range s {
		if rest, found := strings.CutPrefix(p, folder+"/"); found {
			paths = append(paths, rest)
		}
	}
	return paths
}

// needs reports whether a file is selected, or is a link or a submodule through which a selected path leads.
func (s selection) needs(f file) bool {
	if f.isRegular() {
		return s.covers(f.path)
	}
	return len(s.inside(f.path)) > 0
}

// isBelow reports whether a path is a folder, or inside it.
func isBelow(folder, p string) bool {
	return folder == "." || p == folder || strings.HasPrefix(p, folder+"/")
}
