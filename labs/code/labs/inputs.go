package labs

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
)

// InputFiles returns the paths of the files on disk that the lab is made from: its Compose files with everything that
// they refer to, lab.yaml, the guide, answers, incidents and the rows of workloads. Some may not exist. The contents of
// mounted folders and of build contexts are not included.
func (l *Lab) InputFiles() []string {
	if l.Source == SourceCatalogue {
		return nil
	}
	all := l.ComposeInputs()
	for _, service := range l.Project.Services {
		for _, mount := range service.Volumes {
			if mount.Type == types.VolumeTypeBind && !isFolder(mount.Source) {
				all = append(all, mount.Source)
			}
		}
		if b := service.Build; b != nil {
			all = append(all, pathIn(b.Context, cmp.Or(b.Dockerfile, "Dockerfile")))
		}
	}
	if l.Source == "" {
		return all
	}
	own := []string{FormatFile, GuideFile, labfile.Incidents, l.answers}
	for _, spec := range l.Workloads() {
		own = append(own, spec.CSV)
	}
	for _, name := range own {
		if name != "" {
			all = append(all, pathIn(l.Source, name))
		}
	}
	return all
}

// ComposeInputs returns the Compose files, and the files that were read with them, such as .env.
func (l *Lab) ComposeInputs() []string { return slices.Concat(l.composeInputs, l.Project.ComposeFiles) }

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// pathIn returns the path of a file whose name is absolute, or relative to a folder.
func pathIn(folder, name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(folder, name)
}
