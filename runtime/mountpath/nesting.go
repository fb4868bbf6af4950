package mountpath

import (
	"path"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// This file finds the mounts that contain a path of a container.

// Contains reports whether a path is a folder or is below it. Both are absolute.
func Contains(folder, name string) bool {
	folder, name = path.Clean(folder), path.Clean(name)
	return name == folder || strings.HasPrefix(name, strings.TrimSuffix(folder, "/")+"/")
}

// Innermost returns the mount that provides a path, and the path within that mount. The mount has no Kind if the path
// belongs to the container's own file system.
func Innermost(mounts []engine.Mount, name string) (over engine.Mount, within string) {
	for _, m := range mounts {
		if Contains(m.Target, name) && (over.Kind == "" || Contains(over.Target, m.Target)) {
			over = m
		}
	}

	return over, strings.TrimPrefix(path.Clean(name), path.Join("/", over.Target))
}
