package mountpath

import (
	"path"
	"path/filepath"

	"github.com/compose-spec/compose-go/v2/types"
)

// This file relates the files of this machine to the containers that mount them.

// Paths returns the paths at which the containers of a service see a file, because they mount it or a folder that
// contains it. It follows symbolic links, and returns nothing if the file does not exist.
func Paths(service types.ServiceConfig, file string) (inside []string) {
	file, err := filepath.EvalSymlinks(file)
	if err != nil {
		return nil
	}
	for _, mount := range service.Volumes {
		source, err := filepath.EvalSymlinks(mount.Source)
		if err != nil || mount.Type != types.VolumeTypeBind {
			continue
		}
		if relative, err := filepath.Rel(source, file); err == nil && filepath.IsLocal(relative) {
			inside = append(inside, path.Join(mount.Target, filepath.ToSlash(relative)))
		}
	}
	return inside
}
