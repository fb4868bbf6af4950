package labs

import (
	"errors"
	"fmt"
	"io/fs"
	"path"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Bind returns workloads with their variables and their CSV files from the lab's folder. They can read the same variables
// as the lab's Compose file, so those of a lab in the catalogue cannot read the user's environment. A manual workload may
// lack a variable: starting it fails then.
func (l *Lab) Bind(specs []workload.Spec) ([]workload.Spec, error) {
	bound := make([]workload.Spec, len(specs))
	for i, spec := range specs {
		var err error
		if bound[i], err = spec.Bind(l.Project.Environment, l.ConfinedFile); err != nil && (!spec.Manual || !errors.Is(err, workload.ErrUnset)) {
			return nil, fmt.Errorf("workload %s: %w", spec.WithDefaults().Name, err)
		}
	}
	return bound, nil
}

// ConfinedFile is like File, but also refuses a symbolic link that leads out of the lab's folder.
func (l *Lab) ConfinedFile(name string) ([]byte, error) {
	if l.Source == SourceCatalogue || l.files == nil {
		return l.File(name)
	}
	if clean := path.Clean(name); fs.ValidPath(clean) {
		if err := l.checkReadable(clean); err != nil {
			return nil, err
		}
	}
	return workload.Folder(l.Source)(name)
}
