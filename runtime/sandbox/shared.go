package sandbox

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/paths"
)

// Shared describes what a project uses that is not its own, so that a copy would use it too, or would have to do
// without its contents.
func Shared(project *types.Project) (shared []string) {
	s := Sandbox(resolved(os.TempDir())) // the usual parent of a sandbox
	for name, service := range project.Services {
		for _, m := range service.Volumes {
			volume, canChange := project.Volumes[m.Source], !m.ReadOnly || isSocket(m.Source)
			switch {
			case m.Type == types.VolumeTypeVolume && bool(volume.External):
				shared = append(shared, "the external volume "+cmp.Or(volume.Name, m.Source))
			case m.Type == types.VolumeTypeBind && canChange && !s.canCopy(resolved(m.Source)):
				shared = append(shared, "the mount of "+m.Source)
			}
		}

		for _, from := range service.VolumesFrom {
			if other, outside := strings.CutPrefix(from, types.ContainerPrefix); outside {
				shared = append(shared, "the volumes of the container "+other)
			}
		}

		modes := map[string]string{"network_mode": service.NetworkMode, "pid": service.Pid, "ipc": service.Ipc}
		for key, mode := range modes {
			isOwn := slices.Contains([]string{"", "none", "bridge", "private", "shareable"}, mode)
			if !isOwn && !strings.HasPrefix(mode, types.ServicePrefix) {
				shared = append(shared, key+": "+mode+" of "+name)
			}
		}
	}

	slices.Sort(shared)
	return slices.Compact(shared)
}

// isSocket reports whether a path is a socket, which even a read-only mount can write to.
func isSocket(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode()&fs.ModeSocket != 0
}

// Holds reports whether a path is in a sandbox, so that only the copies in that sandbox use it.
func Holds(path string) bool {
	parent := filepath.Dir(path)
	return Sandbox(path).IsValid() || (parent != path && Holds(parent))
}

// Inside returns a path relative to a folder, and whether it is in that folder. It resolves the symbolic links of both.
func Inside(folder, path string) (string, bool) {
	return paths.Host.Inside(resolved(folder), resolved(path))
}
